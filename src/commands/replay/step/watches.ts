import { join } from 'node:path'
import type { SideSpecs } from '../../../config/side-specs.js'
import { UsageError } from '../../../core/errors.js'
import { formatCommand, LAUNCHER } from '../../../core/launcher.js'
import type { Kept } from '../../../core/target.js'
import type { ExecutionObserver } from '../../../execute/execute.js'
import { Dialogue } from '../../../report/terminal/dialogue.js'
import { printLine } from '../../../report/terminal/lines.js'
import type { NamedCase } from '../../../runner/cases/prepare-cases.js'
import { findMissingSecret } from '../../../runner/required-capabilities.js'
import { type CaseInspection, watchProgress } from '../files/replay-files.js'
import type { ReplayRun } from '../files/replay-run.js'
import type { SideName } from './barrier.js'
import { formatKeptState } from './step-text.js'
import { Stepper } from './stepper.js'

export interface InspectionFlags {
  readonly step: boolean
  readonly keep: boolean
}

/** Creates the hooks for `--step` and `--keep`. The caller must close them. */
export function inspectCase(
  one: NamedCase,
  run: ReplayRun,
  { step, keep, specs }: InspectionFlags & Pick<InspectionContext, 'specs'>,
): CaseInspection {
  const kept = new Map<SideName, Kept>()
  const dialogue = step
    ? new Dialogue(process.stdin, process.stderr, run.investigation.signal)
    : undefined
  const stepper = dialogue && createStepper(one, run, dialogue)
  const watch = (side: SideName): ExecutionObserver => ({
    before: stepper?.watch(side).before ?? (() => undefined),
    ended: stepper?.watch(side).ended,
    keep: keep ? createKeepHook(side, run, kept) : undefined,
  })
  const subject = watch('subject')
  return {
    watches: {
      isLockstep: true,
      reference: watch('reference'),
      subject: stepper ? subject : { ...subject, ...watchProgress(one, run) },
    },
    afterCase: async () => {
      if (kept.size === 0) return
      printKeptState(one, kept)
      dialogue?.close()
      if (hasOwnLab(specs)) await waitForEnter(run.investigation.signal)
    },
    close: () => dialogue?.close(),
  }
}

function createStepper(one: NamedCase, run: ReplayRun, dialogue: Dialogue): Stepper {
  let copies = 0
  return new Stepper(one, {
    dialogue,
    oracles: run.investigation.oracles,
    profile: run.opened.sides.profile,
    newFolder: () => {
      copies += 1
      return join(run.record.folder, 'kept', `copy-${copies}`)
    },
  })
}

function createKeepHook(
  side: SideName,
  run: ReplayRun,
  kept: Map<SideName, Kept>,
): ExecutionObserver['keep'] {
  return async (target, scope) => {
    if (!target.keep) return target.clean(scope)
    kept.set(side, await target.keep(scope, join(run.record.folder, 'kept', side)))
  }
}

function printKeptState({ loaded }: NamedCase, kept: ReadonlyMap<SideName, Kept>): void {
  for (const [side, what] of kept) printLine(formatKeptState(side, what).join('\n'))
  // The statements contain only placeholders, but the tables that they created may contain the secrets.
  if (findMissingSecret(loaded.case.plan, () => false))
    printLine('  ! this case uses secrets, and the kept state may contain them')
}

async function waitForEnter(signal: AbortSignal): Promise<void> {
  const dialogue = new Dialogue(process.stdin, process.stderr, signal)
  await dialogue.ask('the lab stops when this command exits; press Enter to exit ')
  dialogue.close()
}

export interface InspectionContext {
  readonly cases: readonly NamedCase[]
  readonly specs: Pick<SideSpecs, 'reference' | 'subject'>
  readonly isTerminal: boolean
}

/** Whether this command starts its own lab, which stops when the command exits. */
function hasOwnLab({ reference, subject }: InspectionContext['specs']): boolean {
  return reference.kind === 'lab' || subject.kind === 'lab'
}

export function validateInspectionFlags(
  { step, keep }: InspectionFlags,
  place: InspectionContext,
): void {
  const flag = step ? '--step' : '--keep'
  if (!step && !keep) return
  if (place.cases.length > 1)
    throw new UsageError(
      `${flag} requires a single case, got ${place.cases.length}`,
      `name one file: ${formatCommand('replay', place.cases[0]?.name ?? 'FILE', flag)}`,
    )
  const [one] = place.cases
  if (one?.loaded.case.plan.clients)
    throw new UsageError(
      `${flag} requires sequential steps, but ${one.name} has concurrent clients`,
      `omit ${flag}`,
    )
  if (step && !place.isTerminal)
    throw new UsageError(
      '--step requires an interactive terminal',
      'run it in a terminal, or omit --step',
    )
  if (keep && hasOwnLab(place.specs) && !place.isTerminal)
    throw new UsageError(
      'the temporary lab is removed when this command exits, so there is nothing to keep',
      `start a persistent lab with ${LAUNCHER} lab up, and pass its URL with --subject`,
    )
}
