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
  source: 'https://github.com/gizmodata/gizmosql/commit/69309f562900b1e85930644017db8c476dd4eb06',
  summary: 'A bound parameter is NULL, or a query returns a placeholder that has no type.',
  matches: ({ kind, words, parameters, outcome }) =>
    outcome !== 'failed' &&
    parameters.length > 0 &&
    (parameters.includes(null) ||
      (kind === 'SELECT' &&
        words.startsWith('SELECT ') &&
        splitItems(mask(words).slice(7), /^(?:FROM|WHERE|UNION)$/).some((item) =>
          /^(?:\?|\$ ?\w+)(?: AS .+)?$/.test(item),
        ))),
  witness: ['CREATE TABLE t (v VARCHAR)', { sql: 'INSERT INTO t VALUES ($1)', parameters: [null] }],
  control: ['CREATE TABLE t (v VARCHAR)', { sql: 'INSERT INTO t VALUES ($1)', parameters: ['a'] }],
} satisfies Trigger
