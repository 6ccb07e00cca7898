import type { Trigger } from '../trigger.js'

/** Its words and quoted names, in lower case. */
const namesIn = (words: string): readonly string[] =>
  (words.match(/(?:'[^']*')+|(?:"[^"]*")+|[^\s.]+/g) ?? []).map((one) =>
    one
      .replace(/^"(.*)"$/s, '$1')
      .replaceAll('""', '"')
      .toLowerCase(),
  )

export default {
  source:
    'https://github.com/apecloud/myduckserver/commit/409f9f79a8471c6be56390abae5415f9a3d4de32',
  summary:
    "After USE, a query or write names a table without a qualifier, and both the new schema and the session's earlier temporary tables have that name.",
  matches: ({ kind, words, outcome, before }, past) => {
    if (outcome !== 'committed' || !/^(?:SELECT|INSERT|UPDATE|DELETE)$/.test(kind)) return false
    if (kind !== 'SELECT' && before?.database !== 'temp' && !/ SELECT /.test(words)) return false
    const at = past.inSession.findLastIndex((one) => one.kind === 'USE' && !one.error)
    if (at < 0) return false
    const place = namesIn(past.inSession[at]?.words ?? '')
      .filter((one) => one !== ';')
      .slice(1)
    const bare = [
      ...words.matchAll(/\b(?:FROM|JOIN|INTO|UPDATE|TABLE) ("[^"]*"|[^\s(]+)(?= [^.]|$)/g),
    ]
    return bare
      .flatMap(([, name = '']) => namesIn(name))
      .some((name) => {
        const made = past.inSession.findLastIndex(({ kind, before, after, outcome }) => {
          const table = after ?? before
          return (
            /^(?:CREATE|DROP)$/.test(kind) &&
            outcome === 'committed' &&
            table?.database === 'temp' &&
            table.name.toLowerCase() === name
          )
        })
        return (
          made < at &&
          past.inSession[made]?.after !== undefined &&
          past.all.some(
            ({ after }) =>
              after?.name.toLowerCase() === name &&
              after.database !== 'temp' &&
              place.every(
                (part) =>
                  part === after.schema.toLowerCase() || part === after.database.toLowerCase(),
              ),
          )
        )
      })
  },
  witness: [
    'CREATE SCHEMA b',
    'CREATE TABLE b.t (v INTEGER)',
    'CREATE TEMP TABLE t (v INTEGER)',
    'USE b',
    'INSERT INTO t VALUES (7)',
  ],
  control: [
    'CREATE SCHEMA b',
    'CREATE TABLE b.t (v INTEGER)',
    'CREATE TEMP TABLE u (v INTEGER)',
    'USE b',
    'INSERT INTO t VALUES (7)',
    'INSERT INTO u VALUES (7)',
  ],
} satisfies Trigger
