import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { listTargetFlags, resolveSides } from '../../../../src/config/settings.js'
import {
  addLakeClients,
  addLakeClientsForRun,
  allNeedLakeClient,
} from '../../../../src/runner/open-targets/lake-run.js'
import { WORKLOADS } from '../../../../src/runner/registry.js'
import { findPostgres } from '../../../../src/targets/postgres-server/binaries.js'

beforeEach(() => {
  for (const name of Object.keys(process.env)) {
    if (name.startsWith('GOLDENEYE_')) vi.stubEnv(name, undefined)
  }
})
afterEach(() => vi.unstubAllEnvs())

function configFile(config: unknown): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-lake-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'config.json')
  writeFileSync(file, JSON.stringify(config))
  return file
}

test('uses the DuckLake client on both sides only if every workload needs it', () => {
  const named = (name: string) => WORKLOADS.filter((workload) => workload.name === name)
  expect(allNeedLakeClient(named('ducklake-client'))).toBe(true)
  expect(allNeedLakeClient([...named('ducklake-client'), ...named('queries')])).toBe(false)
  expect(allNeedLakeClient(WORKLOADS)).toBe(false)
})

test.each([
  [{ reference: 'duckdb' }, { reference: 'ducklake', subject: 'ducklake:lab' }],
  [{ subject: 'duckdb' }, { reference: 'ducklake', subject: 'ducklake' }],
  [{ subject: 'postgres://u@h/d' }, { subject: 'ducklake:postgres://u@h/d' }],
  [
    { subject: 'ducklake:lab', reference: 'none' },
    { reference: 'none', subject: 'ducklake:lab' },
  ],
])('adds the DuckLake client to %j', (flags, expected) => {
  expect(addLakeClients({ ...flags, config: configFile({}) })).toMatchObject(expected)
})

test('compares a catalog server with PostgreSQL, if that is installed', () => {
  const flags = { config: configFile({}), subject: 'lab' }
  const isInstalled = findPostgres({ path: process.env.PATH }).kind === 'found'
  const reference = isInstalled ? 'ducklake:postgres' : 'ducklake'
  expect(addLakeClientsForRun(flags)).toMatchObject({ reference })
  expect(addLakeClients(flags)).toMatchObject({ reference })
  expect(addLakeClients(flags, { prefersPostgres: false })).toMatchObject({ reference: 'ducklake' })
  for (const other of [
    { postgresDir: flags.config },
    { reference: 'duckdb' },
    { subject: 'duckdb' },
  ])
    expect(addLakeClientsForRun({ ...flags, ...other }).reference).toBe('ducklake')
})

test('a configured target can host the catalog, and keeps its password and flags', () => {
  const prod = { kind: 'pg', url: 'postgres://u@h/d', password: { env: 'PROD_PASSWORD' } }
  const config = configFile({ targets: { prod }, subject: 'prod' })
  vi.stubEnv('PROD_PASSWORD', 'hunter2')
  const flags = addLakeClients({ config, extensionDir: 'ext', profile: 'generic' })
  const { subject, passwords, extensionDirectory } = resolveSides(flags)
  expect(subject).toMatchObject({
    kind: 'ducklake',
    name: 'ducklake:prod',
    catalog: { kind: 'pg', url: 'postgres://u@h/d', profile: 'generic' },
  })
  expect(subject.kind === 'ducklake' && subject.catalog && passwords.get(subject.catalog)).toBe(
    'hunter2',
  )
  expect(extensionDirectory).toBe('ext')
  const args = listTargetFlags({ ...flags, subject: 'ducklake:postgres://u:hunter2@h/d' })
  expect(args.join(' ')).toContain('--subject ducklake:postgres://u@h/d')
  expect(args.join(' ')).toContain('--extension-dir ext')
})
