import { expect, test } from 'vitest'
import type { ClientEvent, ExpectedWrite } from '../../../../src/core/client.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import { statement } from '../../../../src/core/statement.js'
import { countClientActivity } from '../../../../src/runner/events/client-counts.js'

const DONE: Outcome = { kind: 'done', affected: 1 }
const CLOSED: Outcome = {
  kind: 'unknown',
  reason: 'connection-lost',
  detail: 'the connection was closed',
}

/** A pipeline of writes in which only the first few get a response. */
function pipeline(length: number, outcomes: readonly Outcome[]): readonly ClientEvent[] {
  const writes = Array.from(
    { length },
    (_, at): ExpectedWrite => ({
      kind: 'changes',
      rows: [{ key: String(at), before: null, after: '1' }],
    }),
  )
  const sql = writes.map((_, at) => `INSERT INTO t VALUES (${at}, 1)`).join(';\n')
  const sent = statement(sql, { delivery: 'pipeline', wire: { sync: 'each' } })
  const times = { invokedNs: 0n, completedNs: 1n }
  return [
    { kind: 'note', session: 'a', atNs: 0n, note: { kind: 'writes', writes } },
    { kind: 'statement', session: 'a', statement: sent, outcomes, status: undefined, ...times },
  ]
}

function counted(events: readonly ClientEvent[]): readonly string[] {
  const plan = { sessions: [], steps: [], features: [] }
  const counts = countClientActivity({ plan, clients: [events], positions: [], leftOut: [] })
  return counts.map(({ what, because, count }) => `${what}: ${count} ${because}`)
}

test('counts every statement of a pipeline, and gives a reason for each unanswered write', () => {
  expect(counted(pipeline(5, [DONE, CLOSED]))).toEqual([
    'clients: 0 started',
    'clients: 5 statements',
    'writes: 1 acknowledged',
    'writes: 4 with unknown outcome (the connection was closed)',
  ])
  expect(counted(pipeline(2, []))).toContain('writes: 2 with unknown outcome (no answer)')
})

test('counts connections that are refused during injected faults separately', () => {
  const times = { session: 'a', invokedNs: 0n, completedNs: 1n }
  const refused: ClientEvent = { kind: 'connection', ...times, outcome: CLOSED }
  const kill: ClientEvent = { kind: 'fault', ...times, action: 'kill', node: 'n1', outcome: DONE }
  const because = 'not opened (the connection was closed)'
  expect(counted([refused])).toContain(`connections: 1 ${because}`)
  expect(counted([refused, kill])).toContain(`connections around faults: 1 ${because}`)
})
