import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/sequinstream/sequin/commit/9ed9e2e1b93ca9262ad1fca4257bc9a6f1b32a56',
  summary: 'A row gets a BLOB or BIT value, or a list of UUIDs that is not empty.',
  matches: ({ outcome, after, added }) =>
    outcome === 'committed' &&
    after?.database !== 'temp' &&
    !!after?.columns.some(
      ({ name, type }) =>
        /^(?:BLOB|BIT|UUID\[\d*\])$/.test(type) &&
        added.some((row) => row[name] !== null && (type === 'BLOB' || row[name] !== '[]')),
    ),
  witness: ['CREATE TABLE t (a UUID[], b BLOB)', 'INSERT INTO t VALUES ([uuid()], NULL)'],
  control: ['CREATE TABLE t (a UUID[], b BLOB)', 'INSERT INTO t VALUES ([], NULL)'],
} satisfies Trigger
