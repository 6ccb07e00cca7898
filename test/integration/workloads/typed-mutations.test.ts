import { expect, test } from 'vitest'
import { statementsOf } from '../../../src/core/plan.js'
import type { Capability } from '../../../src/core/profile.js'
import { planOf } from '../../../src/generate/sample.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { runInProcess } from '../../unit/workloads/in-process.js'

const KEYS = /ON CONFLICT|INSERT OR |PRIMARY KEY|UNIQUE|REFERENCES|CHECK \(/

test.each([
  ['returning', /RETURNING/, KEYS],
  ['on-conflict', KEYS, /RETURNING/],
])('without %s, the other statements remain valid', async (missing, skipped, kept) => {
  const context = { supports: (one: Capability) => one !== missing, maxSteps: 100 }
  const plans = Array.from({ length: 100 }, (_, seed) =>
    planOf(typedMutations, context, BigInt(seed)),
  )
  const texts = plans.flatMap(statementsOf).map(({ sql }) => sql)
  expect(texts.filter((sql) => skipped.test(sql))).toEqual([])
  for (const pattern of [kept, /^UPDATE/, /^DELETE/, /^MERGE/, /^COPY/, /^ROLLBACK/])
    expect(
      texts.some((sql) => pattern.test(sql)),
      String(pattern),
    ).toBe(true)
  for (const plan of plans.slice(0, 6)) {
    const answers = await runInProcess(plan)
    expect(answers.filter((one) => one.expect !== undefined && one.expect !== one.got)).toEqual([])
  }
})

const PLANS = Array.from({ length: 300 }, (_, seed) =>
  planOf(typedMutations, { supports: () => true, maxSteps: 80 }, BigInt(seed)),
)

test('no column is added with a default that invalidates the database of DuckDB 1.5.6', () => {
  const added = PLANS.flatMap(statementsOf).filter(({ sql }) => / ADD .* DEFAULT /.test(sql))
  expect(added.length).toBeGreaterThan(0)
  expect(added.filter(({ sql }) => /(?:\]|(?:STRUCT|MAP)\(.*\)) DEFAULT /.test(sql))).toEqual([])
})

test('an index is built over deleted rows only in a scratch database', () => {
  const pattern =
    /^(?:DELETE FROM|UPDATE|MERGE INTO) (\w+) [\s\S]*^(?:CREATE.* INDEX \w+ ON \1 |ALTER TABLE \1 ADD (?:CONSTRAINT|PRIMARY))/m
  const risky = PLANS.filter((plan) =>
    pattern.test(
      statementsOf(plan)
        .map(({ sql }) => sql)
        .join('\n'),
    ),
  )
  expect(risky.length).toBeGreaterThan(0)
  expect(risky.filter(({ features }) => !features.includes('scratch-database'))).toEqual([])
})

test('at least 5% of the cases have several transactions that run DDL after their own writes', () => {
  const repeating = PLANS.filter(({ features, steps }) => {
    const texts = steps.flatMap((step) => (step.kind === 'statement' ? [step.statement.sql] : []))
    const transactions = texts.join('\n').match(/^BEGIN$[\s\S]*?^(?:COMMIT|ROLLBACK)$/gm) ?? []
    const migrations = transactions.filter((text) =>
      /^(?:INSERT|UPDATE|DELETE)[\s\S]*^(?:ALTER TABLE|CREATE.* INDEX)/m.test(text),
    )
    return features.includes('scratch-database') && migrations.length >= 3
  })
  expect(repeating.length).toBeGreaterThanOrEqual(PLANS.length / 20)
})

test('a correlated subquery qualifies its outer column, which the inner table may also have', () => {
  const texts = PLANS.flatMap(statementsOf).map(({ sql }) => sql)
  const links = texts.flatMap((sql) => sql.match(/\bq\.c\d+ [=<] (?:\w+\.)?c\d+/g) ?? [])
  expect(links.length).toBeGreaterThan(20)
  expect(links.filter((link) => / c\d+$/.test(link))).toEqual([])
})

test('an emptied table mostly gets new rows before the next update or delete', () => {
  const next = PLANS.flatMap((plan) => {
    const writes = statementsOf(plan).filter(({ sql }) =>
      /^(?:INSERT INTO|UPDATE|DELETE FROM|TRUNCATE(?: TABLE)?) t0\b/.test(sql),
    )
    return writes.filter((_, at) => /^(?:TRUNCATE|DELETE FROM t0$)/.test(writes[at - 1]?.sql ?? ''))
  })
  const inserts = next.filter(({ sql }) => sql.startsWith('INSERT'))
  expect(inserts.length / next.length).toBeGreaterThan(0.6)
})
