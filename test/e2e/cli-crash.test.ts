import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { type Event, eventsOf, goldeneye, newPlace, type Place, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { type UnrulyOptions, unrulyServer } from './unruly-server.js'

/** Matches only the first INSERT of the case, so that reduction cannot switch to another. */
const INSERT = /INSERT INTO \S*\bt0 .*VALUES \(0, 4\), \(1, 3\)/

const CASES = {
  writes: `ATTACH ':memory:' AS \${db:store};
USE \${db:store}.main;
CREATE TABLE t0 (a INTEGER, b INTEGER);
SELECT count(*) FROM t0;
INSERT INTO \${db:store}.main.t0 (a, b) VALUES (0, 4), (1, 3), (2, 2);
UPDATE t0 SET b = b + 1 WHERE a > 0;
SELECT a, b FROM t0;
DELETE FROM t0 WHERE a = 1;
SELECT no_such_column FROM t0;
SELECT count(*) FROM t0;
`,
  'one-error': "CREATE TABLE t0 (i INTEGER);\nSELECT 'x'::INTEGER AS x;\n",
}

/** Runs a command with `CASES` as workloads, so that no test depends on a generator. */
function runFixedCase(place: Place, args: readonly string[]) {
  writeFixedWorkloads(place, CASES)
  return goldeneye(place, args)
}

const SEARCH = ['run', 'writes', '--cases', '1', '--reduce-budget', '0', '--wait', '1s']

/** Long enough for a server to come back, even on a busy machine. */
const LONG_WAIT = ['--wait', '5m']

const HANG_TIMEOUT_SECONDS_MAX = 32

function ofType(place: Place, type: string) {
  return eventsOf(place).filter((event) => event.type === type)
}

test('reports the statement at which a server crashes and stays down', async () => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'ends', at: INSERT })
  const { code, stdout } = await runFixedCase(place, [...SEARCH, '--subject', server.url])
  expect(code).toBe(1)
  expect(stdout).toContain('nothing listens on 127.0.0.1')
  const [seen] = ofType(place, 'mismatch-seen')
  expect(seen?.statement).toContain('INSERT INTO ${db:store}.main.t0')
  expect(ofType(place, 'finding-closed')).toHaveLength(1)
})

test('reports a server crash in a replay without a reference', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1;\nSELECT 42;\n')
  const server = await unrulyServer({ does: 'ends', at: /SELECT 42/ })
  const args = ['replay', 'a.sql', '--reference', 'none', '--wait', '1s']
  const { code, stdout } = await goldeneye(place, [...args, '--subject', server.url])
  expect(code).toBe(1)
  expect(stdout).toMatch(
    /\nCRASHES AND HANGS .*\n[✗?] The server crashes at SELECT 42 after SELECT 1 +GE-\w+\n(?: {4}.*\n|\n)+? {4}a\.sql:2 /,
  )
})

/** In DuckDB 1.5.6, the ALTER causes an internal error that invalidates the database. */
const INVALIDATING = `CREATE TABLE t (v VARIANT);
INSERT INTO t VALUES (1);
INSERT INTO t VALUES (2);
ALTER TABLE t ADD COLUMN l INTEGER[] DEFAULT [0];
SELECT * FROM t;
`

test('reports the statement that invalidates the database, with a case that reproduces it', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), INVALIDATING)
  const replayed = async (file: string) => {
    const { port } = await startServer()
    const url = `postgres://u@127.0.0.1:${port}/lab`
    return goldeneye(place, ['replay', file, '--subject', url, '--reference', 'none'])
  }
  const { code, stdout } = await replayed('a.sql')
  expect(code).toBe(1)
  expect(stdout).toMatch(
    /\nCRASHES AND HANGS .*\n[✗?] [^\n]*internal error.* +GE-\w+\n(?: {4}.*\n|\n)+? {4}a\.sql:4 /,
  )
  const [first] = ofType(place, 'finding-closed')
  const again = await replayed(`reports/latest/findings/${first?.id}/case.sql`)
  expect(again.code).toBe(1)
  expect(again.stdout).toMatch(new RegExp(`CRASHES AND HANGS .*\n[✗?] .* ${first?.id}\n`))
})

test('a case that crashes the reference is reported as upstream and not sent', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'a.sql'), INVALIDATING)
  const { port } = await startServer()
  const subject = ['--subject', `postgres://u@127.0.0.1:${port}/lab`]
  const { code, stdout } = await goldeneye(place, [
    'replay',
    'a.sql',
    ...subject,
    '--reduce-budget',
    '0s',
  ])
  expect(code).toBe(3)
  expect(stdout).toContain('--reference-crashes send')
  expect(ofType(place, 'finding-closed')).toMatchObject([{ blame: 'upstream' }])
  expect(ofType(place, 'target-lost')).toEqual([])
})

test('confirms and reduces a crash if the server comes back', { tags: 'slow' }, async () => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'ends', at: INSERT, backAfterMs: 100 })
  // The reduction must finish, or the case would depend on the speed of the machine.
  const args = [...SEARCH, ...LONG_WAIT, '--reduce-budget', '10m', '--subject', server.url]
  const { code } = await runFixedCase(place, args)
  expect(code).toBe(1)
  const [closed] = ofType(place, 'finding-closed')
  expect(closed).toMatchObject({ status: 'confirmed', mismatch: { mismatch: 'crash' } })
  expect(ofType(place, 'finding-reduced')).toMatchObject([{ minimal: true, stepsAfter: 4 }])
  expect(closed?.case).toContain('INSERT INTO ${db:store}.t0 VALUES (0, 4), (1, 3);')
})

/** The last statement of a smoke check, so that only goldeneye's own statements follow it. */
const LAST_OF_CASE = /SELECT 4\0/

test.each([
  ['stays down', [], undefined, /\nCRASHES AND HANGS .*\n[✗?] The server crashes after SELECT 4\b/],
  ['comes back', LONG_WAIT, 100, /\nCRASHES AND HANGS .*\n[✗?] .* after SELECT 4\b/],
])(
  'names the statement if a server crashes after responding to it and %s',
  async (_, more, backAfterMs, headline) => {
    const place = newPlace()
    const server = await unrulyServer({ does: 'answers and ends', at: LAST_OF_CASE, backAfterMs })
    const args = [
      'run',
      ...SEARCH.slice(2),
      ...more,
      ...['--seed', '1', '--reduce-budget', '2s'],
      '--max-findings',
      '1',
      '--subject',
      server.url,
    ]
    const { code, stdout } = await goldeneye(place, args)
    expect(stdout).toMatch(headline)
    expect(code).toBe(1)
  },
)

test('reports the line if a server crashes after the last response of a file', async () => {
  const place = newPlace()
  const header = '-- goldeneye case 1\n-- finding: GE-00000000   oracle: differential   kind: crash'
  writeFileSync(join(place.folder, 'a.sql'), `${header}\nSELECT 4;\n`)
  const server = await unrulyServer({ does: 'answers and ends', at: LAST_OF_CASE })
  const args = ['replay', 'a.sql', '--wait', '1s', '--subject', server.url]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).not.toContain('agrees now')
  expect(stdout).toMatch(
    /\nCRASHES AND HANGS .*\n[✗?] The server crashes after SELECT 4 +GE-\w+\n(?: {4}.*\n|\n)+? {4}a\.sql:3 /,
  )
  expect(code).toBe(1)
})

const SLOW_READ = 'SELECT sleep_ms(300)'

test('a delayed crash has the same id whichever statement it hits, and accepting it hides no other crash', async () => {
  const place = newPlace()
  const replayed = async (options: UnrulyOptions, after: string) => {
    const server = await unrulyServer({ ...options, backAfterMs: 100 })
    // The last statement takes far longer than the server lives.
    const text = `CREATE TABLE t (a INTEGER);\nDELETE FROM t;\n${'SELECT 1;\n'.repeat(3)}${after};\n`
    writeFileSync(join(place.folder, 'a.sql'), text)
    const args = [
      'replay',
      'a.sql',
      ...LONG_WAIT,
      '--reduce-budget',
      '10m',
      '--subject',
      server.url,
    ]
    return goldeneye(place, args)
  }
  const late = { does: 'answers and ends', at: /DELETE FROM/, endsAfterMs: 20 } as const
  const first = await replayed(late, SLOW_READ)
  expect(first.stdout).toMatch(
    /\nCRASHES AND HANGS .*\n[✗?] The server crashes after DELETE FROM t +GE-\w+\n(?: {4}.*\n|\n)+? {4}a\.sql:2 /,
  )
  const id = String(ofType(place, 'finding-closed')[0]?.id)
  const second = await replayed(late, 'INSERT INTO t VALUES (sleep_ms(300))')
  expect(second.stdout.match(/(?<=^[✗?] .*)GE-\w+$/gm)).toEqual([id])
  const why = ['--issue', 'https://example.com/1', '--reason', 'it ends later']
  expect((await goldeneye(place, ['known', 'add', id, ...why])).code).toBe(0)
  expect((await replayed(late, SLOW_READ)).code).toBe(0)
  expect((await replayed({ does: 'ends', at: /SELECT 77/ }, 'SELECT 77')).code).toBe(1)
})

/**
 * Doubles the timeout until the ignored INSERT is the first statement to exceed it. On a busy
 * machine, a healthy statement or the reference can exceed a short one.
 */
async function runUntilInsertHangs(does: UnrulyOptions['does']) {
  for (let seconds = 1; ; seconds *= 2) {
    const place = newPlace()
    const server = await unrulyServer({ does, at: INSERT })
    const args = [...SEARCH, '--timeout', `${seconds}s`, '--confirm', '1', '--subject', server.url]
    const { code } = await runFixedCase(place, args)
    const [seen] = ofType(place, 'mismatch-seen')
    if (INSERT.test(String(seen?.statement)) || seconds >= HANG_TIMEOUT_SECONDS_MAX)
      return { place, code }
  }
}

test('reports a hang if only the reference responds to a statement', async () => {
  const { place, code } = await runUntilInsertHangs('does not answer')
  expect(code).toBe(1)
  const [closed] = ofType(place, 'finding-closed')
  expect(closed).toMatchObject({ status: 'confirmed', mismatch: { mismatch: 'hang' } })
})

test('reports a hang if a server stops responding altogether', async () => {
  const { place, code } = await runUntilInsertHangs('falls silent')
  expect(code).toBe(1)
  const [closed] = ofType(place, 'finding-closed')
  expect(closed).toMatchObject({ mismatch: { mismatch: 'hang' } })
})

test.each([
  ['the version', /SELECT version/],
  ['the time zone setting', /SET TimeZone/],
  ['a probe query', /pg_lsn|VALUES \(1\) RETURNING/],
  ['the settings query', /duckdb_settings/],
])('reports a permanent crash during startup, at %s', async (_, at) => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'ends', at })
  const { code, stderr } = await runFixedCase(place, [...SEARCH, '--subject', server.url])
  expect(stderr).not.toMatch(/\n\s+at /)
  expect(code).toBe(1)
  const [seen] = ofType(place, 'mismatch-seen')
  expect(String(seen?.statement)).toMatch(at)
  expect(ofType(place, 'finding-closed')).toHaveLength(1)
})

test.each([
  ['a probe query', /pg_lsn|VALUES \(1\) RETURNING/],
  ['the settings query', /duckdb_settings/],
  ['a workload statement', INSERT],
])('does not blame the cleanup for a crash at %s', async (_, at) => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'ends unnoticed', at })
  const { code } = await runFixedCase(place, [...SEARCH, '--subject', server.url])
  expect(code).toBe(1)
  for (const { statement } of ofType(place, 'mismatch-seen')) expect(statement).toMatch(at)
  expect(ofType(place, 'finding-closed')).toHaveLength(1)
})

test('confirms a crash during the probe with --restart', async () => {
  const place = newPlace()
  const backWithFile = join(place.folder, 'start')
  const server = await unrulyServer({ does: 'ends', at: /VALUES \(1\) RETURNING/, backWithFile })
  const restart = [...LONG_WAIT, '--restart', `touch ${backWithFile}`]
  const args = [...SEARCH, ...restart, '--subject', server.url]
  const { code } = await runFixedCase(place, args)
  expect(code).toBe(1)
  const [closed] = ofType(place, 'finding-closed')
  expect(closed).toMatchObject({ status: 'confirmed', mismatch: { mismatch: 'crash' } })
  expect(closed?.case).toContain('RETURNING')
})

test('restarts a server that is listening but unresponsive after a probe statement', {
  tags: 'slow',
}, async () => {
  const place = newPlace()
  const backWithFile = join(place.folder, 'start')
  const at = /VALUES \(1\) RETURNING/
  const server = await unrulyServer({ does: 'serves nobody', at, backWithFile })
  // The command ends when the server is back, however busy the machine is.
  const restart = `touch ${backWithFile}; while test -e ${backWithFile}; do sleep 0.1; done`
  const args = [...SEARCH, '--wait', '10s', '--restart', restart, '--subject', server.url]
  const { code, stdout } = await runFixedCase(place, args)
  expect(code).toBe(1)
  expect(stdout).toContain('the server is listening but does not respond')
  expect(stdout).toMatch(/ran the --restart command \(\d+ times\)/)
  expect(ofType(place, 'target-lost')).toEqual([])
  const crash = ofType(place, 'finding-closed').find(isCrash)
  expect(crash).toMatchObject({ status: 'confirmed' })
  expect(crash?.case).toContain('RETURNING')
})

const ENDS_AT_42 = 'CREATE TABLE t AS SELECT 1 AS i;\nSELECT i FROM t;\nSELECT i + 42 FROM t;\n'

/** Starts a server that crashes at every `+ 42`, and returns it with the arguments that restart it. */
async function restartedAt42({ folder }: Place, before = 'true') {
  writeFileSync(join(folder, 'a.sql'), ENDS_AT_42)
  const backWithFile = join(folder, 'start')
  const server = await unrulyServer({ does: 'ends', at: /\+ 42/, backWithFile })
  const restart = ['--restart', `${before} && touch ${backWithFile}`]
  return { server, args: [...LONG_WAIT, '--subject', server.url, ...restart] }
}

test('replay confirms a crash with --restart, and leaves the server up and clean', async () => {
  const place = newPlace()
  const { server, args } = await restartedAt42(place)
  const { code } = await goldeneye(place, ['replay', 'a.sql', ...args])
  expect(code).toBe(1)
  expect(ofType(place, 'finding-closed')).toMatchObject([
    { status: 'confirmed', mismatch: { mismatch: 'crash' } },
  ])
  const client = new pg.Client(server.url)
  await client.connect()
  const left = await client.query("FROM duckdb_schemas() WHERE schema_name LIKE 'goldeneye%'")
  await client.end()
  expect(left.rows).toEqual([])
})

test('after SIGINT during a restart, replay does not crash the server again', async () => {
  const place = newPlace()
  const [asked, go] = [join(place.folder, 'asked'), join(place.folder, 'go')]
  const waiting = `touch ${asked}; until test -e ${go}; do sleep 0.1; done`
  const { server, args } = await restartedAt42(place, waiting)
  const running = start(place, ['replay', 'a.sql', ...args])
  await until(running, () => existsSync(asked) || undefined)
  running.kill('SIGINT')
  await until(
    running,
    () => running.printed().includes('press Ctrl-C again to exit immediately') || undefined,
  )
  writeFileSync(go, '')
  expect((await running.ended).code).toBe(130)
  expect(server.times).toBe(1)
  expect(ofType(place, 'finding-closed').filter(isCrash)).toHaveLength(1)
})

test('reduce minimizes a crash with --restart', { tags: 'slow' }, async () => {
  const place = newPlace()
  const { args } = await restartedAt42(place)
  const { code, stdout } = await goldeneye(place, [
    'reduce',
    'a.sql',
    ...args,
    '--reduce-budget',
    '5m',
  ])
  expect(code).toBe(1)
  expect(stdout).toContain('+ 42')
  expect(stdout).not.toContain('CREATE TABLE')
})

test('points to the --restart command if it fails', { tags: 'slow' }, async () => {
  const server = await unrulyServer({ does: 'ends', at: /VALUES \(1\) RETURNING/ })
  const args = [...SEARCH, '--restart', 'exit 7', '--subject', server.url]
  const { stdout } = await runFixedCase(newPlace(), args)
  expect(stdout).toContain('the --restart command failed with exit code 7')
  expect(stdout).toContain('check that the --restart command stops the old process')
})

test.each([
  ['answers late', INSERT, 'each response belongs to the previous statement'],
  ['sends errors without SQLSTATE', /SET search_path|SELECT version/, 'has no SQLSTATE'],
] as const)('reports a server that %s', async (does, at, says) => {
  const place = newPlace()
  const server = await unrulyServer({ does, at })
  const { code, stdout, stderr } = await runFixedCase(place, [...SEARCH, '--subject', server.url])
  expect(stderr).not.toMatch(/\n\s+at /)
  expect(code).toBe(1)
  expect(stdout).toContain(says)
})

/**
 * The first pattern is sent once per run of the case. The second, without the column alias, appears
 * only during reduction.
 */
const PHASES = [
  ['confirmation', { at: /SELECT 'x'::INTEGER AS x/, fromTime: 2 }],
  ['reduction', { at: /SELECT 'x'::INTEGER(?! AS)/ }],
] as const

/** The reduction stops when the server exits. */
function runOneError(place: Place, args: readonly string[]) {
  return runFixedCase(place, [
    'run',
    'one-error',
    ...SEARCH.slice(2),
    '--reduce-budget',
    '5m',
    ...args,
  ])
}

test.each(PHASES)('reports a permanent crash during the %s of another finding', async (_, when) => {
  const place = newPlace()
  const server = await unrulyServer({ does: 'ends', lacksSqlstate: true, ...when })
  const { code, stderr } = await runOneError(place, ['--subject', server.url])
  expect(code, stderr).toBe(1)
  const crash = ofType(place, 'finding-closed').find(isCrash)
  expect(String(crash?.case)).toMatch(when.at)
})

test.each(PHASES)(
  'confirms a crash during the %s of another finding with --restart',
  async (_, when) => {
    const place = newPlace()
    const backWithFile = join(place.folder, 'start')
    const how = { does: 'ends', lacksSqlstate: true, backWithFile } as const
    const server = await unrulyServer({ ...how, ...when })
    const restart = [...LONG_WAIT, '--restart', `touch ${backWithFile}`]
    const { code, stderr } = await runOneError(place, [...restart, '--subject', server.url])
    expect(code, stderr).toBe(1)
    const crash = ofType(place, 'finding-closed').find(isCrash)
    expect(crash).toMatchObject({ status: 'confirmed' })
    expect(String(crash?.case)).toMatch(when.at)
  },
)

function isCrash({ mismatch }: Event): boolean {
  return (mismatch as { mismatch: string }).mismatch === 'crash'
}
