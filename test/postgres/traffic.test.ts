import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import pg from 'pg'
import { afterAll, assert, beforeAll, describe, expect, test, vi } from 'vitest'
import { proveDistinct } from '../../src/commands/shadow/comparison/distinct-databases.js'
import { Footprints } from '../../src/commands/shadow/comparison/footprints.js'
import { openOwnLink } from '../../src/commands/shadow/servers.js'
import { formatAddress } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import {
  type PostgresCluster,
  startPostgresCluster,
} from '../../src/targets/postgres-server/cluster.js'
import { goldeneye, newPlace, type Place, start, until } from '../e2e/cli.js'
import { makeCertificate } from './certificate.js'
import { PGBOUNCER, startPgBouncer } from './pgbouncer.js'
import { startPostgres } from './server.js'

const run = promisify(execFile)
const postgres = await startPostgres({
  rules: ['host all app 127.0.0.1/32 scram-sha-256'],
  settings: () => ({ max_connections: 100 }),
})

const CORRUPTING_TRIGGER = `CREATE FUNCTION bug() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
  IF new.aid % 20 = 0 THEN new.abalance := new.abalance + 1; END IF; RETURN new; END$$;
CREATE TRIGGER bug BEFORE UPDATE ON pgbench_accounts FOR EACH ROW EXECUTE FUNCTION bug()`
const ACCOUNT = 'CREATE TABLE acct (id INT, bal NUMERIC(10,2)); INSERT INTO acct VALUES (1, 100)'
const WITHDRAW = 'UPDATE acct SET bal = bal - 10'

async function psql(url: string, sql: string): Promise<string> {
  return (await run('psql', ['-XAtq', url, '-c', sql])).stdout.trim()
}

async function startProxy(args: readonly string[], place: Place = newPlace()) {
  const running = start(place, [...args, '--listen', '127.0.0.1:0'])
  const port = await until(
    running,
    () => /connect to 127\.0\.0\.1:(\d+)/.exec(running.printed())?.[1],
  )
  const stop = () => {
    running.kill('SIGINT')
    return running.ended
  }
  return { port: Number(port), stop }
}

function shadowArgs(to: string, compare: string): readonly string[] {
  return ['shadow', '--to', to, '--subject', compare, '--reference', 'none']
}

if ('reason' in postgres) test.skip(`record and shadow: ${postgres.reason}`)
else {
  const { settings } = postgres
  const url = (database: string, port = settings.port) =>
    `postgres://${settings.user}@127.0.0.1:${port}/${database}`
  const createDatabase = async (name: string, sql = ACCOUNT) => {
    await psql(url('postgres'), `CREATE DATABASE ${name}`)
    await psql(url(name), sql)
  }
  const balanceIn = (database: string) => psql(url(database), 'SELECT bal FROM acct')
  afterAll(() => postgres.stop())

  describe('shadow with eight pgbench clients', { tags: 'slow' }, () => {
    beforeAll(async () => {
      await createDatabase('bench')
      await run('pgbench', ['-iq', url('bench')])
    })

    const benchmark = async (name: string, onCandidate: string) => {
      for (const database of [name, `${name}_copy`])
        await psql(url('postgres'), `CREATE DATABASE ${database} TEMPLATE bench`)
      await psql(url(`${name}_copy`), onCandidate)
      const { port, stop } = await startProxy(shadowArgs(url(name), url(`${name}_copy`)))
      await run('pgbench', [
        ...'-M prepared -c 8 -t 20 --random-seed 1'.split(' '),
        url(name, port),
      ])
      return stop()
    }

    test('finds a trigger that corrupts one account in twenty', async () => {
      const { code, stdout } = await benchmark('corrupt', CORRUPTING_TRIGGER)
      expect(stdout).toMatch(
        /\? (?:SELECT abalance|A query) .*returns .*SELECT abalance FROM pgbench_accounts/s,
      )
      expect(stdout).toMatch(
        /table pgbench_accounts differs at a quiet point: some rows have different values$/m,
      )
      expect(code).toBe(1)
    })

    test('reports nothing between identical databases', async () => {
      const { code, stdout } = await benchmark('identical', 'SELECT 1')
      expect(stdout).toContain('verdict  0 findings')
      expect(stdout).toContain('excused 0 of')
      expect(stdout).toContain('4 of 4 tables')
      expect(code).toBe(0)
    })
  })

  test('shadow finds wrong rows that the application never reads', async () => {
    await createDatabase('unread', 'CREATE TABLE price (n NUMERIC(10,2))')
    await createDatabase('unread_copy', 'CREATE TABLE price (n NUMERIC(10,1))')
    const { port, stop } = await startProxy(shadowArgs(url('unread'), url('unread_copy')))
    await psql(url('unread', port), 'INSERT INTO price VALUES (1.25)')
    const { code, stdout } = await stop()
    expect(stdout).toContain('table price differs at a quiet point')
    expect(code).toBe(1)
  })

  describe('shadow never applies a write twice', () => {
    test('if the login of --to fails', async () => {
      const to = `postgres://nobody@localhost:${settings.port}/postgres`
      const { code, stderr } = await goldeneye(newPlace(), [
        ...shadowArgs(to, url('postgres')),
        '--listen',
        '0',
      ])
      expect(stderr).toContain('not proven to be a different database')
      expect(code).toBe(2)
    })

    test('if the application uses the candidate, or a third database of the same server', async () => {
      for (const name of ['same', 'third']) await createDatabase(name)
      const alias = url('same').replace('127.0.0.1', 'localhost')
      const { port, stop } = await startProxy(shadowArgs(url('postgres'), alias))
      for (const name of ['same', 'third']) await psql(url(name, port), WITHDRAW)
      const { code, stderr } = await stop()
      expect([await balanceIn('same'), await balanceIn('third')]).toEqual(['90.00', '90.00'])
      expect(stderr).toContain('sessions of database same are not replayed')
      expect(code).toBe(3)
    })

    test.skipIf(!PGBOUNCER)('if PgBouncer is in front of either side', async () => {
      const pooled = url('postgres', await startPgBouncer(settings, 'pool_mode = transaction'))
      for (const args of [
        shadowArgs(pooled, url('postgres')),
        shadowArgs(url('postgres'), pooled),
      ]) {
        const { code, stderr } = await goldeneye(newPlace(), [...args, '--listen', '0'])
        expect(stderr).toContain('--subject and --to are the same database')
        expect(code).toBe(2)
      }
    })
  })

  test.skipIf(!PGBOUNCER)(
    'shadow works through PgBouncer and leaves no settings in the pool',
    async () => {
      const names = ['pooled', 'pooled_copy']
      for (const name of names) await createDatabase(name)
      const pool = await startPgBouncer(settings, 'pool_mode = transaction')
      const { port, stop } = await startProxy(
        shadowArgs(url('pooled', pool), url('pooled_copy', pool)),
      )
      await psql(url('pooled', port), WITHDRAW)
      expect((await stop()).code).toBe(0)
      for (const name of names)
        expect(
          await psql(url(name, pool), "SELECT bal, current_setting('lock_timeout') FROM acct"),
        ).toBe('90.00|0')
    },
  )

  test('footprints follow views, triggers, foreign keys and partitions', async () => {
    await createDatabase(
      'linked',
      `CREATE TABLE a (id INT PRIMARY KEY); CREATE TABLE b (id INT REFERENCES a ON DELETE CASCADE);
CREATE TABLE log (id INT) PARTITION BY LIST (id); CREATE TABLE part PARTITION OF log DEFAULT; CREATE VIEW v AS TABLE log;
CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO log VALUES (old.id); RETURN old; END';
CREATE TRIGGER audit BEFORE DELETE ON b FOR EACH ROW EXECUTE FUNCTION audit()`,
    )
    const { ask, close } = await openOwnLink({ ...settings, database: 'linked' })
    const footprints = await Footprints.load(ask, false).finally(close)
    expect(new Set(footprints.of('DELETE FROM a')[0]?.writes)).toEqual(
      new Set(['a', 'b', 'log', 'part']),
    )
    expect(footprints.of('INSERT INTO a VALUES (1)')[0]?.writes).toEqual(['a'])
    expect(footprints.of('SELECT * FROM v')[0]?.reads).toContain('log')
  })

  test('a translated log gives the same results on DuckDB and PostgreSQL', async () => {
    const place = newPlace()
    const statements = `CREATE TABLE t (v int, n int, d timestamp); INSERT INTO t VALUES (1, 2, '2026-01-01 00:00:01.7');
SELECT v, n, count(*) AS c FROM t GROUP BY v, ROLLUP(n); SELECT extract(second FROM d) AS s FROM t;
BEGIN; SAVEPOINT s; DELETE FROM t; ROLLBACK TO s; COMMIT;
CREATE SCHEMA other; BEGIN; SET LOCAL search_path = other; COMMIT; SELECT v FROM t`
    const lines = statements
      .split(';')
      .map((sql) => `2026-01-01 00:00:00.000 UTC [7] LOG:  statement: ${sql.trim()}\n`)
    writeFileSync(join(place.folder, 'app.log'), lines.join(''))
    const { code, stdout } = await goldeneye(place, [
      'replay',
      'app.log',
      '--subject',
      url('postgres'),
    ])
    expect(stdout).toContain('14 statements: 13 compared, 1 skipped')
    expect(stdout).toMatch(/not executed: 1 statement, .*savepoint/i)
    expect(stdout).toMatch(/verdict {2}0 findings.*64% executed on both, 29% in translation/)
    expect(code).toBe(0)
  })

  describe('record', () => {
    const login = (port: number) => `postgres://app:hunter2@127.0.0.1:${port}/postgres`
    const record = ['record', '--to', url('postgres')]
    beforeAll(() => psql(url('postgres'), "CREATE ROLE app LOGIN PASSWORD 'hunter2'"))

    test('rejects the fallback to plaintext after channel binding fails', async () => {
      const place = newPlace()
      const { certificatePath = '', keyPath = '' } = makeCertificate(place.folder) ?? {}
      const { port, stop } = await startProxy(
        [...record, '--cert', certificatePath, '--key', keyPath],
        place,
      )
      for (const mode of ['prefer', 'require'])
        await expect(psql(`${login(port)}?sslmode=${mode}`, 'SELECT 1')).rejects.toThrow(
          'PGCHANNELBINDING=disable',
        )
      expect(await psql(`${login(port)}?sslmode=require&channel_binding=disable`, 'SELECT 1')).toBe(
        '1',
      )
      expect((await stop()).stderr).toContain('rejected an unencrypted connection')
    })

    test("keeps channel binding with the server's own certificate, and warns of plaintext clients", async () => {
      const { certificatePath = '', keyPath = '' } = postgres.certificate ?? {}
      const { port, stop } = await startProxy([
        ...record,
        '--cert',
        certificatePath,
        '--key',
        keyPath,
      ])
      for (const option of ['channel_binding=require', 'sslmode=disable'])
        expect(await psql(`${login(port)}?${option}`, 'SELECT 1')).toBe('1')
      expect((await stop()).stderr).toContain('a client connected unencrypted')
    })

    test('masks secret parameters', async () => {
      const place = newPlace()
      const { port, stop } = await startProxy([...record, '--output', 'app.jsonl'], place)
      const client = new pg.Client(url('postgres', port))
      await client.connect()
      await client.query("SELECT set_config('app.secret_key', $1, false), $2::text", [
        'hunter2',
        'kept',
      ])
      await client.end()
      await stop()
      expect(readFileSync(join(place.folder, 'app.jsonl'), 'utf8')).toContain(
        '[{"text":"***"},{"text":"kept"}]',
      )
    })

    test('is inconclusive if nothing was recorded', async () => {
      expect((await (await startProxy(record)).stop()).code).toBe(3)
    })
  })

  describe('a primary and a standby, started with PGSSLMODE=require in the environment', () => {
    let cluster: PostgresCluster
    beforeAll(async () => {
      const programs = findPostgres({ path: process.env.PATH })
      assert(programs.kind === 'found')
      vi.stubEnv('PGSSLMODE', 'require')
      cluster = await startPostgresCluster({ programs, standbys: 1, replication: 'sync' }).finally(
        vi.unstubAllEnvs,
      )
      return () => cluster.stop()
    })

    test('the proxy honors target_session_attrs', async () => {
      const hosts = cluster.endpoints.map(formatAddress).toReversed()
      const to = `postgres://${settings.user}@${hosts}/postgres?target_session_attrs=read-write`
      const { port } = await startProxy(['record', '--to', to])
      expect(await psql(url('postgres', port), 'SELECT pg_is_in_recovery()')).toBe('f')
    })

    test('a primary is never a candidate for its standby, and a standby only for reads', async () => {
      const [primary, standby = primary] = cluster.endpoints
      const proofs = await Promise.all(
        [false, true].flatMap((isReadOnly) => [
          proveDistinct(standby, primary, { isReadOnly, nowMs: Date.now }),
          proveDistinct(primary, standby, { isReadOnly, nowMs: Date.now }),
        ]),
      )
      expect(proofs.map(({ kind }) => kind)).toEqual([
        'unproven',
        'unproven',
        'unproven',
        'distinct',
      ])
    })
  })
}
