import type { Executed, Trigger } from '../trigger.js'

/** Its words and quoted names, in lower case. */
const namesIn = (words: string): readonly string[] =>
  (words.match(/(?:'[^']*')+|(?:"[^"]*")+|[^\s.]+/g) ?? []).map((one) =>
    one
      .replace(/^"(.*)"$/s, '$1')
      .replaceAll('""', '"')
      .toLowerCase(),
  )

function readAttach({ kind, words, outcome }: Executed) {
  if (kind !== 'ATTACH' || outcome !== 'committed') return undefined
  const [, target, alias = ''] = /('[^']*') AS (.*)$/s.exec(words) ?? []
  const [name] = namesIn(alias)
  return name === undefined ? undefined : { target, name }
}

export default {
  source: 'https://github.com/PostHog/duckgres/commit/261f4304eab214e92652b17ae0dee9a1ec5dd4aa',
  summary:
    'ATTACH IF NOT EXISTS names a catalog that another session attached to a different database, such as its own in-memory one, and never detached.',
  matches: (statement, past) => {
    const own = readAttach(statement)
    if (!own || !statement.words.startsWith('ATTACH IF NOT EXISTS ')) return false
    const detached = past.all.findLastIndex(
      ({ kind, words, error }) => kind === 'DETACH' && !error && namesIn(words).includes(own.name),
    )
    const first = past.all.slice(detached + 1).find((one) => readAttach(one)?.name === own.name)
    return (
      first !== undefined &&
      first.session !== statement.session &&
      (own.target === "':memory:'" || readAttach(first)?.target !== own.target)
    )
  },
  witness: ["ATTACH ':memory:' AS db", 'close', "2: ATTACH IF NOT EXISTS ':memory:' AS db"],
  control: [
    "ATTACH ':memory:' AS db",
    'DETACH db',
    'close',
    "2: ATTACH IF NOT EXISTS ':memory:' AS db",
  ],
} satisfies Trigger
