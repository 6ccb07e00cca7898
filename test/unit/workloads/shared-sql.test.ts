import { expect, test } from 'vitest'
import type { Plan } from '../../../src/core/plan.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { POSTGRES, sampleOf } from './samples.js'

const PLAN_COUNT = 300
const sample = sampleOf(typedMutations, POSTGRES)

const DUCKDB_ONLY = `
  alter-struct-field checkpoint copy-options copy-out-old-syntax create-object-again
  database-copied ddl-after-uncommitted-write ddl-beside-snapshot described-table
  explained-changes expression generated-column generated-query insert-by-name insert-or-ignore
  insert-or-replace invalid-ddl macro merge-by-source merge-shorthand mixed-case-names
  nested-begin nul-byte parquet-round-trip prepare-in-sql prepare-other-types rare-forms reopen
  scratch-database session-default-database session-setting session-variable type-array
  type-bignum type-bit type-enum type-geometry type-hugeint type-list type-map type-nested-list
  type-struct type-time-ns type-timestamp-ms type-timestamp-ns type-timestamp-s type-tinyint
  type-ubigint type-uhugeint type-uinteger type-union type-usmallint type-utinyint type-variant
  update-row variables volatile-macro volatile-variable wal-replay write-dozens write-with-cte
`
  .trim()
  .split(/\s+/)

test('plans for PostgreSQL reach all shared features, and no DuckDB-only feature', () => {
  const shared = typedMutations.features.filter((name) => !DUCKDB_ONLY.includes(name))
  expect(sample.findMissingFeatures(shared)).toEqual([])
  const reached = new Set(sample.take(PLAN_COUNT).flatMap(({ features }) => features))
  expect(DUCKDB_ONLY.filter((name) => reached.has(name))).toEqual([])
})

test('no statement waits for the end of a later step', () => {
  const met = sample
    .take(PLAN_COUNT)
    .flatMap((plan, index) => meetings(plan).map((sql) => ({ index, sql })))
  expect(met).toEqual([])
})

const CHANGES = /^(?:UPDATE|DELETE FROM|TRUNCATE|ALTER TABLE|DROP TABLE) (\w+)/
const INSERTS = /^(?:INSERT INTO|MERGE INTO|COPY) (\w+)/

/** The statements that change a table to which another open transaction has written. */
function meetings({ steps }: Plan): readonly string[] {
  const open = new Map<string, Set<string>>()
  return steps.flatMap((step) => {
    if (step.kind === 'close') open.delete(step.session)
    if (step.kind !== 'statement') return []
    const { session, statement } = step
    const { sql } = statement
    if (sql === 'BEGIN') open.set(session, new Set())
    if (sql === 'COMMIT' || sql === 'ROLLBACK') open.delete(session)
    const changed = CHANGES.exec(sql)?.[1] ?? (/ ON CONFLICT /.test(sql) && INSERTS.exec(sql)?.[1])
    const written = changed || INSERTS.exec(sql)?.[1]
    if (written) open.get(session)?.add(written)
    const others = [...open].filter(([name]) => name !== session)
    return changed && others.some(([, tables]) => tables.has(changed)) ? [sql] : []
  })
}
