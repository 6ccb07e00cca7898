import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, newProject } from './check-project.js'

test.each([
  [['run', 'typed-mutations', '--seed', '1', '--cases', '3', '--duration', '1h'], 3],
  [['run', 'queries', '--seed', '1', '--cases', '2'], 2],
  [['replay', 'corpus/a.sql'], 1],
])('%j executes each case once on each side', async (command, cases) => {
  const place = newProject()
  const subject = `postgres://u@127.0.0.1:${(await startServer()).port}/db`
  await expectExit(place, [...command, '--subject', subject, '--log-level', 'debug'], 0)
  const lines = readFileSync(join(place.folder, 'reports/latest/goldeneye.log'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
  // Every execution has its own schema, and ends by reading its final state.
  const countExecutions = (side: string) =>
    new Set(
      lines
        .filter(({ side: own, msg }) => own === side && /^state\b/.test(msg))
        .map(({ schema }) => schema),
    ).size
  expect([countExecutions('reference'), countExecutions('subject')]).toEqual([cases, cases])
})
