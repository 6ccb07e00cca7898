import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createProject } from '../cluster/project.js'
import { type Reaction, useAnsweringRelay } from '../harness/answering-relay.js'
import { startServer } from '../unit/targets/lab-server.js'
import { startRewritingServer } from './rewriting-server.js'

const CORRUPT = { sqlstate: 'XX001', message: 'Corrupt database file: checksum does not match' }
const SCRIPT = 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1); FROM t;'
const SLOW = { tags: 'slow', timeout: 900_000 }

test('an error of a concurrent client fails a run', SLOW, async () => {
  let left = 1
  const { url } = await useAnsweringRelay((sql) =>
    /^INSERT .*\b(?:keyed|plain)\b/.test(sql) && left-- > 0 ? CORRUPT : undefined,
  )
  const command = 'run write-bursts --sessions 4 --commits 60 --cases 1 --confirm 1'
  expect(await createProject(url).run(command, 1)).toContain('Corrupt database file')
})

test('an accepted failure of the probe excuses no other one', SLOW, async () => {
  let other: Reaction
  const { url } = await useAnsweringRelay((sql) =>
    / ON CONFLICT/.test(sql) ? CORRUPT : /^DECLARE/.test(sql) ? other : undefined,
  )
  const project = createProject(url)
  const [id] = /GE-\w+/.exec(await project.replay(SCRIPT, 1)) ?? []
  await project.run(`known add ${id} --issue https://example.com/1 --reason old`, 0)
  await project.replay(SCRIPT, 0)
  await project.record(SCRIPT)
  await project.run('check --strict', 0)
  other = CORRUPT
  await project.replay(SCRIPT, 1)
  await project.run('check', 1)
})

test('one crash in the probe takes nothing from a recording, and fails a check', SLOW, async () => {
  let crashes = 1
  const url = await startRewritingServer((await startServer()).port, (sql, crash) => {
    if (sql === 'BEGIN' && crashes-- > 0) crash.restart()
    return sql
  })
  const project = createProject(url)
  await project.record(SCRIPT)
  const { rules, ownFailures } = JSON.parse(project.read('corpus/expected/goldeneye-suite.json'))
  expect(rules.capabilities).toContain('transactions')
  expect(ownFailures).toEqual([])
  crashes = 1
  expect(await project.run('check', 1)).toContain('BEGIN')
})

test('a probe request without a response is a finding, and is asked again', SLOW, async () => {
  let count = 0
  const { url } = await useAnsweringRelay((sql) =>
    /^DECLARE/.test(sql) && count++ === 0 ? new Promise(() => {}) : undefined,
  )
  expect(await createProject(url).replay(SCRIPT, 1)).toMatch(/CRASHES AND HANGS.*\n.*DECLARE/)
  expect(count).toBeGreaterThan(1)
})

test('errors of concurrent clients fail a check', SLOW, async () => {
  let [isBroken, count] = [false, 0]
  const { url } = await useAnsweringRelay((sql) =>
    isBroken && /^DELETE/.test(sql) && count++ % 3 === 0 ? CORRUPT : undefined,
  )
  const project = createProject(url)
  await project.record(readFileSync('test/mutants/cases/write-fails.sql', 'utf8'))
  isBroken = true
  expect(await project.run('check --reduce-budget 0', 1)).toContain('Corrupt database file')
})

test('a failed state read is shown as an own request', SLOW, async () => {
  let isDue = false
  const { url } = await useAnsweringRelay((sql) => {
    isDue ||= sql.includes('4711')
    return isDue && sql.includes('duckdb_columns') ? CORRUPT : undefined
  })
  const output = await createProject(url).replay('SELECT 4711 AS n;', 1)
  expect(output).toMatch(/✗ goldeneye's own requests +1 finding/)
  expect(output).toMatch(/expected +success\n/)
})
