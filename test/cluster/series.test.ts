import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { parseCase } from '../../src/cases/case-file.js'
import type { Plan } from '../../src/core/plan.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { TrialSettings } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { EngineError } from '../../src/lab/engine.js'
import type { EventBody } from '../../src/report/events.js'
import type { FindingSummary } from '../../src/report/findings.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { listLossIncidents } from '../../src/runner/events/indeterminate-events.js'
import { selectOracles } from '../../src/runner/registry.js'
import { absentTarget } from '../../src/targets/absent.js'
import { createCommandControl } from '../../src/targets/postgres-protocol/command-control.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { transactions } from '../../workloads/transactions/transactions.js'
import { replicationConcurrent } from '../../workloads/write-bursts/concurrent.js'
import { newPlace } from '../e2e/cli.js'
import { buildFaultCase, LISTS, RACING } from './client-cases.js'
import { nameNodes } from './fault-commands.js'
import { createProject, GENEROUS, toUrl, useAsyncCluster } from './project.js'

/** The commands only write to a file. The cluster's hooks read it, and decide what the fault does. */
function buildCommands(hosts: readonly string[], log: string) {
  return {
    nodes: nameNodes(hosts),
    kill: `echo kill {node} >> '${log}'`,
    start: `echo start {node} >> '${log}'`,
    verify: { kill: 'true' },
    leader: 'echo n1',
    compactionAfter: 30,
  }
}

async function openCluster(compactionAfter = 30) {
  const cluster = await useAsyncCluster()
  const log = join(newPlace().folder, 'commands')
  const commands = {
    ...buildCommands(cluster.hosts, log),
    pause: `echo pause {node} >> '${log}'`,
    continue: `echo continue {node} >> '${log}'`,
    verify: { kill: 'true', pause: `test -e '${log}.held'` },
    verifyWithin: { pause: 600_000 },
    compactionAfter,
    requested: ['rebuild-follower', 'pause-follower'],
    takeoverWithin: 1_000,
    restartWithin: 600_000,
  }
  const subject = await openPgTarget({
    name: 'db',
    endpoints: parsePgUrl(toUrl(cluster.hosts), { environment: {} }),
    files: undefined,
    profile: 'generic',
    check: { unprotected: undefined },
    skipsCancelProbe: true,
    cluster: { maxLagMs: 300_000 },
    control: (nodes) => createCommandControl(commands, nodes),
  })
  onTestFinished(() => subject.close())
  const sides = { reference: absentTarget, subject, profile: subject.profile }
  const oracles = selectOracles(['acknowledged-writes', 'isolation', 'failover', 'node-agreement'])
  const incidents: EventBody[] = []
  const run = async (plan: Plan, settings: Partial<TrialSettings> = {}) => {
    writeFileSync(log, '')
    const trial = await tryPlan(plan, sides, oracles, {
      ...buildTrialSettings(600_000),
      ...settings,
    })
    incidents.push(...listLossIncidents(trial, sides, 'case'))
    return trial.verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
  }
  const listCommands = () => readFileSync(log, 'utf8').split('\n').filter(Boolean)
  return {
    ...cluster,
    run,
    incidents,
    listCommands,
    confirmPause: () => writeFileSync(`${log}.held`, ''),
    isAway: () => listCommands().at(-1) === 'kill n3',
  }
}

const parse = (text: string): Plan => parseCase(text, 'case').plan
const buildSeries = (series: string): Plan => parse(buildFaultCase({ series }))

test.each([replicationConcurrent, transactions])(
  'the writers of $name use every writable node',
  (workload) => {
    const { sessions, clients = [] } = planOf(workload, { supports: () => true, maxSteps: 80 }, 1n)
    const nodes = clients
      .filter(({ program }) => program.endsWith('-writer'))
      .map(({ session }) => sessions.find(({ name }) => name === session)?.node)
    expect(nodes.length).toBeGreaterThan(1)
    expect(new Set(nodes)).toEqual(new Set(['writer']))
  },
)

test('writers meet across nodes, and a write that all nodes lose is found', async () => {
  const { run, options } = await openCluster()
  const [racing, lists] = [parse(RACING), parse(LISTS)]
  options.lagMs = 20
  expect([...(await run(racing)), ...(await run(lists))]).toEqual([])
  options.lagMs = 0
  options.rewrite = (sql) => sql.replace('n = n + 1', 'n = n')
  expect((await run(racing)).map(({ code }) => code)).toEqual(['lost-write'])
  // The first node that updates a row wins, and the others acknowledge their updates without a conflict.
  let owner: number | undefined
  options.rewrite = (sql, _, origin) => {
    if (!sql.startsWith('UPDATE')) return sql
    owner ??= origin
    return origin === owner ? sql : `${sql} AND false`
  }
  expect((await run(lists)).map(({ mismatch }) => mismatch)).toContain('lost-commit')
})

test('a series passes on a healthy cluster, and stops at the first bug', async () => {
  const { run, options, incidents, listCommands, isAway } = await openCluster(200)
  let missed = 0
  options.after = (sql) => {
    const isWrite = /^(?:INSERT|UPDATE|DELETE|TRUNCATE|MERGE|CREATE|ALTER|DROP|COMMENT)/.test(sql)
    if (isWrite && isAway() && listCommands().length === 1) missed += 1
  }
  // The duration ends during the second round.
  const isTimeUp = () => listCommands().length > 2
  expect(
    await run(buildSeries('kill-follower+long kill-follower+leader kill-all'), { isTimeUp }),
  ).toEqual([])
  expect(listCommands().join()).toBe('kill n3,start n3,kill n3,start n3,kill n1,start n1')
  expect(missed).toBeGreaterThan(200)
  expect(JSON.stringify(incidents)).toContain('ended after 2 of 3 rounds, before kill-all')

  const twice = buildSeries('kill-follower kill-follower')
  options.rewrite = (sql) => (sql.includes('k > 10') && listCommands().length > 0 ? `${sql}0` : sql)
  expect((await run(twice))[0]).toMatchObject({
    code: 'lost-write',
    reference: expect.stringContaining('DELETE FROM'),
  })
  expect(listCommands()).toHaveLength(2)

  options.rewrite = (sql, node) =>
    node === 2 && listCommands().length > 0 ? sql.replace("IS 'it''s'", "IS 'lost'") : sql
  expect((await run(twice, { isLagWaitShort: true })).map(({ code }) => code)).toContain(
    'nodes-diverge',
  )
  expect(listCommands().length).toBeLessThan(3)
})

test('a short round can strike one node twice, and the nodes are compared in between', {
  tags: 'slow',
}, async () => {
  const { run, options, listCommands } = await openCluster()
  expect(await run(buildSeries('kill-follower+twice kill-leader+short'))).toEqual([])
  expect(listCommands().join()).toBe('kill n3,start n3,kill n3,start n3,kill n1,start n1')

  // The second recovery of n3 goes wrong.
  options.rewrite = (sql, node) =>
    node === 2 && listCommands().length > 3 && /^INSERT INTO \S*plain/.test(sql)
      ? sql.replace('plain', 'keyed')
      : sql
  const found = await run(buildSeries('kill-follower+twice kill-follower+long kill-all'), {
    isLagWaitShort: true,
  })
  expect(found.find(({ code }) => code === 'nodes-diverge')?.facts?.round).toMatch(
    /^round (?:1 \(kill n3, kill n3\)|2 \(kill n3\))$/,
  )
  expect(listCommands()).not.toContain('kill n1')
})

test.each([
  ['executes', []],
  ['discards', ['lost-write']],
])('a paused leader that %s the writes that it acknowledges late', async (behavior, codes) => {
  const { run, options, listCommands, confirmPause } = await openCluster()
  const isPaused = () => listCommands().at(-1) === 'pause n1'
  let held = 0
  options.hold = async (sql, origin) => {
    if (origin !== 0 || !isPaused() || !/^INSERT INTO \S*plain(?!.*NULL)/.test(sql)) return sql
    held += 1
    // Two of the six writers are on the leader, and one of them keeps its connection.
    if (held === 2) confirmPause()
    while (isPaused()) await pause(10)
    return behavior === 'executes' ? sql : sql.replace('plain', 'keyed')
  }
  const found = await run(parse(buildFaultCase({ schedule: 'pause-leader' }, 6)))
  expect(found.map(({ code }) => code)).toEqual(
    codes.length > 0 ? expect.arrayContaining(codes) : [],
  )
})

test("fill-log adds only the writes that the case's own fall short of", async () => {
  const { run, options } = await openCluster()
  let fillers = 0
  options.before = (sql) => {
    if (/^INSERT INTO \S+filler/.test(sql)) fillers += 1
  }
  const writes = 'INSERT INTO t VALUES (1);\n'.repeat(30)
  const text = `CREATE TABLE t (a INT);\n-- @fault kill n3\n${writes}-- @fault fill-log\n`
  expect(await run(parse(text))).toEqual([])
  // With its margin, the outage needs 36 writes, besides the first row of the filler.
  expect(fillers).toBe(7)
})

test('a node that keeps rejecting writes is a stall, although the others accept them', async () => {
  const { run, options, listCommands } = await openCluster()
  options.before = (sql, origin) => {
    if (origin === 1 && sql.startsWith('CREATE') && listCommands().length > 0)
      throw new EngineError('still forwarding to n3', 'other', '55000')
  }
  const [stall] = await run(buildSeries('kill-follower'))
  expect(stall?.code).toBe('writes-not-resumed')
  expect(stall?.facts?.round).toBe('round 1 (kill n3)')
  expect(stall?.subject).toContain('a new connection to n2 could not write: 55000 still forwarding')
})

test('check runs the cases with faults only if it is asked to', async () => {
  const { hosts, options } = await useAsyncCluster()
  const project = createProject(toUrl(hosts))
  const log = join(project.place.folder, 'commands')
  project.configure({ cluster: GENEROUS, faults: buildCommands(hosts, log) })
  const config = project.addFixedWorkload('CREATE TABLE t (a INT); INSERT INTO t VALUES (1);')
  const run = (command: string, code: number) => project.run(`${command} ${config}`, code)
  await run('check --update --workload fixed --cases 1 --runs 1', 0)
  expect(await run('check --faults kill-follower', 2)).toContain('no recorded case')
  expect(existsSync(log)).toBe(false)
  await run('check --update --faults kill-follower --runs 1', 0)
  expect(project.read('corpus/expected/goldeneye-suite.json')).not.toContain('echo')
  project.write('commands', '')
  options.rewrite = (sql) =>
    project.read('commands') ? sql.replace('DECIMAL(9,3) DEFAULT 1.5', 'DECIMAL(9,3)') : sql
  for (const command of ['check', 'check --update --runs 1'])
    expect(await run(command, 0)).toContain('left out 1 case with faults')
  expect(project.read('commands')).toBe('')
  await run('check faults --faults kill-follower --reduce-budget 1s', 1)
  // The case has three kills. No rerun starts once the budget is spent, and every node is started again.
  const commands = project.read('commands')
  expect(commands.match(/^kill/gm)?.length).toBeLessThanOrEqual(4)
  expect(commands).toMatch(/^(?:kill (n\d)\nstart \1\n)+$/)
})

test('a write that is wrongly reported as failed does not hide the lost writes of its series', async () => {
  const { hosts, options } = await useAsyncCluster()
  const project = createProject(toUrl(hosts))
  const log = join(project.place.folder, 'commands')
  project.configure({ cluster: GENEROUS, faults: buildCommands(hosts, log) })
  project.write('series.sql', buildFaultCase({ series: 'kill-follower+long' }))
  const insertsRow = (sql: string) => /^INSERT INTO \S*plain/.test(sql)
  const hasFirstKey = (sql: string) => sql.includes('(2000000, ')
  options.after = (sql) => {
    if (insertsRow(sql) && hasFirstKey(sql))
      throw new EngineError('could not extend file', 'other', '53000')
  }
  options.rewrite = (sql) =>
    insertsRow(sql) && !hasFirstKey(sql) ? sql.replace('plain', 'keyed') : sql
  const output = await project.run('replay series.sql --faults kill-follower --reduce-budget 0s', 1)
  expect(output).toContain('LOST OR CORRUPTED DATA (2)')
  const kinds = project.report().findings.map(({ mismatch }: FindingSummary) => mismatch.mismatch)
  expect(kinds.toSorted()).toEqual(['lost-commit', 'stray-commit'])
})
