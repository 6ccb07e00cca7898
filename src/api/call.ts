import type { RunOptions } from '../commands/shared/options.js'
import type { CommandResult } from '../report/command-result.js'
import type { RunVerdict } from '../report/conclusion.js'
import { type OptionTypes, SIGNAL, TEXT, TEXTS } from './check-options.js'

// The functions in this folder import their commands lazily, because every config file imports the package.

/** The options of every function. */
export interface CallOptions {
  /** Path of a config file. Defaults to the file that the command line would read. */
  readonly config?: string
  /** The folder in which reports are written. */
  readonly out?: string
  /** Whether to print what the command line prints. */
  readonly isPrinted?: boolean
  /** Stops the call like Ctrl-C: it cleans up, and its verdict is `interrupted`. */
  readonly signal?: AbortSignal
}

/** Targets use the same syntax as on the command line. */
export interface TargetOptions extends CallOptions {
  readonly reference?: string
  readonly subject?: string
  readonly profile?: string
}

export interface SidesOptions extends TargetOptions {
  /** Names of the oracles to use. Defaults to all of them. */
  readonly oracles?: readonly string[]
}

export const CALL_TYPES: OptionTypes<CallOptions> = {
  config: TEXT,
  out: TEXT,
  isPrinted: undefined,
  signal: SIGNAL,
}
export const TARGET_TYPES: OptionTypes<TargetOptions> = {
  ...CALL_TYPES,
  reference: TEXT,
  subject: TEXT,
  profile: TEXT,
}
export const SIDES_TYPES: OptionTypes<SidesOptions> = { ...TARGET_TYPES, oracles: TEXTS }

/** The fields of every result. */
export interface CallResult {
  readonly verdict: RunVerdict
  /** The exit code that the command line would have. */
  readonly exitCode: number
  /** One sentence for people. Its wording may change. */
  readonly conclusion: string
}

/** Imports an executable config file, because settings are read synchronously afterwards. */
export async function prepareOptions(options: SidesOptions): Promise<RunOptions> {
  const { getConfigPathFromEnv, prepareConfig } = await import('../config/find-config.js')
  const { reference, subject, profile, config, oracles, out, isPrinted, signal } = options
  await prepareConfig(config ?? getConfigPathFromEnv())
  return { reference, subject, profile, config, out, signal, oracle: oracles, isSilent: !isPrinted }
}

export function toDurationFlag(ms: number | undefined): string | undefined {
  return ms ? `${ms}ms` : undefined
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
