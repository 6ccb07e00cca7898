import { CASES } from './cases.js'
import { CHECK } from './check.js'
import { COLLECTIONS } from './collections.js'
import type { Commands, GivenFlags } from './flag.js'
import { INIT, OTHERS } from './others.js'
import { PROBES } from './probes.js'
import { RUN } from './run.js'

// An inferred type would lose the doc comments of the API options in the published declarations.
type AllCommands = typeof INIT &
  typeof RUN &
  typeof CHECK &
  typeof CASES &
  typeof COLLECTIONS &
  typeof PROBES &
  typeof OTHERS

/** The arguments and flags of every command. src/cli/definitions/verbs.ts says what each one runs. */
export const COMMANDS: Commands = {
  ...INIT,
  ...RUN,
  ...CHECK,
  ...CASES,
  ...COLLECTIONS,
  ...PROBES,
  ...OTHERS,
}

/** The commands that run, as opposed to groups such as `corpus`. */
export type CommandName = Exclude<keyof AllCommands, 'corpus' | 'known' | 'probe'>

export type FlagTable<Name extends CommandName> = AllCommands[Name]['flags']

/** The values that a command receives, from the command line or from the API. */
export type FlagsOf<Name extends CommandName> = GivenFlags<FlagTable<Name>>
