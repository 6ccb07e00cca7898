import { firstLine } from '../../../core/clip.js'
import { UsageError } from '../../../core/errors.js'
import { quoteIdentifier } from '../../../sql/identifiers.js'
import { tokenize } from '../../../sql/lexer.js'
import { parseStringLiteral } from '../../../sql/string-value.js'

export const HOOK_OBJECTS = ['Database', 'Schema', 'Table'] as const

export type HookName =
  'afterConnect' | `${'afterCreate' | 'beforeDrop'}${(typeof HOOK_OBJECTS)[number]}`

/** The `hooks` of a target in the config file: the statements to send at each event. */
export type SqlHooks = Readonly<Partial<Record<HookName, readonly string[]>>>

/** The unquoted parts of an object's name, and its whole name as SQL. */
export type HookNames = Readonly<Record<'database' | 'schema' | 'table' | 'name', string>>

const HOOK_PLACEHOLDER = /\{(database|schema|table|name)\}/g

/** Substitutes the names, each escaped for its position: in a string, in a quoted identifier, or on its own. */
export function expandHook(sql: string, names: HookNames): string {
  const tokens = tokenize(sql)
  return sql.replaceAll(HOOK_PLACEHOLDER, (placeholder, key: keyof HookNames, offset: number) => {
    const { kind, text = '' } = tokens.findLast(({ start }) => start <= offset) ?? {}
    const value = names[key]
    if (kind === 'comment') return placeholder
    if (kind === 'quoted-identifier') return value.replaceAll('"', '""')
    if (kind !== 'string') return key === 'name' ? value : quoteIdentifier(value)
    if (!text.startsWith("'"))
      throw new UsageError(
        `A hook has ${placeholder} in a string with a prefix or dollar quotes, where goldeneye cannot escape it.`,
        `Use a plain string, such as '${placeholder}'.`,
      )
    return value.replaceAll("'", "''")
  })
}

/** A shorter string is no secret, and masking it would garble the message. */
const SECRET_LENGTH_MIN = 4

/** The message omits the hook's SQL and masks its strings, which may be secrets that the server repeats. */
export function buildHookError(
  hook: HookName,
  where: string,
  { sql, message }: Readonly<Record<'sql' | 'message', string>>,
): UsageError {
  const masked = tokenize(sql)
    .flatMap(({ kind, text }) => (kind === 'string' ? [text, parseStringLiteral(text)] : []))
    .filter(({ length }) => length >= SECRET_LENGTH_MIN)
    .reduce((text, value) => text.replaceAll(value, '***'), message)
  return new UsageError(
    `The hook ${hook} failed ${where}: ${firstLine(masked)}`,
    `Fix "hooks.${hook}" of the target in the config file.`,
  )
}
