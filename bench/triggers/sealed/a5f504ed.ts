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
  source:
    'https://github.com/apecloud/myduckserver/commit/9d94b6709f8787f29c6e354f833d998b56dfb38b',
  summary:
    'GROUP BY has an unqualified name that is both a source column and the alias of a different expression.',
  matches: ({ words, outcome }, past) => {
    if (outcome !== 'committed' || !words.includes(' GROUP BY ')) return false
    const text = mask(words)
    const columns = tablesOf(namesIn(text), past).flatMap((table) => table.columns)
    return [...text.matchAll(/\bSELECT (?:DISTINCT )?/g)].some((select) => {
      const rest = text.slice(select.index + select[0].length)
      const scope = splitItems(rest, /^(?:UNION|INTERSECT|EXCEPT|HAVING|ORDER|LIMIT|QUALIFY)$/)
      const keys = / GROUP BY (?!.* GROUP BY )(.*)$/s.exec(scope.join(' , '))?.[1] ?? ''
      const grouped = splitItems(keys)
        .map(namesIn)
        .flatMap((key) => (key.length === 1 ? key : []))
      return splitItems(rest, /^FROM$/)
        .map(namesIn)
        .some((item) => {
          const [last, as, alias = ''] = item.slice(-3)
          const isItself = last === alias && item.length <= 4
          return (
            as === 'as' &&
            !isItself &&
            grouped.includes(alias) &&
            columns.some(({ name }) => name.toLowerCase() === alias)
          )
        })
    })
  },
  witness: [
    'CREATE TABLE t (x INTEGER, y INTEGER)',
    'INSERT INTO t VALUES (1, 2), (1, 3)',
    'SELECT x AS y, count(*) FROM t GROUP BY y, x',
  ],
  control: [
    'CREATE TABLE t (x INTEGER, y INTEGER)',
    'INSERT INTO t VALUES (1, 2), (1, 3)',
    'SELECT x AS z, y AS y, count(*) FROM t GROUP BY y, z',
  ],
} satisfies Trigger
