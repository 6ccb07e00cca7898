import type { Trigger } from '../trigger.js'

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
  source: 'https://github.com/duckdb/pg_duckdb/commit/51fa0e9805510c98fabcc596f07409be454ba316',
  summary:
    'An INSERT from a SELECT or from several rows of VALUES lists its columns in another order than the table.',
  matches: ({ kind, words, outcome, before }) => {
    if (kind !== 'INSERT' || outcome === 'failed' || !before) return false
    const [, list, source = ''] =
      /\bINTO (?:"[^"]*"|[^("])+? \( ((?:"[^"]*"|[^()"])+) \) ((?:VALUES|SELECT|WITH|FROM|\() .*)$/s.exec(
        mask(words),
      ) ?? []
    if (list === undefined) return false
    if (source.startsWith('VALUES') && splitItems(source, /^(?:ON|RETURNING)$/).length < 2)
      return false
    const order = before.columns.map(({ name }) => name.toLowerCase())
    const places = splitItems(list).map((item) => order.indexOf(namesIn(item)[0] ?? ''))
    return !places.includes(-1) && places.some((place, at) => place < (places[at - 1] ?? 0))
  },
  witness: ['CREATE TABLE t (a INTEGER, b INTEGER)', 'INSERT INTO t (b, a) VALUES (1, 2), (3, 4)'],
  control: [
    'CREATE TABLE t (a INTEGER, b INTEGER)',
    'INSERT INTO t (b, a) VALUES (1, 2)',
    'INSERT INTO t (a, b) VALUES (1, 2), (3, 4)',
  ],
} satisfies Trigger
