import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { describe, expect, onTestFinished, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { Conversation } from '../../../src/mutants/proxy/conversation.js'
import { type Interceptor, pass } from '../../../src/mutants/proxy/fault.js'
import { describeMismatch } from '../../../src/report/headline/describe-mismatch.js'
import { countStatements } from '../../../src/runner/events/case-events.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { SupportedTrials } from '../../../src/runner/refusals/supported-trials.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import type { WireMessage } from '../../../src/wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildDataRow,
  buildErrorResponse,
  buildParameterDescription,
  buildReadyForQuery,
  buildRowDescription,
  isError,
  isRow,
  readDescribedColumns,
} from '../../../src/wire/server/messages.js'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { startServer } from '../../unit/targets/lab-server.js'

const two = twoDuckDBs('faults', 1)
const oracles = ORACLES.filter(({ name }) => name === 'differential' || name === 'state')

/** Opens a real server behind a relay with this fault, as an unknown subject. */
async function openRelay(intercept: Interceptor, { sendsAsPlanned = false, hasTime = true } = {}) {
  const { port } = await startServer()
  const sent: string[] = []
  const fault = (): Interceptor => (request, connection) => {
    sent.push(...request.statements.map(({ sql }) => sql))
    return intercept(request, connection)
  }
  const connectServer = async (): Promise<Socket> => {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true })
    await once(socket, 'connect')
    return socket
  }
  const relay = createServer({ noDelay: true }, (client) => {
    const options = {
      connect: connectServer,
      fault,
      cancelled: new Map(),
      onActed: () => undefined,
    }
    const conversation = new Conversation(client, options)
    client.once('close', () => conversation.end())
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  const url = `postgres://u@127.0.0.1:${(relay.address() as AddressInfo).port}/memory`
  const subject = await openPgTarget({
    name: 'subject',
    endpoints: parsePgUrl(url, { environment: {} }),
    profile: 'generic',
    files: undefined,
    check: { unprotected: undefined },
    skipsCancelProbe: true,
    commands: sendsAsPlanned ? 'as-planned' : undefined,
  })
  onTestFinished(async () => {
    await subject.close()
    relay.close()
  })
  const { profile } = subject
  const crashScreen = { reference: two.reference, profile }
  const trials = new SupportedTrials({
    sides: {
      reference: two.reference,
      subject: wrapWithOverrides<Target>(subject, { crashScreen }),
      profile,
    },
    oracles,
    settings: { ...two.settings, stopsAfterFailedSetup: true },
    refusals: new Refusals(),
    reruns: { hasTime: () => hasTime, charge: (work) => work() },
    grammar: duckdbGrammar,
    signal: new AbortController().signal,
  })
  const run = async (sql: string) => {
    const result = await trials.run(parseCase(sql, 'x.sql').plan)
    const { all } = listCaseDifferences(result.trial, profile)
    const found = all.map(({ mismatch }) => `${mismatch.stepIndex ?? 'end'} ${mismatch.code}`)
    return { ...result, all, found, ...countStatements(result.trial.evidence) }
  }
  return { run, sent, profile, restrictions: subject.restrictions }
}

const sqlOf = ({ statements }: Parameters<Interceptor>[0]): string =>
  statements.map(({ sql }) => sql).join('; ')

const reject = (message: string, sqlstate: string): WireMessage[] => [
  buildErrorResponse({ severity: 'ERROR', sqlstate, message }),
  buildReadyForQuery('I'),
]

/** The real bug beside most faults: an INSERT of 7 is acknowledged but has no effect. */
const loseSeven: Interceptor = async (request, connection) =>
  /^INSERT.*\(7\)/.test(sqlOf(request))
    ? [buildCommandComplete('INSERT 0 1'), buildReadyForQuery('I')]
    : pass(request, connection)

const TEXT_COLUMN = { table: 0, attribute: 0, oid: 25, size: -1, modifier: -1, format: 0 }

describe('a minor fault is reported, and hides no wrong value', () => {
  test('a surplus message', async () => {
    const { run } = await openRelay(async (request, connection) =>
      (await pass(request, connection)).flatMap((one) => {
        if (one.type === '2') return [one, buildParameterDescription([])]
        // The whole row must match, because the names of the probe's objects contain a process id.
        const isPadded = isRow(one) && one.body.equals(buildDataRow([Buffer.from('007')]).body)
        return isPadded ? [buildDataRow([Buffer.from('7')])] : [one]
      }),
    )
    const extended = (sql: string) => `-- @delivery extended\n${sql};\n`
    const { found, statements, executedOnBoth } = await run(
      `${extended('CREATE TABLE t (v VARCHAR)')}BEGIN;\n${extended("INSERT INTO t VALUES ('a')")}${extended('FROM t')}${extended("SELECT '007' AS v")}COMMIT;`,
    )
    expect(found).toEqual([
      ...[0, 2, 3, 4].map((at) => `${at} protocol-violation`),
      '4 wrong-value',
    ])
    expect(executedOnBoth).toBe(statements)
  })

  test('a missing NoData', async () => {
    const { run } = await openRelay(async (request, connection) =>
      (await loseSeven(request, connection)).filter(({ type }) => type !== 'n'),
    )
    const { found } = await run(
      '-- @delivery extended\nCREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (7);\nFROM t;',
    )
    expect(found.slice(0, 2)).toEqual(['0 protocol-violation', '2 wrong-row-count'])
  })

  test.each([
    [2, ['1 protocol-violation', '2 wrong-row-count']],
    [1, ['1 protocol-violation']],
  ])('an unreadable response to a write that is executed %i times', async (times, expected) => {
    const { run } = await openRelay(async (request, connection) => {
      if (!sqlOf(request).includes('(7) RETURNING')) return pass(request, connection)
      if (times === 2) await pass(request, connection)
      const answer = await pass(request, connection)
      return answer.map((one) => (isRow(one) ? buildDataRow([null, null]) : one))
    })
    const { found } = await run(
      'CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (7) RETURNING i;\nFROM t;',
    )
    expect(found).toEqual(expected)
  })

  test('an error that is sent as a row', async () => {
    const { run } = await openRelay(async (request, connection) => {
      const answer = await loseSeven(request, connection)
      if (!answer.some((one) => isError(one) && one.body.includes('NOT NULL'))) return answer
      return [
        buildRowDescription([{ ...TEXT_COLUMN, name: 'message' }]),
        buildDataRow([Buffer.from('Constraint Error: NOT NULL constraint failed')]),
        buildCommandComplete('SELECT 1'),
        buildReadyForQuery('I'),
      ]
    })
    const { found, all } = await run(
      'CREATE TABLE t (i INTEGER NOT NULL);\nINSERT INTO t VALUES (NULL);\nINSERT INTO t VALUES (7);\nFROM t;',
    )
    expect(found).toEqual(['1 missing-error', '3 wrong-row-count'])
    expect(all[0]?.mismatch.subject).toContain('Constraint Error: NOT NULL')
    expect(all.map(({ mismatch }) => describeMismatch(mismatch))[0]).toMatch(
      /^An error arrives as data: .*NOT NULL.*, got a result row$/,
    )
  })

  test('an INTEGER that is described as int2', async () => {
    const { run } = await openRelay(async (request, connection) =>
      (await loseSeven(request, connection)).map((one) =>
        one.type === 'T'
          ? buildRowDescription(
              readDescribedColumns(one).map((c) => ({ ...c, oid: c.oid === 23 ? 21 : c.oid })),
            )
          : one,
      ),
    )
    const { found } = await run(
      'SELECT 100000 AS i, 1::SMALLINT AS s;\nCREATE TABLE t (i BIGINT);\nINSERT INTO t VALUES (7);\nFROM t;',
    )
    expect(found).toEqual(['0 wrong-column-type', '3 wrong-row-count'])
  })
})

describe('SQL is sent in a form that the server accepts', () => {
  test('a text with several statements is split, once its failure has been reported', async () => {
    const { run } = await openRelay(async (request, connection) =>
      request.isSimple && request.statements.length > 1
        ? reject('Invalid Input Error: one statement at a time', '22023')
        : loseSeven(request, connection),
    )
    const batch = (sql: string) => `-- @batch\n${sql}\n-- @end\n`
    const first = await run(batch('SELECT 1; SELECT 2;').repeat(3))
    expect(first.found).toContain('0 unexpected-error')
    const later = await run(
      `${batch('CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (7);')}FROM t;`,
    )
    expect(later).toMatchObject({ found: ['2 wrong-row-count'], simplified: [{ count: 1 }] })
  })

  const failsAfterCommands: Interceptor = async (request, connection) => {
    const answer = await loseSeven(request, connection)
    const isCommand = request.isSimple && /^(?:CREATE|DROP|SET)/.test(sqlOf(request))
    return isCommand ? reject('Parser Error: cannot describe the result', '42601') : answer
  }

  test('DDL that fails as a simple query uses the extended protocol', async () => {
    const { run, restrictions } = await openRelay(failsAfterCommands)
    expect(restrictions.join()).toContain('cannot describe the result')
    const { found } = await run('CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (7);\nFROM t;')
    expect(found).toEqual(['2 wrong-row-count'])
    const driver = '-- @delivery simple client=node-postgres\n'
    const shown = await run(`${driver}SELECT 1 AS i;\n${driver}CREATE TABLE t (i INTEGER);`)
    expect(shown.found).toEqual(['1 unexpected-error', 'end wrong-final-state'])
  })

  test('a regression check does not work around failing DDL', async () => {
    const { profile } = await openRelay(failsAfterCommands, { sendsAsPlanned: true })
    expect(profile.capabilities.has('schemas')).toBe(false)
  })
})

test('the final state is compared without the catalog parts that the server lacks', async () => {
  const { run, profile } = await openRelay(async (request, connection) =>
    /referenced_table|duckdb_types\(/.test(sqlOf(request))
      ? reject('Binder Error: not found', '42703')
      : loseSeven(request, connection),
  )
  expect(profile.missingCatalog).toEqual(['duckdb_constraints.referenced_table', 'duckdb_types'])
  const tables = `CREATE TYPE e AS ENUM ('a');
CREATE TABLE p (i INTEGER PRIMARY KEY);
CREATE TABLE c (i INTEGER REFERENCES p (i));\n`
  const { trial } = await run(tables)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree'])
  expect((await run(`${tables}INSERT INTO p VALUES (7);`)).found).toEqual(['end wrong-final-state'])
})

test.each(['duckdb_types(', 'referenced_table', 'duckdb_columns('])(
  'an internal error for %s is a finding, not a missing part of the catalog',
  async (part) => {
    const { run, profile } = await openRelay(async (request, connection) =>
      sqlOf(request).includes(part)
        ? reject('INTERNAL Error: index out of bounds', 'XX000')
        : pass(request, connection),
    )
    expect(profile.missingCatalog).toBeUndefined()
    expect((await run('CREATE TABLE t (i INTEGER);')).found).toEqual(['end internal-error'])
  },
)

test('statements that need a rejected table are skipped, and the others are compared', async () => {
  const { run, sent } = await openRelay(async (request, connection) =>
    /CHECK \(/.test(sqlOf(request))
      ? reject('CHECK is not supported', '0A000')
      : loseSeven(request, connection),
  )
  const sql = `CREATE TABLE t (i INTEGER);
CREATE TABLE checked (i INTEGER CHECK (i > 0));
INSERT INTO checked VALUES (1);
CREATE VIEW v AS FROM checked;
FROM v;
INSERT INTO t VALUES (7);
FROM t;`
  await run(sql)
  sent.length = 0
  const { found, failedOnBoth, refused } = await run(sql)
  expect({ found, failedOnBoth }).toEqual({ found: ['2 wrong-row-count'], failedOnBoth: 0 })
  expect(refused.reduce((sum, { count }) => sum + count, 0)).toBe(4)
  expect(sent.filter((one) => /(?:INTO|FROM) \S*checked/.test(one))).toEqual([])
})

test('without time to isolate it, a rejected first write does not cost the rest of a long case', async () => {
  const rejectsComments: Interceptor = async (request, connection) =>
    sqlOf(request).startsWith('COMMENT')
      ? reject('COMMENT is not supported', '0A000')
      : loseSeven(request, connection)
  const { run } = await openRelay(rejectsComments, { hasTime: false })
  const { found, postponed } = await run(
    `CREATE TABLE t (i INTEGER);\nCOMMENT ON TABLE t IS 'a';\n${'FROM t;\n'.repeat(20)}INSERT INTO t VALUES (7);\nFROM t;`,
  )
  expect(found).toEqual(['22 wrong-row-count'])
  expect(postponed?.steps).toHaveLength(24)
})

test('a failed CREATE TABLE is a mismatch, and the steps that need the table are not sent', async () => {
  const { run, sent } = await openRelay(async (request, connection) =>
    /^CREATE TABLE.*broken/.test(sqlOf(request))
      ? reject('IO Error: no', '58030')
      : pass(request, connection),
  )
  const { found } = await run(
    'CREATE TABLE broken (i INTEGER);\nINSERT INTO broken VALUES (1);\nFROM broken;\nSELECT 4242;',
  )
  expect(found).toEqual(['0 unexpected-error'])
  expect(sent.filter((one) => /broken|4242/.test(one))).toHaveLength(2)
})

test('nothing is attached to a server that rejects DETACH', async () => {
  const { sent, profile } = await openRelay(async (request, connection) =>
    sqlOf(request).startsWith('DETACH')
      ? reject('syntax error at DETACH', '42601')
      : pass(request, connection),
  )
  expect(sent.filter((sql) => sql.startsWith('ATTACH'))).toEqual([])
  const smoke = buildSmokeChecks((capability) => profile.capabilities.has(capability))
  expect(JSON.stringify(smoke)).not.toContain('ATTACH')
})
