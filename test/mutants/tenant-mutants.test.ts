import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { tenantIsolation } from '../../oracles/tenant-isolation/tenant-isolation.js'
import { resolveSides } from '../../src/config/settings.js'
import { TENANT_FEATURES, type TenantFeature } from '../../src/core/tenants.js'
import { type Mismatch, mismatchesIn, type Verdict } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { TENANTS } from '../../src/mutants/tenants.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { openSides } from '../../src/runner/open-targets/sides.js'
import { tenants } from '../../workloads/tenants/tenants.js'
import { eventsOf, goldeneye, newPlace, runFolder } from '../e2e/cli.js'
import { startServer } from '../unit/targets/lab-server.js'

const HEALTHY = 'lab:nodes=1,tenants=2'
const TIMEOUT_MS = 300_000

async function judgeOneCase(subject: string): Promise<Verdict | undefined> {
  const opened = await openSides(resolveSides({ subject, reference: 'none' }), () => undefined)
  try {
    const plan = planOf(tenants, { supports: () => true, maxSteps: 80 }, 1n)
    expect(plan.features).toEqual(Object.keys(TENANT_FEATURES).sort())
    const settings = buildTrialSettings(TIMEOUT_MS)
    return (await tryPlan(plan, opened.sides, [tenantIsolation], settings)).verdicts[0]?.verdict
  } finally {
    await opened.close()
  }
}

test('a healthy lab passes, and every feature is tested', async () => {
  expect(await judgeOneCase(HEALTHY)).toEqual({ kind: 'agree', ignored: [] })
})

const LEAKED: Readonly<Record<keyof typeof TENANTS, readonly TenantFeature[]>> = {
  'tenant-rows-leak': ['attached', 'rows'],
  'tenant-databases-leak': ['databases'],
  'tenant-settings-leak': ['setting', 'variable'],
  'tenant-temp-tables-leak': ['temp'],
  'tenant-prepared-leak': ['prepare'],
  'tenant-statement-names-leak': ['statement'],
}

test.each(Object.keys(TENANTS) as (keyof typeof TENANTS)[])(
  '%s is reported for the features that it leaks, and no others',
  async (mutant) => {
    const verdict = await judgeOneCase(`lab:nodes=1,mutant=${mutant}`)
    const found = verdict ? mismatchesIn(verdict) : []
    expect(found.map(({ facts }) => facts?.variant).sort()).toEqual(LEAKED[mutant])
    expect(new Set(found.map(({ code }) => code))).toEqual(new Set(['tenant-state-visible']))
  },
)

test('a leak is confirmed, reduced and replayed', { tags: 'slow' }, async () => {
  const subject = 'lab:nodes=1,mutant=tenant-databases-leak'
  const place = newPlace()
  const patient = ['--timeout', '5m', '--reduce-budget', '10m']
  const args = ['run', 'tenants', '--subject', subject, '--cases', '1', '--seed', '1', ...patient]
  const { code, stdout } = await goldeneye(place, args)
  expect(stdout).toContain("✗ One tenant sees another tenant's attached databases")
  expect(stdout).toContain('LOST OR CORRUPTED DATA (1)')
  expect(code).toBe(1)
  const closed = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(closed).toMatchObject([{ status: 'confirmed' }])
  const findings = join(runFolder(place) ?? '', 'findings')
  const file = join(findings, readdirSync(findings)[0] ?? '', 'case.sql')
  // The owner's read stays, and no query loses the filter that keeps the user's databases out.
  const query =
    "SELECT database_name FROM duckdb_databases() WHERE database_name LIKE '${schema}_tenant%';"
  expect(readFileSync(file, 'utf8').match(/^[^-].*/gm)).toEqual([
    expect.stringMatching(/^ATTACH /),
    query,
    query,
  ])

  const replay = (on: string) =>
    goldeneye(newPlace(), ['replay', file, '--subject', on, ...patient])
  expect(await replay(subject)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining(String(closed[0]?.id)),
  })
  expect(await replay(HEALTHY)).toMatchObject({ code: 0 })
  expect(await replay('duckdb')).toMatchObject({
    code: 3,
    stdout: expect.stringContaining('the target has no "secondLogin" in the config file'),
  })
})

test('a DuckDB server with one database for all logins is reported as such', async () => {
  const { port } = await startServer()
  const urlOf = (user: string) => `postgres://${user}@127.0.0.1:${port}/lab?sslmode=disable`
  const place = newPlace()
  const server = { kind: 'pg', url: urlOf('acme'), secondLogin: { url: urlOf('globex') } }
  const config = { subject: 'server', reference: 'none', targets: { server } }
  writeFileSync(join(place.folder, 'goldeneye.config.json'), JSON.stringify(config))
  const flags = ['--cases', '1', '--seed', '1', '--timeout', '5m', '--reduce-budget', '0']
  const { code, stdout } = await goldeneye(place, ['run', 'tenants', ...flags, '--confirm', '1'])
  expect(stdout).toContain('Both logins share one database')
  expect(code).toBe(1)
  const closed = eventsOf(place).filter(({ type }) => type === 'finding-closed')
  expect(closed.map(({ mismatch }) => (mismatch as Mismatch).code)).toEqual(
    Array(4).fill('tenants-share-database'),
  )
})
