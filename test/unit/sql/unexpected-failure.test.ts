import { expect, test } from 'vitest'
import { listClientFailures } from '../../../src/compare/client-failures.js'
import type { ClientEvent } from '../../../src/core/client.js'
import type { Expected } from '../../../src/core/expected-failure.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { planOfStatements } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import { findUnexpectedFailure } from '../../../src/sql/unexpected-failure.js'
import { classifyPgError } from '../../../src/targets/postgres-protocol/sqlstate.js'

function error(sqlstate: string, message: string): Outcome {
  return { kind: 'error', sqlstate, message, errorClass: classifyPgError(sqlstate, message) }
}

const CORRUPT = error('XX001', 'Corrupt database file')
const INTERNAL = error('XX000', 'INTERNAL Error: Conflict in a transaction')
const CLOSED: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }

test.each<[Outcome, Expected, boolean]>([
  [error('40001', 'could not serialize access'), ['conflict'], true],
  [error('XX000', 'TransactionContext Error: Conflict on update!'), ['conflict'], true],
  [error('XX000', 'tuple concurrently updated'), ['conflict'], true],
  [error('XX000', 'something broke'), ['conflict', 'unsupported'], false],
  [error('XX000', 'something broke'), ['rejection'], true],
  [error('22P02', 'Conversion Error: in a transaction'), ['conflict'], false],
  [error('0A000', 'this is not supported'), ['unsupported'], true],
  [error('53100', 'No space left on device'), [], true],
  [error('57P03', 'no leader yet'), ['unavailable'], true],
  [error('42000', 'IO Error: could not read block'), ['rejection', 'catalog'], false],
  [CORRUPT, ['rejection'], false],
  [INTERNAL, ['rejection', 'conflict', () => true], false],
  [CLOSED, ['rejection', 'timeout'], false],
  [CLOSED, ['closed'], true],
])('%j is covered by %j: %s', (outcome, expected, isCovered) => {
  expect(findUnexpectedFailure([outcome], expected)).toBe(isCovered ? undefined : outcome)
})

test('a fault or a declared rejection excuses neither an earlier error nor an internal one', () => {
  const at = (ns: bigint) => ({ session: 'a', invokedNs: ns, completedNs: ns })
  const send = (ns: bigint, outcome: Outcome, rejection?: 'declared'): ClientEvent => ({
    kind: 'statement',
    statement: statement('DELETE FROM t'),
    outcomes: [outcome],
    status: 'I',
    rejection,
    ...at(ns),
  })
  const outcome = { kind: 'done', affected: undefined } as const
  const events: readonly ClientEvent[] = [
    send(1n, CORRUPT, 'declared'),
    send(2n, CORRUPT),
    { kind: 'fault', action: 'kill', node: 'n1', outcome, ...at(3n) },
    send(4n, CLOSED),
    send(5n, CORRUPT),
    send(6n, INTERNAL),
  ]
  const facts = { name: '', version: '', profile: '', address: '', nodes: [] }
  const found = listClientFailures({ plan: planOfStatements([]), clients: [events] }, facts)
  expect(found.map(({ request }) => request.invokedNs)).toEqual([2n, 6n])
})
