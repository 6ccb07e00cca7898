import { findClosingBracket, splitAtCommas } from './brackets.js'
import { normalizeIdentifier, quoteString } from './identifiers.js'
import { significantTokens, type Token, wordOf } from './lexer.js'
import { parseStringLiteral } from './string-value.js'

const SETTING_NAME = /^[a-z_]\w*(?:\.\w+)*$/i
const SCHEMA_LIST = /^(?:\s*(?:[a-z_]\w*|"[^",'.]+")\s*(?:,|$))+$/i

/**
 * Returns the SET statements that have the effect of `SELECT set_config('name', 'value', false)`. Undefined
 * unless the statement consists only of such calls with constant arguments.
 */
export function rewriteSetConfig(sql: string): readonly string[] | undefined {
  if (!/set_config/i.test(sql)) return undefined
  const [first, ...rest] = significantTokens(sql.replace(/;\s*$/, ''))
  if (wordOf(first) !== 'SELECT' || rest.some(({ text }) => text === ';')) return undefined
  const isFunctionScan = rest[0]?.text === '*' && wordOf(rest[1]) === 'FROM'
  const all = splitAtCommas(rest.slice(isFunctionScan ? 2 : 0)).map(rewriteCall)
  return all.every((one) => one !== undefined) ? all : undefined
}

function rewriteCall(item: readonly Token[]): string | undefined {
  const call = normalizeIdentifier(item[0]?.text) === 'pg_catalog' ? item.slice(2) : item
  if (normalizeIdentifier(call[0]?.text) !== 'set_config' || call[1]?.text !== '(') return undefined
  const close = findClosingBracket(call, 1)
  const alias = call.slice(close + 1)
  if (alias.length > (wordOf(alias[0]) === 'AS' ? 2 : 1)) return undefined
  const [name = '', value, isLocal = '', extra] = splitAtCommas(call.slice(2, close)).map(
    readConstant,
  )
  if (!SETTING_NAME.test(name) || value === undefined || extra !== undefined) return undefined
  if (!/^(?:t|true|f|false)$/i.test(isLocal)) return undefined
  // In SET, a quoted search path is the name of a single schema.
  const isList = name.toLowerCase() === 'search_path' && SCHEMA_LIST.test(value)
  return `SET ${/^t/i.test(isLocal) ? 'LOCAL ' : ''}${name} = ${isList ? value.trim() : quoteString(value)}`
}

/** Reads a string or a boolean, which may have a cast. */
function readConstant([token, cast, ...type]: readonly Token[]): string | undefined {
  if (cast && (cast.text !== '::' || type.length !== 1)) return undefined
  if (token?.kind === 'string') return parseStringLiteral(token.text)
  return /^(?:TRUE|FALSE)$/.test(wordOf(token)) ? token?.text : undefined
}
