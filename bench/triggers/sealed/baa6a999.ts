import type { Trigger } from '../trigger.js'

const TYPED_COLUMN =
  /^(?:(?:COUNT|CAST) \(\)|\d+(?:\.\d*)?|CURRENT_(?:DATE|TIME|TIMESTAMP)|(?:\w+ \. )*\w+ : ?: (?!VARCHAR|TEXT)\w+(?: \(\))?)(?: (?:AS )?\w+)?$/

/** Makes each string and quoted name a plain word, and empties the parentheses. */
function outline(words: string): string {
  const text = words
    .replace(/(?:'[^']*')+|(?:"[^"]*")+/g, 'x')
    .replace(/CAST (\([^()]* AS (?:VARCHAR|TEXT) \))/g, 'x $1')
  let depth = 0
  return text.replace(/[()]|[^()]+/g, (part) => {
    if (part === '(') return depth++ === 0 ? part : ''
    if (part === ')') depth--
    return depth === 0 ? part : ''
  })
}

export default {
  source: 'https://github.com/superfly/corrosion/commit/03daefd51cc9f2396fbaf3b9735a00237c5a5150',
  summary:
    'A result column of a SELECT or RETURNING is a count, a cast to a type other than text, or a literal other than a string.',
  matches: ({ kind, words, outcome }) => {
    if (outcome === 'failed' || (kind !== 'SELECT' && !words.includes(' RETURNING '))) return false
    const text = outline(words)
    const start = kind === 'SELECT' ? /\bSELECT (?:DISTINCT )?/ : / RETURNING /
    const [list = ''] =
      text
        .split(start)[1]
        ?.split(/ (?:FROM|WHERE|UNION|EXCEPT|INTERSECT|GROUP|ORDER|LIMIT|;)(?: |$)/) ?? []
    return list.split(' , ').some((column) => TYPED_COLUMN.test(column))
  },
  witness: ['CREATE TABLE t (id INTEGER PRIMARY KEY)', 'SELECT count(*) AS n FROM t'],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY)',
    'SELECT id AS n FROM t WHERE id IN (SELECT count(*) FROM t)',
  ],
} satisfies Trigger
