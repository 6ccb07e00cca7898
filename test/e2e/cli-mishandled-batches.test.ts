import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { wrapWithOverrides } from '../../src/core/wrap.js'
import type { EngineSession } from '../../src/lab/engine.js'
import { openLocalEngine } from '../../src/lab/local-engine.js'
import { startPgServer } from '../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { summarizeBasics } from '../../src/report/basics/basics-summary.js'
import { EVENTS_FILE } from '../../src/report/event-log.js'
import { readEvents } from '../../src/report/read-events.js'
import { expectExit } from './check-project.js'
import { newPlace, type Place } from './cli.js'

/** Starts a server that executes a DuckLake batch, but answers only its last statement. Its other batches work. */
async function startServer() {
  const bugs = { rewrite: (sql: string): string => sql }
  const engine = await openLocalEngine({ path: ':memory:' })
  const open = async (): Promise<EngineSession> => {
    const session = await engine.open()
    return wrapWithOverrides(session, {
      execute: (sql, parameters) => session.execute(bugs.rewrite(sql), parameters),
      split: async (sql) => {
        const all = await session.split(sql)
        if (!sql.includes('ducklake_')) return all
        for (const one of all.slice(0, -1)) await session.execute(one, [])
        return all.slice(-1)
      },
    })
  }
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine: { open },
    mutations: NO_MUTATIONS,
  })
  onTestFinished(() => server.close().then(() => engine.close()))
  return { bugs, subject: ['--subject', `postgres://u@127.0.0.1:${server.port}/db`] }
}

function listResults({ folder }: Place, isSingle: boolean): readonly string[] {
  const { all = [] } =
    summarizeBasics(readEvents(join(folder, 'reports/latest', EVENTS_FILE))) ?? {}
  return all
    .filter(({ name }) => name.endsWith(' as single statements') === isSingle)
    .map(({ result }) => result)
}

test('run reports the batch, and tests the DuckLake basics as single statements', {
  tags: 'slow',
}, async () => {
  const [place, { subject }] = [newPlace(), await startServer()]
  const run = ['run', 'ducklake-metadata', '--cases', '2', '--reduce-budget', '0', ...subject]
  expect(await expectExit(place, run, 1)).toContain('Some statements of a batch get no response')
  const batches = listResults(place, false)
  expect(batches).toContain('inconclusive')
  expect(listResults(place, true)).toEqual(batches.map(() => 'passed'))
})

test('a suite records both forms, so a lost write behind the batch is a regression', async () => {
  const [place, { bugs, subject }] = [newPlace(), await startServer()]
  const update = ['--update', '--workload', 'ducklake-metadata', '--cases', '1', '--runs', '1']
  expect(await expectExit(place, ['check', ...update, ...subject], 0)).toContain(
    'A statement gets no result',
  )
  expect(new Set(listResults(place, true))).toEqual(new Set(['passed']))
  await expectExit(place, ['check', ...subject], 0)
  bugs.rewrite = (sql) => sql.replace(/^(\s*UPDATE \S+ducklake_view SET .* WHERE)/s, '$1 false AND')
  expect(await expectExit(place, ['check', '--reduce-budget', '0', ...subject], 1)).toContain(
    '000-part2',
  )
})
