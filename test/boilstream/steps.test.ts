import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { createProject } from '../cluster/project.js'
import { goldeneye, newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { type BoilStream, PASSWORD, startBoilStream } from './cluster.js'
import { documentedCommands, documentedConfig } from './documented.js'
import { MOMENTS } from './node.js'
import { MOCK_HOOKS } from './raft-group.js'

/** A busy machine takes ten times as long. */
const LONG_TIMEOUT = { timeout: 600_000 }

/** Extra flags that shorten the documented commands to one case or one type. */
const SHORT: Readonly<Record<string, readonly string[]>> = {
  run: ['--seed', '1', '--cases', '1', '--confirm', '1', '--reduce-budget', '1s'],
  probe: ['--type', 'DATE', '--quiet'],
}

/** A cluster shared by the tests whose commands exit before creating anything. */
const shared = await startBoilStream()
afterAll(() => shared?.close())
if (!shared) process.stderr.write('SKIPPED: BoilStream; there is no openssl for a certificate\n')

/** Starts a dedicated cluster that stops when the test ends. */
async function cluster(moments = MOMENTS): Promise<BoilStream> {
  const started = await startBoilStream({ moments })
  if (!started) throw new Error('there was an openssl a moment ago')
  onTestFinished(() => started.close())
  return started
}

const listObjects = ({ nodes }: BoilStream) => Promise.all(nodes.map((node) => node.things()))

describe.skipIf(!shared)("a server that behaves as BoilStream's documentation describes", () => {
  test('the steps in docs/guides/boilstream.md work and report no findings', {
    ...LONG_TIMEOUT,
    tags: 'slow',
  }, async () => {
    const boilstream = await cluster()
    const before = await listObjects(boilstream)
    const place = newPlace()
    const commands = documentedCommands(boilstream.url())
    expect(commands.map(([verb]) => verb)).toEqual(['probe', 'probe', 'run', 'run'])
    for (const command of commands) {
      const args = [...command.filter((word) => !/^(?:--duration|2m)$/.test(word))]
      const more = args.includes('--dry-run') ? [] : (SHORT[args[0] ?? ''] ?? [])
      const { code, stdout, stderr } = await goldeneye(place, [...args, ...more], {
        PGPASSWORD: PASSWORD,
      })
      expect(code, `${args.join(' ')}\n${stdout}${stderr}`).toBe(0)
      expect(stdout + stderr).not.toContain(PASSWORD)
    }
    expect(await listObjects(boilstream)).toEqual(before)
  })

  test('hooks opt tables into replication', LONG_TIMEOUT, async () => {
    const boilstream = await cluster()
    const before = await listObjects(boilstream)
    const project = createProject(boilstream.url())
    project.write(
      'script.sql',
      'CREATE TABLE t (a INT); INSERT INTO t VALUES (1); UPDATE t SET a = 2;',
    )
    const replay = (settings: object, code: number) => {
      project.configure({ profile: 'boilstream', ...settings })
      return project.run('replay script.sql --reduce-budget 0', code, { PGPASSWORD: PASSWORD })
    }
    const replicated = { cluster: { tables: 'replicated', maxLag: '100ms' } }
    expect(await replay({}, 0)).toContain('replication was not tested')
    expect(await replay(replicated, 1)).toContain('lacks the table t')
    expect(await replay({ ...replicated, hooks: MOCK_HOOKS }, 0)).toContain(
      'the nodes agree: 1 of 1 case',
    )
    expect(boilstream.nodes[0]?.group.tables).toEqual(new Set())
    expect(await listObjects(boilstream)).toEqual(before)
  })

  test('the documented config file works without flags', LONG_TIMEOUT, async () => {
    // The latest timing overwrites goldeneye's search path in every session.
    const boilstream = await cluster(MOMENTS.slice(-1))
    const before = await listObjects(boilstream)
    const place = newPlace()
    // The user has a table of this name.
    const fixed = `CREATE TABLE orders (id INT); INSERT INTO orders VALUES (2); FROM orders;
      DROP TABLE orders; CREATE TABLE items AS SELECT 1 AS id;`
    writeFixedWorkloads(place, { fixed }, JSON.parse(documentedConfig(boilstream.url())))
    const { code, stdout, stderr } = await goldeneye(place, ['run', '--cases', '1'], {
      BOILSTREAM_PASSWORD: PASSWORD,
    })
    expect(code, stdout + stderr).toBe(0)
    expect(stdout).toContain('0 findings after 1 case')
    expect(await listObjects(boilstream)).toEqual(before)
  })

  test.each(['lake', 'lake__stream'])('creates nothing in %s', LONG_TIMEOUT, async (database) => {
    const boilstream = shared as BoilStream
    const args = ['run', '--cases', '1', '--subject', boilstream.url(database)]
    const { code, stderr } = await goldeneye(newPlace(), args, { PGPASSWORD: PASSWORD })
    expect(stderr).toContain(`goldeneye will not create objects in the database ${database}`)
    expect(code).toBe(2)
    expect(boilstream.nodes.flatMap((node) => node.otherWrites)).toEqual([])
  })

  test.each([
    { more: '', says: 'requires direct TLS negotiation', next: 'sslnegotiation=direct' },
    { more: '&sslnegotiation=direct', says: 'routes to several servers', next: 'n1:5432,n2:5432' },
  ])('explains that the gateway address $says', LONG_TIMEOUT, async ({ more, says, next }) => {
    const boilstream = shared as BoilStream
    const url = boilstream.url('memory', boilstream.gateway) + more
    const args = ['run', '--cases', '1', '--subject', url, '--profile', 'boilstream']
    const { code, stderr } = await goldeneye(newPlace(), args, { PGPASSWORD: PASSWORD })
    expect(stderr).toContain(says)
    expect(stderr).toContain(next)
    expect(code).toBe(2)
  })
})
