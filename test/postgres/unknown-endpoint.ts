import { expect, test } from 'vitest'
import type { Postgres } from './server.js'
import { openSession, openTarget, send } from './session.js'

const LEFT = `SELECT nspname FROM pg_namespace WHERE nspname LIKE 'goldeneye%'
UNION ALL SELECT relname FROM pg_class WHERE relname LIKE 'goldeneye%'
UNION ALL SELECT datname FROM pg_database WHERE datname LIKE 'goldeneye%'`

/** Tests that probing discovers the capabilities of an endpoint without a profile. */
export function unknownEndpoint(postgres: Postgres): void {
  test('is probed, and the probe leaves nothing behind', async () => {
    const target = await openTarget(postgres, { profile: 'generic' })
    expect({
      capabilities: [...target.profile.capabilities].sort(),
      statusAfterError: target.profile.statusAfterError,
      batches: target.profile.batches,
      sql: target.profile.sql,
    }).toMatchInlineSnapshot(`
      {
        "batches": "transaction",
        "capabilities": [
          "binary-parameters",
          "binary-results",
          "cancel",
          "copy-binary",
          "copy-from-stdin",
          "copy-from-stdin-binary",
          "copy-to-stdout",
          "cursors",
          "multi-session",
          "on-conflict",
          "portals",
          "returning",
          "schemas",
          "several-alter-actions",
          "transactions",
          "write-in-with",
        ],
        "sql": "postgres",
        "statusAfterError": "postgres",
      }
    `)
    const session = await openSession(postgres)
    const { outcomes } = await send(session, LEFT)
    expect(outcomes).toMatchObject([{ rows: [['${schema}']] }])
  })

  test("returns ISO dates regardless of the connection's initial DateStyle", async () => {
    const endpoints = [{ ...postgres.settings, options: '-c DateStyle=SQL,DMY' }]
    const target = await openTarget(postgres, { profile: 'generic', endpoints })
    const session = await target.open('any', { schema: 'goldeneye_dmy' })
    const { outcomes } = await send(session, "SELECT DATE '2000-02-01'")
    expect(outcomes).toMatchObject([{ rows: [['2000-02-01']] }])
  })
}
