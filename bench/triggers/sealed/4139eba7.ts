import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/PeerDB-io/peerdb/commit/737f83e2b77e3301a561e9904bef3da7104bd6a5',
  summary:
    'Rows are inserted into a table with a sequence default whose name or schema has an upper-case letter.',
  matches: ({ outcome, kind, after, added, removed }) =>
    outcome === 'committed' &&
    kind !== 'ALTER' &&
    added.length > removed.length &&
    !!after &&
    after.database !== 'temp' &&
    /[A-Z]/.test(after.schema + after.name) &&
    after.columns.some((one) => /^nextval\(/i.test(one.default ?? '')),
  witness: [
    'CREATE SEQUENCE s',
    `CREATE TABLE "Orders" (id INTEGER DEFAULT nextval('s'), a INTEGER)`,
    'INSERT INTO "Orders" (a) VALUES (1)',
  ],
  control: [
    'CREATE SEQUENCE s',
    `CREATE TABLE "orders" (id INTEGER DEFAULT nextval('s'), a INTEGER)`,
    'INSERT INTO "orders" (a) VALUES (1)',
  ],
} satisfies Trigger
