import { normalizeIdentifier } from './identifiers.js'
import { scanSignificantTokens } from './lexer.js'

/** The table, view or other object that a statement defines or fills. */
export interface WrittenObject {
  /** The name as written, with its qualifiers. */
  readonly text: string
  /** Its last part, in lower case and without quotes. */
  readonly name: string
  /** The name after `RENAME TO`, with the same qualifiers. */
  readonly renamed?: WrittenObject
}

const PART = String.raw`(?:(?:"[^"]*")+|[\p{L}\p{N}_$][^\s]*)`
const WRITE = new RegExp(
  String.raw`^(?:(?:CREATE|ALTER|DROP) (?:\w+ ){0,3}?(?:TABLE|VIEW|MACRO|FUNCTION|TYPE|SEQUENCE)(?: IF(?: NOT)? EXISTS)?|(?:INSERT(?: OR \w+)?|MERGE) INTO|COPY(?! FROM )) ((?:${PART} \. )*)(${PART})(?: RENAME TO (${PART}))?`,
  'iu',
)
const HEAD_TOKENS = 20

/** Reads only the first tokens, so it also works for statements that are cut off or do not parse. */
export function findWrittenObject(sql: string): WrittenObject | undefined {
  const head: string[] = []
  for (const { text } of scanSignificantTokens(sql)) if (head.push(text) === HEAD_TOKENS) break
  if (/^copy$/i.test(head[0] ?? '') && head.some((word) => /^to$/i.test(word))) return undefined
  const [, qualifier = '', last, renamed] = WRITE.exec(head.join(' ')) ?? []
  const toObject = (part: string): WrittenObject => ({
    text: qualifier.replaceAll(/("[^"]*")| /g, '$1') + part,
    name: normalizeIdentifier(part),
  })
  return last === undefined
    ? undefined
    : { ...toObject(last), renamed: renamed === undefined ? undefined : toObject(renamed) }
}
