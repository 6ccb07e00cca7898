import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { resolveSides } from '../../src/config/settings.js'
import type { Reply } from '../../src/core/outcome.js'
import { statement } from '../../src/core/statement.js'
import { wrapWithOverrides } from '../../src/core/wrap.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'
import { absentTarget } from '../../src/targets/absent.js'
import { LakeStorage } from '../../src/targets/ducklake/s3/lake-storage.js'
import { S3Client } from '../../src/targets/ducklake/s3/s3-client.js'
import { expectUsageError, goldeneye, newPlace, runFolder, start } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { CERTIFIED_HOST, makeCertificate } from '../postgres/certificate.js'
import { findExtensions } from './extensions.js'
import { listProblems, runLakeCase } from './run-with-faults.js'
import { KEYS, type S3Server, startS3Server, WEED } from './seaweedfs.js'

const extensions = WEED
  ? findExtensions(['ducklake', 'postgres-scanner', 'httpfs'])
  : { missing: 'SeaweedFS (weed) is not on the PATH' }
if ('missing' in extensions) process.stderr.write(`SKIPPED: a lake on S3; ${extensions.missing}\n`)

const ENV = { LAKE_ID: KEYS.keyId, LAKE_PASS: KEYS.secret }
const ABANDONED = 'goldeneye_htkxx_3fa9b2_c1'
const FOREIGN = [`other/${ABANDONED}/a`, 'tests/goldeneye_mine/a', 'tests/users.parquet']
const OUTAGE = '-- @fault storage-outage\nINSERT INTO LAKE.t FROM range(30);\n-- @fault recover'
const ATTACH = "ATTACH 'ducklake:my.ducklake' AS l (DATA_PATH 's3://lake/tests/');\n"
const SCRIPT = `${ATTACH}CREATE TABLE l.t AS FROM range(20);\n${'INSERT INTO l.t FROM range(30);\n'.repeat(4)}FROM l.t;`

describe.skipIf('missing' in extensions)('a lake on S3', () => {
  const incidents: string[] = []
  let server: S3Server
  let directory: string
  let opened: OpenedSides

  function buildConfig(more: object = {}): object {
    const { endpoint, outageFile } = server
    const faults = { 'stop-storage': `touch ${outageFile}`, 'start-storage': `rm ${outageFile}` }
    const keys = { keyId: { env: 'LAKE_ID' }, secret: { env: 'LAKE_PASS' } }
    const lakeStorage = { endpoint, prefix: 's3://lake/tests', ...keys, faults, ...more }
    const extensionDir = 'folder' in extensions ? extensions.folder : ''
    return { subject: 'ducklake', reference: 'ducklake', extensionDir, lakeStorage }
  }

  function writeConfig(folder: string, more: object = {}): string {
    const file = join(folder, 'goldeneye.config.json')
    writeFileSync(file, JSON.stringify(buildConfig(more)))
    return file
  }

  /** Returns sides without a reference, whose client runs `instead` for the statements that start with `start`. */
  function mutate(
    start: string,
    instead: (send: (sql?: string) => Promise<Reply>) => Promise<Reply>,
  ): Sides {
    const { sides } = opened
    const subject = wrapWithOverrides(sides.subject, {
      open: async (node, scope) => {
        const session = await sides.subject.open(node, scope)
        return wrapWithOverrides(session, {
          send: (sent, limits) => {
            const send = (sql = sent.sql) => session.send(statement(sql), limits)
            return sent.sql.startsWith(start) ? instead(send) : send()
          },
        })
      },
    })
    return { ...sides, subject, reference: absentTarget }
  }

  const listKeys = async () => (await server.bucket.list('')).toSorted()

  beforeAll(async () => {
    server = await startS3Server()
    directory = mkdtempSync(join(tmpdir(), 'goldeneye-s3-config-'))
    for (const key of FOREIGN) await server.bucket.request('PUT', key, 'x')
    for (const [name, value] of Object.entries(ENV)) vi.stubEnv(name, value)
    opened = await openSides(
      resolveSides({ faults: 'storage-outage', config: writeConfig(directory) }),
      ({ detail }) => incidents.push(detail),
    )
  })
  afterAll(async () => {
    vi.unstubAllEnvs()
    await opened?.close()
    await server.stop()
    rmSync(directory, { recursive: true })
  })

  test('data operations may fail in an outage, and only the files of the case are removed', async () => {
    const trial = await runLakeCase(
      `CREATE TABLE LAKE.p (v VARCHAR);
      ALTER TABLE LAKE.p SET PARTITIONED BY (v);
      INSERT INTO LAKE.p SELECT 'a b/ü&%+' FROM range(20);
      -- @fault storage-outage
      INSERT INTO LAKE.t FROM range(30);
      BEGIN;
      INSERT INTO LAKE.t VALUES (1);
      INSERT INTO LAKE.t FROM range(30);
      COMMIT;
      CREATE TABLE LAKE."Mixed Case" (k INTEGER);
      -- @fault recover
      INSERT INTO LAKE.t FROM range(40);
      SELECT value FROM LAKE.options() WHERE option_name = 'data_path';`,
      opened.sides,
    )
    expect(listProblems(trial)).toEqual([])
    expect(trial.evidence.rejected?.map(({ stepIndex }) => stepIndex)).toEqual([6, 9])
    expect(incidents).toEqual(['injecting fault: stop-storage', 'repaired fault: stop-storage'])
    expect(await listKeys()).toEqual(FOREIGN)
  })

  test('catches a failed write that becomes visible', async () => {
    const sides = mutate('INSERT', (send) =>
      send('INSERT INTO ${db:lake}.t VALUES (0)').then(() => send()),
    )
    expect(listProblems(await runLakeCase(OUTAGE, sides))).toEqual(['snapshot has the wrong rows'])
  })

  test.each([
    ['DELETE', undefined, 'snapshot refers to a missing file'],
    ['PUT', 'damaged', 'snapshot cannot be read'],
  ] as const)(
    'catches a %s of a cached file that only an old snapshot needs',
    async (method, body, symptom) => {
      const sides = mutate('DROP', async (send) => {
        for (const key of await listKeys())
          if (!FOREIGN.includes(key)) await server.bucket.request(method, key, body)
        return send()
      })
      expect(
        listProblems(await runLakeCase(`FROM LAKE.t;\n${OUTAGE}\nDROP TABLE LAKE.t;`, sides)),
      ).toEqual([symptom])
    },
  )

  test('an outage that did not happen is not verified', async () => {
    const observer = await opened.sides.subject.lake?.storage?.observe?.(
      'stop-storage',
      'lake-storage',
    )
    expect(await observer?.verify(AbortSignal.abort())).toBeDefined()
  })

  test("the client has no keys outside the case's prefix, and its errors show none", async () => {
    const { evidence } = await runLakeCase(
      `SELECT unnest(scope) FROM duckdb_secrets() WHERE type = 's3';
      SELECT current_setting('enable_external_access');
      SELECT error(secret_string) FROM duckdb_secrets() WHERE type = 's3';`,
      { ...opened.sides, reference: absentTarget },
    )
    expect(evidence.subject.records.slice(2).flatMap(({ outcomes }) => outcomes)).toMatchObject([
      { rows: [['${dir:lake}/']] },
      { rows: [['false']] },
      { message: expect.stringContaining('key_id=***') },
    ])
  })

  test('run --faults storage-outage passes, and writes no key', async () => {
    const place = newPlace()
    const fixed =
      "ATTACH 'ducklake:${db:lake}' AS ${db:lake};\nCREATE TABLE ${db:lake}.t AS FROM range(20);"
    writeFixedWorkloads(place, { fixed }, buildConfig())
    const args = 'run --faults storage-outage --cases 1 --timeout 5m'
    const { code, stdout, stderr } = await goldeneye(place, args.split(' '), ENV)
    expect(stdout).toContain('survive "storage-outage": 1 of 1 fault')
    expect(code).toBe(0)
    const folder = runFolder(place) ?? ''
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) =>
      join(folder, name),
    )
    const texts = files
      .filter((file) => statSync(file).isFile())
      .map((file) => readFileSync(file, 'utf8'))
    expect([stdout, stderr, ...texts].join()).not.toMatch(/KEYID4711|\+4712/)
    expect(await listKeys()).toEqual(FOREIGN)
  })

  test.each([
    [
      { AWS_ACCESS_KEY_ID: KEYS.keyId, AWS_SECRET_ACCESS_KEY: KEYS.secret },
      'LAKE_ID, which is not set',
      'export LAKE_ID',
    ],
    [{ ...ENV, LAKE_PASS: 'wrong' }, 'HTTP 403 (SignatureDoesNotMatch)', 'check "lakeStorage"'],
  ])('rejects missing or wrong keys (%#)', async (env, says, next) => {
    const place = newPlace()
    writeConfig(place.folder)
    expectUsageError(place, await goldeneye(place, ['run', 'ducklake-client'], env), { says, next })
  })

  async function replay(
    storage: object,
    {
      script = SCRIPT,
      flags = [],
      env,
    }: { script?: string; flags?: string[]; env?: Record<string, string> } = {},
  ) {
    const place = newPlace()
    writeConfig(place.folder, storage)
    writeFileSync(join(place.folder, 'lake.sql'), script)
    const args = ['replay', 'lake.sql', '--timeout', '5m', '--reduce-budget', '0', ...flags]
    const { code, stdout, stderr } = await (env
      ? start(place, args, { ...ENV, ...env }).ended
      : goldeneye(place, args, ENV))
    expect(await listKeys()).toEqual(FOREIGN)
    return `exit ${code}\n${stdout}${stderr}`
  }

  test('a script survives an outage only if it used the storage', async () => {
    const flags = ['--faults', 'storage-outage']
    expect(await replay({}, { flags })).toMatch(/^exit 0.*survive "storage-outage": (\d) of \1/s)
    const script = `${ATTACH}CREATE TABLE l.t (a INT);\n${'INSERT INTO l.t VALUES (1);\n'.repeat(3)}`
    expect(await replay({}, { flags, script })).toMatch(/^exit 3.*no statement needed/s)
  })

  test.each([
    ['PUT', 400, 'ExpiredToken', /^exit 3.*the lake storage is unreachable/s],
    ['GET', 403, 'AccessDenied', /^exit 3.*the lake storage is unreachable/s],
    ['GET', 404, 'NoSuchKey', /^exit 1/],
  ])('a %s of a data file that gets %d %s', async (failing, status, code, expected) => {
    const port = await server.useGateway({
      reject: ({ method, url }) =>
        method === failing && url?.includes('/data_1/') ? [status, code] : undefined,
    })
    expect(await replay({ endpoint: `http://127.0.0.1:${port}` })).toMatch(expected)
  })

  test('a private CA must reach the client too', { tags: 'slow' }, async ({ skip }) => {
    const { certificatePath: caFile, keyPath } = makeCertificate(directory) ?? skip('no openssl')
    const port = await server.useGateway({
      tls: { cert: readFileSync(caFile), key: readFileSync(keyPath) },
    })
    const endpoint = `https://${CERTIFIED_HOST}:${port}`
    expect(await replay({ endpoint }, { env: { NODE_EXTRA_CA_CERTS: caFile } })).toMatch(
      /^exit 2.*DuckLake client fails.*lakeStorage.caFile/s,
    )
    expect(await replay({ endpoint, caFile: keyPath })).toMatch(/^exit 2.*not a readable PEM/s)
    expect(await replay({ endpoint, caFile })).toMatch(/^exit 0/)
  })

  test('a removal continues after 503 SlowDown, but not forever', async () => {
    let rejections = 2
    const port = await server.useGateway({
      reject: () => (rejections-- > 0 ? [503, 'SlowDown'] : undefined),
    })
    const endpoint = new URL(`http://127.0.0.1:${port}`)
    const storage = new LakeStorage(new S3Client({ ...server.bucket.settings, endpoint }, Date.now))
    await server.bucket.request('PUT', `${ABANDONED}/a`, 'x')
    expect([await storage.remove(ABANDONED), await listKeys()]).toEqual([undefined, FOREIGN])
    rejections = Infinity
    expect(await storage.remove(ABANDONED)).toBe('GET returned HTTP 503 (SlowDown)')
  })

  test('removes a test object whose write completes late', async () => {
    const storage = new LakeStorage(server.bucket)
    await storage.probe(ABANDONED)
    await server.bucket.request('PUT', `${ABANDONED}/probe`, 'x')
    expect([await storage.finish(), await listKeys()]).toEqual([[], FOREIGN])
  })

  test('clean removes only the prefix of a killed run', async () => {
    const place = newPlace()
    writeConfig(place.folder)
    await server.bucket.request('PUT', `tests/${ABANDONED}/data/it's (a)*.parquet`, 'x')
    const { stdout } = await goldeneye(place, ['clean', '--older-than', '0'], ENV)
    expect(stdout).toContain(`removed  prefix ${ABANDONED}`)
    expect(await listKeys()).toEqual(FOREIGN)
  })
})
