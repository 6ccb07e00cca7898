import type { Executed, Past, Table, Trigger } from '../trigger.js'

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

/** The expressions of the last RETURNING, or of the outermost SELECT, without counts. */
function resultOf({ kind, words }: Executed): string | undefined {
  const text = mask(words).replace(/\bCOUNT \( [^()]*\)/g, '0')
  if (kind !== 'SELECT') return / RETURNING (.*)$/s.exec(text)?.[1]
  const start = [...text.matchAll(/\bSELECT /g)].find(({ index }) => {
    const head = text.slice(0, index)
    return head.split('(').length === head.split(')').length
  })
  if (!start) return /^(?:FROM|TABLE) /.test(text) ? '*' : text
  const items = splitItems(text.slice(start.index + 7), /^(?:FROM|WHERE|UNION|ORDER)$/)
  return items.join(' , ')
}

const EXPRESSION =
  /U(?:BIG|HUGE)INT(?: \[ (?:\d+ )?\])+(?: \))?$|^\[ .*: ?: U(?:BIG|HUGE)INT\b.*\]$/

/** Eight bytes for the square of this length exceed the 1 GiB that PostgreSQL can allocate. */
const LENGTH_MAX = 11_585

const isLong = (list: string): boolean =>
  list.length > LENGTH_MAX && mask(list).split(',').length > LENGTH_MAX

export default {
  source: 'https://github.com/duckdb/pg_duckdb/commit/0035335a9c6b0c4f224531f748f0fe4bb668c5ec',
  summary:
    'A statement returns a list of UBIGINT or UHUGEINT, or a list of more than 11,585 elements.',
  matches: (statement, past) => {
    const result = statement.outcome === 'failed' ? undefined : resultOf(statement)
    if (result === undefined) return false
    const items = splitItems(result).map((item) =>
      item.replace(/^DISTINCT | AS (?:"[^"]*"|\w+)$/g, ''),
    )
    if (items.some((item) => EXPRESSION.test(item))) return true
    const tables = statement.after ? [statement.after] : tablesOf(namesIn(statement.words), past)
    const selected = items
      .map((item) => namesIn(item.replace(/^(?:MIN|MAX) \( (.*) \)$/, '$1')))
      .flatMap((names) => (names.length <= 2 ? names.slice(-1) : []))
    return tables.some(({ columns, rows }) =>
      columns.some(
        ({ name, type }) =>
          (selected.includes('*') || selected.includes(name.toLowerCase())) &&
          (/^U(?:BIG|HUGE)INT\[/.test(type) ||
            (type.endsWith(']') && rows.some((row) => isLong(row[name] ?? '')))),
      ),
    )
  },
  witness: ['CREATE TABLE t (a UBIGINT[])', 'INSERT INTO t VALUES ([1, 2])', 'SELECT * FROM t'],
  control: ['CREATE TABLE t (a BIGINT[])', 'INSERT INTO t VALUES ([1, 2])', 'SELECT * FROM t'],
} satisfies Trigger
