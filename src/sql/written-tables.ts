import { memoizeByText } from './cached-by-text.js'
import { normalizeIdentifier } from './identifiers.js'
import { significantTokens } from './lexer.js'
import { splitStatements } from './split.js'
import { isRead } from './statement-kind.js'

const PART = String.raw`(?:"(?:[^"]|"")[^"]*(?:""[^"]*)*"|[\p{L}\w$]+)`
const NAME = String.raw`${PART}(?:\s*\.\s*${PART})*`
/** Excludes FOR UPDATE, FOR NO KEY UPDATE, ON UPDATE, and the UPDATE SET of an upsert or a MERGE. */
const UPDATE = String.raw`(?<!\b(?:for|key|on)\s+)update(?!\s+(?:set|on|of|or)\b)`
const WRITES = new RegExp(
  String.raw`\b(?:insert\s+(?:or\s+\w+\s+)?into|${UPDATE}|delete\s+from|merge\s+into|(?=copy)(?<=^|;\s*)copy|truncate(?:\s+table)?|(?:create|alter|drop)\s+(?:\w+\s+){0,8}?table)\s+(?:only\s+|if\s+(?:not\s+)?exists\s+)*(${NAME}(?:\s*,\s*${NAME})*)`,
  'giu',
)
const LAST_PARTS = new RegExp(String.raw`${PART}(?=\s*(?:,|$))`, 'gu')

/** Statements that change no table. */
const HARMLESS =
  /^\s*(?:begin|start|commit|end|rollback|abort|set|reset|show|savepoint|release|discard|deallocate|prepare|listen|unlisten|close|fetch|declare|explain)\b/i

const COPIES_OUT = /^\s*copy\s(?=[^;]*(?:;\s*)?$)[^;(]+(?:\([^;()]*\)\s*)?to\s+stdout\b/i

/** The tables that a text writes, in lower case and without schema; undefined if the text doesn't say. */
export const tablesChanged = memoizeByText((sql): readonly string[] | undefined => {
  const code = significantTokens(sql)
    .map(({ kind, text }) => (kind === 'string' && !text.startsWith('$') ? "''" : text))
    .join(' ')
  if (COPIES_OUT.test(code)) return []
  const names = [...code.matchAll(WRITES)].flatMap(([, list = '']) => list.match(LAST_PARTS) ?? [])
  if (names.length > 0) return names.map((name) => normalizeIdentifier(name))
  const isHarmless = splitStatements(code).every(({ text }) => HARMLESS.test(text) || isRead(text))
  return isHarmless ? [] : undefined
})
