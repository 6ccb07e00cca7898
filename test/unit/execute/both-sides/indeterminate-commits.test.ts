import { describe, expect, test } from 'vitest'
import type { History } from '../../../../src/core/history.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import type { Plan } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import {
  describeIndeterminateCommits,
  resolveLostCommits,
} from '../../../../src/execute/both-sides/indeterminate-commits.js'
import { lab } from '../../../../src/targets/profile/lab.js'

const TEXTS = ['BEGIN', 'INSERT INTO t VALUES (1)', 'COMMIT', 'SELECT count(*) FROM t']
const PLAN: Plan = {
  sessions: [{ name: 'a', node: 'any' }],
  steps: TEXTS.map((sql) => ({ kind: 'statement', session: 'a', statement: statement(sql) })),
  features: [],
}
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'gone' }

function counted(count: number): Outcome {
  const columns = [{ name: 'c', type: { kind: 'duckdb', name: 'BIGINT' } as const }]
  return { kind: 'rows', columns, rows: [[String(count)]] }
}

/** Builds a history of the plan with the given results for COMMIT and for the read after it. */
function history(commit: Outcome, read: Outcome): History {
  const done: Outcome = { kind: 'done', affected: undefined }
  const records = [done, done, commit, read].map((outcome, stepIndex) => ({
    stepIndex,
    session: 'a',
    invokedNs: 0n,
    completedNs: 0n,
    outcomes: [outcome],
    status: outcome === LOST ? undefined : ('I' as const),
  }))
  const target = { name: 'x', version: '1', profile: 'duckdb', address: '', nodes: ['x'] }
  return { target, records, state: [] }
}

const DONE: Outcome = { kind: 'done', affected: undefined, tag: 'COMMIT' }
const UNDONE: Outcome = { kind: 'done', affected: undefined, tag: 'ROLLBACK' }

/** Resolves the lost commits against a fake reference, and records its reruns. */
async function follow(subject: History) {
  const runs: string[] = []
  const run = async (plan: Plan) => {
    const [, , end] = plan.steps
    runs.push(end?.kind === 'statement' ? end.statement.sql : '')
    return history(UNDONE, counted(0))
  }
  const evidence = { plan: PLAN, reference: history(DONE, counted(1)), subject }
  return { runs, ...(await resolveLostCommits(evidence, lab, run)) }
}

describe('a COMMIT whose response was lost', () => {
  test('was applied if a later read shows its rows', async () => {
    const { evidence, commits, runs } = await follow(history(LOST, counted(1)))
    expect(commits).toEqual([{ stepIndex: 2, found: 'applied', decidedAt: 3 }])
    expect(runs).toEqual(['ROLLBACK'])
    expect(evidence.plan).toBe(PLAN)
    expect(evidence.subject.records[2]?.outcomes).toEqual([DONE])
  })

  test('was not applied if a later read lacks its rows, and the reference then rolls back', async () => {
    const { evidence, commits } = await follow(history(LOST, counted(0)))
    expect(commits).toEqual([{ stepIndex: 2, found: 'not applied', decidedAt: 3 }])
    expect(evidence.plan.steps[2]).toMatchObject({ statement: { sql: 'ROLLBACK' } })
    expect(evidence.subject.records[2]?.outcomes).toEqual([UNDONE])
    expect(evidence.reference.records[3]?.outcomes).toEqual([counted(0)])
  })

  test('is decided even if an earlier result is wrong', async () => {
    const { records, ...rest } = history(LOST, counted(0))
    const wrong = records.map((one, at) => (at === 0 ? { ...one, outcomes: [counted(7)] } : one))
    const { commits } = await follow({ ...rest, records: wrong })
    expect(commits).toEqual([{ stepIndex: 2, found: 'not applied', decidedAt: 3 }])
  })

  test.each([
    [0, 'not applied'],
    [1, 'applied'],
    [7, 'unread'],
  ])('is decided by a %i that is described as text: %s', async (count, found) => {
    const columns = [{ name: 'c', type: { kind: 'pg', oid: 25, modifier: -1 } as const }]
    const asText: Outcome = { kind: 'rows', columns, rows: [[String(count)]] }
    expect((await follow(history(LOST, asText))).commits).toMatchObject([{ found }])
  })

  test('is not decided by a read that fits neither outcome, which is a separate mismatch', async () => {
    const { evidence, commits } = await follow(history(LOST, counted(7)))
    expect(commits).toEqual([{ stepIndex: 2, found: 'unread' }])
    expect(evidence.subject.records[3]?.outcomes).toEqual([counted(7)])
  })

  test('needs no rerun if every response arrived', async () => {
    const { commits, runs } = await follow(history(DONE, counted(1)))
    expect([commits, runs]).toEqual([[], []])
  })
})

test('the outcomes of lost commits are summarized in one sentence', () => {
  const found = (...all: readonly ('applied' | 'not applied' | 'unread')[]) =>
    describeIndeterminateCommits(all.map((one, stepIndex) => ({ stepIndex, found: one })))
  expect(found()).toBeUndefined()
  expect(found('applied')).toMatch(/^1 commit unknown, decided by a later read: applied; /)
  expect(found('applied', 'not applied', 'applied')).toMatch(
    /^3 commits unknown, decided by later reads: 2 applied, 1 not applied; /,
  )
  expect(found('unread')).toMatch(/^1 commit unknown, and no later result depends on it; /)
})
