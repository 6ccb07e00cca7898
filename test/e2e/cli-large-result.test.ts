import { expect, test } from 'vitest'
import { expectExit, newProject } from './check-project.js'

const LARGE = "SELECT i, repeat('x', 100000) FROM range(3000) AS r(i);\n"

test('a result above the limit is inconclusive on standalone DuckDB, with its line', async () => {
  const output = await expectExit(
    newProject(`SELECT 1;\n${LARGE}`),
    ['replay', 'corpus', '--subject', 'duckdb'],
    3,
  )
  expect(output).toMatch(/a\.sql:2.*more than 256 MB/)
})

test('a result that is measured first is still read completely', async () => {
  const place = newProject("SELECT i, repeat('x', 5000) || i FROM range(11000) AS r(i);\n")
  await expectExit(place, ['replay', 'corpus', '--subject', 'lab:nodes=1'], 0)
})
