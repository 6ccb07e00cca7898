import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'

/** goldeneye's subcommands by name. A flag's key includes its argument, as in `--seed <number>`. */
export type SubcommandTable = Readonly<
  Record<string, { readonly run?: unknown; readonly flags?: object }>
>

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
export function resolveGoldeneyeCommand(
  words: readonly string[],
  group: string,
  subcommands: SubcommandTable,
): GoldeneyeCommand {
  const [first = '', second = ''] = words
  const subcommand = `${first} ${second}` in subcommands ? `${first} ${second}` : first
  const { run, flags = {} } = subcommands[subcommand] ?? {}
  if (!run || FORBIDDEN.includes(subcommand))
    throw new UsageError(
      `the group ${group} contains "${words.join(' ')}", which is not a command that a gate can run`,
      `write a goldeneye command without the ${LAUNCHER} prefix, as in "run types --cases 40", or your own as { "shell": "make test" }`,
    )
  const optional = Object.entries(flags).filter(([, flag]) => !flag.isRequired)
  const supportedFlags = new Set(optional.map(([syntax]) => syntax.replace(/ .*/, '')))
  return { kind: 'goldeneye', words, subcommand, supportedFlags }
}
