import type { SideSpecs } from '../../config/side-specs.js'
import type { Case } from '../../core/case.js'
import type { Oracle } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import type { Investigation } from '../../triage/confirm/investigation.js'
import { runCase } from '../cases/run-case.js'
import { openRestartedSides } from '../open-targets/restarted-sides.js'
import type { OpenedSides } from '../open-targets/sides.js'
import { listAllOracles } from '../registry.js'
import { buildReplayInvestigation } from '../replay-investigation.js'
import { filterSupportedOracles } from '../supported.js'
import { runInterruptibly } from './interrupt.js'

export interface BothSides {
  readonly opened: OpenedSides
  /** Settings for investigating a mismatch without reducing its case. */
  readonly investigation: Investigation
  /** Runs a case, repeatedly if its header asks for that. `isFinal` ends the repetition, as in `runCase`. */
  tryCase(whole: Case, isFinal?: (trial: Trial) => boolean): Promise<Trial>
}

export interface BothSidesOptions extends SideSpecs {
  readonly timeoutMs: number
  readonly isQuiet?: boolean
  readonly oracles?: readonly Oracle[]
  /**
   * Lets the running case finish after Ctrl-C; the caller must check the signal. By default the
   * case is aborted.
   */
  readonly stopsItself?: boolean
}

/**
 * Opens both sides, runs `work` and closes them. After Ctrl-C it still cleans up the endpoints,
 * then throws StoppedBySignal.
 */
export function withBothSides<T>(
  options: BothSidesOptions,
  work: (both: BothSides) => Promise<T>,
): Promise<T> {
  return runInterruptibly((signal) => useBothSides(options, signal, work))
}

/** Like `withBothSides`, for a caller that handles interruptions itself. */
export async function useBothSides<T>(
  options: BothSidesOptions,
  signal: AbortSignal,
  work: (both: BothSides) => Promise<T>,
): Promise<T> {
  const { timeoutMs, stopsItself } = options
  const say = (text: string) => void (options.isQuiet || printStderrLine(text))
  const specs = { skipsCancelProbe: true, ...options }
  const opened = await openRestartedSides(specs, ({ detail }) => say(detail), { signal })
  try {
    const { sides } = opened
    const oracles = filterSupportedOracles(options.oracles ?? listAllOracles(), sides, (event) => {
      if (event.type === 'incident') say(event.detail)
    })
    const basic = buildReplayInvestigation(opened, { oracles, signal, timeoutMs })
    const settings = { ...basic.settings, signal: stopsItself ? undefined : signal }
    const investigation = { ...basic, settings }
    const tryCase: BothSides['tryCase'] = (whole, isFinal) =>
      runCase(whole, { sides, oracles, settings, signal }, isFinal)
    return await work({ opened, investigation, tryCase })
  } finally {
    await opened.close()
  }
}
