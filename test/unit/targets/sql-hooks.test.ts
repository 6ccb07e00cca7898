import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { identifierName } from '../../../src/sql/identifiers.js'
import { significantTokens } from '../../../src/sql/lexer.js'
import { parseStringLiteral } from '../../../src/sql/string-value.js'
import { expandHook } from '../../../src/targets/postgres-protocol/hooks/sql-hooks.js'

const NAMES = { database: 'd', schema: 's', table: 't', name: '"s"."t"' }

test('any name stays one token with the same value', async () => {
  const name = fc.string({
    unit: fc.constantFrom("'", '"', ';', '--', '\n', '\\', '$&', '{schema}', 'é'),
    minLength: 1,
  })
  await fc.assert(
    fc.property(name, (table) => {
      const tokens = significantTokens(
        expandHook(`{table} "x_{table}" '{table}' -- {table}`, { ...NAMES, table }),
      )
      expect(
        tokens.map(({ kind, text }) =>
          kind === 'string' ? parseStringLiteral(text) : identifierName(text),
        ),
      ).toEqual([table, `x_${table}`, table])
    }),
  )
})

test.each(['DO $$ {table} $$', "SELECT E'{table}'"])('%s is rejected', (sql) => {
  expect(() => expandHook(sql, NAMES)).toThrow('cannot escape')
})
