import { printCase } from '../cases/case-file.js'
import type { FlagTable } from '../config/options/commands.js'
import type { ApiOptions } from '../config/options/flag.js'
import { type CallResult, finishCall, type SidesOptions } from './call.js'

/** Options of `goldeneye reduce`. The targets of a finding default to those of its run. */
export interface ReduceOptions extends SidesOptions, ApiOptions<FlagTable<'reduce'>> {}

export interface ReducedCase {
  /** The finding id, which is computed from the reduced case. */
  readonly id: string
  readonly oracle: string
  /** The case, in the case file format. */
  readonly case: string
  /** False if a limit or the signal stopped the reduction. The same call then resumes it. */
  readonly isMinimal: boolean
  readonly isFlaky: boolean
}

export interface ReduceResult extends CallResult {
  /** Undefined if no mismatch reproduced. `conclusion` then says why. */
  readonly reduced: ReducedCase | undefined
}

/** Reduces a file, finding id or case token, like `goldeneye reduce`. Throws UsageError and TargetLost. */
export async function reduceCase(
  input: string,
  options: ReduceOptions = {},
): Promise<ReduceResult> {
  const { readOptions, requireText } = await import('./read-options.js')
  requireText('the case', input)
  const flags = await readOptions('reduce', options)
  const { reduceInput } = await import('../commands/reduce/reduce.js')
  const { finding, ...result } = await reduceInput(input, { ...flags, ignoresProcessSignals: true })
  const reduced = finding && {
    id: finding.id,
    oracle: finding.oracle,
    case: printCase(finding.case),
    isMinimal: finding.reduction?.minimal === true,
    isFlaky: finding.status !== 'confirmed',
  }
  return { ...(await finishCall(result, options.isPrinted ? 'stderr' : undefined)), reduced }
}
