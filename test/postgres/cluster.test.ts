import { setTimeout } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { warningOfLoss } from '../../src/core/outcome.js'
import type { NodeChoice } from '../../src/core/plan.js'
import type { Session, Target } from '../../src/core/target.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { PgLink } from '../../src/targets/postgres-protocol/pg-link.js'
import {
  type ConnectionSettings,
  formatAddress,
  parsePgUrl,
} from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import {
  type PostgresCluster,
  type Replication,
  startPostgresCluster,
} from '../../src/targets/postgres-server/cluster.js'
import { ReplayWatch } from '../../src/targets/postgres-server/replication.js'
import { postgres } from '../../src/targets/profile/postgres.js'
import { findPsql } from './psql.js'
import { lineOf, OWN_SERVER, send } from './session.js'
import { waitingWriters } from './waiting-writers.js'

const WRITES = 15
const TARGET = {
  name: 'subject',
  profile: { ...postgres, reads: 'linearizable' },
  files: undefined,
  containment: OWN_SERVER,
} as const

let scopes = 0

/** Sessions on chosen nodes in a fresh schema, which is dropped when the test ends. */
async function sessionsIn(target: Target, ...nodes: NodeChoice[]): Promise<readonly Session[]> {
  scopes += 1
  const scope = { schema: `goldeneye_cluster_${scopes}` }
  await target.reset(scope)
  onTestFinished(() => target.clean(scope))
  const sessions: Session[] = []
  for (const node of nodes) sessions.push(await target.open(node, scope))
  return sessions
}

const found = findPostgres({ path: process.env.PATH })
const psql = findPsql()

if (found.kind === 'none') {
  process.stderr.write(`SKIPPED: the tests of a PostgreSQL cluster; ${found.reason}\n`)
  test.skip(`a PostgreSQL cluster: ${found.reason}`)
} else {
  const start = (replication: Replication) =>
    startPostgresCluster({ programs: found, standbys: 2, replication })

  describe('synchronous', () => {
    let cluster: PostgresCluster
    let target: Target
    beforeAll(async () => {
      cluster = await start('sync')
      const { endpoints } = cluster
      target = await openPgTarget({ ...TARGET, endpoints })
    })
    afterAll(async () => {
      await target.close()
      await cluster.stop()
    })

    test('acknowledged writes are immediately visible on both standbys', async () => {
      const [writer, ...readers] = await sessionsIn(target, 'leader', 'reader', 'reader')
      await send(writer as Session, 'CREATE TABLE t (a INTEGER)')
      for (let i = 1; i <= WRITES; i++) {
        await send(writer as Session, `INSERT INTO t VALUES (${i})`)
        const seen = await Promise.all(readers.map((one) => send(one, 'SELECT max(a) FROM t')))
        expect(seen.map(lineOf)).toEqual([`SELECT [${i}], I`, `SELECT [${i}], I`])
      }
    })

    test('finds the primary of an unknown cluster', async () => {
      const endpoints = [...cluster.endpoints].reverse()
      const unknown = await openPgTarget({ ...TARGET, profile: 'generic', endpoints })
      onTestFinished(() => unknown.close())
      expect([...unknown.profile.capabilities]).toContain('schemas')
      const [session] = await sessionsIn(unknown, 'any')
      expect(lineOf(await send(session as Session, 'CREATE TABLE t (a INTEGER)'))).toContain('I')
    })

    test('a COMMIT whose wait for a standby is canceled succeeds with a warning', async () => {
      const [writer, standby, other] = (await sessionsIn(target, 'leader', 1, 'leader')) as [
        Session,
        Session,
        Session,
      ]
      await send(writer, 'CREATE TABLE t (a INTEGER)')
      await send(standby, 'SELECT pg_wal_replay_pause()')
      onTestFinished(async () => void (await send(standby, 'SELECT pg_wal_replay_resume()')))
      await send(writer, 'BEGIN')
      await send(writer, 'INSERT INTO t VALUES (1)')
      const answer = send(writer, 'COMMIT')
      const waits = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
      while (lineOf(await send(other, waits)) !== 'SELECT [1], I') await setTimeout(20)
      await writer.cancel()
      const reply = await answer
      expect(lineOf(reply)).toBe('COMMIT, I')
      expect(reply.notices).toEqual([
        {
          severity: 'WARNING',
          sqlstate: '01000',
          message: 'canceling wait for synchronous replication due to user request',
        },
      ])
      expect(warningOfLoss(reply)).toEqual(reply.notices?.[0])
      // The warning is justified: the standby does not have the row.
      expect(lineOf(await send(standby, 'SELECT count(*) FROM t'))).toBe('SELECT [0], I')
    })

    test('only reader sessions go to a standby, and they cannot write', async () => {
      const nodes = ['leader', 'follower', 'any', 'reader', 'reader'] as const
      const sessions = await sessionsIn(target, ...nodes)
      const where = await Promise.all(
        sessions.map((one) =>
          send(one, "SELECT pg_is_in_recovery(), current_setting('primary_conninfo')"),
        ),
      )
      expect(where.map((one) => /standby\d/.exec(lineOf(one))?.[0] ?? 'primary').sort()).toEqual([
        ...['primary', 'primary', 'primary'],
        ...['standby1', 'standby2'],
      ])
      expect(lineOf(await send(sessions[3] as Session, 'CREATE TABLE t (a INTEGER)'))).toBe(
        'error 25006, I',
      )
      const language = await send(sessions[0] as Session, "SELECT current_setting('lc_messages')")
      expect(lineOf(language)).toBe('SELECT [C], I')
    })

    test.each([
      ['any', 'on'],
      ['read-write', 'off'],
      ['primary', 'off'],
      ['read-only', 'on'],
      ['standby', 'on'],
      ['prefer-standby', 'on'],
    ])('target_session_attrs=%s with a standby listed first', async (wanted, isReadOnly) => {
      const [primary, standby] = cluster.endpoints as [ConnectionSettings, ConnectionSettings]
      const hosts = [standby, primary].map(formatAddress).join(',')
      const url = `postgres://${primary.user}@${hosts}/postgres?target_session_attrs=${wanted}`
      const [endpoint] = parsePgUrl(url, { environment: {} }) as [ConnectionSettings]
      const link = await PgLink.open(endpoint)
      onTestFinished(() => link.close())
      const question = 'SHOW transaction_read_only'
      const limits = { timeoutMs: 20_000, cancelGraceMs: 1000, expects: [] }
      expect(await link.query(question, limits)).toMatchObject({ rows: [[isReadOnly]] })
      if (psql) expect(psql.answer(url, question)).toBe(isReadOnly)
    })

    describe('writers that wait for each other', () => waitingWriters(() => target))
  })

  describe('asynchronous', () => {
    let cluster: PostgresCluster
    let plain: Target
    let caughtUp: Target
    beforeAll(async () => {
      cluster = await start('async')
      const { endpoints } = cluster
      const options = { ...TARGET, endpoints }
      plain = await openPgTarget(options)
      caughtUp = await openPgTarget({ ...options, catchUp: new ReplayWatch(endpoints) })
    })
    afterAll(async () => {
      await plain.close()
      await caughtUp.close()
      await cluster.stop()
    })

    test('a paused standby returns stale data, unless the read waits for it to catch up', async () => {
      const [writer, stale] = (await sessionsIn(plain, 'leader', 1)) as [Session, Session]
      const waiting = await caughtUp.open(1, { schema: `goldeneye_cluster_${scopes}` })
      onTestFinished(() => waiting.close())
      await send(writer, 'CREATE TABLE t (a INTEGER)')
      expect(lineOf(await send(waiting, 'SELECT count(*) FROM t'))).toBe('SELECT [0], I')
      await send(stale, 'SELECT pg_wal_replay_pause()')
      await send(writer, 'INSERT INTO t VALUES (1)')
      let isAnswered = false
      const answer = send(waiting, 'SELECT count(*) FROM t').then((reply) => {
        isAnswered = true
        return lineOf(reply)
      })
      expect(lineOf(await send(stale, 'SELECT count(*) FROM t'))).toBe('SELECT [0], I')
      expect(isAnswered).toBe(false)
      await send(stale, 'SELECT pg_wal_replay_resume()')
      expect(await answer).toBe('SELECT [1], I')
    })

    test('the read of a concurrent client waits for a standby too', async () => {
      const [writer, standby] = (await sessionsIn(plain, 'leader', 1)) as [Session, Session]
      const made = await caughtUp.attempt?.(1, { schema: `goldeneye_cluster_${scopes}` }, () => {})
      if (made?.kind !== 'open') throw new Error('the standby has refused the login')
      onTestFinished(() => made.session.close())
      await send(standby, 'SELECT pg_wal_replay_pause()')
      await send(writer, 'CREATE TABLE t AS SELECT 1 AS a')
      const answer = send(made.session, 'SELECT count(*) FROM t')
      expect(lineOf(await send(standby, 'SELECT 1'))).toBe('SELECT [1], I')
      await send(standby, 'SELECT pg_wal_replay_resume()')
      expect(lineOf(await answer)).toBe('SELECT [1], I')
    })
  })
}
