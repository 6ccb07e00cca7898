import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { isSuccess, type Outcome } from '../../../../../src/core/outcome.js'
import { type Plan, planOfSessions } from '../../../../../src/core/plan.js'
import { quoteString } from '../../../../../src/sql/identifiers.js'
import { splitStatements } from '../../../../../src/sql/split.js'
import {
  type PrivateMode,
  withPrivateDatabase,
} from '../../../../../src/targets/duckdb/private-database.js'
import { listSql, loadContent, writeFolder } from '../../../../unit/cases/import/inputs.js'
import { SCRIPTS } from './scripts.js'

function execute({ steps }: Plan, mode: PrivateMode): Promise<readonly (Outcome | undefined)[]> {
  return withPrivateDatabase(mode, async (run) => {
    const outcomes = []
    for (const step of steps) outcomes.push(await run(step))
    return outcomes
  })
}

const anyText = fc.oneof(
  fc.constantFrom('', '{a,b}', '\\x00ff', 'main.t', 'a.csv', 'now()', 'a;b', ':x'),
  fc.string(),
)
const anyScript = fc
  .tuple(
    fc.shuffledSubarray([...SCRIPTS], { minLength: SCRIPTS.length }),
    fc.array(anyText, { minLength: 3 }),
    fc.constantFrom('', '_X', 'é'),
  )
  .map(([parts, texts, suffix]) =>
    parts
      .map((part, at) =>
        part
          .replaceAll('#', `${at}${suffix}`)
          .replaceAll('@text', () => quoteString(texts[at % texts.length] ?? '')),
      )
      .join(';\n'),
  )

test('a script gives the same results as written and after all rewriting', async () => {
  await fc.assert(
    fc.property(anyScript, async (script) => {
      const texts = splitStatements(script).map(({ text }) => text)
      const label = (all: readonly (Outcome | undefined)[]) =>
        all.map((outcome, at) => ({ sql: texts[at], outcome }))
      const written = label(
        await execute(planOfSessions(texts.map((sql) => ['a', sql])), 'as-written'),
      )
      expect(written.filter(({ outcome }) => !isSuccess(outcome))).toEqual([])
      expect(label(await execute((await loadContent(script)).case.plan, 'guarded'))).toEqual(
        written,
      )
    }),
    { numRuns: 2, endOnFailure: true },
  )
})

test('the private DuckDB cannot write outside its folder', async () => {
  const plan = planOfSessions([['a', `COPY (SELECT 1) TO '${writeFolder({})}/a.csv'`]])
  expect(await execute(plan, 'as-written')).toMatchObject([{ errorClass: 'not-sent' }])
})

test('a mistake in a DuckDB script does not get it translated, and only its volatile defaults change', async () => {
  const rest = ["SELECT B'1'", 'DELETE FROM missing']
  const loaded = await loadContent(
    ['CREATE TABLE t (d DATE DEFAULT current_date)', ...rest].join(';\n'),
  )
  expect(listSql(loaded)).toEqual(["CREATE TABLE t (d DATE DEFAULT '2000-01-01')", ...rest])
})

test('a script that needs translation gets it, and keeps its values and intervals', async () => {
  const insert = "INSERT INTO t VALUES (NULL, INTERVAL '1' DAY)"
  const loaded = await loadContent(
    `CREATE TABLE t (j jsonb, g int GENERATED ALWAYS AS (1), i INTERVAL);\n${insert};`,
  )
  expect(listSql(loaded)[1]).toBe(insert)
  expect(loaded.remarks).toEqual(['types that DuckDB does not have: jsonb is json'])
})
