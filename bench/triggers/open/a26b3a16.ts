import type { Trigger } from '../trigger.js'

const NAME =
  /^(?:CREATE|DROP) (?:UNIQUE )?INDEX (?:IF (?:NOT )?EXISTS )?(?:\S+ \. )*("(?:[^"]|"")+"|[^\s;]+)/
const indexOf = (words: string) => NAME.exec(words)?.[1]?.replaceAll('"', '').toLowerCase()

export default {
  source: 'https://github.com/PeerDB-io/peerdb/commit/ec35472b5ee018359ea1e3957aa6458b4797f814',
  summary: 'An index is dropped from a table that was renamed earlier.',
  matches: ({ kind, words, outcome }, past) => {
    const name = kind === 'DROP' && outcome === 'committed' && indexOf(words)
    if (!name) return false
    const at = past.all.findLastIndex(
      (one) => one.outcome === 'committed' && indexOf(one.words) === name,
    )
    const table = past.all[at]?.after
    if (!table || table.database === 'temp') return false
    const naming = past.all.findLast(
      ({ outcome, before, after, words }, position) =>
        position < at &&
        outcome === 'committed' &&
        after?.name === table.name &&
        after.schema === table.schema &&
        after.database === table.database &&
        (before?.name !== after.name || words.startsWith('CREATE OR REPLACE')),
    )
    return naming?.kind === 'ALTER'
  },
  witness: [
    'CREATE TABLE t (a INTEGER)',
    'ALTER TABLE t RENAME TO u',
    'CREATE INDEX i ON u (a)',
    'DROP INDEX main."i"',
  ],
  control: [
    'CREATE TABLE u (a INTEGER)',
    'ALTER TABLE u RENAME a TO b',
    'CREATE INDEX i ON u (b)',
    'DROP INDEX i',
  ],
} satisfies Trigger
