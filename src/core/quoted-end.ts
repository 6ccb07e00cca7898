/**
 * Finds the end of a quoted token, in which a doubled quote is an escaped quote. A regular
 * expression would overflow the stack on multi-megabyte values.
 */
export function findQuotedTokenEnd(text: string, start: number, quote: string): number | undefined {
  let at = text.indexOf(quote, start + 1)
  while (at >= 0 && text[at + 1] === quote) at = text.indexOf(quote, at + 2)
  return at < 0 ? undefined : at + 1
}
