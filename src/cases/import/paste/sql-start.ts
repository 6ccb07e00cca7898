import { isSignificant, scanTokenAt } from '../../../sql/lexer.js'

export const KEYWORDS =
  `abort alter analyze attach begin call checkpoint close cluster comment commit copy create deallocate declare delete desc
  describe detach discard do drop end execute explain export fetch from grant import insert install listen load lock merge
  move notify pivot pragma prepare refresh reindex release reset revoke rollback savepoint select set show start summarize
  table truncate unlisten unpivot update use vacuum values with`
    .split(/\s+/)
    .join('|')

/** The start of a statement, or of a command of psql or DuckDB's shell. */
export const SQL_START = new RegExp(`^(?:[(\\s]*(?:${KEYWORDS})(?:[\\s;(*]|$)|[\\\\.][a-z])`, 'i')

/** A keyword in one letter case. A sentence starts with a capital instead. */
export const PLAIN_KEYWORD = `(?:${KEYWORDS}|${KEYWORDS.toUpperCase()})\\b`

/** The part of a file in which its prompts and labels are looked for. */
export const LOOKAHEAD_LENGTH = 64 * 1024

/** Whether the first word after any comments starts a statement or a shell command. */
export function startsWithSql(text: string): boolean {
  for (let at = 0; at < text.length;) {
    const token = scanTokenAt(text, at)
    if (isSignificant(token)) return SQL_START.test(text.slice(at, at + 100))
    at += token.text.length
  }
  return false
}
