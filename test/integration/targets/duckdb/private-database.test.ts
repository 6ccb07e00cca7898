import { expect, test } from 'vitest'
import { statement } from '../../../../src/core/statement.js'
import { withPrivateDatabase } from '../../../../src/targets/duckdb/private-database.js'

test('many concurrent requests for a private database start only four processes at a time', async () => {
  const query = { kind: 'statement', session: 'a', statement: statement('SELECT 1') } as const
  const countListeners = () => process.listenerCount('exit')
  const before = countListeners()
  const requests = Array.from({ length: 6 }, () =>
    withPrivateDatabase('as-written', async (run) => ({
      // Each database registers the removal of its folder.
      open: countListeners() - before,
      kind: (await run(query))?.kind,
    })),
  )
  const results = await Promise.all(requests)
  expect(Math.max(...results.map(({ open }) => open))).toBe(4)
  expect(results.map(({ kind }) => kind)).toEqual(Array(6).fill('rows'))
})
