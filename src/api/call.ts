import type { FlagTable } from '../config/options/commands.js'
import type { ApiOptions } from '../config/options/flag.js'
import type { CONFIG, EXECUTION, REPORTS, TARGETS } from '../config/options/shared.js'
import type { CommandResult } from '../report/command-result.js'
import type { RunVerdict } from '../report/conclusion.js'

// The functions in this folder import their commands and options lazily, because every config file imports the package.

/** The options of every function. */
export interface CallOptions extends ApiOptions<typeof CONFIG & typeof REPORTS> {
  /** Whether to print what the command line prints. */
  readonly isPrinted?: boolean
  /** Stops the call like Ctrl-C: it cleans up, and its verdict is `interrupted`. */
  readonly signal?: AbortSignal
}

/** Targets use the same syntax as on the command line. */
export interface TargetOptions extends CallOptions, ApiOptions<typeof TARGETS> {}

export interface SidesOptions
  extends TargetOptions,
    ApiOptions<typeof EXECUTION>,
    ApiOptions<FlagTable<'replay'>> {}

/** The fields of every result. */
export interface CallResult {
  readonly verdict: RunVerdict
  /** The exit code that the command line would have. */
  readonly exitCode: number
  /** One sentence for people. Its wording may change. */
  readonly conclusion: string
}

/** Converts the result of a command without an event log, and prints its summary if a stream is given. */
export async function finishCall(
  result: CommandResult,
  printTo: 'stdout' | 'stderr' | undefined,
): Promise<CallResult> {
  const { mapExitCodeToVerdict } = await import('../report/conclusion.js')
  if (printTo) (await import('../report/terminal/summary.js')).printSummary(result, printTo)
  const { exitCode, conclusion } = result
  return { verdict: mapExitCodeToVerdict(exitCode), exitCode, conclusion }
}
