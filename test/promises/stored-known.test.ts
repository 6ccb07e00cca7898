import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findEntryUpdate, writeEntryUpdate } from '../../src/commands/known/update-entry.js'
import type { Outcome, TransactionStatus } from '../../src/core/outcome.js'
import { statement } from '../../src/core/statement.js'
import { ORACLES } from '../../src/runner/registry.js'
import { classifyPgError } from '../../src/targets/postgres-protocol/sqlstate.js'
import { lab } from '../../src/targets/profile/lab.js'
import type { KnownCase } from '../../src/triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../src/triage/excuse/known/known-differences.js'
import { loadKnown } from '../../src/triage/excuse/known/load.js'
import { buildDifferenceKey } from '../../src/triage/key/key.js'
import { evidenceOf, type Side, stateOf } from '../unit/oracles/evidence.js'
import { storedCopy, storedPath, storedText } from './stored.js'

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
 * Judges stored results with the current oracle, and returns the trial and the key that known
 * differences are matched against.
 */
function judgeToday(stored: StoredAnswers) {
  const more = stored.same === undefined ? {} : { same: stored.same }
  const statements = stored.statements.map((sql) => statement(sql, more))
  const evidence = evidenceOf(sideOf(stored, 0), sideOf(stored, 1), statements)
  // The `state` oracle also reported diverging nodes.
  const names = stored.oracle === 'state' ? ['state', 'node-agreement'] : [stored.oracle]
  const oracle = ORACLES.find(
    (one) => names.includes(one.name) && one.judge(evidence, lab).kind === 'mismatch',
  )
  const verdict = oracle?.judge(evidence, lab)
  if (!oracle || verdict?.kind !== 'mismatch') throw new Error(`${stored.oracle} sees no mismatch`)
  const key = buildDifferenceKey(oracle.name, verdict, { evidence, types: lab.types })
  return { key, trial: { evidence, verdicts: [{ oracle, verdict }] } }
}

const known: readonly KnownCase[] = await loadKnown(storedPath('known'))

test('every stored known difference has stored results', () => {
  expect(known.map(({ name }) => name).sort()).toEqual(Object.keys(answers).sort())
})

/** Its error class needs the server's message, so `known check` updates it. */
const WRAPPED = 'a-write-is-refused-in-words-of-the-server'

function listCovered(entry: KnownCase): readonly string[] {
  const differences = new KnownDifferences([entry])
  return Object.keys(answers).filter((name) => differences.find(judgeToday(readAnswers(name)).key))
}

function readAnswers(name: string): StoredAnswers {
  return answers[name] as StoredAnswers
}

test.each(known.filter(({ name }) => name !== WRAPPED))(
  '$name matches its own results and no others, and needs no update',
  (entry) => {
    expect(listCovered(entry)).toEqual([entry.name])
    for (const other of Object.values(answers))
      expect(findEntryUpdate(entry, judgeToday(other).trial, lab)).toBeUndefined()
  },
)

test('an entry with the class of a SQLSTATE is updated from the response to its own case', async () => {
  const folder = storedCopy('known')
  const load = async () =>
    (await loadKnown(folder)).find(({ name }) => name === WRAPPED) as KnownCase
  const stored = await load()
  const other = judgeToday(readAnswers('a-write-is-refused')).trial
  expect(findEntryUpdate(stored, other, lab)).toBeUndefined()

  const update = findEntryUpdate(stored, judgeToday(readAnswers(WRAPPED)).trial, lab)
  expect(update && writeEntryUpdate(stored, update)).toBe(true)
  expect(readFileSync(stored.file, 'utf8')).toBe(
    storedText(`known/${WRAPPED}.case.sql`).replace('error internal', 'error constraint'),
  )
  expect(listCovered(await load())).toContain(WRAPPED)
})
