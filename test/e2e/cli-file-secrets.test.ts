import { once } from 'node:events'
import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { decodeText } from '../../src/cases/blob.js'
import { eventsOf, newPlace, type Place, runFolder, start } from './cli.js'

// A process remembers the secrets that it has read, so every command here needs its own.

/** Every value that ends in three digits is a secret. The last statement triggers the mutant's bug. */
const buildScript = (port: number) => `
CREATE SECRET lake (TYPE s3, KEY_ID 'AKIA/hush-001', SECRET 'S3/hush-002', REGION 'eu-1');
CREATE SECRET broken (TYPE s3, SECRET 'S3/hush-003', NO_SUCH_OPTION 'hush-004') AND MORE;
SET s3_secret_access_key = 'hush-005';
SET http_proxy_password = 'hush-006';
ATTACH 'host=127.0.0.1 port=${port} user=me password=hush-007' AS p (TYPE postgres);
ATTACH 'postgres://me:hush-008@127.0.0.1:${port}/db' AS q (TYPE postgres);
ATTACH ':memory:' AS m (TOKEN 'hush-009');
ALTER USER me PASSWORD 'it''s hush-010';
CREATE USER MAPPING FOR me SERVER s OPTIONS (user 'me', password 'hush-011');
CREATE SUBSCRIPTION s CONNECTION 'host=h password=hush-012' PUBLICATION p;
SET VARIABLE api_token = 'hush-013';
SELECT getvariable('api_token') AS token, getvariable('api_token')::BLOB AS bytes, 'hush-005' AS again;
SELECT CAST(getvariable('api_token') AS INTEGER);
`
const SECRET = /hush-\d{3}|687573682d3\d/i
const MUTANT = ['--subject', 'lab:nodes=1,mutant=blob-as-raw-text', '--reduce-budget', '0']

/** Writes the script, whose connection strings name a server that drops every client. */
async function createProject(): Promise<Place> {
  const server = createServer((socket) => void socket.destroy()).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close())
  const place = newPlace()
  const { port } = server.address() as AddressInfo
  writeFileSync(join(place.folder, 'session.sql'), buildScript(port))
  return place
}

test.each([
  ['by default', []],
  ['with --anonymize', ['--anonymize']],
])('no output contains a secret from a replayed file, %s', async (_, flags) => {
  const place = await createProject()
  const { stdout, stderr, code } = await start(place, [
    'replay',
    'session.sql',
    ...MUTANT,
    ...flags,
  ]).ended
  expect(code).toBe(1)
  const closed = eventsOf(place).find(({ type }) => type === 'finding-closed')
  expect(closed?.case).toContain("VARIABLE api_token = '${secret:api_token}'")
  const blobs = [...stdout.matchAll(/ge1:[\w-]+/g)].map(([blob]) => decodeText(blob))
  const written = filesBelow(join(place.folder, 'reports'))
  expect(written.length).toBeGreaterThan(8)
  for (const text of [stdout, stderr, ...blobs, ...written]) expect(text).not.toMatch(SECRET)
})

test('the case of a finding names the secret that it needs, and runs once that is set', async () => {
  const place = newPlace()
  const script = "SET VARIABLE api_token = 'hush-001';\nSELECT getvariable('api_token')::BLOB;\n"
  writeFileSync(join(place.folder, 'session.sql'), script)
  expect((await start(place, ['replay', 'session.sql', ...MUTANT]).ended).code).toBe(1)
  const [finding = ''] = readdirSync(join(runFolder(place) ?? '', 'findings'))
  const found = join(runFolder(place) ?? '', 'findings', finding, 'case.sql')
  const again = ['replay', found, ...MUTANT, '--out', 'again']
  const refused = await start(place, again).ended
  expect(refused.code).toBe(2)
  expect(refused.stderr).toContain('the secret api_token is not set')
  expect(refused.stderr).toContain('export GOLDENEYE_SECRET_API_TOKEN=')
  const shown = await start(place, again, { GOLDENEYE_SECRET_API_TOKEN: 'hush-002' }).ended
  expect(shown.code).toBe(1)
  expect(shown.stdout).not.toMatch(SECRET)
})

test('an exported case contains no secret from its source file', async () => {
  const place = await createProject()
  for (const format of ['case', 'blob', 'sql']) {
    const { stdout, code } = await start(place, ['export', 'session.sql', '--format', format]).ended
    expect(code).toBe(0)
    const text = format === 'blob' ? decodeText(stdout) : stdout
    expect(text).toContain('${secret:api_token}')
    expect(text).not.toMatch(SECRET)
  }
})

function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile())
    .map((path) => readFileSync(path, 'latin1'))
}
