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
  source: 'https://github.com/duckdb/pg_duckdb/commit/c58cd9f9227c80155a4b20aa8b433592396ed4a8',
  summary: 'The SELECT of an INSERT has a NULL without a type as one of its columns.',
  matches: ({ kind, words, outcome }) => {
    if (kind !== 'INSERT' || outcome === 'failed' || !words.includes(' NULL')) return false
    const text = mask(words)
    const select = [...text.matchAll(/ SELECT (?:DISTINCT )?/g)].find(({ index }) => {
      const head = text.slice(0, index)
      return head.split('(').length === head.split(')').length
    })
    if (!select) return false
    const rest = text.slice(select.index + select[0].length)
    // A set operation resolves the type.
    const isAlone =
      splitItems(rest).join() === splitItems(rest, /^(?:UNION|INTERSECT|EXCEPT)$/).join()
    return (
      isAlone &&
      splitItems(rest, /^(?:FROM|WHERE|ORDER|LIMIT|ON|RETURNING)$/).some((item) =>
        /^NULL(?: AS)?(?: "[^"]*"| \w+)?$/.test(item),
      )
    )
  },
  witness: ['CREATE TABLE t (a INTEGER, b VARCHAR)', 'INSERT INTO t SELECT 1, NULL'],
  control: [
    'CREATE TABLE t (a INTEGER, b VARCHAR)',
    'INSERT INTO t SELECT 1, NULL::VARCHAR',
    'INSERT INTO t VALUES (2, NULL)',
  ],
} satisfies Trigger
