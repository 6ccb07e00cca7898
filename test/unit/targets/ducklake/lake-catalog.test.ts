import { expect, test } from 'vitest'
import type { Target } from '../../../../src/core/target.js'
import {
  buildCreateSecrets,
  buildDropSecrets,
} from '../../../../src/targets/ducklake/lake-catalog.js'
import type { ConnectionSettings } from '../../../../src/targets/postgres-protocol/settings/connection-settings.js'

const ENDPOINT: ConnectionSettings = {
  host: 'h1',
  port: 5432,
  user: 'u',
  database: 'd',
  password: "it's secret",
  sslMode: 'no-verify',
}

function endpoint(...endpoints: readonly ConnectionSettings[]) {
  return { kind: 'endpoint', target: {} as Target, endpoints } as const
}

test('a file catalog needs one secret, with all paths inside the scope', () => {
  expect(buildCreateSecrets({ kind: 'file' })).toMatchInlineSnapshot(`
    [
      "CREATE SECRET \${db:lake} (TYPE ducklake, METADATA_SCHEMA '\${schema}', DATA_PATH '\${dir:lake}/data/', METADATA_PATH '\${dir:lake}/catalog.ducklake')",
    ]
  `)
})

test('only the endpoint secret holds the quoted password, and options use libpq names', () => {
  const [first, second] = buildCreateSecrets(endpoint(ENDPOINT))
  expect(first).toMatchInlineSnapshot(
    `"CREATE SECRET \${db:endpoint} (TYPE postgres, HOST 'h1', PORT '5432', DBNAME 'd', USER 'u', PASSWORD 'it''s secret')"`,
  )
  // Clients before 1.5.3 reject sslmode in a secret.
  expect(second).toContain("METADATA_PATH 'sslmode=require'")
  expect(second).not.toContain("secret'")
  expect(second).toContain("'SECRET': '${db:endpoint}'")
})

test('selects the writable host if there are several', () => {
  const [first, second] = buildCreateSecrets(
    endpoint(ENDPOINT, { ...ENDPOINT, host: 'h2', port: 5433 }),
  )
  expect(first).toContain("HOST 'h1,h2', PORT '5432,5433'")
  expect(second).toContain('target_session_attrs=read-write')
})

test('drops exactly the secrets that it creates', () => {
  const made = (sql: string) => /CREATE SECRET (\S+)/.exec(sql)?.[1]
  const dropped = (sql: string) => /DROP SECRET IF EXISTS (\S+)/.exec(sql)?.[1]
  for (const catalog of [{ kind: 'file' } as const, endpoint(ENDPOINT)]) {
    expect(buildDropSecrets(catalog).map(dropped).sort()).toEqual(
      buildCreateSecrets(catalog).map(made).sort(),
    )
  }
})
