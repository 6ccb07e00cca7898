import type { Trigger } from '../trigger.js'

/** Empties the strings, so that their text is not read as SQL. */
const mask = (words: string): string =>
  words.replace(/("[^"]*")|(?:'[^']*')+/g, (_, name) => name ?? "''")

/** The comma-separated items from the start of a text to its first unmatched bracket or `end`. */
function splitItems(text: string, end?: RegExp): readonly string[] {
  const items: string[][] = [[]]
  let depth = 0
  for (const token of text.match(/(?:"[^"]*")+|\S+/g) ?? []) {
    if (/^[([{]$/.test(token)) depth++
    if (/^[)\]}]$/.test(token)) depth--
    if (depth < 0 || (depth === 0 && (token === ';' || end?.test(token)))) break
    if (depth === 0 && token === ',') items.push([])
    else items.at(-1)?.push(token)
  }
  return items.map((item) => item.join(' '))
}

export default {
  source: 'https://github.com/gizmodata/gizmosql/commit/3076d8cfcaf5df0295951ff3d6bdb4a01eac16ad',
  summary:
    'An INSERT or CREATE TABLE AS is fed by a PIVOT whose columns come from the data, so that DuckDB expands it into several statements.',
  matches: ({ kind, words, outcome }) => {
    if (outcome === 'failed' || !/^(?:INSERT|CREATE)$/.test(kind) || !words.includes(' PIVOT'))
      return false
    if (kind === 'CREATE' && !/^CREATE (?:OR REPLACE )?(?:TEMP\w* )?TABLE /.test(words))
      return false
    const text = mask(words)
    return [...text.matchAll(/ PIVOT(?:_WIDER)? .*? ON /gs)].some((pivot) =>
      splitItems(text.slice(pivot.index + pivot[0].length), /^(?:USING|GROUP|ORDER|LIMIT)$/).some(
        (item) => !/ IN (?!\( SELECT )/.test(item),
      ),
    )
  },
  witness: [
    "CREATE TABLE t AS SELECT 1 AS id, 'a' AS k, 2 AS v",
    'CREATE TABLE u AS PIVOT t ON k USING sum(v)',
  ],
  control: [
    "CREATE TABLE t AS SELECT 1 AS id, 'a' AS k, 2 AS v",
    "CREATE TABLE u AS PIVOT t ON k IN ('a') USING sum(v)",
  ],
} satisfies Trigger
