import type { Command } from 'commander'
import type { Flags } from '../flags.js'

/** A command. Its module is loaded when it runs, so that `--help` is fast. */
export interface Verb {
  readonly says: string
  readonly takes?: Flags
  readonly flags?: Flags
  /** Gets the arguments and the flags, and gives the exit code; undefined where a second word is needed. */
  readonly run?: (...given: Parameters<Parameters<Command['action']>[0]>) => Promise<number>
}

/** By name: one word, or two for a command below another. */
export type Verbs = Readonly<Record<string, Verb>>

export const CASE_OR_ID = 'a finding (GE-...), a case, a .sql file, a trace or a blob (ge1:...)'
