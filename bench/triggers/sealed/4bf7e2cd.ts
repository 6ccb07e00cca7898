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
    'https://github.com/apecloud/myduckserver/commit/441b09c77e7b27d0e3555cda5a9020cbe3cce554',
  summary:
    'GREATEST or LEAST compares integers with strings, in a statement without a set operation.',
  matches: ({ words, outcome }, past) => {
    if (outcome !== 'committed' || !/\b(?:GREATEST|LEAST) \(/.test(words)) return false
    const text = mask(words)
    if (/ (?:UNION|INTERSECT|EXCEPT) /.test(text)) return false
    const columns = tablesOf(namesIn(text), past).flatMap((table) => table.columns)
    const typeOf = (item: string): string => {
      if (/^(?:- )?\d+$/.test(item)) return 'INTEGER'
      if (item === "''") return 'VARCHAR'
      if (item === 'NULL') return item
      const cast = /(?:: ?: (\w+)| AS (\w+) \))$/.exec(item)
      if (cast) return cast[1] ?? cast[2] ?? ''
      const name = namesIn(item.replace(/ [-+*%] \d+$/, '')).at(-1)
      return columns.find((one) => one.name.toLowerCase() === name)?.type ?? ''
    }
    const isInteger = (type: string) => /^U?(?:TINY|SMALL|BIG|HUGE)?INT(?:EGER)?$/.test(type)
    const isText = (type: string) => /^(?:VARCHAR|TEXT)$/.test(type)
    return [...text.matchAll(/\b(?:GREATEST|LEAST) \( /g)].some((call) => {
      const types = splitItems(text.slice(call.index + call[0].length)).map(typeOf)
      return (
        types.some(isInteger) &&
        types.some(isText) &&
        types.every((type) => isInteger(type) || isText(type) || type === 'NULL')
      )
    })
  },
  witness: [
    'CREATE TABLE t (i BIGINT)',
    'INSERT INTO t VALUES (7)',
    "SELECT greatest(i, '12') FROM t",
  ],
  control: [
    'CREATE TABLE t (i BIGINT)',
    'INSERT INTO t VALUES (7)',
    "SELECT greatest(i, 12), least('a', 'b') FROM t",
  ],
} satisfies Trigger
