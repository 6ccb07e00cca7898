import { expect, test } from 'vitest'
import { expectExit, lab, newProject } from './check-project.js'

const LARGE = "SELECT i, repeat('x', 100000) FROM range(3000) AS r(i);\n"

test('a result above the limit is inconclusive on standalone DuckDB, with its line', async () => {
  const output = await expectExit(
    newProject(`SELECT 1;\n${LARGE}`),
    ['replay', 'corpus', '--subject', 'duckdb'],
    3,
  )
  expect(output).toMatch(/a\.sql:2.*more than 256 MB/)
})

test('a result above the limit does not hide a bug in the same file', async () => {
  const place = newProject(`SELECT 'nan'::DOUBLE;\n${LARGE}`)
  await expectExit(place, ['replay', 'corpus', ...lab('nan-as-null'), '--reduce-budget', '0'], 1)
})
