import { significantTokens } from '../../sql/lexer.js'

/**
 * Emulates `ctid` by splitting DuckDB's rowid into a page and an offset: `(0,1)` in text, or four
 * plus two bytes in binary.
 */
export function emulateCtid(sql: string, format: 'text' | 'binary'): string {
  if (!/\bctid\b/i.test(sql)) return sql
  const tokens = significantTokens(sql)
  // DuckDB's postgres extension casts strings such as `'(0,1)'` including their quotes, which
  // PostgreSQL accepts.
  const quote = /::\s*tid\b/i.test(sql) ? "''''" : "''"
  let text = ''
  let done = 0
  for (const [at, token] of tokens.entries()) {
    if (token.kind !== 'word') continue
    if (/^tid$/i.test(token.text) && tokens[at - 1]?.text === '::') {
      text += `${sql.slice(done, token.start)}VARCHAR`
    } else if (/^ctid$/i.test(token.text)) {
      const first = tokens[at - 1]?.text === '.' ? at - 2 : at
      const start = tokens[first]?.start ?? token.start
      const number = `${sql.slice(start, token.start)}rowid`
      text += sql.slice(done, start)
      text +=
        format === 'binary'
          ? `unhex(printf('%08x%04x', ${number} >> 16, ${number} & 65535))`
          : `(${quote} || '(' || (${number} >> 16) || ',' || (${number} & 65535) || ')' || ${quote})`
    } else continue
    done = token.start + token.text.length
  }
  return text + sql.slice(done)
}
