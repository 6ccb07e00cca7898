import pg from 'pg'
import { afterAll, beforeAll } from 'vitest'
import {
  type CreatedTables,
  trackTableDefinitions,
  translateWriteForPostgres,
} from '../../workloads/ducklake-metadata/postgres/changes.js'
import { corruptedCatalogs } from '../unit/oracles/catalog-invariants/corrupted-catalogs.js'
import type { Postgres } from './server.js'

/** The valid catalog's schema, as a plan's statements name it. */
const SCOPED = '"${schema:lake}".'

/**
 * Translates statements for PostgreSQL as the workload does, tracking the types of the tables that
 * they create.
 */
function translator(): (sql: string) => string {
  let tables: CreatedTables = new Map()
  return (sql) => {
    const text = sql.replaceAll(/\blake\./g, SCOPED)
    tables = trackTableDefinitions(tables, text)
    const texts = translateWriteForPostgres({ sql: text }, tables)
    return (texts.postgres ?? texts.sql).replaceAll(SCOPED, 'lake.')
  }
}

/**
 * Tests that the invariants give the same verdicts on a PostgreSQL catalog, both valid and with
 * every known corruption.
 */
export function catalogInvariants({ settings }: Postgres): void {
  let client: pg.Client
  beforeAll(async () => {
    const { host, port, user, database } = settings
    client = new pg.Client({ host, port, user, database })
    await client.connect()
  })
  afterAll(async () => {
    await client.query('DROP SCHEMA lake CASCADE')
    await client.end()
  })
  const words = translator()
  corruptedCatalogs(() => async (sql) => {
    const result = await client.query({ text: words(sql), rowMode: 'array' })
    return (Array.isArray(result) ? [] : result.rows) as (string | null)[][]
  })
}
