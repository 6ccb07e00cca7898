import { expect, test } from 'vitest'
import { diceOf } from '../../../src/generate/dice.js'
import { newScript, planFrom, send } from '../../../src/generate/script.js'
import { createWriteGenerator, type GivenTable } from '../../../src/generate/walk/given-tables.js'
import { runInProcess } from '../../unit/workloads/in-process.js'

const TABLES: readonly GivenTable[] = [
  {
    name: 'app."Order. as x"',
    columns: [
      { name: 'id', type: 'INTEGER', isRequired: true },
      { name: '"Unit. price"', type: 'DECIMAL(10,3)' },
      { name: 'state', type: "ENUM('new', 'it''s')" },
    ],
    keys: [['id']],
  },
  {
    name: 'items',
    columns: [
      { name: 'id', type: 'INTEGER' },
      { name: '"select"', type: 'VARCHAR' },
      { name: 'sizes', type: 'SMALLINT[]' },
      { name: 'other', type: 'STRUCT(x DATE)' },
    ],
  },
]

test('writes for given tables bind, whatever their names and types', async () => {
  const script = newScript([{ name: 'a', node: 'leader' }])
  const context = { supports: () => true, maxSteps: 80 }
  send(script, 'a', 'CREATE SCHEMA app')
  for (let seed = 0; seed < 25; seed += 1) {
    for (const { name, columns, keys = [] } of TABLES) {
      const parts = [
        ...columns.map((one) => `${one.name} ${one.type}`),
        ...keys.map((key) => `PRIMARY KEY (${key})`),
      ]
      send(script, 'a', `CREATE OR REPLACE TABLE ${name} (${parts})`)
    }
    const { fill, next } = createWriteGenerator(TABLES, context, diceOf(seed))
    for (const one of [fill(), ...Array.from({ length: 12 }, next)].flat())
      if (one) send(script, 'a', one)
  }
  const results = await runInProcess(planFrom(script))
  // Arithmetic on a boundary value may overflow. An internal error is a bug of DuckDB, which any generated statement may hit.
  const allowed = ['ok', 'constraint', 'out-of-range', 'conversion', 'internal']
  expect(results.filter(({ got }) => !allowed.includes(got))).toEqual([])
  expect(results.filter(({ got }) => got === 'internal').length).toBeLessThan(results.length / 25)
  const verbs = results.filter(({ got }) => got === 'ok').map(({ sql }) => sql.split(' ')[0])
  expect(verbs).toEqual(expect.arrayContaining(['INSERT', 'UPDATE', 'DELETE', 'MERGE']))
})
