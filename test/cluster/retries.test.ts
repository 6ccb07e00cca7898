import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { EngineError } from '../../src/lab/engine.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useAsyncCluster } from './project.js'

const SETUP =
  '-- goldeneye case 1\n-- @via 0\nCREATE TABLE t (a INT); INSERT INTO t VALUES (1), (2);'
const SCRIPT = `${SETUP} UPDATE t SET a = a + 10;
BEGIN; INSERT INTO t VALUES (3); DELETE FROM t WHERE a = 11; COMMIT; SELECT * FROM t;\n`
/** Starting the first transaction again would show it the row of the other session. */
const overlap = (other: string) => `${SETUP}
BEGIN; UPDATE t SET a = 5 WHERE a = 1;
-- @session b
${other};
-- @session a
UPDATE t SET a = a + 10; COMMIT; SELECT * FROM t;\n`
const UNREDUCED = '--reduce-budget 0'
const NOT_LEADER = new EngineError('not leader', 'other', '40001')

/** Throws for the first `count` of every `count + 1` statements that match. */
function reject(pattern: RegExp, count: number, error = NOT_LEADER) {
  let seen = 0
  return (sql: string): void => {
    if (pattern.test(sql) && seen++ % (count + 1) < count) throw error
  }
}

async function useProject(cluster?: object) {
  const { hosts, options } = await useAsyncCluster()
  return { hosts, options, ...createProject(toUrl(hosts), { cluster }) }
}

test('statements and transactions are retried through an election, with only the URL', async () => {
  const { hosts, options, replay, report } = await useProject()
  const rules = [/^CREATE SCHEMA/, /^DROP/, /\+ 10/, /^DELETE/, /^COMMIT/].map((one) =>
    reject(one, 1),
  )
  options.before = (sql) => {
    for (const rule of rules) rule(sql)
  }
  expect(await replay(SCRIPT, 0)).toMatch(/\d retries after retryable errors/)
  expect(report().cluster.retries).toBeGreaterThan(1)
  expect(await listLeftovers(hosts)).toEqual([])
})

test.each([
  ['statement', /\+ 10/, SCRIPT],
  ['transaction', /^COMMIT/, SCRIPT],
  ['transaction that overlaps a write', /^COMMIT/, overlap('INSERT INTO t VALUES (3)')],
])('a rejected %s that was applied is a finding', async (_, pattern, script) => {
  const { options, replay } = await useProject(GENEROUS)
  options.after = reject(pattern, 1)
  await replay(script, 1, UNREDUCED)
})

test('a case runs again if its transaction cannot, unless the error persists', async () => {
  const { options, replay } = await useProject(GENEROUS)
  options.before = reject(/\+ 10/, 1)
  expect(await replay(overlap('INSERT INTO t VALUES (3)'), 0)).toContain('1 retry after')
  options.before = reject(/\+ 10/, Infinity)
  expect(await replay(overlap('INSERT INTO t VALUES (3)'), 1, UNREDUCED)).toContain('not leader')
})

test('a conflict is not retried, and must still occur after a retry', async () => {
  const { options, replay } = await useProject(GENEROUS)
  const script = overlap('UPDATE t SET a = 7 WHERE a = 1')
  options.before = reject(/= 7/, 1)
  expect(await replay(script, 0)).toContain('1 retry after')
  options.rewrite = (sql) => sql.replace('= 7 WHERE', '= 7 WHERE false AND')
  await replay(script, 1, UNREDUCED)
})

test('another error is retried only if it is declared, and only for a bounded time', async () => {
  const { options, replay, configure } = await useProject()
  const error = new EngineError('the Leader has moved', 'other', '57P03')
  configure({
    cluster: { retryable: [{ sqlstate: '57P03', message: 'leader has' }], retryFor: '200ms' },
  })
  options.before = reject(/\+ 10/, 1, error)
  await replay(SCRIPT, 0)
  options.before = reject(/\+ 10/, Infinity, error)
  expect(await replay(SCRIPT, 1, UNREDUCED)).toContain('"cluster.retryFor"')
  configure({ cluster: { retryable: [{ sqlstate: '57P03', message: 'starting' }] } })
  expect(await replay(SCRIPT, 1, UNREDUCED)).not.toContain('after retryable errors')
})

test('a case follows a leader that has moved, if only the leader accepts writes', async () => {
  const { options, replay, hosts } = await useProject({
    writes: 'leader',
    retryFor: '200ms',
    ...GENEROUS,
  })
  let leader = 0
  options.before = (sql, origin) => {
    if (sql.includes('+ 10')) leader = 1
    if (origin !== leader && /^(?:CREATE|DROP|UPDATE)/.test(sql)) throw NOT_LEADER
  }
  await replay(`${SETUP} UPDATE t SET a = a + 10;`, 0)
  expect(await listLeftovers(hosts)).toEqual([])
})

test('a declared rejection passes if it has no effect, and if enough else was tested', async () => {
  const { options, replay, configure } = await useProject({ rejections: [{ message: 'frozen' }] })
  const frozen = new EngineError('the table is frozen', 'other', '55000')
  options.before = reject(/\+ 10/, Infinity, frozen)
  expect(await replay(SCRIPT, 0)).toContain('frozen')
  await replay(SETUP + 'UPDATE t SET a = a + 10;'.repeat(3), 3)
  Object.assign(options, { before: undefined, after: options.before })
  await replay(SCRIPT, 1, UNREDUCED)
  Object.assign(options, { before: options.after, after: undefined })
  configure({ cluster: { rejections: [{ message: 'frozen', during: 'upgrade' }] } })
  await replay(SCRIPT, 1, UNREDUCED)
})

test('a known or recorded difference hides no other one in a rejected run', async () => {
  const { options, place, write, replay, run, record } = await useProject(GENEROUS)
  const script = `${overlap('INSERT INTO t VALUES (3)')}SELECT 41 AS known;\n`.replace(
    'BEGIN;',
    'SELECT 1 AS early; BEGIN;',
  )
  const answerWrongly = (sql: string) => sql.replace('41 AS known', '42 AS known')
  options.rewrite = answerWrongly
  const [id] = /GE-\w+/.exec(await replay(script, 1)) ?? []
  mkdirSync(join(place.folder, 'files'))
  write('files/script.sql', script)
  await record('SELECT 1;', '--corpus files')
  await run(`known add ${id} --issue https://example.org/1 --reason miscounts`, 0)
  // Each run has one mismatch: the rejected run has the new one, and the last run the known one.
  let isRejectedRun = false
  options.before = (sql) => {
    if (/^CREATE TABLE \S+\.t \(a INT\)/.test(sql)) isRejectedRun = !isRejectedRun
    if (isRejectedRun && sql.includes('+ 10')) throw NOT_LEADER
  }
  await replay(script, 0)
  options.rewrite = (sql) =>
    isRejectedRun ? sql.replace('AS early', 'AS early WHERE false') : answerWrongly(sql)
  for (const command of ['replay script.sql', 'check files/script.sql']) {
    isRejectedRun = false
    expect(await run(`${command} ${UNREDUCED}`, 1)).toContain('early')
  }
})
