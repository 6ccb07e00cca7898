import { describe, expect, test } from 'vitest'
import { type Plan, type Step, statementsOf } from '../../../../src/core/plan.js'
import type { Statement } from '../../../../src/core/statement.js'
import { splitStatements } from '../../../../src/sql/split.js'
import { ducklakeMetadata } from '../../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { readTrace } from '../../../traces/read-trace.js'
import { convertTrace } from '../../cases/import/trace/convert-trace.js'
import { testStatementKinds } from '../plan-rules.js'
import { checkOnGrowingSample, EVERYTHING, POSTGRES, Sample, sampleOf } from '../samples.js'
import { shapeOf } from './shape.js'

const sample = sampleOf(ducklakeMetadata)
const forPostgres = sampleOf(ducklakeMetadata, POSTGRES)

testStatementKinds(ducklakeMetadata)

test('every declared feature is reached, and nothing else', () => {
  // Every fifth plan is for PostgreSQL, which has a few features of its own.
  const mixed = new Sample((index) =>
    index % 5 === 0 ? forPostgres.at(index / 5) : sample.at(index - Math.ceil(index / 5)),
  )
  const missing = mixed.findMissing(ducklakeMetadata.features, ({ features }) => {
    expect(features.filter((name) => !ducklakeMetadata.features.includes(name))).toEqual([])
    return features
  })
  expect(missing).toEqual([])
})

test('without attach-memory no plan attaches', () => {
  const context = { supports: (one: string) => one !== 'attach-memory', maxSteps: 80 }
  const texts = sampleOf(ducklakeMetadata, context)
    .take(40)
    .map((plan) => JSON.stringify(plan))
  expect(texts.filter((text) => text.includes('ATTACH') || text.includes('${db:'))).toEqual([])
})

test('without keys in the default database, every catalog is in an attached database', () => {
  const context = { supports: (one: string) => one !== 'on-conflict', maxSteps: 40 }
  for (const plan of sampleOf(ducklakeMetadata, context).take(12)) {
    expect(JSON.stringify(plan)).toContain('ATTACH')
    expect(JSON.stringify(plan)).not.toContain('{schema:lake}')
  }
})

test.each([20, 40, 80])('a plan keeps within %i steps', (maxSteps) => {
  const context = maxSteps === EVERYTHING.maxSteps ? EVERYTHING : { ...EVERYTHING, maxSteps }
  for (const { steps } of sampleOf(ducklakeMetadata, context).take(60))
    expect(steps.length).toBeLessThanOrEqual(maxSteps)
})

/** Statements that spell out the recorded table's own columns, which differ from those of generated tables. */
const OF_USER_COLUMNS =
  /^(?:CREATE TABLE|INSERT INTO|SELECT \w+ AS col1,).*ducklake_inlined_data_\{T\}/

test('a shape has no constants, ids or repetitions', () => {
  const sql = `INSERT INTO "\${schema:lake}".ducklake_schema VALUES (1, 'it''s', NULL),(2, 'b', NULL);`
  expect(shapeOf(sql)).toBe("INSERT INTO {M}.ducklake_schema VALUES(#,'?',NULL),...")
  expect(shapeOf('DELETE FROM {M}.x WHERE a IN (1, 2, 3)')).toBe(
    'DELETE FROM {M}.x WHERE a IN(#,...)',
  )
  expect(shapeOf('DELETE FROM {M}.x WHERE a IN (#,...)')).toBe(
    'DELETE FROM {M}.x WHERE a IN(#,...)',
  )
})

function listShapes(plans: readonly Plan[]): ReadonlySet<string> {
  const texts = new Set(plans.flatMap((plan) => statementsOf(plan).map(({ sql }) => sql)))
  return new Set([...texts].flatMap((sql) => splitStatements(sql).map(({ text }) => shapeOf(text))))
}

test('plans produce 95% of the statement shapes that a real client sent', async () => {
  const { plan } = convertTrace(readTrace('ducklake-catalog'), 'catalog')
  const recorded = [...listShapes([plan])].filter((shape) => !OF_USER_COLUMNS.test(shape))
  expect(recorded.length).toBeGreaterThan(80)
  await checkOnGrowingSample(200, (count) => {
    const made = listShapes(sample.take(count))
    const missing = recorded.filter((shape) => !made.has(shape))
    expect(missing.length / recorded.length, missing.join('\n')).toBeLessThan(0.05)
  })
})

describe('plans for PostgreSQL', () => {
  const plans = forPostgres.take(60)
  const statements = plans.flatMap(({ steps }) =>
    steps.flatMap((step) => (step.kind === 'statement' ? [step] : [])),
  )
  const words = ({ sql, postgres: own = sql }: Statement) => own

  test('use no syntax that PostgreSQL lacks', () => {
    const unknown = /\bLIST\(|TRY_CAST|UBIGINT|AS DOUBLE\)|\browid\b|duckdb_\w+\(|STRUCT_PACK/
    const texts = statements.map(({ statement }) => words(statement))
    expect(texts.filter((text) => unknown.test(text))).toEqual([])
  })

  test('send only reads to a read-only session', () => {
    const reading =
      /^\s*(?:SELECT|BEGIN TRANSACTION ISOLATION|COMMIT|ROLLBACK|DISCARD ALL|select "snapshot_id")/
    const readers = plans.flatMap(({ sessions }) =>
      sessions.filter(({ node }) => node === 'reader'),
    )
    const names = new Set(readers.map(({ name }) => name))
    const sent = statements.filter(({ session }) => names.has(session))
    expect(sent.length).toBeGreaterThan(0)
    expect(
      sent.map(({ statement }) => words(statement)).filter((text) => !reading.test(text)),
    ).toEqual([])
  })

  test('have writers that wait for each other, and reach only the features that PostgreSQL allows', () => {
    const features = new Set(plans.flatMap((plan) => plan.features))
    const wanted = [
      'race-lost-at-insert',
      'writer-waited',
      'migrated-from-0.3',
      'now-committed',
      'orphaned-files',
    ]
    expect(forPostgres.findMissingFeatures(wanted)).toEqual([])
    expect(features).not.toContain('race-lost-at-commit')
    expect(features).not.toContain('race-lost-at-statement')
    expect(features).not.toContain('migrated-from-0.1')
  })

  test('let a statement wait only for the COMMIT of another session, after which it fails', () => {
    const racing = forPostgres.filter(({ steps }) => steps.some(isWaiting)).take(10)
    const waiting = [...plans, ...racing].flatMap(({ steps }) =>
      steps.flatMap((step, at) => {
        if (step.kind !== 'statement' || !step.statement.waits) return []
        const before = steps.slice(0, at).findLast((one) => !isWaiting(one))
        const lead = before?.kind === 'statement' ? before.statement.sql : before?.kind
        return [`${lead} of ${before?.session === step.session ? 'itself' : 'another'}`]
      }),
    )
    expect(new Set(waiting)).toEqual(new Set(['COMMIT of another']))
    const expected = statements.flatMap(({ statement }) =>
      statement.waits ? statement.expect : [],
    )
    expect(expected.filter((one) => one !== 'constraint' && one !== 'transaction')).toEqual([])
  })
})

function isWaiting(step: Step): boolean {
  return step.kind === 'statement' && step.statement.waits === true
}
