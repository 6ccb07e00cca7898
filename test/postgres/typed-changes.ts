import { expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { constraints } from '../../oracles/integrity/constraints.js'
import { wire } from '../../oracles/wire/wire.js'
import { parseCase } from '../../src/cases/case-file.js'
import type { StepRecord } from '../../src/core/history.js'
import { mapStatements, type Plan, statementAt } from '../../src/core/plan.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { absentTarget } from '../../src/targets/absent.js'
import { defineList } from '../../workloads/typed-mutations/list/list.js'
import {
  listFurtherPostgresForms,
  listPostgresForms,
} from '../../workloads/typed-mutations/list/postgres-forms.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import type { Postgres } from './server.js'
import { hitsUpstreamBug, openWithDuckDB, settingsOf } from './workload.js'

const CASES = 12
const MAX_STEPS = 80

/**
 * Tests that writes supported by both DuckDB and PostgreSQL give the same results and the errors
 * that the plans expect.
 */
export function typedChanges(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)

  test("checks the constraints in PostgreSQL's own catalog if there is no reference", async () => {
    const sql = `CREATE TABLE p (k INTEGER PRIMARY KEY CHECK (k > 0));
      CREATE TABLE c (r INTEGER REFERENCES p); INSERT INTO p VALUES (1); INSERT INTO c VALUES (1);`
    const sides = { ...opened(), reference: absentTarget }
    const trial = await tryPlan(
      parseCase(sql, 'a.sql').plan,
      sides,
      [constraints],
      settingsOf(CASES),
    )
    expect(trial.verdicts).toMatchObject([{ verdict: { kind: 'agree' } }])
    const sent = trial.evidence.subject.checks?.map(({ check }) => check.statement.sql).join()
    for (const part of ['GROUP BY k', 'k IS NULL', 'k > 0', 'parent.k = child.r'])
      expect(sent).toContain(part)
  })

  test('a pause leaves the transaction idle on the server', async () => {
    const sql = `BEGIN;\n-- @delivery simple idle=300
      SELECT clock_timestamp() - now() >= INTERVAL '250 milliseconds' AS waited; COMMIT;`
    const sides = { ...opened(), reference: absentTarget }
    const { evidence } = await tryPlan(
      parseCase(sql, 'a.sql').plan,
      sides,
      [wire],
      settingsOf(CASES + 1),
    )
    expect(evidence.subject.records[1]?.outcomes).toMatchObject([{ rows: [['t']] }])
  })

  test('cursors, several ALTER actions and writes in WITH pass, and a changed original fails', async () => {
    const sides = opened()
    const supports = sides.profile.capabilities.has.bind(sides.profile.capabilities)
    const context = { supports, maxSteps: MAX_STEPS }
    const { basics, listRest } = defineList(listPostgresForms, listFurtherPostgresForms)(context)
    const plans = [...basics, ...listRest(1).map((build) => build())]
    let scope = CASES + 2
    const judge = async (plan: Plan) =>
      (await tryPlan(plan, sides, [differential], settingsOf(scope++))).verdicts[0]?.verdict.kind
    expect(plans).toHaveLength(3)
    for (const plan of plans) expect(await judge(plan)).toBe('agree')
    for (const [right, wrong] of [
      ['FETCH 3', 'FETCH 2'],
      ['DEFAULT 7', 'DEFAULT 8'],
      ["v = 'x'", "v = 'y'"],
    ] as const) {
      const changed = mapStatements(basics[0] as Plan, (one) => ({
        ...one,
        postgres: one.postgres?.replace(right, wrong),
      }))
      expect(await judge(changed)).toBe('mismatch')
    }
  })

  test.each(Array.from({ length: CASES }, (_, seed) => seed))('seed %i', async (seed) => {
    const sides = opened()
    const supports = sides.profile.capabilities.has.bind(sides.profile.capabilities)
    const plan = planOf(typedMutations, { supports, maxSteps: MAX_STEPS }, BigInt(seed))
    const trial = await tryPlan(plan, sides, [wire, differential], settingsOf(seed))
    if (hitsUpstreamBug(trial)) return
    const { verdicts, evidence } = trial
    expect(verdicts.map(({ verdict: { ignored, ...rest } }) => rest)).toEqual([
      { kind: 'agree' },
      { kind: 'agree' },
    ])
    const answers = evidence.subject.records.map(answerOf)
    const asPlanned = plan.steps.map((_, at) => statementAt(plan, at)?.expect ?? answers[at])
    expect(answers).toEqual(asPlanned)
  })
}

/** `ok`, or the class of the error. */
function answerOf({ outcomes }: StepRecord): string {
  const last = outcomes.at(-1)
  if (last?.kind === 'error') return last.errorClass
  return last?.kind === 'unknown' ? last.reason : 'ok'
}
