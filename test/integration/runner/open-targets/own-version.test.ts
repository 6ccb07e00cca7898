import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import { resolveSides } from '../../../../src/config/settings.js'
import { clock, nextScope } from '../../../../src/config/surroundings.js'
import { statement } from '../../../../src/core/statement.js'
import { tryPlan } from '../../../../src/execute/both-sides/trial.js'
import { startLab } from '../../../../src/lab/lab.js'
import { openSides } from '../../../../src/runner/open-targets/sides.js'
import {
  findBindingsPackage,
  readBundledDuckDBVersion,
} from '../../../../src/targets/duckdb/installed.js'
import { LIBRARY_NAME, OTHER_LIBRARY } from '../../../other-library.js'
import { startServer } from '../../../unit/targets/lab-server.js'

const [BUNDLED = ''] = readBundledDuckDBVersion().split('-')

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'goldeneye-own-version-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true, force: true })
  })
  vi.stubEnv('XDG_CACHE_HOME', folder)
  vi.stubEnv('GOLDENEYE_REFERENCE', undefined)
})

/** Fakes a DuckDB version that npm has already installed in the cache. */
function installedBefore(version: string): void {
  const place = join(folder, 'goldeneye', 'duckdb', version, 'node_modules', findBindingsPackage())
  mkdirSync(place, { recursive: true })
  symlinkSync(OTHER_LIBRARY, join(place, LIBRARY_NAME))
}

async function labOf(library: string): Promise<string> {
  const lab = await startLab({ nodes: 1, library })
  onTestFinished(() => lab.close())
  return `postgres://goldeneye@127.0.0.1:${lab.endpoints[0]?.port}/lab?sslmode=disable`
}

async function opened(subject: string, reference?: string) {
  const notes: string[] = []
  const specs = resolveSides({ subject, ...(reference && { reference }) })
  const sides = await openSides(specs, ({ detail }) => notes.push(detail))
  onTestFinished(() => sides.close())
  return { ...sides, notes }
}

test('compares a server with the DuckDB version that it runs', async () => {
  installedBefore('1.5.5')
  const url = await labOf(OTHER_LIBRARY)
  const { sides, notes, perturbed } = await opened(url)
  expect(sides.subject.facts.duckdb).toBe('1.5.5')
  expect(sides.reference.facts).toMatchObject({ name: 'duckdb@1.5.5', duckdb: '1.5.5' })
  expect(notes).toEqual([])
  expect((await perturbed()).map(({ path }) => path)).not.toContain('version')

  const fixed = await opened(url, 'duckdb')
  expect(fixed.sides.reference.facts.duckdb).toBe(BUNDLED)
  const own = (await fixed.perturbed()).find(({ path }) => path === 'version')
  expect((await own?.open())?.facts.duckdb).toBe('1.5.5')
})

test('falls back to the bundled DuckDB if that version cannot be installed', async () => {
  const registry = createServer((_, answer) => answer.writeHead(503).end())
  await new Promise<void>((listening) => registry.listen(0, '127.0.0.1', listening))
  onTestFinished(() => void registry.close())
  const { port } = registry.address() as AddressInfo
  vi.stubEnv('npm_config_registry', `http://127.0.0.1:${port}/`)
  const { sides, notes } = await opened(await labOf(OTHER_LIBRARY))
  expect(sides.reference.facts.duckdb).toBe(BUNDLED)
  expect(notes.join('\n')).toMatch(
    /the server runs DuckDB 1\.5\.5 but is compared with [\d.]+, because .*; name the server's library/,
  )
  expect(notes.join('\n')).not.toContain('duckdb@1.5.5')
})

test('uses the nearest patch release if npm lacks the version', async () => {
  installedBefore('1.5.5')
  const name = findBindingsPackage()
  const version = '1.5.5-r.1'
  const listing = {
    name,
    'dist-tags': { latest: version },
    versions: { [version]: { name, version } },
  }
  const registry = createServer((_, answer) => answer.end(JSON.stringify(listing)))
  await new Promise<void>((listening) => registry.listen(0, '127.0.0.1', listening))
  onTestFinished(() => void registry.close())
  vi.stubEnv('npm_config_registry', `http://127.0.0.1:${(registry.address() as AddressInfo).port}/`)
  const specs = resolveSides({ subject: await labOf(OTHER_LIBRARY) })
  const subject = { ...specs.subject, server: { duckdb: '1.5.4' } }
  const incidents: object[] = []
  const { sides, close } = await openSides({ ...specs, subject, isRecording: true }, (one) =>
    incidents.push(one),
  )
  onTestFinished(close)
  expect(sides.reference.facts.duckdb).toBe('1.5.5')
  expect(incidents.at(-1)).toMatchObject({
    detail: expect.stringContaining('compared with 1.5.5, because npm has no DuckDB 1.5.4'),
    unavailableDuckDB: '1.5.4',
  })
})

test('the reference uses file storage if the server does, so both reject the same types', async () => {
  const { port } = await startServer(undefined, { path: join(folder, 'own.duckdb') })
  const { sides } = await opened(`postgres://goldeneye@127.0.0.1:${port}/own?sslmode=disable`)
  const variant = statement('CREATE TABLE t (v VARIANT)')
  const plan = {
    sessions: [{ name: 'a', node: 'any' as const }],
    steps: [{ kind: 'statement' as const, session: 'a', statement: variant }],
    features: [],
  }
  const settings = { timeoutMs: 10_000, nowNs: clock.nowNs, nextScope }
  const { evidence, verdicts } = await tryPlan(plan, sides, [differential], settings)
  const [refused] = evidence.reference.records[0]?.outcomes ?? []
  expect(refused).toMatchObject({
    kind: 'error',
    message: expect.stringMatching(/storage version/),
  })
  expect(verdicts[0]?.verdict.kind).toBe('agree')
})
