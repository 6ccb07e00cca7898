import * as z from 'zod'
import type { CommandOptions } from '../commands/shared/options.js'
import { getConfigPathFromEnv, prepareConfig } from '../config/find-config.js'
import { COMMANDS, type CommandName } from '../config/options/commands.js'
import { type Flags, listFlags } from '../config/options/flag.js'
import { CONFIG, REPORTS } from '../config/options/shared.js'
import { LIST, TEXT } from '../config/options/value-types.js'
import { UsageError } from '../core/errors.js'
import { findNearestWord } from '../core/nearest.js'
import type { CallOptions } from './call.js'

/** An option of the API. If it has no `flag`, it is only validated. */
type ApiOption = { readonly schema: z.ZodType; readonly flag?: string }

/**
 * Validates the options of a JavaScript caller, and returns them under the names of the command's
 * flags. An unknown name is an error, because a misspelled `subject` would test the lab and pass.
 * The options of the command `alsoAccepted` are validated and ignored.
 */
export async function readOptions<Command extends CommandName>(
  command: Command,
  options: CallOptions,
  alsoAccepted: CommandName = command,
): Promise<CommandOptions<Command>> {
  parseValue('the options', options, z.object({}, 'an object'))
  const { takes, flags } = COMMANDS[command] ?? {}
  const unmapped = listApiOptions({ ...takes, ...COMMANDS[alsoAccepted]?.flags })
  const known = new Map<string, ApiOption>([
    ['isPrinted', { schema: z.unknown() }],
    ['signal', { schema: z.instanceof(AbortSignal, { error: 'an AbortSignal' }) }],
    ...unmapped.map(([name, { schema }]) => [name, { schema }] as const),
    ...listApiOptions({ ...CONFIG, ...REPORTS, ...flags }),
  ])
  for (const [name, value] of Object.entries(options)) {
    if (known.has(name) || value === undefined || value === null) continue
    const meant = findNearestWord(name, [...known.keys()])
    const hint = meant === undefined || meant in options ? 'remove it' : `did you mean ${meant}?`
    throw new UsageError(`there is no option "${name}"`, hint)
  }
  const given: Record<string, unknown> = { signal: options.signal, isSilent: !options.isPrinted }
  for (const [name, { schema, flag }] of known) {
    // An option may also be inherited, or be a getter.
    const value: unknown = Reflect.get(options, name)
    if (value === undefined || value === null) continue
    const parsed = parseValue(`the option ${name}`, value, schema)
    if (flag) given[flag] = parsed
  }
  // Import an executable config file now, because settings are read synchronously.
  await prepareConfig(options.config ?? getConfigPathFromEnv())
  return given as CommandOptions<Command>
}

function listApiOptions(flags: Flags): readonly (readonly [string, ApiOption])[] {
  return listFlags(flags).flatMap(({ api = {}, type, name: flag }) =>
    Object.keys(api).map((name) => [name, { schema: type.api, flag }] as const),
  )
}

export function requireText(what: string, value: unknown): void {
  parseValue(what, value, TEXT.api)
}

export function requireList(what: string, value: unknown): void {
  parseValue(what, value, LIST.api)
}

function parseValue(what: string, value: unknown, schema: z.ZodType): unknown {
  const { data, error } = schema.safeParse(value)
  const issue = error?.issues[0]
  if (!issue) return data
  const isRange = issue.code === 'custom' && issue.params?.isRange
  throw new UsageError(
    `${what} must be ${issue.message}`,
    isRange ? `correct ${what.replace('the option ', '')}, or omit it` : `pass ${issue.message}`,
  )
}
