import { printCase } from '../cases/case-file.js'
import {
  type CallResult,
  finishCall,
  prepareOptions,
  SIDES_TYPES,
  type SidesOptions,
  toDurationFlag,
} from './call.js'
import { COUNT, checkOptions, checkType, type OptionTypes, TEXT } from './check-options.js'

/** Options of `goldeneye reduce`. The targets of a finding default to those of its run. */
export interface ReduceOptions extends SidesOptions {
  /** The time limit for the reduction. Defaults to one minute. */
  readonly reduceBudgetMs?: number
  /** How many candidates may run in total. */
  readonly maxExecutions?: number
  /** How many candidates run concurrently. */
  readonly workers?: number
  /** The time limit for each statement. */
  readonly timeoutMs?: number
  /** A new file to which the reduced case is written. */
  readonly output?: string
}

const REDUCE_TYPES: OptionTypes<ReduceOptions> = {
  ...SIDES_TYPES,
  reduceBudgetMs: COUNT,
  maxExecutions: COUNT,
  workers: COUNT,
  timeoutMs: COUNT,
  output: TEXT,
}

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
  checkType('the case', input, TEXT)
  checkOptions(options, REDUCE_TYPES)
  const { reduceInput } = await import('../commands/reduce/reduce.js')
  const { finding, ...result } = await reduceInput(input, {
    ...(await prepareOptions(options)),
    ignoresProcessSignals: true,
    reduceBudget: toDurationFlag(options.reduceBudgetMs),
    maxExecutions: options.maxExecutions?.toString(),
    workers: options.workers?.toString(),
    timeout: toDurationFlag(options.timeoutMs),
    output: options.output ?? undefined,
  })
  const reduced = finding && {
    id: finding.id,
    oracle: finding.oracle,
    case: printCase(finding.case),
    isMinimal: finding.reduction?.minimal === true,
    isFlaky: finding.status !== 'confirmed',
  }
  return { ...(await finishCall(result, options.isPrinted ? 'stderr' : undefined)), reduced }
}
