import { expect, test } from 'vitest'
import { leaks } from '../../../oracles/leaks/leaks.js'
import type { ClientEvent } from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

function judge(values: readonly number[], noise = 0) {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const plan = { sessions: [], steps: [], features: [] }
  const history: History = { target, records: [], state: [] }
  const clients = values.map((value, at): readonly ClientEvent[] => [
    {
      kind: 'note',
      session: `g${at}`,
      atNs: 0n,
      note: { kind: 'level', what: 'sessions', value, noise },
    },
  ])
  const concurrent = { plan, clients, positions: [], leftOut: [] }
  const evidence = { plan, reference: history, subject: history, concurrent }
  if (!leaks.appliesTo?.(evidence, duckdb)) return 'nothing to judge'
  const verdict = leaks.judge(evidence, duckdb)
  return verdict.kind === 'mismatch' ? verdict.subject : verdict.kind
}

test('a value that grows with every round of connections is a leak', () => {
  expect(judge([4, 14, 24, 34, 44])).toBe('sessions: 4, then 14, then 24, then 34, then 44')
})

test('a value that is stable, stops growing or grows by less than the noise is not a leak', () => {
  expect(judge([4, 4, 4, 4, 4])).toBe('agree')
  expect(judge([4, 14, 24, 24, 44])).toBe('agree')
  expect(judge([4, 44, 44, 44, 44])).toBe('agree')
  expect(judge([104, 112, 119, 127, 134], 8)).toBe('agree')
})

test('the oracle does not apply to too few measurements', () => {
  expect(judge([4, 14, 24, 34])).toBe('nothing to judge')
})
