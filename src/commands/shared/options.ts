import type { CommandName, FlagsOf } from '../../config/options/commands.js'
import type { GivenFlags } from '../../config/options/flag.js'
import type { ANONYMIZE, EXECUTION, KNOWN, OUTPUT, READING } from '../../config/options/shared.js'
import type { TargetFlags } from '../../config/settings.js'
import type { StopOptions } from '../../runner/lifecycle/interrupt.js'

/** Options of every command that runs cases and has an event log. */
export interface RunOptions
  extends TargetFlags,
    GivenFlags<typeof EXECUTION & typeof KNOWN & typeof OUTPUT>,
    Pick<FlagsOf<'replay'>, 'digest'>,
    StopOptions {
  /** Writes the report files, but prints neither progress nor the summary. */
  readonly isSilent?: boolean
}

/** What a command receives. Its flags are defined in src/config/options/. */
export type CommandOptions<Name extends CommandName> = RunOptions & FlagsOf<Name>

export type SearchOptions = CommandOptions<'run'>

/** How case files are read. */
export type InputOptions = GivenFlags<typeof READING & typeof ANONYMIZE>
