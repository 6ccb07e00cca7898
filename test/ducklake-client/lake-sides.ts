import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Target } from '../../src/core/target.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import type { LakeCatalog } from '../../src/targets/ducklake/lake-catalog.js'
import { openLakeTarget } from '../../src/targets/ducklake/open-lake.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { lab as labProfile } from '../../src/targets/profile/lab.js'
import { startPostgres } from '../postgres/server.js'
import type { LakeSides } from './lake-cases.js'

export const PASSWORD = 'swordfish'

type EndpointCatalog = Extract<LakeCatalog, { kind: 'endpoint' }>

export interface LakeClients extends LakeSides {
  readonly close: () => Promise<void>
}

/** Opens a reference with a file catalog, and a subject with this one. `close` also closes the catalog's target, and calls `stop`. */
async function openClients(
  extensionDirectory: string,
  catalog: EndpointCatalog,
  stop: () => Promise<unknown>,
): Promise<LakeClients> {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-lake-'))
  const options = { directory, extensionDirectory }
  const reference = await openLakeTarget({ name: 'reference', ...options }, { kind: 'file' })
  const subject = await openLakeTarget({ name: 'subject', ...options }, catalog)
  const close = async () => {
    for (const target of [reference, subject, catalog.target]) await target.close()
    await stop()
    rmSync(directory, { recursive: true, force: true })
  }
  return { reference, subject, close }
}

/** Opens DuckLake clients, of which the subject has its catalog in a one-node lab. */
export async function openLakeOnLab(
  extensionDirectory: string,
): Promise<LakeClients & { readonly lab: Lab }> {
  const lab = await startLab({ nodes: 1 })
  const url = `postgres://u@127.0.0.1:${lab.endpoints[0]?.port}/lab`
  const endpoints = parsePgUrl(url, { environment: {} })
  const target = await openPgTarget({
    name: 'endpoint',
    endpoints,
    profile: labProfile,
    files: undefined,
    containment: { isOwnServer: true, hasFiles: false },
  })
  const catalog = { kind: 'endpoint', target, endpoints } as const
  return { lab, ...(await openClients(extensionDirectory, catalog, () => lab.close())) }
}

/** Opens DuckLake clients, of which the subject has its catalog in PostgreSQL, or says why that cannot start. */
export async function openLakeOnPostgres(
  extensionDirectory: string,
): Promise<(LakeClients & { readonly endpoint: Target }) | { readonly missing: string }> {
  const postgres = await startPostgres()
  if ('reason' in postgres) return { missing: postgres.reason }
  const endpoint = await openPgTarget({
    name: 'endpoint',
    endpoints: [postgres.settings],
    profile: 'postgres',
    files: undefined,
  })
  const endpoints = [{ ...postgres.settings, password: PASSWORD }]
  const catalog = { kind: 'endpoint', target: endpoint, endpoints } as const
  return { endpoint, ...(await openClients(extensionDirectory, catalog, () => postgres.stop())) }
}
