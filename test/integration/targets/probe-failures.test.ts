import { describe, expect, test } from 'vitest'
import { nextScope } from '../../../src/config/surroundings.js'
import { readEndpointSettings } from '../../../src/execute/both-sides/endpoint-settings.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { createProject, listLeftovers, useLab } from '../../cluster/project.js'
import { startRewritingServer } from '../../e2e/rewriting-server.js'
import { type Reaction, useAnsweringRelay } from '../../harness/answering-relay.js'

const NO_LEADER = { sqlstate: '57P03', message: 'no leader yet' }
const NOT_SUPPORTED = { sqlstate: '0A000', message: 'this is not supported' }
const BROKEN_DISK = { sqlstate: '58030', message: 'IO Error: could not read block' }

/** Does everything that precedes the first case, and returns all that decides the workloads and the verdict. */
async function probe(url: string, onEnd = () => {}) {
  const [notes, findings]: [string[], unknown[]] = [[], []]
  const onUnexpected = (asked: unknown) => void findings.push(asked)
  const onNote = (detail: string) => void notes.push(detail)
  const defaults = { environment: {}, home: undefined, systemUser: 'me', onWarning: onNote }
  const endpoints = parsePgUrl(url, defaults).map((one) => ({ ...one, onUnexpected }))
  const target = await openPgTarget({
    name: 'subject',
    endpoints,
    profile: 'generic',
    files: undefined,
    check: { unprotected: undefined },
    probeName: nextScope().schema,
    // Whether a cancel request arrives in time depends on the machine.
    skipsCancelProbe: true,
    onNote,
  })
  const settings = await readEndpointSettings(target, nextScope(), { onNote })
  onEnd()
  await target.close()
  const { profile, facts, restrictions } = target
  return { learned: { profile, facts, restrictions, settings }, findings, notes }
}

test.each<Reaction>([NO_LEADER, 'close', 'close after executing'])(
  'nothing that the probe learns depends on one statement that meets %j',
  { tags: 'slow' },
  async (failure) => {
    const sent: string[] = []
    let failing = -1
    const { url, directHost } = await useAnsweringRelay((sql) =>
      sent.push(sql) - 1 === failing ? failure : undefined,
    )
    let statements: readonly string[] = []
    const healthy = await probe(url, () => {
      statements = [...sent]
    })
    expect(healthy.notes).toEqual([])
    expect(healthy.findings).toEqual([])
    expect(statements.length).toBeGreaterThan(60)
    for (const [at, sql] of statements.entries()) {
      sent.length = 0
      failing = at
      const { learned } = await probe(url)
      expect(learned, `statement ${at}: ${sql}`).toEqual(healthy.learned)
    }
    failing = -1
    expect(await listLeftovers([directHost])).toEqual([])
  },
)

test('a statement after which the server restarts is a finding, and is asked again', async () => {
  const { lab } = await useLab()
  let crashes = 0
  const url = await startRewritingServer(lab.endpoints[0]?.port ?? 0, (sql, crash) => {
    if (/^INSERT .* RETURNING a$/.test(sql) && crashes++ === 0) crash.restart()
    return sql
  })
  const { findings, learned } = await probe(url)
  expect(findings).toMatchObject([{ outcome: { reason: 'connection-lost' } }])
  expect(crashes).toBe(2)
  expect(learned.profile.capabilities).toContain('returning')
})

describe('a feature is unsupported', () => {
  test('only after the second rejection', async () => {
    let rejections = 1
    const { url } = await useAnsweringRelay((sql) =>
      / RETURNING a$/.test(sql) && rejections-- > 0 ? NOT_SUPPORTED : undefined,
    )
    expect((await probe(url)).learned.profile.capabilities).toContain('returning')
    rejections = 2
    expect((await probe(url)).learned.profile.capabilities).not.toContain('returning')
  })

  test('never because of another error, which is a finding if it persists', async () => {
    const { url } = await useAnsweringRelay((sql) =>
      /^ATTACH/.test(sql) ? BROKEN_DISK : undefined,
    )
    const project = createProject(url)
    const config = project.addFixedWorkload('SELECT 1;')
    const output = await project.run(`run fixed --cases 1 --reduce-budget 0 ${config}`, 1)
    expect(output).toContain('could not read block", also when it was retried')
    expect(output).toMatch(/✗.*ATTACH/)
    expect(output).not.toContain('is skipped')
  })
})

test('a command reports a failure that has passed, and keeps its workloads', async () => {
  let failures = 1
  const { url } = await useAnsweringRelay((sql) =>
    sql === 'BEGIN' && failures-- > 0 ? NO_LEADER : undefined,
  )
  const output = await createProject(url).run('run typed-mutations --cases 1', 0)
  expect(output).toContain('failed with "no leader yet", but not when it was retried: BEGIN')
  expect(output).toMatch(/✓ typed-mutations +1 case/)
})

describe('a workload that the server cannot run', () => {
  const rejectAttach = (sql: string) => (/^(?:ATTACH|DETACH)/.test(sql) ? NOT_SUPPORTED : undefined)
  const countUnsupported = (output: string) => Number(/(\d+) unsupported/.exec(output)?.[1] ?? 0)

  test('makes a run that names it inconclusive, and its basics stay in the total', async () => {
    const project = createProject((await useAnsweringRelay(rejectAttach)).url)
    const output = await project.run('run attach-storm typed-mutations --cases 1', 3)
    expect(output).toContain('the workload attach-storm is tested')
    const alone = await project.run('run typed-mutations --cases 1', 0)
    expect(countUnsupported(output)).toBeGreaterThan(countUnsupported(alone) + 20)
  })
})

test('check says when the server accepts a statement that was unsupported in the recording', async () => {
  let truncate: Reaction = NOT_SUPPORTED
  const { url } = await useAnsweringRelay((sql) => (/^TRUNCATE/.test(sql) ? truncate : undefined))
  const project = createProject(url)
  await project.record('CREATE TABLE t (k INTEGER); INSERT INTO t VALUES (1); TRUNCATE t; FROM t;')
  expect(await project.run('check --strict', 0)).not.toContain('now accepts')
  truncate = { sql: 'SET TimeZone = UTC' }
  expect(await project.run('check --strict', 0)).toMatch(/now accepts TRUNCATE.*--regenerate/)
})
