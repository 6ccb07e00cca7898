import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/vlcn-io/cr-sqlite/commit/4437b03be05ccbf30d6e3b766bd79b56c9c30547',
  summary: "An ALTER changes the set of column names in a table's primary key.",
  matches: ({ kind, outcome, before, after }) => {
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    if (kind !== 'ALTER' || !before) return false
    return new Set(before.primaryKey).symmetricDifference(new Set(after.primaryKey)).size > 0
  },
  witness: ['CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)', 'ALTER TABLE t RENAME id TO k'],
  control: ['CREATE TABLE t (id INTEGER PRIMARY KEY, v INTEGER)', 'ALTER TABLE t RENAME v TO w'],
} satisfies Trigger
