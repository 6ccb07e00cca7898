import { expect, test } from 'vitest'
import { toStoredOracleName } from '../../src/core/compat/oracles.js'
import type { Outcome, TransactionStatus } from '../../src/core/outcome.js'
import { statement } from '../../src/core/statement.js'
import { ORACLES } from '../../src/runner/registry.js'
import { classifyPgError } from '../../src/targets/postgres-protocol/sqlstate.js'
import { lab } from '../../src/targets/profile/lab.js'
import { coversDifference } from '../../src/triage/excuse/known/covers.js'
import type { KnownCase } from '../../src/triage/excuse/known/known-case.js'
import { loadKnown } from '../../src/triage/excuse/known/load.js'
import { buildDifferenceKey } from '../../src/triage/group/identity/difference-key.js'
import { evidenceOf, type Side, stateOf } from '../unit/oracles/evidence.js'
import { storedPath, storedText } from './stored.js'

/** The results of both sides that reproduce a stored known difference. */
interface StoredAnswers {
  readonly oracle: string
  readonly statements: readonly string[]
  /** Set if all statements are the same statement, sent in different protocol modes. */
  readonly same?: string
  readonly reference: readonly Outcome[]
  readonly subject: readonly Outcome[]
  readonly status?: readonly [reference: TransactionStatus, subject: TransactionStatus]
  /** The final objects on each node. */
  readonly state?: readonly (readonly Record<string, string>[])[]
}

const answers: Readonly<Record<string, StoredAnswers>> = JSON.parse(
  storedText('known/answers.json'),
)

/** Reclassifies a stored error with the current code. */
function asReceived(outcome: Outcome): Outcome {
  if (outcome.kind !== 'error' || outcome.sqlstate === undefined) return outcome
  return { ...outcome, errorClass: classifyPgError(outcome.sqlstate, outcome.message) }
}

function sideOf(stored: StoredAnswers, index: 0 | 1): Side {
  const outcomes = index === 0 ? stored.reference : stored.subject
  const status = stored.status?.[index] ?? 'I'
  return {
    answers: outcomes.map((outcome) => ({ outcomes: [asReceived(outcome)], status })),
    state: (stored.state?.[index] ?? []).map((objects, node) => stateOf(`n${node}`, objects)),
  }
}

/**
 * Judges stored results with the current oracle, and returns the key that known differences are
 * matched against.
 */
function seenToday(stored: StoredAnswers) {
  const more = stored.same === undefined ? {} : { same: stored.same }
  const statements = stored.statements.map((sql) => statement(sql, more))
  const evidence = evidenceOf(sideOf(stored, 0), sideOf(stored, 1), statements)
  const oracle = ORACLES.find(
    (one) =>
      toStoredOracleName(one.name) === stored.oracle &&
      one.judge(evidence, lab).kind === 'mismatch',
  )
  const verdict = oracle?.judge(evidence, lab)
  if (!oracle || verdict?.kind !== 'mismatch') throw new Error(`${stored.oracle} sees no mismatch`)
  return buildDifferenceKey(oracle.name, verdict, { evidence, types: lab.types })
}

const known: readonly KnownCase[] = await loadKnown(storedPath('known'))

test('every stored known difference has stored results', () => {
  expect(known.map(({ name }) => name).sort()).toEqual(Object.keys(answers).sort())
})

test.each(known.map((one) => [one.name, one] as const))(
  '%s matches its own results and no others',
  (name, { known: { match } }) => {
    const covered = Object.entries(answers).filter(([, one]) =>
      coversDifference(match, seenToday(one)),
    )
    expect(covered.map(([other]) => other)).toEqual([name])
  },
)
