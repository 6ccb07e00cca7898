import type { Command } from 'commander'
import type { CommandResult } from '../../report/command-result.js'
import type { Flags } from './flags.js'

/** A subcommand. Its module is loaded only when it runs, so that `--help` is fast. */
export interface Subcommand {
  readonly description: string
  readonly takes?: Flags
  readonly flags?: Flags
  /** Takes the arguments and flags, and returns the exit code. Undefined for a group such as `corpus`. */
  readonly run?: (...given: Parameters<Parameters<Command['action']>[0]>) => Promise<number>
}

/** Subcommands by name. A nested subcommand has a two-word name, such as `corpus add`. */
export type Subcommands = Readonly<Record<string, Subcommand>>

export const CASE_OR_ID =
  'a finding id (GE-...), a case file, a .sql file, a trace or a case token (ge1:...)'

/** Waits for a command, prints its summary, and returns its exit code. */
export async function summarize(
  running: Promise<CommandResult>,
  to?: 'stdout' | 'stderr',
): Promise<number> {
  const result = await running
  return (await import('../../report/terminal/summary.js')).printSummary(result, to)
}
