import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findBindingsPackage } from '../../../src/targets/duckdb/installed.js'
import {
  findOrInstallLibrary,
  listAvailableVersions,
} from '../../../src/targets/duckdb/other-versions.js'
import { LIBRARY_NAME, OTHER_LIBRARY } from '../../other-library.js'

function withoutNetwork(): string {
  const versions = mkdtempSync(join(tmpdir(), 'goldeneye-versions-'))
  onTestFinished(() => rmSync(versions, { recursive: true }))
  vi.stubEnv('npm_config_offline', 'true')
  vi.stubEnv('npm_config_cache', join(versions, 'npm'))
  onTestFinished(() => void vi.unstubAllEnvs())
  return versions
}

test('suggests an alternative if a version cannot be installed', async () => {
  const versions = withoutNetwork()
  const how = { versions, onInstall: () => undefined, flag: '--from' }
  await expect(findOrInstallLibrary('1.4.3', how)).rejects.toMatchObject({
    message: expect.stringMatching(/^DuckDB 1\.4\.3 cannot be installed: /),
    hint: expect.stringMatching(/name a library: --from duckdb:path\/to\/libduckdb\.so$/),
  })
})

test('finds a library with a versioned name, and reinstalls a truncated one', async () => {
  const versions = withoutNetwork()
  const onInstall = vi.fn()
  const folder = join(versions, '1.4.0', 'node_modules', findBindingsPackage())
  mkdirSync(folder, { recursive: true })
  const library = join(folder, `${LIBRARY_NAME}.1.4`)
  symlinkSync(OTHER_LIBRARY, library)
  expect(await findOrInstallLibrary('1.4.0', { versions, onInstall })).toBe(library)
  expect(onInstall).not.toHaveBeenCalled()
  rmSync(library)
  writeFileSync(library, '')
  await expect(findOrInstallLibrary('1.4.0', { versions, onInstall })).rejects.toThrow('installed')
  expect(onInstall).toHaveBeenCalledOnce()
})

test('reaches the registry from a project that pins pnpm', async () => {
  const [name, version] = [findBindingsPackage(), '1.4.2-r.1']
  const listing = {
    name,
    'dist-tags': { latest: version },
    versions: { [version]: { name, version } },
  }
  const registry = createServer((_, response) => response.end(JSON.stringify(listing)))
  await new Promise<void>((listening) => registry.listen(0, '127.0.0.1', listening))
  onTestFinished(() => void registry.close())
  const [project, before] = [withoutNetwork(), process.cwd()]
  vi.stubEnv('npm_config_offline', 'false')
  vi.stubEnv('npm_config_registry', `http://127.0.0.1:${(registry.address() as AddressInfo).port}`)
  const devEngines = { packageManager: { name: 'pnpm', onFail: 'download' } }
  writeFileSync(join(project, 'package.json'), JSON.stringify({ devEngines }))
  process.chdir(project)
  onTestFinished(() => process.chdir(before))

  expect(await listAvailableVersions(project)).toContain('1.4.2')
  const installing = findOrInstallLibrary('1.4.3', {
    versions: project,
    onInstall: () => undefined,
  })
  await expect(installing).rejects.toThrow('npm has no DuckDB 1.4.3')
})
