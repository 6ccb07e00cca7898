import type { ChildProcess } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { Entry } from '../../../../src/lab/entry.js'
import { type Lab, type LabOptions, startLab } from '../../../../src/lab/lab.js'
import { ChildDied, DuckDBChild } from '../../../../src/targets/duckdb/child-process.js'
import type { InstanceSettings, StatementRequest } from '../../../../src/targets/duckdb/protocol.js'
import { newPlace } from '../../../e2e/cli.js'

const IDLE_PROCESSES = Symbol.for('goldeneye.idleProcesses')
const shared = globalThis as { [IDLE_PROCESSES]?: Map<string, ChildProcess[]> }
const ENDLESS = 'SELECT count(*) FROM range(1000000000000) a, range(1000000) b'

/** The processes that this file's tests have kept, apart from those of the worker. */
const idle = new Map<string, ChildProcess[]>()
const listIdlePids = () => [...idle.values()].flat().map(({ pid }) => pid)

beforeEach(() => {
  const ofWorker = shared[IDLE_PROCESSES]
  shared[IDLE_PROCESSES] = idle
  onTestFinished(() => {
    shared[IDLE_PROCESSES] = ofWorker
  })
})

afterAll(() => {
  for (const child of [...idle.values()].flat()) child.kill('SIGKILL')
})

function isRunning(pid: number | undefined): boolean {
  try {
    return process.kill(pid as number, 0)
  } catch {
    return false
  }
}

async function startChild(more: Partial<InstanceSettings> = {}): Promise<DuckDBChild> {
  const settings = { creation: { threads: '1' }, global: {}, folders: [], reusesPrepared: false }
  const child = await DuckDBChild.start({ ...settings, ...more })
  onTestFinished(() => child.close())
  return child
}

function request(sql: string): StatementRequest {
  return { session: 1, sql, params: [], delivery: 'simple' }
}

describe('a DuckDB process', () => {
  test('is reused without the earlier tables, settings, file restrictions and directory', async () => {
    const [before, after] = [newPlace().folder, newPlace().folder]
    writeFileSync(join(before, 'a.txt'), 'before')
    writeFileSync(join(after, 'a.txt'), 'after')
    const read = (path: string) => `SELECT content FROM read_text('${path}')`
    const first = await startChild({
      folders: [before],
      workingDirectory: before,
      global: { default_null_order: 'NULLS_FIRST' },
    })
    const { pid } = first
    await first.run('CREATE TABLE t (a INTEGER)')
    expect(await first.run(read(join(after, 'a.txt')))).toMatchObject({ kind: 'error' })
    await first.close()

    const second = await startChild({ folders: [after] })
    expect(second.pid).toBe(pid)
    expect(await second.run('FROM t')).toMatchObject({ kind: 'error' })
    expect(await second.run("SELECT current_setting('default_null_order')")).toMatchObject({
      rows: [['NULLS_LAST']],
    })
    expect(await second.run(read(join(after, 'a.txt')))).toMatchObject({ rows: [['after']] })
    expect(await second.run(read(join(before, 'a.txt')))).toMatchObject({ kind: 'error' })
    await second.close()

    const third = await startChild({ folders: undefined })
    expect(third.pid).toBe(pid)
    expect(await third.run(read('package.json'))).toMatchObject({ rows: [[expect.any(String)]] })
  })

  test('releases its database files when it is kept', async () => {
    const { folder } = newPlace()
    const attach = `ATTACH '${join(folder, 'a.db')}' AS a`
    const [first, other] = [
      await startChild({ folders: [folder] }),
      await startChild({ folders: [folder] }),
    ]
    await first.request({ op: 'open', session: 1, schema: 'main' })
    await first.run(`${attach}; CREATE TABLE a.t AS SELECT 7 AS i`)
    await first.send([request('FROM a.t')]).last
    expect(await other.run(attach)).toMatchObject({ message: expect.stringContaining('lock') })
    await first.close()
    expect(await other.run(`${attach}; FROM a.t`)).toMatchObject({ rows: [['7']] })
  })

  test('is out of reach of its earlier owner', async () => {
    const first = await startChild()
    const { pid } = first
    await first.request({ op: 'open', session: 1, schema: 'main' })
    const finished = first.send([request('SELECT 1')])
    await finished.last
    await first.close()
    const second = await startChild()
    expect(second.pid).toBe(pid)
    await second.request({ op: 'open', session: 1, schema: 'main' })
    const running = second.send([request('SELECT sum(i) FROM range(10000000) r(i)')])

    finished.interrupt()
    await expect(first.run('CREATE TABLE t (a INTEGER)')).rejects.toThrow(ChildDied)
    await first.close()
    await first.kill()
    expect(first.pid).toBeUndefined()

    expect(await running.last).toMatchObject({ reply: { outcomes: [{ kind: 'rows' }] } })
    expect(await second.run('FROM t')).toMatchObject({ kind: 'error' })
  })

  test('is killed if a statement is running', async () => {
    const child = await startChild()
    const { pid } = child
    await child.request({ op: 'open', session: 1, schema: 'main' })
    const lost = expect(child.send([request(ENDLESS)]).last).rejects.toThrow(ChildDied)
    await child.close()
    await lost
    expect(isRunning(pid)).toBe(false)
    expect(listIdlePids()).not.toContain(pid)
  })

  test('is not kept if it is killed while it closes', async () => {
    const child = await startChild()
    const { pid } = child
    const closing = child.close()
    // Blocks this process, so that the response to the close is on its way when the kill is sent.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500)
    await Promise.all([child.kill(), closing])
    expect(isRunning(pid)).toBe(false)
    expect(listIdlePids()).not.toContain(pid)
  })
})

async function startOneNode(options: LabOptions = {}): Promise<Lab> {
  const lab = await startLab({ nodes: 1, directory: newPlace().folder, ...options })
  onTestFinished(() => lab.close())
  return lab
}

/** Suspends the timer that kills a node which is slow to stop. */
async function withoutStopLimit(close: () => Promise<unknown>): Promise<void> {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  await close().finally(vi.useRealTimers)
}

async function connect({ endpoints }: Lab) {
  const client = new pg.Client({ ...endpoints[0], user: 'u', database: 'lab' })
  client.on('error', () => undefined) // The lab disconnects its clients when it closes.
  await client.connect()
  return async (text: string) => (await client.query({ text, rowMode: 'array' })).rows.flat()
}

describe('a lab node', () => {
  test('is reused without the earlier clients, tables, settings, file restrictions and mutants', async () => {
    const copies = newPlace().folder
    writeFileSync(join(copies, 'a.txt'), 'a')
    const read = `SELECT content FROM read_text('${join(copies, 'a.txt')}')`
    const first = await startOneNode({ copies, mutations: new Set(['empty-text-as-null']) })
    const pids = first.processIds()
    const askFirst = await connect(first)
    await askFirst('CREATE TABLE t (a INTEGER)')
    await askFirst("SET GLOBAL default_null_order = 'NULLS_FIRST'")
    expect(await askFirst(read)).toEqual(['a'])
    expect(await askFirst("SELECT ''")).toEqual([null])
    await withoutStopLimit(() => first.close())

    const second = await startOneNode()
    expect(second.processIds()).toEqual(pids)
    await expect(askFirst('SELECT 1')).rejects.toThrow()
    await expect(connect(first)).rejects.toThrow('ECONNREFUSED')
    const askSecond = await connect(second)
    await expect(askSecond('FROM t')).rejects.toThrow('does not exist')
    await expect(askSecond(read)).rejects.toThrow('does not belong to the case')
    expect(await askSecond("SELECT current_setting('default_null_order'), ''")).toEqual([
      'NULLS_LAST',
      '',
    ])
  })

  test('is out of reach of its earlier lab, even if that is used while it closes', async () => {
    const first = await startOneNode()
    const pids = first.processIds()
    const mutations = new Set(['empty-text-as-null'] as const)
    await withoutStopLimit(() =>
      Promise.all([first.close(), first.close(), first.status(), first.mutate(mutations)]),
    )
    expect(listIdlePids().filter((pid) => pid === pids[0])).toEqual(pids)
    const second = await startOneNode()
    expect(second.processIds()).toEqual(pids)

    await first.mutate(mutations)
    await first.kill('n1')
    await first.close()
    expect(first.processIds()).toEqual([])
    expect(await (await connect(second))("SELECT ''")).toEqual([''])
  })

  test('ignores log entries that arrive after it has stopped', async () => {
    const first = await startOneNode()
    const pids = first.processIds()
    await withoutStopLimit(() => first.close())
    const child = [...idle.values()].flat().find(({ pid }) => pid === pids[0])
    const login = { user: 'u', database: 'lab' }
    const sql = 'CREATE TABLE late (a INTEGER)'
    const entry: Entry = { kind: 'execute', session: 'n2.1.', login, sql, parameters: [] }
    expect(child?.send({ call: 'execute', argument: [entry] })).toBe(true)
    const second = await startOneNode()
    expect(second.processIds()).toEqual(pids)
    await expect((await connect(second))('FROM late')).rejects.toThrow('does not exist')
  })

  test('is killed if it does not stop in time', async () => {
    const lab = await startOneNode()
    const [pid] = lab.processIds()
    process.kill(pid as number, 'SIGSTOP')
    await lab.close()
    expect(isRunning(pid)).toBe(false)
    expect(listIdlePids()).not.toContain(pid)
  })
})

test('without the opt-in, every process ends when its owner closes', async () => {
  const [child, lab] = [await startChild(), await startOneNode()]
  shared[IDLE_PROCESSES] = undefined
  const pids = [child.pid, ...lab.processIds()]
  expect(pids.map(isRunning)).toEqual([true, true])
  await Promise.all([child.close(), lab.close()])
  expect(pids.map(isRunning)).toEqual([false, false])
})
