import { setImmediate as nextTurn } from 'node:timers/promises'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { NativeMemory } from '../../../../src/targets/processes/native-memory.js'

test('a dead result is collected although the process has not grown, and a live one stays readable', async () => {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  const memory = new NativeMemory()
  const live = await connection.run('SELECT 7')
  const dead = await connection.run('FROM range(1000)').then((result) => new WeakRef(result))
  await nextTurn()
  memory.collectIfDue()
  expect(dead.deref()).toBeUndefined()
  expect(await live.getRows()).toEqual([[7]])
  connection.closeSync()
  instance.closeSync()
})

test('after a collection of 10 ms, the next one is due 500 ms after its start', () => {
  const readings = [0, 10, 499, 500, 510]
  const memory = new NativeMemory(() => readings.shift() ?? Number.NaN)
  expect([1, 2, 3].map(() => memory.collectIfDue())).toEqual([true, false, true])
})
