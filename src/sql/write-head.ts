import { significantTokens } from './lexer.js'

const NAME = String.raw`(?:"(?:[^"]|"")*"|[\w$]+)(?: \. (?:"(?:[^"]|"")*"|[\w$]+))*`
const CREATES = 'CREATE(?: OR REPLACE)?(?: TEMP(?:ORARY)?)? (?:TABLE|VIEW)(?: IF NOT EXISTS)?'
const CHANGES = String.raw`INSERT(?: OR \w+)? INTO|UPDATE|DELETE FROM|MERGE INTO|TRUNCATE(?: TABLE)?|COPY`
const WRITES = new RegExp(`^(?<verb>${CREATES}|${CHANGES}) (?<name>${NAME})(?: |$)`, 'i')

/** Splits the start of a statement that writes a table or view, such as `INSERT OR REPLACE INTO` and `t`. */
export function readWriteHead(
  sql: string,
): { readonly verb?: string; readonly name?: string } | undefined {
  const words = significantTokens(sql).map(({ text }) => text)
  return WRITES.exec(words.join(' '))?.groups
}
