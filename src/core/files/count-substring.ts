/** Counts the occurrences of `needle` without splitting the text, which may be many megabytes long. */
export function countSubstring(needle: string, text: string): number {
  let count = 0
  for (let at = text.indexOf(needle); at >= 0; at = text.indexOf(needle, at + 1)) count += 1
  return count
}
