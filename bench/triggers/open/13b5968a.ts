import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/sequinstream/sequin/commit/113d3b21f39ff0cc1fc01dc88a57200b8bfc1811',
  summary: 'A row gets NULL in a BLOB or BIT column.',
  matches: ({ outcome, after, added }) =>
    outcome === 'committed' &&
    after?.database !== 'temp' &&
    !!after?.columns.some(
      ({ name, type }) =>
        (type === 'BLOB' || type === 'BIT') && added.some((row) => row[name] === null),
    ),
  witness: ['CREATE TABLE t (a INTEGER, b BLOB)', 'INSERT INTO t VALUES (1, NULL)'],
  control: ['CREATE TABLE t (a INTEGER, b BLOB)', "INSERT INTO t VALUES (NULL, 'x')"],
} satisfies Trigger
