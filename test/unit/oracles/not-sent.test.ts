import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { evidenceOf, integers } from './evidence.js'

const NOT_SENT: Outcome = {
  kind: 'error',
  errorClass: 'not-sent',
  message: 'it uses session state',
}
const ERROR: Outcome = {
  kind: 'error',
  errorClass: 'constraint',
  sqlstate: '23505',
  message: 'duplicate key',
}
const done = (tag: string): Outcome => ({ kind: 'done', affected: undefined, tag })

/** Both sides have these outcomes, and never report a transaction. */
function listFailingOracles(statements: ReturnType<typeof statement>[], outcomes: Outcome[]) {
  const side = { answers: outcomes.map((one) => ({ outcomes: [one], status: 'I' as const })) }
  const evidence = evidenceOf(side, side, statements)
  const profile = { ...generic, statusAfterError: 'postgres' as const }
  return ORACLES.filter((oracle) => oracle.judge(evidence, profile).kind === 'mismatch').map(
    ({ name }) => name,
  )
}

test('a statement that was not sent does not fail its transaction, unlike an error', () => {
  const statements = ['BEGIN', 'CREATE TEMP TABLE t (c INTEGER)', 'COMMIT'].map((sql) =>
    statement(sql),
  )
  expect(listFailingOracles(statements, [done('BEGIN'), NOT_SENT, done('COMMIT')])).toEqual([])
  expect(listFailingOracles(statements, [done('BEGIN'), ERROR, done('COMMIT')])).toEqual([
    'commit-protocol',
  ])
})

test('a protocol mode that was not sent does not differ from the others', () => {
  const statements = (['simple', 'prepared'] as const).map((delivery) =>
    statement('SELECT 1', { delivery, same: 'q' }),
  )
  expect(listFailingOracles(statements, [integers('1'), NOT_SENT])).toEqual([])
})
