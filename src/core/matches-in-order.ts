/**
 * Whether `second` matches somewhere after `first`. The pattern `first.*second` would scan the
 * rest of the text again for each match of `first`.
 */
export function matchesInOrder(text: string, first: RegExp, second: RegExp): boolean {
  const match = first.exec(text)
  return match !== null && second.test(text.slice(match.index + match[0].length))
}
