import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { statementKind } from '../../src/sql/statement-kind.js'
import { findExtensions } from '../ducklake-client/extensions.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, lab, readSuite } from './check-project.js'
import { goldeneye, newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { startReusingServer } from './reusing-server.js'
import { type Crash, type Rewrite, startRewritingServer } from './rewriting-server.js'
import { replayStreamed } from './streamed.js'

const LAB = ['--subject', 'lab:nodes=1']
const RECORD = [
  'check',
  '--update',
  '--regenerate',
  '--workload',
  'none',
  '--cases',
  '1',
  '--runs',
  '1',
  '--reduce-budget',
  '0',
]
const REPLAY = ['replay', 'files']
const OTHER_COMMANDS = [
  ['corpus', 'check', 'files'],
  ['check', 'files'],
]
const COMMANDS = [REPLAY, ...OTHER_COMMANDS]
/** DuckDB rejects this with "Not implemented Error", which the lab sends as 0A000. */
const UNSUPPORTED = 'CREATE TABLE x (i INTEGER GENERATED ALWAYS AS IDENTITY)'

function createProject(files: Record<string, string>): Place {
  const place = newPlace()
  mkdirSync(join(place.folder, 'files'))
  for (const [name, text] of Object.entries(files))
    writeFileSync(join(place.folder, 'files', name), text)
  return place
}

const record = (place: Place, flags: string[], code = 0) =>
  expectExit(place, [...RECORD, '--corpus', 'files', ...flags], code)

/** An update keeps the generated cases of the suite, of which there are none after `record`. */
const update = (place: Place, flags: string[], code = 0) =>
  expectExit(place, ['check', '--update', '--runs', '1', '--reduce-budget', '0', ...flags], code)

/** Returns the output of each command. The files must get the same verdict if they are streamed. */
function expectVerdictOf(commands: readonly string[][], { isStreamed = true } = {}) {
  return async (place: Place, flags: string[], code: number, before = () => {}) => {
    const outputs: string[] = []
    for (const command of commands) {
      before()
      outputs.push(await expectExit(place, [...command, ...flags, '--reduce-budget', '0'], code))
    }
    before()
    if (isStreamed) await replayStreamed(place, 'files', { subject: flags[1] }, code)
    return outputs
  }
}

const expectAll = expectVerdictOf(COMMANDS)

interface Commands {
  /** Whether `check` is among them, which needs a suite. */
  readonly hasCheck: boolean
  readonly expectVerdict: typeof expectAll
}

/** Tests a rule of the code that all commands share: with `replay`, and in a slow test with the others. */
function testSharedRule(name: string, body: (commands: Commands) => Promise<void>): void {
  test(`${name}: replay`, () =>
    body({ hasCheck: false, expectVerdict: expectVerdictOf([REPLAY], { isStreamed: false }) }))
  test(`${name}: the other commands`, { tags: 'slow' }, () =>
    body({ hasCheck: true, expectVerdict: expectVerdictOf(OTHER_COMMANDS) }),
  )
}

/** Starts a relay in front of a lab node. Its behavior can be replaced at any time. */
async function startRelay(rewrite: Rewrite = (sql) => sql) {
  const relay = { rewrite, flags: ['--subject', ''] }
  const { port } = await startServer()
  relay.flags[1] = await startRewritingServer(port, (...call) => relay.rewrite(...call))
  return relay
}

const TRANSFER = `CREATE TABLE accounts (id INTEGER, balance INTEGER);
INSERT INTO accounts VALUES (1, 100), (2, 50);
UPDATE accounts SET balance = balance - 30 WHERE id = 1;
DELETE FROM accounts WHERE id = 2;
SELECT id, balance FROM accounts;
`

describe('replay, corpus check and check find the same bugs', () => {
  testSharedRule(
    'a case with @repeat runs until its rare bug occurs',
    async ({ hasCheck, expectVerdict }) => {
      const text = '-- goldeneye case 1\n-- @repeat 5\nSELECT 12345 AS n;\n'
      const place = createProject({ 'rare.case.sql': text })
      const relay = await startRelay()
      if (hasCheck) await record(place, relay.flags)
      await expectVerdict(place, relay.flags, 0)
      let seen = 0
      relay.rewrite = (sql) =>
        sql.includes('12345') && ++seen % 4 === 0 ? 'SELECT 12346 AS n' : sql
      await expectVerdict(place, relay.flags, 1, () => {
        seen = 0
      })
    },
  )

  test('a wrong result counts even if no confirmation run repeats it', async () => {
    const place = createProject({ 'a.sql': 'SELECT 12345 AS n;', 'b.sql': 'SELECT 1 AS n;' })
    const relay = await startRelay()
    await record(place, relay.flags)
    let seen = 0
    relay.rewrite = (sql) => (sql.includes('12345') && ++seen === 1 ? 'SELECT 12346 AS n' : sql)
    await expectAll(place, relay.flags, 1, () => {
      seen = 0
    })
  })

  testSharedRule(
    'a random default is also tested as it is, to compare the nodes',
    async ({ hasCheck, expectVerdict }) => {
      const place = createProject({
        'keys.sql': `CREATE TABLE t (id uuid DEFAULT gen_random_uuid(), n integer);
INSERT INTO t (n) VALUES (1), (2);
SELECT n FROM t;`,
      })
      if (hasCheck) {
        await record(place, LAB)
        await update(place, ['--subject', 'lab:nodes=2'])
      }
      await expectVerdict(place, ['--subject', 'lab:nodes=2,mutant=volatile-per-node'], 1)
    },
  )

  test('a wrong write is found before the final DROP', async () => {
    const place = createProject({
      'drop.sql': `${TRANSFER.replace('id, balance FROM', 'count(*) FROM').replace('- 30', '+ 30')}DROP TABLE accounts;`,
    })
    await record(place, LAB)
    await expectAll(place, lab('update-applied-twice'), 1)
  })

  testSharedRule(
    'the tables that a file only loads are read back',
    async ({ hasCheck, expectVerdict }) => {
      const place = createProject({
        'load.sql': "CREATE TABLE t (v VARCHAR);\nINSERT INTO t VALUES (''), ('a');",
      })
      if (hasCheck) await record(place, LAB)
      await expectVerdict(place, lab('empty-text-as-null'), 1)
    },
  )

  const extensions = findExtensions()
  const testLake = test.skipIf('missing' in extensions)
  testLake('a DuckLake script runs through the client', { tags: 'slow' }, async () => {
    const place = createProject({
      'lake.sql': `ATTACH 'ducklake:pier.ducklake' AS pier (DATA_PATH 'pier_files/');
CREATE TABLE pier.boats (id INTEGER);
INSERT INTO pier.boats VALUES (1), (2);
DELETE FROM pier.boats WHERE id = 1;
SELECT id FROM pier.boats;`,
      'plain.sql': 'SELECT 1 AS n;',
    })
    const relay = await startRelay()
    const flags = [
      ...relay.flags,
      '--extension-dir',
      'folder' in extensions ? extensions.folder : '',
    ]
    await record(place, flags)
    await expectExit(place, ['check', ...flags], 0)
    const missing = await expectAll(place, relay.flags, 3)
    for (const output of missing) expect(output).toContain('it attaches a DuckLake')
    relay.rewrite = (sql) => sql.replace(/SET end_snapshot = \d+/, 'SET end_snapshot = NULL')
    for (const command of COMMANDS) {
      // The suite has the default reference, which starts PostgreSQL. A catalog in a file is faster.
      const reference = command[0] === 'check' ? [] : ['--reference', 'duckdb']
      await expectExit(place, [...command, ...flags, ...reference, '--reduce-budget', '0'], 1)
    }
  })

  test('a login that fails because of an earlier case is retried', async () => {
    const place = createProject({
      'a.case.sql':
        "-- goldeneye case 1\nATTACH ':memory:' AS ${db:moved};\nUSE ${db:moved};\nSELECT 1 AS i;",
      'b.case.sql': '-- goldeneye case 1\nSELECT 2 AS i;',
    })
    await record(place, ['--subject', (await startReusingServer()).url])
    for (const command of COMMANDS) {
      const { url } = await startReusingServer({ ignoresReset: true, failuresPerSession: 3 })
      const one = command[0] === 'corpus' ? ['--workers', '1'] : []
      const output = await expectExit(place, [...command, ...one, '--subject', url], 0)
      expect(output).toContain('failed, so the case ran again')
    }
  })

  testSharedRule(
    'a connection that is dropped at COMMIT is a finding, although both outcomes are valid',
    async ({ hasCheck, expectVerdict }) => {
      const place = createProject({
        'a.sql': 'CREATE TABLE t (i INTEGER);\nBEGIN;\nINSERT INTO t VALUES (12345);\nCOMMIT;',
      })
      const relay = await startRelay()
      if (hasCheck) await record(place, relay.flags)
      let hasWritten = false
      relay.rewrite = (sql, { closeSession }) => {
        if (hasWritten && sql.startsWith('COMMIT')) closeSession()
        hasWritten = sql.includes('12345') || (hasWritten && !sql.startsWith('COMMIT'))
        return sql
      }
      const [output] = await expectVerdict(place, relay.flags, 1)
      expect(output).toContain('The server closes the connection at COMMIT')
      expect(output).not.toMatch(/not reached|LOST OR CORRUPTED/)
    },
  )

  testSharedRule(
    'a bug is found behind many statements that end the session',
    async ({ hasCheck, expectVerdict }) => {
      const fatal = Array.from({ length: 10 }, (_, at) => `INSERT INTO t VALUES (${at}, 'fatal');`)
      const place = createProject({
        'masked.sql': `CREATE TABLE t (i INTEGER, v VARCHAR);\n${fatal.join('\n')}\nSELECT 12345 AS n FROM range(1);`,
      })
      const endSession: Rewrite = (sql, { closeSession }) => {
        if (!sql.includes("'fatal'")) return sql
        closeSession()
        return 'SELECT 1'
      }
      const relay = await startRelay(endSession)
      if (hasCheck) {
        await record(place, relay.flags)
        await expectExit(place, ['check', 'files', ...relay.flags], 0)
      }
      relay.rewrite = (sql, crash) => endSession(sql, crash).replace('12345', '12346')
      for (const output of await expectVerdict(place, relay.flags, 1))
        expect(output).toContain('12346')
    },
  )
})

describe('a file that lost its point is inconclusive in every command', () => {
  test.each([
    ['a load did not run', "CREATE TABLE t AS FROM 'd.csv';\nSELECT * FROM t;\nSELECT 1;"],
    ['on both sides', 'SELECT * FROM nowhere;\nSELECT count(*) FROM nothing;'],
  ])('%s', async (reason, text) => {
    const relay = await startRelay()
    const place = createProject({ 'good.sql': TRANSFER })
    await record(place, relay.flags)
    writeFileSync(join(place.folder, 'files/lost.sql'), text)
    writeFileSync(join(place.folder, 'd.csv'), 'a\n1\n')
    for (const output of await expectAll(place, relay.flags, 3)) expect(output).toContain(reason)

    expect(await record(place, relay.flags, 3)).toContain(reason)
    expect(await expectExit(place, ['check', ...relay.flags], 3)).toContain(reason)
  })

  test('a query depends on a skipped write, or is only in prose', async () => {
    const setup = 'CREATE TABLE t (k integer);\nINSERT INTO t VALUES (1);\n'
    const place = createProject({
      'skipped.sql': `${setup}UPDATE t SET k = length(to_char(k, '9'));\nSELECT k FROM t;\n`,
      'prose.sql': `\`\`\`sql\n${setup}\`\`\`\nThen \`SELECT k FROM t\` is wrong.\n`,
    })
    const { flags } = await startRelay()
    expect(await record(place, flags, 3)).toMatch(/skipped\.sql:3|prose\.sql:5/)
    await expectExit(place, ['check', ...flags], 3)
  })

  testSharedRule('the server rejects its writes', async ({ hasCheck, expectVerdict }) => {
    const place = createProject({ 'transfer.sql': TRANSFER })
    const relay = await startRelay((sql) => (/^(?:UPDATE|DELETE)/.test(sql) ? UNSUPPORTED : sql))
    if (hasCheck) await record(place, relay.flags, 3)
    for (const output of await expectVerdict(place, relay.flags, 3))
      expect(output).toContain('rejected a write or query that the file relies on')
  })

  test('the server rejects its COMMIT', async () => {
    const place = createProject({ 'transfer.sql': `BEGIN;\n${TRANSFER}COMMIT;` })
    const relay = await startRelay((sql) => (sql.startsWith('COMMIT') ? UNSUPPORTED : sql))
    await expectExit(place, ['replay', 'files', ...relay.flags], 3)
    await replayStreamed(place, 'files', { subject: relay.flags[1] }, 3)
  })

  testSharedRule(
    "housekeeping and the file's own errors do not count, and a bug beside them still fails",
    async ({ hasCheck, expectVerdict }) => {
      const place = createProject({
        'dump.sql': `SET statement_timeout = 0;\n${TRANSFER}ANALYZE accounts;\nSELECT * FROM nowhere;\nGRANT ALL ON accounts TO me;`,
      })
      const relay = await startRelay((sql) => (sql.startsWith('ANALYZE') ? UNSUPPORTED : sql))
      if (hasCheck) await record(place, relay.flags)
      await expectVerdict(place, relay.flags, 0)
      relay.rewrite = (sql) =>
        sql.startsWith('ANALYZE') ? UNSUPPORTED : sql.replace('- 30', '- 3')
      await expectVerdict(place, relay.flags, 1)
    },
  )
})

test('run is inconclusive if the server rejects every UPDATE and DELETE', async () => {
  const { port } = await startServer()
  const rejects = (sql: string) => ['UPDATE', 'DELETE'].includes(statementKind(sql))
  const url = await startRewritingServer(
    port,
    (sql) => (rejects(sql) ? UNSUPPORTED : sql),
    Infinity,
    true,
  )
  const place = newPlace()
  const extended = TRANSFER.replaceAll(/^(?=UPDATE|DELETE)/gm, '-- @delivery extended\n')
  writeFixedWorkloads(place, { transfers: [TRANSFER, extended] })
  expect(await expectExit(place, ['run', '--cases', '2', '--subject', url], 3)).toMatch(
    /generated (?:UPDATE|DELETE) statements? succeeded/,
  )
})

test('a wrong write is found on a server whose catalog cannot be read', async () => {
  const place = createProject({ 'transfer.sql': TRANSFER.replace('id, balance FROM', 'id FROM') })
  const hideCatalog = (sql: string) => (sql.includes('duckdb_tables()') ? UNSUPPORTED : sql)
  const relay = await startRelay(hideCatalog)
  await expectExit(place, ['replay', 'files', ...relay.flags], 0)
  relay.rewrite = (sql) => hideCatalog(sql).replace('- 30', '- 3')
  await expectExit(place, ['replay', 'files', '--reduce-budget', '0', ...relay.flags], 1)
  await replayStreamed(place, 'files', { subject: relay.flags[1] }, 1)
})

test('a known wrong write does not excuse a later crash that does not recur', async () => {
  const place = createProject({ 'a.sql': `${TRANSFER}SELECT 12345 AS n;` })
  let dropsLeft = 0
  const relay = await startRelay((sql, { closeSession }) => {
    if (sql.includes('12345') && dropsLeft-- > 0) closeSession()
    return sql.replace('- 30', '- 31')
  })
  const replay = ['replay', 'files', ...relay.flags]
  const [id = ''] = /GE-\w{8}/.exec(await expectExit(place, replay, 1)) ?? []
  const accept = ['known', 'add', id, '--issue', 'https://example.org/1', '--reason', 'rounding']
  await expectExit(place, accept, 0)
  await expectExit(place, replay, 0)
  dropsLeft = 1
  expect(await expectExit(place, replay, 1)).toContain('12345')
})

test('a hang that does not recur passes no command', async () => {
  const place = createProject({ 'a.sql': 'SELECT 12345 AS n;\nSELECT 1 AS n;' })
  const relay = await startRelay()
  await record(place, relay.flags)
  const endless = 'SELECT sleep_ms(3600000)'
  for (const command of COMMANDS) {
    let seen = 0
    relay.rewrite = (sql) => (sql.includes('12345') && ++seen === 1 ? endless : sql)
    const { code, stdout } = await goldeneye(place, [...command, ...relay.flags, '--timeout', '5s'])
    // A suite has recorded that the statement responds.
    expect(command[0] === 'check' ? [1] : [1, 3], stdout).toContain(code)
  }
})

describe('a server that goes down between cases', () => {
  const files = { 'a.sql': TRANSFER, 'b.sql': 'SELECT 1 AS n;' }

  /** Crashes once during the cleanup of each case that deletes rows. */
  function crashInCleanup(how: keyof Crash): Rewrite {
    let isArmed = false
    return (sql, crash) => {
      isArmed ||= sql.startsWith('DELETE')
      if (!isArmed || !sql.startsWith('DROP SCHEMA')) return sql
      isArmed = false
      crash[how]()
      return sql
    }
  }

  test('fails every command, even if it restarts by itself', async () => {
    const place = createProject(files)
    const relay = await startRelay()
    await record(place, relay.flags)
    relay.rewrite = crashInCleanup('restart')
    await expectAll(place, relay.flags, 1)
    const junit = readFileSync(join(place.folder, 'reports/latest/junit.xml'), 'utf8')
    expect(junit).toMatch(/name="corpus\/files-a[^"]*"[^>]*>\s*<failure/)
  })

  test('is excused only for the case in which it was recorded', async () => {
    const place = createProject(files)
    const relay = await startRelay(crashInCleanup('restart'))
    await record(place, relay.flags)
    await expectExit(place, ['check', '--strict', ...relay.flags], 0)
    writeFileSync(join(place.folder, 'files/c.sql'), TRANSFER)
    await expectExit(place, ['check', '--reduce-budget', '0', ...relay.flags], 1)
  })

  test.each([
    [['replay', 'files/a.sql'], 1],
    [['corpus', 'check', 'files/a.sql'], 1],
    [['check', 'files/a.sql'], 1],
  ])('fails %j if it goes down after its last response', async (command, code) => {
    const place = createProject(files)
    const relay = await startRelay()
    if (command[0] === 'check') await record(place, relay.flags)
    relay.rewrite = crashInCleanup('stopListening')
    const output = await expectExit(place, [...command, '--wait', '1s', ...relay.flags], code)
    expect(output).toContain('went down after the last case')
  })

  test('is not excused by the known crash of an earlier case', async () => {
    const place = createProject({ '0.sql': 'SELECT 12345 AS n;', 'a.sql': TRANSFER })
    const closeSession: Rewrite = (sql, crash) => {
      if (sql.includes('SELECT 12345')) crash.closeSession()
      return sql
    }
    const relay = await startRelay(closeSession)
    const replay = ['replay', 'files/0.sql', 'files/a.sql', '--reduce-budget', '0', ...relay.flags]
    const [id = ''] = /GE-\w+/.exec(await expectExit(place, replay, 1)) ?? []
    await expectExit(
      place,
      ['known', 'add', id, '--issue', 'https://example.org/1', '--reason', 'closes'],
      0,
    )
    await expectExit(place, replay, 0)
    const goDown = crashInCleanup('stopListening')
    relay.rewrite = (sql, crash) => goDown(closeSession(sql, crash), crash)
    expect(await expectExit(place, replay, 1)).toContain('went down after the last case')
  })

  test('fails check if it stays down after the last case, although a closed connection was recorded', async () => {
    const place = createProject(files)
    const relay = await startRelay(crashInCleanup('restart'))
    await record(place, relay.flags)
    relay.rewrite = crashInCleanup('exit')
    const { code } = await goldeneye(place, [
      'check',
      'files/a.sql',
      '--wait',
      '1s',
      ...relay.flags,
    ])
    expect(code).toBe(1)
  })
})

test('a cluster that replicates nothing is recorded only on request', async () => {
  const place = createProject({ 'transfer.sql': TRANSFER })
  const broken = ['--subject', 'lab:nodes=2,mutant=nothing-replicated']
  await record(place, LAB)
  const before = readSuite(place)
  expect(await update(place, broken, 2)).toContain('--accept-divergence')
  expect(readSuite(place)).toEqual(before)

  await update(place, ['--subject', 'lab:nodes=2'])
  await update(place, ['files', ...broken], 2)
  await update(place, [...broken, '--accept-divergence'])
  await expectExit(place, ['check', ...broken], 0)
})

test.each([
  ['INTERNAL Error: no catalog', 1],
  ['ATTACH is not supported', 0],
])('if the probe of a capability gets "%s", run exits %i', async (message, code) => {
  const relay = await startRelay((sql) =>
    sql.startsWith('ATTACH') ? `SELECT error('${message}')` : sql,
  )
  const place = newPlace()
  writeFixedWorkloads(place, { reads: 'SELECT 1 AS n;' })
  const flags = ['--cases', '1', '--reduce-budget', '0', ...relay.flags]
  const output = await expectExit(place, ['run', ...flags], code)
  expect(output.includes(message)).toBe(code === 1)
})
