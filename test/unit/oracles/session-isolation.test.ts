import { expect, test } from 'vitest'
import { sessionIsolation } from '../../../oracles/session-isolation/session-isolation.js'
import type { ClientEvent } from '../../../src/core/client.js'
import type { History } from '../../../src/core/history.js'
import type { Row } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

/** Judges a session that reads back the database and time zone that it set, and gets `row`. */
function judgeAnswer(row: Row) {
  const target = { name: '', version: '', profile: '', address: '', nodes: [] }
  const plan = { sessions: [], steps: [], features: [] }
  const history: History = { target, records: [], state: [] }
  const times = { invokedNs: 1n, completedNs: 2n, status: 'I' } as const
  const client: readonly ClientEvent[] = [
    {
      kind: 'note',
      session: 's1',
      atNs: 0n,
      note: { kind: 'asks', about: 'own place', row: ['mine', 'Etc/GMT+9'] },
    },
    {
      kind: 'statement',
      session: 's1',
      statement: statement('SELECT 1'),
      ...times,
      outcomes: [{ kind: 'rows', columns: [], rows: [row] }],
    },
  ]
  const concurrent = { plan, clients: [client], positions: [], leftOut: [] }
  const evidence = { plan, reference: history, subject: history, concurrent }
  return sessionIsolation.judge(evidence, duckdb)
}

test('a session sees its own settings', () => {
  expect(judgeAnswer(['mine', 'Etc/GMT+9']).kind).toBe('agree')
})

test('a session that sees default settings is not reported as inheriting state', () => {
  expect(judgeAnswer(['memory', 'Etc/UTC'])).toMatchObject({
    summary:
      'a session does not see its own default database and time zone: s1 sees memory | Etc/UTC',
  })
})
