import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll } from 'vitest'
import type { MatrixSessions } from '../../../../src/commands/probe/matrix-row.js'
import { ProbeSession } from '../../../../src/commands/probe/session.js'
import { openLocalEngine } from '../../../../src/lab/local-engine.js'
import { startPgServer } from '../../../../src/lab/pgwire/server.js'
import type { Mutations } from '../../../../src/mutants/mutants.js'
import { openDuckDBTarget } from '../../../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../../../src/targets/postgres-protocol/open-pg-target.js'
import { lab } from '../../../../src/targets/profile/lab.js'

/** Starts one reference DuckDB in a child process, shared by all tests of a file. */
export function sharedReferenceSession(): () => ProbeSession {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-probe-'))
  let session: ProbeSession
  beforeAll(async () => {
    const target = await openDuckDBTarget({
      name: 'reference',
      directory,
      settings: { threads: '1' },
    })
    session = await ProbeSession.open(target, { schema: 'goldeneye_reference' })
  })
  afterAll(async () => {
    await session.close()
    await (session.target as { close(): Promise<void> }).close()
    rmSync(directory, { recursive: true, force: true })
  })
  return () => session
}

/** Runs a callback against DuckDB, served by the lab's protocol server with the given mutants. */
export async function onServer<T>(
  mutations: Mutations,
  run: (subject: ProbeSession, end: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const engine = await openLocalEngine({ path: ':memory:' })
  const server = await startPgServer({ host: '127.0.0.1', port: 0, engine, mutations })
  const endpoint = {
    host: '127.0.0.1',
    port: server.port,
    user: 'u',
    database: 'd',
    sslMode: 'disable',
  } as const
  // Use the lab's profile without its session setup: a single server has no read consistency setting.
  const profile = { ...lab, sessionSetup: [] }
  const target = await openPgTarget({
    name: 'subject',
    endpoints: [endpoint],
    profile,
    files: undefined,
  })
  try {
    const session = await ProbeSession.open(target, { schema: 'goldeneye_subject' })
    try {
      return await run(session, () => server.close())
    } finally {
      await session.close()
    }
  } finally {
    await target.close()
    await server.close()
    await engine.close()
  }
}

export const LAB: MatrixSessions['profile'] = lab
