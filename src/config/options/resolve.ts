import type * as z from 'zod'
import { assert, UsageError } from '../../core/errors.js'
import { COMMANDS, type CommandName, type FlagsOf, type FlagTable } from './commands.js'
import { listFlags, type ParsedFlags, type ShapeOf, toVariableName } from './flag.js'

type Values = Readonly<Record<string, unknown>>

/**
 * Returns a function that reads one option of a command. It takes the first of the flag, the
 * variable, the config key and the default, and parses it. That function throws UsageError.
 */
export function createOptionReader<Command extends CommandName>(
  command: Command,
  flags: NoInfer<FlagsOf<Command>>,
  config: Values = {},
) {
  type Parsed = ParsedFlags<FlagTable<Command>>
  return <Name extends keyof Parsed & string>(name: Name): Parsed[Name] => {
    const flag = findFlag(command, name)
    const { value, source } = findValue(flag, flags, config)
    const given = value ?? flag.default
    try {
      return (given === undefined ? given : flag.type.parse(given as never, flag.long)) as never
    } catch (error) {
      if (!source || !(error instanceof UsageError)) throw error
      throw new UsageError(`${source}: ${error.message}`, error.hint)
    }
  }
}

/** Looks up an option of `run`, which other commands share. It neither parses it nor applies its default. */
export function resolveSetting<Name extends keyof FlagsOf<'run'>>(
  name: Name,
  flags: NoInfer<Pick<FlagsOf<'run'>, Name>>,
  config: Values = {},
): FlagsOf<'run'>[Name] {
  return findValue(findFlag('run', name), flags, config).value as never
}

function findFlag(command: CommandName, name: string) {
  const flag = listFlags(COMMANDS[command]?.flags).find((one) => one.name === name)
  assert(flag !== undefined, `${command} has no option ${name}`)
  return flag
}

/** `source` says where the value is from, unless that is the flag itself. */
function findValue(
  flag: ReturnType<typeof findFlag>,
  flags: Values,
  config: Values,
): { readonly value: unknown; readonly source?: string } {
  const value = flags[flag.name]
  if (value !== undefined && value !== null) return { value }
  const name = toVariableName(flag.name)
  // A value that was read from a file often has a trailing newline.
  const variable = flag.hasVariable && process.env[name]?.trim()
  if (variable) return { value: variable, source: name }
  const [key] = Object.keys(flag.config ?? {})
  return { value: key && config[key], source: `"${key}" in the config file` }
}

type ConfigShape = ShapeOf<FlagTable<CommandName>, 'config'>

/** The schemas of the config keys that set a flag. */
export function buildConfigShape(): {
  readonly [Key in keyof ConfigShape]: z.ZodOptional<ConfigShape[Key]>
} {
  const shape: Record<string, z.ZodType> = {}
  for (const flag of Object.values(COMMANDS).flatMap(({ flags }) => listFlags(flags))) {
    const suffix = flag.default === undefined ? '' : ` Default: \`${flag.default}\`.`
    for (const [key, description] of Object.entries(flag.config ?? {}))
      shape[key] ??= flag.type.config.optional().describe(description + suffix)
  }
  return shape as never
}
