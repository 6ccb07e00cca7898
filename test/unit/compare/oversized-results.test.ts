import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../src/compare/compare-outcomes.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { ducklake as profile } from '../../../src/targets/profile/ducklake.js'

const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: '' }
const OVERSIZED: Outcome = { ...LOST, isTooLarge: true }
const EMPTY: Outcome = { kind: 'rows', columns: [], rows: [] }

test.each([
  ['both results are too large', OVERSIZED, OVERSIZED, 'undecided'],
  ['only the subject returns too much', EMPTY, OVERSIZED, 'different'],
  ['the subject drops the connection on a large result', OVERSIZED, LOST, 'different'],
])('%s', (_, reference, subject, kind) => {
  const comparison = { rows: 'bag', because: '' } as const
  expect(compareOutcomes(reference, subject, { comparison, profile }).kind).toBe(kind)
})
