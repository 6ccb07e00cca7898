import type { Past, Table, Trigger } from '../trigger.js'

/** Empties the strings, so that their text is not read as SQL. */
const mask = (words: string): string =>
  words.replace(/("[^"]*")|(?:'[^']*')+/g, (_, name) => name ?? "''")

/** Its words and quoted names, in lower case. */
const namesIn = (words: string): readonly string[] =>
  (words.match(/(?:'[^']*')+|(?:"[^"]*")+|[^\s.]+/g) ?? []).map((one) =>
    one
      .replace(/^"(.*)"$/s, '$1')
      .replaceAll('""', '"')
      .toLowerCase(),
  )

const catalogs = new WeakMap<object, { count: number; tables: Map<string, Table> }>()

/** The last known state of each table among the names. Reads each past statement once. */
function tablesOf(names: readonly string[], { all }: Past): readonly Table[] {
  const catalog = catalogs.get(all) ?? { count: 0, tables: new Map<string, Table>() }
  catalogs.set(all, catalog)
  for (const { after } of all.slice(catalog.count))
    if (after) catalog.tables.set(after.name.toLowerCase(), after)
  catalog.count = all.length
  return names.flatMap((name) => catalog.tables.get(name) ?? [])
}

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
  source: 'https://github.com/duckdb/pg_duckdb/commit/343a376877eb6f0b353a3e8f4e2e58b59c8b2c3e',
  summary:
    'A CTE over a table is used at least twice, in a statement that joins it and has IN filters for at least two of the uses.',
  matches: ({ words, outcome }, past) => {
    if (outcome === 'failed' || !/\bWITH /.test(words)) return false
    const text = mask(words)
    const filters = text.match(/(?<!NOT) IN \( /g) ?? []
    if (filters.length < 2 || !/ JOIN | IN \( SELECT /.test(text)) return false
    const declared = /(?:WITH|,) ("[^"]*"|\w+) (?:\( [^()]*\) )?AS (?:MATERIALIZED )?\( /g
    return [...text.matchAll(declared)].some((cte) => {
      const rest = text.slice(cte.index + cte[0].length)
      const body = splitItems(rest).join(' , ')
      const [name] = namesIn(cte[1] ?? '')
      const uses = [
        ...rest.slice(body.length).matchAll(/(?:FROM|JOIN|,) ("[^"]*"|\w+\b)(?! \.)/g),
      ].filter(([, used = '']) => namesIn(used)[0] === name)
      return uses.length > 1 && tablesOf(namesIn(body), past).length > 0
    })
  },
  witness: [
    'CREATE TABLE t AS SELECT i AS id, i % 9 AS k FROM range(100) r(i)',
    'WITH c AS (SELECT id, k FROM t) SELECT count(*) FROM c a JOIN c b ON a.id = b.id WHERE a.k IN (2, 5, 7) AND b.k IN (2, 7)',
  ],
  control: [
    'CREATE TABLE t AS SELECT i AS id, i % 9 AS k FROM range(100) r(i)',
    'WITH c AS (SELECT id, k FROM t) SELECT count(*) FROM c a JOIN t b ON a.id = b.id WHERE a.k IN (2, 5, 7) AND b.k IN (2, 7)',
  ],
} satisfies Trigger
