import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/vlcn-io/cr-sqlite/commit/d878eb4aecb6fe47ae5068937cb09a3160045dbf',
  summary: 'An UPDATE changes a row of a table whose columns are all in its primary key.',
  matches: ({ kind, outcome, before, added }) => {
    if (outcome !== 'committed' || !before || before.database === 'temp') return false
    return (
      kind === 'UPDATE' &&
      added.length > 0 &&
      before.columns.every(
        ({ name, isGenerated }) => isGenerated || before.primaryKey.includes(name),
      )
    )
  },
  witness: [
    'CREATE TABLE t (a INTEGER, b INTEGER, PRIMARY KEY (a, b))',
    'INSERT INTO t VALUES (1, 2)',
    'UPDATE t SET b = 3',
  ],
  control: [
    'CREATE TABLE t (a INTEGER, b INTEGER, PRIMARY KEY (a))',
    'INSERT INTO t VALUES (1, 2)',
    'UPDATE t SET b = 3',
  ],
} satisfies Trigger
