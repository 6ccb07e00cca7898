import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Ddl, readDdl } from '../../../src/sql/ddl/read-ddl.js'

const EXAMPLES: readonly (readonly [string, Partial<Ddl>])[] = [
  [
    `create or replace temp table s."a b" ("check" DECIMAL(9, 2) DEFAULT 'UNIQUE' NOT NULL, , CHECK (f(a, b)));`,
    {
      name: 's."a b"',
      isTemporary: true,
      isReplacing: true,
      columns: [{ name: '"check"', type: 'DECIMAL(9, 2)', defaultValue: "'UNIQUE'" }],
      constraints: [
        { kind: 'not-null', terms: ['"check"'] },
        { kind: 'check', terms: ['f(a, b)'] },
      ],
    },
  ],
  ['CREATE TABLE t (a BOOL DEFAULT 1 IS NOT NULL)', { constraints: [] }],
  ['CREATE TABLE IF NOT EXISTS t AS FROM u', { isConditional: true, query: 'FROM u' }],
  [
    'ALTER TABLE t ADD CONSTRAINT k FOREIGN KEY (a, b) REFERENCES s.p (c, d) NOT VALID',
    {
      constraints: [
        { kind: 'foreign-key', terms: ['a', 'b'], parent: { table: 's.p', terms: ['c', 'd'] } },
      ],
      otherClauses: ['CONSTRAINT k', 'NOT VALID'],
    },
  ],
  [
    'CREATE UNIQUE INDEX i ON t USING art ((a + 1), b DESC)',
    {
      name: 'i',
      table: 't',
      constraints: [{ kind: 'unique', terms: ['(a + 1)', 'b'] }],
      otherClauses: ['USING art', 'DESC'],
    },
  ],
  [
    'ALTER TABLE t ALTER type SET DATA TYPE INT[] USING []',
    { alteration: { action: 'TYPE', column: 'type', value: 'INT[]' }, otherClauses: ['USING []'] },
  ],
  [
    'ALTER TABLE t RENAME s.a TO b',
    { alteration: { action: 'RENAME', column: 's.a', value: 'b' } },
  ],
  ['ALTER TABLE t DROP a, DROP b', { otherClauses: ['DROP a, DROP b'] }],
]

test.each(EXAMPLES)('reads %s', (sql, expected) => {
  expect(readDdl(sql)).toMatchObject({ otherClauses: [], ...expected })
})

test.each(['SELECT 1', 'CREATE TABLE t (a INT CHECK (a; DROP TABLE u))'])(
  'does not read %s',
  (sql) => {
    expect(readDdl(sql)).toBeUndefined()
  },
)

test('never throws on damaged DDL', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...EXAMPLES), fc.nat(90), fc.nat(30), ([sql], at, length) => {
      expect(() => readDdl(sql.slice(0, at) + sql.slice(at + length))).not.toThrow()
    }),
  )
})
