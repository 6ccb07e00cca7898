import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { diceOf } from '../../../../src/generate/dice.js'
import { formatTypedLiteral } from '../../../../workloads/smoke/values/literal.js'
import {
  generateProbeValues,
  listUnprobedTypes,
  PROBED_TYPES,
} from '../../../../workloads/smoke/values/types.js'

const RANDOM = 8

test('DuckDB accepts every probe value, with exactly the intended type', async () => {
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  const connection = await instance.connect()
  try {
    const dice = diceOf(20261122)
    for (const probed of PROBED_TYPES) {
      const { type } = probed
      const values = [...generateProbeValues(probed, RANDOM, dice)]
      const rows = values.map((value) => `(${formatTypedLiteral(value, type, 'duckdb')})`)
      const sql = `SELECT typeof(v), count(*)::INTEGER FROM (VALUES ${rows.join(', ')}) t(v) GROUP BY 1`
      const result = await connection.runAndReadAll(sql)
      expect(result.getRows()).toEqual([[type.name, rows.length]])
    }
  } finally {
    connection.closeSync()
    instance.closeSync()
  }
})

test('lists the catalog types that have no probe values', () => {
  expect(listUnprobedTypes(['INTEGER', 'NULL', 'LIST', 'TYPE', 'QUATERNION'])).toEqual([
    'TYPE',
    'QUATERNION',
  ])
})
