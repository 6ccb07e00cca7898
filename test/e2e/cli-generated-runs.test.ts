import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import { loadRunCorpus } from '../../src/commands/run/corpus/load-sources.js'
import { isSuccess } from '../../src/core/outcome.js'
import { drawBaseCase } from '../../src/generate/corpus/base-case.js'
import type { CorpusSource } from '../../src/generate/corpus/source.js'
import { hasKind } from '../../src/generate/corpus/steps.js'
import { diceOf } from '../../src/generate/dice.js'
import { mayChangeRows } from '../../src/sql/statement-classes.js'
import { withPrivateDatabase } from '../../src/targets/duckdb/private-database.js'
import { DUCKDB_2, installDuckDB2 } from '../duckdb-2.js'
import { DUCKDB_CACHE } from '../install-duckdb.js'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, newPlace, type Place } from './cli.js'
import { expectHealthyRun } from './generated-runs.js'
import { narrowServer } from './narrow-server.js'

const WORKLOADS = ['typed-mutations', 'protocol-states', 'queries', 'attach-storm']

/** The deterministic parts of the finished cases, without timings and completion order. */
function casesOf(place: Place): readonly unknown[] {
  return eventsOf(place)
    .filter(({ type }) => type === 'case-finished')
    .map(({ workload, index, statements, verdicts }) => ({ workload, index, statements, verdicts }))
    .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
}

test('the same seed gives the same cases and verdicts', async () => {
  const cases = ['--seed', '5', '--cases', `${WORKLOADS.length}`]
  const [one, two] = [newPlace(), newPlace()]
  for (const place of [one, two])
    await expectHealthyRun(place, ['run', ...WORKLOADS, ...cases, '--subject', 'lab:nodes=1'])
  expect(casesOf(one)).toHaveLength(WORKLOADS.length)
  expect(casesOf(two)).toEqual(casesOf(one))
})

test('generated cases pass on the healthy lab with DuckDB 2', async ({ skip }) => {
  await installDuckDB2(skip)
  const run = ['run', 'typed-mutations', 'ducklake-metadata', '--seed', '1', '--cases', '6']
  const sides = ['--subject', `lab:nodes=2,duckdb=${DUCKDB_2}`, '--reference', `duckdb@${DUCKDB_2}`]
  const { stdout } = await expectHealthyRun(newPlace(), [...run, ...sides], DUCKDB_CACHE)
  expect(stdout).not.toContain('inconclusive')
})

const QUERIES = ['run', 'types', 'queries', '--seed', '1', '--cases', '2']

test('generated queries pass on a server that accepts only one client at a time', async () => {
  const subject = await narrowServer('while one is there')
  const { stdout } = await expectHealthyRun(newPlace(), [...QUERIES, '--subject', subject])
  expect(stdout).toMatch(/^ *verdict {2}0 findings.* after 2 cases, /m)
})

test('generated queries pass with a read-only login', async () => {
  const place = newPlace()
  const path = join(place.folder, 'orders.duckdb')
  ;(await DuckDBInstance.create(path)).closeSync()
  const { port } = await startServer(undefined, { path, access: 'READ_ONLY' })
  const subject = `postgres://u@127.0.0.1:${port}/orders`
  const { stdout } = await expectHealthyRun(place, [...QUERIES, '--subject', subject])
  expect(stdout).toMatch(/^ *verdict {2}0 findings.* after 2 cases, /m)
})

test('most generated writes succeed on a realistic schema', async () => {
  const corpus = await loadRunCorpus({ mutate: [join(import.meta.dirname, 'shop-corpus')] }, 1n)
  const source = corpus?.sources.find(({ name }) => name.endsWith('schema.sql')) as CorpusSource
  const context = { supports: () => true, maxSteps: 80 }
  const results: boolean[] = []
  for (let seed = 0; seed < 30; seed += 1)
    await withPrivateDatabase('guarded', async (run) => {
      const { steps } = drawBaseCase(source, { context, dice: diceOf(seed), isScratch: false })
      for (const step of steps) {
        const outcome = await run(step)
        if (hasKind(step, mayChangeRows)) results.push(isSuccess(outcome))
      }
    })
  expect(results.filter(Boolean).length / results.length).toBeGreaterThan(0.6)
})
