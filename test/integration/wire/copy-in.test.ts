import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type CopyData, statement } from '../../../src/core/statement.js'
import type { Session, Target } from '../../../src/core/target.js'
import { openLocalEngine } from '../../../src/lab/local-engine.js'
import { startPgServer } from '../../../src/lab/pgwire/server.js'
import { NO_MUTATIONS } from '../../../src/mutants/mutants.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { COPY_IN_CASES, playCopy, WRONG_COPY_DATA } from '../../unit/wire/copy-in-cases.js'

const SCOPE = { schema: 'goldeneye_copy_in' }

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-copy-in-'))
const closings: (() => Promise<void>)[] = []
let sides: { readonly subject: Session; readonly reference: Session }

beforeAll(async () => {
  const engine = await openLocalEngine({ path: ':memory:' })
  closings.unshift(() => engine.close())
  const server = await startPgServer({
    host: '127.0.0.1',
    port: 0,
    engine,
    mutations: NO_MUTATIONS,
  })
  closings.unshift(() => server.close())
  const endpoints = parsePgUrl(`postgres://u@127.0.0.1:${server.port}/lab`, { environment: {} })
  const profile = { ...generic, name: 'lab' }
  const open = async (target: Target) => {
    closings.unshift(() => target.close())
    await target.reset(SCOPE)
    return target.open('any', SCOPE)
  }
  sides = {
    subject: await open(
      await openPgTarget({ name: 'subject', endpoints, profile, files: undefined }),
    ),
    reference: await open(await openDuckDBTarget({ name: 'reference', directory, threads: 1 })),
  }
})
afterAll(async () => {
  for (const close of closings) await close()
  rmSync(directory, { recursive: true, force: true })
})

test.each([
  ['pipeline', {}],
  ['pipeline', { wire: { sync: 'each' } }],
  ['simple', {}],
] as const)('runs the statements around a COPY, sent as %s %o', async (delivery, more) => {
  const sql = `DROP TABLE IF EXISTS t; CREATE TABLE t (a INTEGER); COPY t FROM STDIN; INSERT INTO t VALUES (3);
    COPY t FROM STDIN; SELECT sum(a) AS s FROM t`
  for (const session of [sides.subject, sides.reference]) {
    const copied = statement(sql, { delivery, copyData: { text: '1\n' }, ...more })
    const { outcomes, status } = await session.send(copied, { timeoutMs: 20_000 })
    expect(outcomes.slice(2, 5)).toMatchObject([
      { kind: 'done', affected: 1, tag: 'COPY' },
      { kind: 'done', affected: 1 },
      { kind: 'done', affected: 0, tag: 'COPY' },
    ])
    expect(outcomes.at(-1)).toMatchObject({ kind: 'rows', rows: [['4']] })
    expect(status).toBe('I')
  }
})

test('an error in the data aborts the transaction', async () => {
  for (const session of [sides.subject, sides.reference]) {
    const send = (sql: string, copyData?: CopyData) =>
      session.send(statement(sql, { copyData }), { timeoutMs: 20_000 })
    await send('DROP TABLE IF EXISTS t; CREATE TABLE t (a INTEGER); BEGIN')
    expect((await send('COPY t FROM STDIN', { text: '1\n' })).status).toBe('T')
    expect((await send('COPY t FROM STDIN', { text: '2\t3\n' })).status).toBe('E')
    await send('ROLLBACK')
    const { outcomes } = await send('SELECT a FROM t')
    expect(outcomes[0]).toMatchObject({ rows: [] })
  }
})

describe.each(['simple', 'extended', 'prepared', 'pipeline'] as const)(
  'protocol mode %s',
  (delivery) => {
    test.each(COPY_IN_CASES)('$name', async (copied) => {
      const { subject, reference } = await playCopy(sides, copied, delivery)
      expect(subject).toEqual(reference)
      expect(reference.answer).toMatch(/^COPY \d+, 1 outcome, I$/)
    })

    test.each(WRONG_COPY_DATA)('$name', async (copied) => {
      const { subject, reference } = await playCopy(sides, copied, delivery)
      expect(subject).toEqual(reference)
      expect(reference).toEqual({ answer: 'error, 1 outcome, I', rows: [] })
    })
  },
)
