import type { Trigger } from '../trigger.js'

const RESERVED =
  /^(?:all|analyse|analyze|and|any|array|as|asc|asymmetric|both|case|cast|check|collate|column|constraint|create|cross|current_(?:catalog|date|role|schema|time|timestamp|user)|default|deferrable|desc|distinct|do|else|end|except|false|fetch|for|foreign|from|full|grant|group|having|ilike|in|initially|inner|intersect|into|is|join|lateral|leading|left|like|limit|localtime|localtimestamp|natural|not|null|offset|on|only|or|order|outer|placing|primary|references|returning|right|select|session_user|similar|some|symmetric|table|then|to|trailing|true|union|unique|user|using|variadic|when|where|window|with)$/

export default {
  source:
    'https://github.com/2ndQuadrant/pglogical/commit/727fab585b1f5e3c8deb5d55e617b5e83ac395c0',
  summary:
    'A row is written in a table with a column name that needs quotes, or deleted by such a key column.',
  matches: ({ kind, outcome, after, rowCount }) => {
    if (rowCount === 0 || !['INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(kind)) return false
    if (outcome !== 'committed' || !after || after.database === 'temp') return false
    const names = kind === 'DELETE' ? after.primaryKey : after.columns.map(({ name }) => name)
    return names.some(
      (name) => !/^[a-z_\P{ASCII}][a-z0-9_$\P{ASCII}]*$/u.test(name) || RESERVED.test(name),
    )
  },
  witness: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, "Some Thing" VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
  ],
  control: [
    'CREATE TABLE t (id INTEGER PRIMARY KEY, "some_thing" VARCHAR)',
    "INSERT INTO t VALUES (1, 'a')",
  ],
} satisfies Trigger
