import { expect, test } from 'vitest'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { splitStatements } from '../../../src/sql/split.js'
import { readTrace } from '../../traces/read-trace.js'
import { convertTrace } from '../cases/import/trace/convert-trace.js'
import { shapeOf } from './ducklake-metadata/shape.js'
import { somePlans } from './ducklake-metadata-run.js'

const PLAN_COUNT = 200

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

test('plans produce 95% of the statement shapes that a real client sent', () => {
  const { plan } = convertTrace(readTrace('ducklake-catalog'), 'catalog')
  const recorded = [...listShapes([plan])].filter((shape) => !OF_USER_COLUMNS.test(shape))
  const made = listShapes(somePlans(PLAN_COUNT, true))
  const missing = recorded.filter((shape) => !made.has(shape))
  expect(recorded.length).toBeGreaterThan(80)
  expect(missing.length / recorded.length, missing.join('\n')).toBeLessThan(0.05)
})
