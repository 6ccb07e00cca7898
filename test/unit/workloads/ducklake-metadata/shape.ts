/**
 * The shape of a metadata statement: its text without constants, ids and repetitions, so that generated statements can be matched
 * with recorded ones. The shape of a shape is that shape.
 */
export function shapeOf(sql: string): string {
  const plain = MARKS.reduce((text, [from, to]) => text.replaceAll(from, to), sql)
  return shortened(plain.trim().replace(/;$/, '').trim())
}

const MARKS: readonly (readonly [from: RegExp, to: string])[] = [
  [/\/\*.*?\*\//gs, ''],
  // An imported trace has the placeholder without quotes.
  [/(?<!")\$\{db:[a-z]+\}/g, '"$&"'],
  [/"\$\{db:[a-z]+\}"(?!\.)/g, '"{MDB}"'],
  [/"\$\{db:[a-z]+\}"\."main"|"\$\{schema:[a-z]+\}"/g, '{M}'],
  // Aliases that the generator adds where DuckDB would otherwise choose a name.
  [/ AS ge_\w+/g, ''],
  [/'(?:[^']|'')*'/g, "'?'"],
  // Plans have fixed times and UUIDs, so that both sides store the same. The client sends NOW() and UUID().
  [/\bTIMESTAMPTZ '\?'/g, 'NOW()'],
  [/\bUUID '\?'/g, 'UUID()'],
  [/ducklake_inlined_data_\d+_\d+/g, 'ducklake_inlined_data_{T}_{V}'],
  [/ducklake_inlined_delete_\d+/g, 'ducklake_inlined_delete_{T}'],
  [/col_\d+_stats/g, 'col_{C}_stats'],
  [/(?<![\w{])-?\d+(?:\.\d+)?\b/g, '#'],
  [/\s+/g, ' '],
  [/ ?([(),;]) ?/g, '$1'],
  [/,\.\.\. /g, ',...'],
  [/\bIN\((#|'\?')(?:,(?:#|'\?'))*(?:,\.\.\.)?\)/g, 'IN($1,...)'],
  // The recording shows this list of texts as a list of numbers.
  [/\bpartition_value IN\('\?',\.\.\.\)/g, 'partition_value IN(#,...)'],
]

/** Shortens a list of parentheses, such as the rows of VALUES, to the first one. */
function shortened(text: string): string {
  let result = ''
  for (let at = 0; at < text.length; at++) {
    result += text[at]
    if (text[at] !== ')' || !text.startsWith('),(', at)) continue
    let end = at
    while (text.startsWith(',(', end + 1)) end = closingOf(text, end + 2)
    result += ',...'
    at = end
  }
  return result
}

/** The index of the parenthesis that closes the one at `start`. The text has no string constants any more. */
function closingOf(text: string, start: number): number {
  let depth = 0
  for (let i = start; i < text.length; i++) {
    if (text[i] === '(') depth++
    if (text[i] === ')' && --depth === 0) return i
  }
  return text.length
}
