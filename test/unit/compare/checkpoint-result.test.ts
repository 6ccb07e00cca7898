import { expect, test } from 'vitest'
import { compareOutcomeKinds } from '../../../src/compare/outcome-kinds.js'
import type { Row } from '../../../src/core/outcome.js'

test.each<[name: string, rows: Row[], verdict: string]>([
  ['Success', [], 'ignored'],
  ['Success', [['true']], 'different'],
  ['k', [], 'different'],
])('a missing result set with the column %s and the rows %j is %s', (name, rows, verdict) => {
  const columns = [{ name, type: { kind: 'duckdb', name: 'BOOLEAN' } as const }]
  const done = { kind: 'done', affected: undefined } as const
  expect(compareOutcomeKinds({ kind: 'rows', columns, rows }, done).kind).toBe(verdict)
})
