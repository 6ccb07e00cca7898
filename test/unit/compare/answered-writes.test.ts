import { expect, test } from 'vitest'
import { writesIn } from '../../../src/compare/answered-writes.js'
import type { ClientEvent } from '../../../src/core/client.js'
import type { Notice, Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'

const DONE: Outcome = { kind: 'done', affected: 1 }
const ROWS: Outcome = { kind: 'rows', columns: [], rows: [] }
const CANCELLED: Notice = {
  severity: 'WARNING',
  sqlstate: '01000',
  message: 'canceling wait for synchronous replication due to user request',
}

test.each([
  ['a write', DONE, [], 'done'],
  ['a write that may not be replicated', DONE, [CANCELLED], 'unknown'],
  ['a write with RETURNING that may not be replicated', ROWS, [CANCELLED], 'unknown'],
  [
    'a write whose wait for a standby ends in a shutdown',
    DONE,
    [{ ...CANCELLED, sqlstate: '57P01' }],
    'unknown',
  ],
] as const)('%s', (_, outcome, notices, end) => {
  const at = { session: 's', invokedNs: 0n, completedNs: 1n, status: 'I' } as const
  const events: readonly ClientEvent[] = [
    {
      kind: 'note',
      session: 's',
      atNs: 0n,
      note: { kind: 'writes', writes: [{ kind: 'counts', counter: '0' }] },
    },
    { kind: 'statement', ...at, statement: statement('UPDATE t'), outcomes: [outcome], notices },
  ]
  expect(writesIn(events).map((write) => write.end)).toEqual([end])
})
