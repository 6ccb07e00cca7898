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
  const count = (message: string, sql = /^/) =>
    ['reference', 'subject'].map(
      (side) =>
        lines.filter((one) => one.side === side && one.msg === message && sql.test(one.sql)).length,
    )
  // An execution ends by reading its final state.
  expect(count('state: started')).toEqual([cases, cases])
  // Only the reference is asked which results a query allows, so queries are not counted.
  const [onReference, onSubject] = count('statement: started', /^(?:CREATE|INSERT)/)
  expect(onSubject).toBeGreaterThan(0)
  expect(onReference).toBe(onSubject)
})
