import { setImmediate as nextTurn } from 'node:timers/promises'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { NativeMemory } from '../../../../src/targets/processes/native-memory.js'

test('a dead result is collected once the process has grown, and a live one stays readable', async () => {
  const instance = await DuckDBInstance.create(':memory:')
  const connection = await instance.connect()
  const memory = new NativeMemory()
  const ballast = Buffer.alloc(Math.ceil(process.memoryUsage.rss() / 2), 1)
  const live = await connection.run('SELECT 7')
  const dead = await connection.run('FROM range(1000)').then((result) => new WeakRef(result))
  await nextTurn()
  memory.collectIfGrown()
  expect(dead.deref()).toBeUndefined()
  expect(await live.getRows()).toEqual([[7]])
  expect(ballast.at(-1)).toBe(1)
  connection.closeSync()
  instance.closeSync()
})
