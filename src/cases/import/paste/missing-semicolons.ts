import { tokenize } from '../../../sql/lexer.js'
import { Source } from '../postgres/source.js'
import { LOOKAHEAD_LENGTH, SQL_START } from './sql-start.js'

/** A statement, and the number of lines before it. */
interface Part {
  readonly sql: string
  readonly lines: number
}

const STARTS_MAX = 50

/**
 * Splits a text whose statements have only line breaks between them. Returns undefined if the text is one statement,
 * or if any part would be invalid.
 */
export function splitAtLines(sql: string): readonly Part[] | undefined {
  if (sql.length > LOOKAHEAD_LENGTH || !sql.includes('\n')) return undefined
  const ends = [...listStarts(sql), sql.length]
  if (ends.length === 1 || ends.length > STARTS_MAX) return undefined
  const parts: Part[] = []
  for (let start = 0; start < sql.length;) {
    const end = ends.findLast((one) => one > start && Source.read(sql.slice(start, one)))
    if (end === undefined) return undefined
    parts.push({ sql: sql.slice(start, end), lines: sql.slice(0, start).split('\n').length - 1 })
    start = end
  }
  return parts.length > 1 ? parts : undefined
}

function listStarts(sql: string): readonly number[] {
  return tokenize(sql).flatMap(({ kind, start }, at, all) => {
    const before = all[at - 1]
    const startsLine = before?.kind === 'whitespace' && before.text.includes('\n')
    return kind === 'word' && startsLine && SQL_START.test(sql.slice(start, start + 20))
      ? start
      : []
  })
}
