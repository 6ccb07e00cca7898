import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { isSuccess } from '../../../src/core/outcome.js'
import { DISPOSABLE_DATABASE, type Plan } from '../../../src/core/plan.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { selectOracles } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { listSuiteWalks } from '../../../workloads/typed-mutations/walks.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const two = twoDuckDBs('walk', 1)
const WALKS = listSuiteWalks(EVERYTHING)

function execute(plan: Plan, subject: Target) {
  const sides = { reference: two.reference, subject, profile: duckdb }
  const settings = { ...two.settings, timeoutMs: 600_000 }
  return tryPlan(plan, sides, selectOracles(['differential', 'state']), settings)
}

/** Acknowledges each DELETE after the first ALTER TABLE, and deletes nothing. */
function ignoreLaterDeletes(): Target {
  let isAltered = false
  return wrapWithOverrides(two.honest, {
    open: async (...where) => {
      const session = await two.honest.open(...where)
      return wrapWithOverrides(session, {
        announce: () => false,
        send: (sent, limits) => {
          isAltered ||= sent.sql.startsWith('ALTER TABLE')
          const sql = sent.sql.replace(/^(DELETE FROM \S+ WHERE) /, '$1 false AND ')
          return session.send(isAltered ? { ...sent, sql } : sent, limits)
        },
      })
    },
  })
}

test.for([0, 1])('walk %i of a suite passes on DuckDB, and most of it succeeds', async (at) => {
  const trial = await execute(WALKS[at] as Plan, two.honest)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
  const outcomes = trial.evidence.subject.records.flatMap((one) => one.outcomes)
  expect(outcomes.filter(isSuccess).length).toBeGreaterThan(0.8 * outcomes.length)
})

test('a walk finds a write that is wrong only after a change', async () => {
  expect(findFirstMismatch(await execute(WALKS[0] as Plan, ignoreLaterDeletes()))).toBeDefined()
})

test.for([true, false])(
  'with endsWalkAtDifference=%s, nodes that differ are found',
  async (ends) => {
    const readNodes: Target['state'] = async (...request) => {
      const [first = expect.unreachable()] = await two.honest.state(...request)
      if (first.kind !== 'state') return [first]
      const objects = new Map([...first.objects].filter(([key]) => !key.startsWith('rows')))
      return [first, { ...first, node: 'second', objects }]
    }
    const plan = WALKS[0] as Plan
    const subject = wrapWithOverrides(two.honest, { state: readNodes })
    const { evidence, verdicts, uncovered } = await tryPlan(
      plan,
      { reference: two.reference, subject, profile: duckdb },
      selectOracles(['differential', 'node-agreement', 'state']),
      { ...two.settings, timeoutMs: 600_000, endsWalkAtDifference: ends },
    )
    expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'mismatch', 'agree'])
    expect(evidence.plan.steps.length < plan.steps.length / 2).toBe(ends)
    expect(evidence.subject.records).toHaveLength(evidence.plan.steps.length)
    expect(uncovered?.filter(({ reason }) => reason === 'unchecked')).toEqual([])
  },
)

test.for([
  [undefined, 'not-sent'],
  [true, 'done'],
] as const)(
  'an index over deleted rows on a server with isDisposable=%s is %s',
  async ([isDisposable, expected]) => {
    const text = 'CREATE TABLE t (k INTEGER); DELETE FROM t; CREATE INDEX i ON t (k);'
    const plan = { ...parseCase(text, 'a.sql').plan, features: [DISPOSABLE_DATABASE] }
    const facts = { ...two.honest.facts, address: '127.0.0.1:5432', isDisposable }
    const { evidence } = await execute(plan, wrapWithOverrides(two.honest, { facts }))
    const last = evidence.subject.records.at(-1)?.outcomes[0]
    expect(last?.kind === 'error' ? last.errorClass : last?.kind).toBe(expected)
  },
)
