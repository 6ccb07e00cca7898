import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import { loadRunCorpus } from '../../../../src/commands/run/corpus/load-sources.js'
import type { LoadedSource } from '../../../../src/commands/run/corpus/loaded-source.js'
import { drawBaseCase } from '../../../../src/generate/corpus/base-case.js'
import { getSql, type Steps, toStep } from '../../../../src/generate/corpus/steps.js'
import { diceOf } from '../../../../src/generate/dice.js'
import { withPrivateDatabase } from '../../../../src/targets/duckdb/private-database.js'
import { newPlace } from '../../../e2e/cli.js'

async function load(sql: string): Promise<LoadedSource> {
  const file = join(newPlace().folder, 'application.sql')
  writeFileSync(file, sql)
  const [source] = (await loadRunCorpus({ mutate: [file] }, 1n))?.sources ?? []
  assert(source)
  return source
}

function draw(source: LoadedSource, seed: number): Steps {
  const context = { supports: (name: string) => name !== 'ducklake-client', maxSteps: 80 }
  return drawBaseCase(source, { context, dice: diceOf(seed), isScratch: false }).steps
}

/** Runs each case on an empty database, and returns the outcomes of its steps. */
function runCases(cases: readonly Steps[]) {
  return withPrivateDatabase('guarded', async (run) => {
    const all = []
    for (const steps of cases) {
      const outcomes = []
      await run(toStep('a', 'BEGIN'))
      for (const step of steps) outcomes.push(await run({ ...step, session: 'a' }))
      await run(toStep('a', 'ROLLBACK'))
      all.push(outcomes)
    }
    return all
  })
}

const LOANS =
  'CREATE TABLE loans (id integer PRIMARY KEY, branch integer NOT NULL, shelf integer NOT NULL, state text NOT NULL, days integer NOT NULL);'

// Without a matching row, a server that groups wrongly still gives the right result.
test.each(['days <> $1', "state = 'overdue' AND days = 2024"])(
  'every case gives a query with %s rows to group',
  async (filter) => {
    const source = await load(
      `${LOANS} SELECT branch, shelf, count(*) FROM loans WHERE ${filter} GROUP BY ROLLUP (branch, shelf);`,
    )
    const cases = Array.from({ length: 15 }, (_, seed) => {
      const steps = draw(source, seed)
      return steps.slice(0, steps.findIndex((step) => getSql(step).includes('ROLLUP')) + 1)
    })
    const results = (await runCases(cases)).map((outcomes) => outcomes.at(-1))
    // The grand total is there even without rows.
    expect(results.filter((one) => one?.kind !== 'rows' || one.rows.length <= 1)).toEqual([])
  },
)

test('a foreign key is kept without its action, and a generated write violates it', async () => {
  const source = await load(`CREATE TABLE teams (id uuid PRIMARY KEY, name text NOT NULL);
    CREATE TABLE players (id uuid PRIMARY KEY, team uuid NOT NULL REFERENCES teams ON DELETE CASCADE);`)
  expect(source.notes).toEqual([])
  // Three cases in four write to `players`, and each of them tries a row without a parent.
  const cases = Array.from({ length: 8 }, (_, seed) => draw(source, seed))
  const violations = (await runCases(cases))
    .flat()
    .filter((one) => one?.kind === 'error' && /foreign key.*does not exist/is.test(one.message))
  expect(violations).not.toEqual([])
})
