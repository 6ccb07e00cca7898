import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { buildConfigJsonSchema } from '../../src/config/config.js'
import { startServer as startLabServer } from '../unit/targets/lab-server.js'
import { CORPUS_ONLY, newProject } from './check-project.js'
import { expectUsageError, goldeneye, newPlace, type Place, start } from './cli.js'
import { sharedServer } from './shared-server.js'

const CONFIG = 'goldeneye.config.json'
const SCHEMA = 'goldeneye.schema.json'
const WORKFLOW = '.github/workflows/goldeneye.yml'
const FILES = [CONFIG, SCHEMA, WORKFLOW]

const read = ({ folder }: Place, file: string) => readFileSync(join(folder, file), 'utf8')
const init = (place: Place, url: string) => goldeneye(place, ['init', '--subject', url])
const startServer = () => sharedServer('reports errors')

/** Creates a repository, and returns its root and a project folder inside it. */
function createRepository(name: string) {
  const root = newPlace()
  for (const folder of ['.git', name]) mkdirSync(join(root.folder, folder), { recursive: true })
  return { root, project: { ...root, folder: join(root.folder, name) } }
}

/** Returns a loopback port that this test has just released. */
async function findClosedPort(): Promise<number> {
  const server = createServer()
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done))
  const { port } = server.address() as AddressInfo
  await new Promise((done) => server.close(done))
  return port
}

test('init writes a config, its schema and a workflow, and drops the one schema that it creates', async () => {
  const [place, { url, sent }] = [newPlace(), await startServer()]
  const { code, stdout, stderr } = await init(place, url)
  expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
  const writes = sent.map(({ sql }) => sql).filter((sql) => !/^(?:SELECT|SET) /.test(sql))
  expect(writes.map((sql) => sql.replace(/goldeneye_\w+/, 'own'))).toEqual([
    'CREATE SCHEMA "own"',
    'CREATE TABLE "own".mark (a INTEGER)',
    'DROP SCHEMA "own" CASCADE',
  ])
  expect(stdout).not.toContain('per-connection')
  for (const file of FILES) expect(stdout).toContain(`Created ${file}\n`)
  expect(stdout).toContain('npx --no-install goldeneye check --update\n')
  const config = JSON.parse(read(place, CONFIG))
  expect(config.targets[config.subject]).toEqual({ kind: 'pg', url })
  expect(JSON.parse(read(place, config.$schema))).toEqual(buildConfigJsonSchema())
  expect(read(place, WORKFLOW).match(/(?<=^ +- run: ).*/gm)).toEqual([
    'npm ci --allow-git=root',
    'npx --no-install goldeneye check',
  ])
  expect(read(place, WORKFLOW)).not.toContain('PGPASSWORD')
})

test("the workflow's command passes once a suite is recorded", async () => {
  const [place, { port }] = [newProject(), await startLabServer()]
  await init(place, `postgres://u@127.0.0.1:${port}/db`)
  const record = ['check', '--update', ...CORPUS_ONLY, '--runs', '1']
  expect(await goldeneye(place, record)).toMatchObject({ code: 0 })
  expect(await goldeneye(place, ['check'], { GOLDENEYE_WAIT: '60s' })).toMatchObject({ code: 0 })
})

test('a second run changes no file, and reports each one as skipped', async () => {
  const [place, { url }] = [newPlace(), await startServer()]
  await init(place, url)
  for (const file of FILES) writeFileSync(join(place.folder, file), 'edited')
  const { code, stdout } = await init(place, url)
  expect(code).toBe(0)
  for (const file of FILES) {
    expect(stdout).toContain(`Skipped ${file}: it already exists\n`)
    expect(read(place, file)).toBe('edited')
  }
  expect(stdout).toContain(`goldeneye run --subject ${url}\n`)
})

test('init neither stores nor prints the secrets in the URL', async () => {
  const [place, { url }] = [newPlace(), await startServer()]
  const secret = `${url.replace('u@', 'u:hunter2%40x@')}?sslpassword=hunter3&options=-c%20t%3Dhunter4`
  const [first, second] = [await init(place, secret), await init(place, secret)]
  expect([first.code, second.code]).toEqual([0, 0])
  expect(JSON.stringify([first, second, FILES.map((file) => read(place, file))])).not.toContain(
    'hunter',
  )
  expect(JSON.parse(read(place, CONFIG)).targets.server.url).toBe(url)
  expect(first.stdout).toMatch(/Set PGPASSWORD.*"sslpassword".*PGOPTIONS/s)
  expect(read(place, WORKFLOW)).toContain('PGPASSWORD: ${{ secrets.PGPASSWORD }}\n')
})

test('text from the URL stays out of the workflow, and is quoted in printed commands', async () => {
  const [place, { url }] = [newPlace(), await startServer()]
  const odd = `${url}?application_name=$(id)\${{x}}&sslmode=disable`
  await init(place, odd)
  expect(read(place, WORKFLOW)).not.toMatch(/\$|127\.0/)
  expect((await init(place, odd)).stdout).toContain(
    `--subject '${url}?application_name=%24(id)%24%7B%7Bx%7D%7D&sslmode=disable'\n`,
  )
})

test('an unreachable server is an error, and init writes nothing', async () => {
  const [place, port] = [newPlace(), await findClosedPort()]
  const ended = await init(place, `postgres://u:hunter2@127.0.0.1:${port}/db`)
  expectUsageError(place, ended, { says: `127.0.0.1:${port}`, next: '' })
  expect(ended.stderr).not.toContain('hunter2')
  expect(readdirSync(place.folder)).toEqual(['tmp'])
})

test.each([
  [[], 'init needs the URL'],
  [['--subject', ''], 'init needs the URL'],
  [['--subject', 'lab'], 'starts with postgres://'],
])('init %j is a usage error', async (flags, says) => {
  const place = newPlace()
  const ended = await goldeneye(place, ['init', ...flags])
  expectUsageError(place, ended, { says, next: 'init --subject postgres://' })
  expect(readdirSync(place.folder)).toEqual(['tmp'])
})

test('init adds no second config file next to a TypeScript one', async () => {
  const [place, { url }] = [newPlace(), await startServer()]
  writeFileSync(join(place.folder, 'goldeneye.config.ts'), 'export default {}')
  const { stdout } = await init(place, url)
  expect(stdout).toContain(`Skipped ${CONFIG}: this project uses goldeneye.config.ts`)
  expect(existsSync(join(place.folder, CONFIG))).toBe(false)
})

test('init does not write through a broken link', async () => {
  const [place, { url }] = [newPlace(), await startServer()]
  symlinkSync('elsewhere.json', join(place.folder, CONFIG))
  expect((await init(place, url)).stdout).toContain(`Skipped ${CONFIG}`)
  expect(existsSync(join(place.folder, 'elsewhere.json'))).toBe(false)
})

test('in a subfolder, the workflow goes to the repository root and runs in that subfolder', async () => {
  const [{ root, project }, { url }] = [createRepository('db/sql tests'), await startServer()]
  await init(project, url)
  expect(existsSync(join(project.folder, CONFIG))).toBe(true)
  expect(read(root, WORKFLOW)).toContain('working-directory: "db/sql tests"\n')
  expect(read(root, WORKFLOW)).toContain('path: "db/sql tests/reports/2*"\n')
})

test('in a pnpm workspace, the workflow and the next steps use pnpm', async () => {
  const [{ root, project }, { url }] = [createRepository('db'), await startServer()]
  writeFileSync(join(root.folder, 'pnpm-lock.yaml'), '')
  // The package manager is detected at startup, so this needs its own process.
  const { stdout } = await start(project, ['init', '--subject', url]).ended
  expect(stdout).toContain('pnpm exec goldeneye check --update\n')
  expect(read(root, WORKFLOW).match(/(?<=^ +- run: ).*/gm)).toEqual([
    'npm install --global pnpm && pnpm install --frozen-lockfile',
    'pnpm exec goldeneye check',
  ])
})

test('init skips the workflow if GitHub would expand the name of the folder', async () => {
  const [{ root, project }, { url }] = [createRepository('${{ x }}'), await startServer()]
  expect((await init(project, url)).stdout).toContain(`Skipped ../${WORKFLOW}`)
  expect(existsSync(join(root.folder, '.github'))).toBe(false)
})
