import { beforeAll, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { introspection as oracle } from '../../oracles/introspection/introspection.js'
import { LOOKUP_RULES, RULES } from '../../oracles/introspection/rules.js'
import { parseCatalogQuery } from '../../src/core/catalog-query.js'
import type { Evidence } from '../../src/core/history.js'
import { isSuccess, type Row } from '../../src/core/outcome.js'
import { type Plan, planOfStatements, statementAt } from '../../src/core/plan.js'
import { statement } from '../../src/core/statement.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { introspection, RECORDINGS } from '../../workloads/introspection/introspection.js'
import {
  buildCatalogStatement,
  getClientName,
  isAboutTable,
} from '../../workloads/introspection/recording.js'
import { buildSuitePlans } from '../../workloads/introspection/suite-plans.js'
import type { Postgres } from './server.js'
import { openWithDuckDB, settingsOf } from './workload.js'

const TABLE = 'Two "Words"'
const DDL = [
  'CREATE TABLE parent (a INTEGER, b TEXT, PRIMARY KEY (b, a))',
  `CREATE TABLE "Two ""Words""" (id BIGINT, "a""b" TEXT DEFAULT 'x', "Größe" INTEGER, PRIMARY KEY (id),
    FOREIGN KEY ("a""b", "Größe") REFERENCES parent (b, a))`,
  'CREATE TABLE child (id BIGINT, FOREIGN KEY (id) REFERENCES "Two ""Words""" (id))',
  'CREATE UNIQUE INDEX "By Size" ON "Two ""Words""" ("Größe", "a""b")',
  'CREATE VIEW v AS SELECT b FROM parent',
]

const EVERY_QUERY = planOfStatements([
  ...DDL.map((sql) => statement(sql)),
  ...RECORDINGS.flatMap((recording) =>
    recording.calls.flatMap((call) => {
      const name = `${getClientName(recording)} ${call.name}`
      const table = isAboutTable(call) ? TABLE : undefined
      return call.queries.map((query) => buildCatalogStatement(query, name, table))
    }),
  ),
])

/** The queries were recorded on PostgreSQL, so it must run all of them and describe the tables correctly. */
export function catalogIntrospection(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)
  let evidence: Evidence

  async function expectAgreement(plan: Plan): Promise<Evidence> {
    const trial = await tryPlan(plan, opened(), [differential, oracle], settingsOf(0))
    expect(trial.verdicts.map(({ verdict }) => verdict)).toMatchObject([
      { kind: 'agree' },
      { kind: 'agree' },
    ])
    const outcomes = trial.evidence.subject.records.flatMap((record) => record.outcomes)
    expect(outcomes.filter((outcome) => !isSuccess(outcome))).toEqual([])
    return trial.evidence
  }

  beforeAll(async () => {
    evidence = await expectAgreement(EVERY_QUERY)
  })

  test.each([...RULES.keys()])('%s: a lost or added row is a mismatch', (rule) => {
    const records = evidence.subject.records.map((record) => {
      const query = parseCatalogQuery(statementAt(evidence.plan, record.stepIndex))
      const [outcome] = record.outcomes
      if (`${query?.call} ${query?.name}` !== rule || outcome?.kind !== 'rows') return record
      const rows: readonly Row[] = outcome.rows.length > 0 ? outcome.rows.slice(1) : [['1']]
      return { ...record, outcomes: [{ ...outcome, rows }] }
    })
    const wrong = { ...evidence, subject: { ...evidence.subject, records } }
    expect(mismatchesIn(oracle.judge(wrong, opened().profile))).toHaveLength(1)
  })

  test('every fixed plan passes, and an added row in any lookup is a mismatch', async () => {
    const caught = new Set<string>()
    for (const plan of buildSuitePlans(RECORDINGS)) {
      const right = await expectAgreement(plan)
      const records = right.subject.records.map((record) => ({
        ...record,
        outcomes: record.outcomes.map((one) =>
          one.kind === 'rows' ? { ...one, rows: [...one.rows, ['1']] } : one,
        ),
      }))
      const wrong = { ...right, subject: { ...right.subject, records } }
      for (const { stepIndex = 0 } of mismatchesIn(oracle.judge(wrong, opened().profile))) {
        const query = parseCatalogQuery(statementAt(plan, stepIndex))
        caught.add(`${query?.call} ${query?.name}`)
      }
    }
    expect([...LOOKUP_RULES.keys()].filter((rule) => !caught.has(rule))).toEqual([])
  })

  test.each([0, 1, 2, 3, 4, 5])('seed %i', async (seed) => {
    await expectAgreement(
      planOf(introspection, { supports: () => true, maxSteps: 80 }, BigInt(seed)),
    )
  })
}
