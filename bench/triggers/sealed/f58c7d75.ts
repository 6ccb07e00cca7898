import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/PeerDB-io/peerdb/commit/cb18e6f4acab3eae03658c9613b124bac37b2e24',
  summary:
    'A JSON column whose default is a JSON string or JSON null is added to a table that has rows.',
  matches: ({ outcome, kind, before, after }) => {
    if (
      outcome !== 'committed' ||
      kind !== 'ALTER' ||
      !before ||
      !after ||
      after.database === 'temp'
    )
      return false
    const column = after.columns[before.columns.length]
    return column?.type === 'JSON' && /^\s*(?:"|null\s*$)/.test(after.rows[0]?.[column.name] ?? '')
  },
  witness: ['CREATE TABLE t AS SELECT 1 AS a', `ALTER TABLE t ADD COLUMN j JSON DEFAULT '"on"'`],
  control: [
    'CREATE TABLE t AS SELECT 1 AS a',
    `ALTER TABLE t ADD COLUMN j JSON DEFAULT '["on"]'`,
    'ALTER TABLE t ADD COLUMN k JSON',
  ],
} satisfies Trigger
