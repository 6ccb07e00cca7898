import { expect, test } from 'vitest'
import { catalogInvariants } from '../../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { questionIn } from '../../../src/compare/oracle-query-header.js'
import type { Check } from '../../../src/core/check.js'
import { type Plan, type Step, statementsOf } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Target } from '../../../src/core/target.js'
import { agree, type Oracle } from '../../../src/core/verdict.js'
import { CHECKPOINTS_EVERYWHERE } from '../../../src/execute/both-sides/one-side.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { splitStatements } from '../../../src/sql/split.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { investigateMismatch } from '../../../src/triage/confirm/investigate.js'
import {
  buildMismatchSignature,
  findReproducedMismatch,
} from '../../../src/triage/reduce/signature.js'
import { buildCatalogCreationSql } from '../../../workloads/ducklake-metadata/catalog/creation.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const both = twoDuckDBs('checks', 1)
const everywhere = { ...both.settings, checkpointsMax: CHECKPOINTS_EVERYWHERE }
const M = '"${schema:lake}"'

function say(sql: string, session = 'a'): Step {
  return { kind: 'statement', session, statement: statement(sql) }
}

function planOf(...steps: readonly Step[]): Plan {
  const names = [...new Set(steps.map(({ session }) => session))]
  return { sessions: names.map((name) => ({ name, node: 'any' as const })), steps, features: [] }
}

function sidesWith(change: (sql: string) => string = (sql) => sql): Sides {
  return { reference: both.reference, subject: changing(both.honest, change), profile: duckdb }
}

/** Wraps a real target so that it rewrites each statement before executing it, like a mutant. */
function changing(target: Target, change: (sql: string) => string): Target {
  return {
    facts: { ...target.facts, name: 'subject' },
    reset: (scope) => target.reset(scope),
    state: (scope) => target.state(scope),
    clean: (scope) => target.clean(scope),
    close: () => target.close(),
    open: async (...where) => {
      const session = await target.open(...where)
      return {
        send: (one, limits) => session.send({ ...one, sql: change(one.sql) }, limits),
        cancel: () => session.cancel(),
        close: () => session.close(),
      }
    },
  }
}

const CREATION = [say(`CREATE SCHEMA ${M}`), say(buildCatalogCreationSql().replaceAll('{M}', M))]

/** A commit that creates a snapshot without changes. */
function commit(id: number): readonly Step[] {
  return [
    say('BEGIN'),
    say(`SELECT MAX(snapshot_id) FROM ${M}.ducklake_snapshot`),
    say(
      `INSERT INTO ${M}.ducklake_snapshot VALUES (${id}, TIMESTAMPTZ '2026-01-02 00:00:0${id}+00', 0, 1, 0);
INSERT INTO ${M}.ducklake_snapshot_changes VALUES (${id}, NULL, NULL, NULL, NULL);`,
    ),
    say('COMMIT'),
  ]
}

const PLAN = planOf(...CREATION, ...commit(1), ...commit(2), say('SELECT 1'))
const loseChanges = (sql: string) =>
  sql.replace(/INSERT INTO [^;]*ducklake_snapshot_changes VALUES \(2[^;]*;/, '')

test('a valid catalog agrees on both sides, and the checks do not change the plan', async () => {
  const trial = await tryPlan(PLAN, sidesWith(), [catalogInvariants], everywhere)
  expect(trial.verdicts.map(({ verdict }) => verdict)).toEqual([{ kind: 'agree', ignored: [] }])
  const { plan, reference, subject } = trial.evidence
  expect(plan).toBe(PLAN)
  expect(reference.records).toHaveLength(PLAN.steps.length)
  const after = subject.checks?.map(({ check }) => `${check.after} ${check.label}`)
  const places = [1, 5, 9, PLAN.steps.length]
  expect(after).toEqual(places.flatMap((place) => [`${place} catalog`, `${place} versions`]))
})

test('a commit that loses its changes is reported at that step, also in a smaller plan', async () => {
  const sides = sidesWith(loseChanges)
  const trial = await tryPlan(PLAN, sides, [catalogInvariants], everywhere)
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('nothing was found')
  expect(found.mismatch.summary).toMatch(/^S5 does not hold: .*; seen after step 10 in session a$/)
  const smaller = planOf(...CREATION, ...commit(2).slice(2, 3))
  const signature = buildMismatchSignature({ trial, ...found }, duckdb)
  const again = await tryPlan(smaller, sides, [catalogInvariants], everywhere)
  expect(findReproducedMismatch(again, signature)?.summary).toMatch(
    /^S5 does not hold: .* step 3 in session a$/,
  )
})

test('skips checks in an open transaction, and repeated checks on a single node', async () => {
  const ask = (session: string, more: Partial<Check> = {}): Check => {
    const common = { oracle: 'curious', label: session, about: '', after: 1, session }
    return { ...common, statement: statement('SELECT 1'), ...more }
  }
  const curious: Oracle = {
    name: 'curious',
    summary: 'asks',
    checks: () => [ask('a'), ask('b'), ask('b', { label: 'again', isRepeat: true })],
    judge: () => agree(),
  }
  const plan = planOf(say('BEGIN'), say('SELECT 2', 'b'))
  const trial = await tryPlan(plan, sidesWith(), [curious], both.settings)
  const asked = trial.evidence.subject.checks?.map(({ check, outcome }) => [
    check.label,
    outcome?.kind,
  ])
  expect(asked).toEqual([
    ['a', undefined],
    ['b', 'rows'],
  ])
})

test('a failed check becomes the last statement of the reduced case', {
  tags: 'slow',
}, async () => {
  const sides = sidesWith(loseChanges)
  const oracles = [differential, catalogInvariants]
  const trial = await tryPlan(PLAN, sides, [catalogInvariants], everywhere)
  const found = findFirstMismatch(trial)
  if (!found) throw new Error('nothing was found')
  const told: string[] = []
  const conclusion = await investigateMismatch({ trial, ...found }, undefined, sides, {
    tell: (phase) => told.push(phase.replace(/:.*$/, '')),
    settings: everywhere,
    oracles: oracles.slice(1),
    confirm: 1,
    reduceBudgetMs: Number.POSITIVE_INFINITY,
    nowMs: () => 0,
    signal: new AbortController().signal,
    perturbed: async () => [],
  })
  if (conclusion.kind !== 'finding') throw new Error(conclusion.because)
  const phases = ['confirming', 'trying simpler cases', 'reducing']
  expect([...new Set(told)]).toEqual([...phases, 'finding the component at fault'])
  const { plan } = conclusion.case
  const last = plan.steps.at(-1)
  const sql = last?.kind === 'statement' ? last.statement.sql : ''
  expect(questionIn(sql)).toEqual({ oracle: 'catalog-invariants', rule: 'S5' })
  expect(conclusion.mismatch.stepIndex).toBe(plan.steps.length - 1)
  expect(conclusion.mismatch.summary).toMatch(/^S5 does not hold: .* by step \d in session a$/)
  const before = statementsOf(plan).slice(0, -1)
  const texts = before.flatMap((one) => splitStatements(one.sql))
  // One schema, two tables, and one row in each.
  expect(texts.length).toBeLessThanOrEqual(5)
  const read = parseCase(printCase(conclusion.case), 'a.case.sql')
  const again = await tryPlan(read.plan, sides, oracles, both.settings)
  const [compared, asked] = again.verdicts.map(({ verdict }) => verdict)
  // `differential` reports the lost statement's missing result. Only `catalog-invariants` reports the check.
  expect(compared).toMatchObject({ kind: 'mismatch', stepIndex: plan.steps.length - 2 })
  expect(asked).toMatchObject({ kind: 'mismatch', stepIndex: plan.steps.length - 1 })
})
