import type { Trigger } from '../trigger.js'

export default {
  source: 'https://github.com/sequinstream/sequin/commit/2b7eec8c1563788c6a832e6f5521476013b7efce',
  summary: 'A row gets NULL in a UUID column.',
  matches: ({ outcome, after, added }) =>
    outcome === 'committed' &&
    after?.database !== 'temp' &&
    !!after?.columns.some(
      ({ name, type }) => type === 'UUID' && added.some((row) => row[name] === null),
    ),
  witness: ['CREATE TABLE t (a INTEGER, b UUID)', 'INSERT INTO t VALUES (1, NULL)'],
  control: ['CREATE TABLE t (a INTEGER, b UUID)', 'INSERT INTO t VALUES (NULL, uuid())'],
} satisfies Trigger
