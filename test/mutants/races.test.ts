import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { differential } from '../../oracles/differential/differential.js'
import { isolation } from '../../oracles/isolation/isolation.js'
import { replayKnown } from '../../src/commands/known/replay-known.js'
import { assert } from '../../src/core/errors.js'
import { mismatchesIn, type Oracle, verdictOf } from '../../src/core/verdict.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { KnownDifferences } from '../../src/triage/excuse/known/known-differences.js'
import { replayInterleaved } from '../../src/triage/reduce/lockstep.js'
import { triageCase } from '../../src/triage/whole-case.js'
import { lyingTarget } from '../unit/runner/lying-target.js'
import { twoDuckDBs } from '../unit/runner/two-duckdbs.js'
import { accepted } from '../unit/triage/accepted.js'
import { FROM, Recorded } from '../unit/triage/recorded.js'
import { PROGRAMS } from './programs.js'
import { retryUntilDetected } from './shown-by.js'
import { readStoredCase } from './stored-case.js'

const MUTANT = 'lost-race-answered-ok'
const settings = { ...INVESTIGATION.settings, programs: PROGRAMS }
/** In some runs the mutant also causes a non-repeatable read, which is a separate finding. */
const lostCommits: Oracle = {
  ...isolation,
  judge: (evidence, profile) =>
    verdictOf(
      mismatchesIn(isolation.judge(evidence, profile)).filter(
        ({ mismatch }) => mismatch === 'lost-commit',
      ),
      [],
    ),
}
const oracles = [lostCommits, differential]
const NONE = new KnownDifferences([])

const two = twoDuckDBs('races')
let mutants: MutantSides
/** A run in which concurrent clients have lost a commit. */
let lost: Trial

beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
  const sides = await mutants.with(MUTANT)
  const { plan } = readStoredCase('snapshot-per-statement')
  const shown = await retryUntilDetected(async () => {
    const trial = await tryPlan(plan, sides, oracles, settings)
    return findFirstMismatch(trial)?.mismatch.mismatch === 'lost-commit' ? trial : undefined
  })
  assert(shown !== undefined, 'no run has lost a commit')
  lost = shown
})
afterAll(() => mutants.close())

async function triageTrial(
  trial: Trial,
  mutant: MutantName | undefined,
  known = NONE,
  baseline?: Sides,
) {
  // The clock stands still, so that no reduction ends early.
  const time = { confirm: 1, reduceBudgetMs: 1, nowMs: () => 0 }
  const options = { ...INVESTIGATION, ...time, settings, oracles, known, baseline }
  const record = new Recorded()
  await triageCase(trial, FROM, { sides: await mutants.with(mutant), options, record })
  const causes = record.findings
  return { ...record, causes, kinds: causes.map(({ mismatch }) => mismatch.mismatch) }
}

test('a lost commit of concurrent clients is reported with a short script with two sessions', {
  tags: 'slow',
}, async () => {
  const { causes, findings } = await triageTrial(lost, MUTANT)
  expect(findings.map(({ mismatch }) => mismatch.mismatch)).toEqual(['lost-commit', 'outcome'])
  expect(causes).toHaveLength(2)
  expect(causes[1]?.mismatch.reference).toContain('Conflict on update')
  expect(causes[1]?.case.plan.clients).toBeUndefined()
  expect(causes[1]?.case.plan.steps.length).toBeLessThan(10)
})

test('a lost commit stays a finding if the replay finds no mismatch', async () => {
  expect((await triageTrial(lost, undefined)).kinds).toEqual(['lost-commit'])
})

test("a lost commit stays a finding if the replay's mismatch is a known difference", async () => {
  const known = new KnownDifferences([
    accepted('kind=outcome skeleton=any shows="done where error transaction was right"'),
  ])
  expect((await triageTrial(lost, MUTANT, known)).kinds).toEqual(['lost-commit'])
})

/** For each finding, whether a baseline that acknowledges these failed statements is blamed. */
async function listBaselineBlames(isAcknowledged: (sql: string, isConcurrent: boolean) => boolean) {
  const subject = lyingTarget(two.honest, (sql, outcome, _sent, limits) =>
    outcome.kind === 'error' && isAcknowledged(sql, limits?.isConcurrent === true)
      ? { kind: 'done', affected: 1 }
      : undefined,
  )
  const baseline = { ...(await mutants.with(MUTANT)), subject }
  const { causes, kinds } = await triageTrial(lost, MUTANT, NONE, baseline)
  expect(kinds).toEqual(['lost-commit', 'outcome'])
  return causes.map((one) => one.attribution?.blame === 'baseline')
}

test("a lost commit stays a finding if the baseline has the replay's mismatch but loses no commit", async () => {
  expect(await listBaselineBlames((_, isConcurrent) => !isConcurrent)).toEqual([false, true])
})

test('a baseline that fails only the reduced script excuses nothing', {
  tags: 'slow',
}, async () => {
  // Only the reduced script uses the table t. The concurrent clients use a different table.
  expect(await listBaselineBlames((sql) => /\bt\b/.test(sql))).toEqual([false, false])
})

test('the replay adds no finding if the lost commit is a known difference', async () => {
  const known = new KnownDifferences([
    accepted('kind=lost-commit skeleton=any shows="lost-commit"'),
  ])
  expect((await triageTrial(lost, MUTANT, known)).findings).toEqual([])
})

test('does not attribute a commit lost in a kill to a race', async () => {
  const found = findFirstMismatch(lost)
  assert(found !== undefined, 'the run has a mismatch')
  const sides = await mutants.with(MUTANT)
  const place = { sides, known: NONE, investigation: { oracles, settings } }
  const killed = { ...lost, evidence: { ...lost.evidence, faults: 'kill' } }
  expect(await replayInterleaved({ ...found, trial: lost }, place)).toBeDefined()
  expect(await replayInterleaved({ ...found, trial: killed }, place)).toBeUndefined()
})

test('known check reproduces a known lost commit, regardless of the statements in its excerpt', async () => {
  const one = accepted('oracle=isolation kind=lost-commit skeleton="" types="" shows="lost-commit"')
  const plan = lost.evidence.concurrent?.plan
  assert(plan !== undefined, 'the run has clients')
  const flags = { subject: `lab:nodes=1,mutant=${MUTANT}`, quiet: true }
  // Not every run has the race. The replay stops at the first one that does.
  const header = { ...one.case.header, repeat: 30 }
  const replayed = await replayKnown([{ ...one, case: { header, plan } }], flags)
  expect(replayed.get(one.name)?.shows).toBe('differs')
})
