/** Replaces the part of a text from `start` up to, not including, `end`. Both are offsets in UTF-16 code units. */
export interface TextEdit {
  readonly start: number
  readonly end: number
  readonly text: string
}

/** Applies edits to a text. An edit that starts inside an earlier one is ignored. */
export function applyTextEdits(sql: string, edits: readonly TextEdit[]): string {
  let [result, at] = ['', 0]
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    if (start < at) continue
    result += sql.slice(at, start) + text
    at = end
  }
  return result + sql.slice(at)
}
