import { COMMANDS } from '../../config/options/commands.js'
import { listFlags } from '../../config/options/flag.js'
import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'

export interface GoldeneyeCommand {
  readonly kind: 'goldeneye'
  /** All arguments, including the subcommand. */
  readonly words: readonly string[]
  /** Such as `run` or `corpus check`. */
  readonly subcommand: string
  /** The flags that the gate may add. A required flag, such as the subject of `shadow`, is never inherited. */
  readonly supportedFlags: ReadonlySet<string>
}

/** `gate` would recurse, and `init` writes project files. */
const FORBIDDEN = ['gate', 'init']

/** Looks up the subcommand in `words`. Throws UsageError if a gate cannot run it. */
export function resolveGoldeneyeCommand(words: readonly string[], group: string): GoldeneyeCommand {
  const [first = '', second = ''] = words
  const subcommand = `${first} ${second}` in COMMANDS ? `${first} ${second}` : first
  const { flags } = COMMANDS[subcommand] ?? {}
  if (!flags || FORBIDDEN.includes(subcommand))
    throw new UsageError(
      `the group ${group} contains "${words.join(' ')}", which is not a command that a gate can run`,
      `write a goldeneye command without the ${LAUNCHER} prefix, as in "run types --cases 40", or your own as { "shell": "make test" }`,
    )
  const optional = listFlags(flags).filter(({ isRequired }) => !isRequired)
  const supportedFlags = new Set(optional.map(({ long }) => long))
  return { kind: 'goldeneye', words, subcommand, supportedFlags }
}
