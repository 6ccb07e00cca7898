import { expect, test } from 'vitest'
import {
  type DuckLakeFitness,
  formatSuitabilityLines,
  probeDuckLakeFitness,
} from '../../src/commands/probe/ducklake/fitness.js'
import type { PgTarget } from '../../src/targets/postgres-protocol/pg-target.js'
import { asOwner } from './as-owner.js'
import type { Postgres } from './server.js'
import { openTarget } from './session.js'

type Needs = Extract<DuckLakeFitness, { kind: 'asked' }>['needs']

async function needsOn(target: PgTarget): Promise<Needs> {
  const scope = { schema: 'goldeneye_fitness' }
  await target.reset(scope)
  try {
    const fitness = await probeDuckLakeFitness(target, scope)
    return fitness.kind === 'asked' ? fitness.needs : []
  } finally {
    await target.clean(scope)
  }
}

/** DuckLake is designed for PostgreSQL catalogs, so PostgreSQL meets every requirement except long names. */
export function ducklakeFitness(postgres: Postgres): void {
  test('meets all requirements, and probing a missing table aborts the transaction', async () => {
    const needs = await needsOn(await openTarget(postgres))
    expect(needs.filter(({ state }) => state === 'missing')).toEqual([])
    expect(needs.filter(({ state }) => state === 'other').map(({ seen }) => seen)).toEqual([
      'aborts its transaction, as in PostgreSQL',
      expect.stringContaining('older ones cannot read the rows they inlined'),
    ])
    expect(formatSuitabilityLines(needs)).toEqual([
      'suitable for commits: all 11 requirements are met',
      "suitable for 'ducklake:postgres:...': all 15 requirements are met",
    ])
  })

  test('suggests a setting if the role cannot read all of pg_catalog', async () => {
    const settings = { ...postgres.settings, database: 'unread' }
    await asOwner(postgres, 'CREATE ROLE unreading', 'CREATE DATABASE unread OWNER unreading')
    await asOwner(
      { ...postgres, settings },
      'REVOKE SELECT ON pg_catalog.pg_enum, pg_catalog.pg_description FROM PUBLIC',
    )
    const endpoints = [{ ...settings, options: '-c role=unreading' }]
    const needs = await needsOn(await openTarget(postgres, { endpoints }))
    const missing = needs.filter(({ state }) => state === 'missing')
    expect(missing.map(({ what, seen }) => `${what}: ${seen}`)).toEqual([
      'pg_description: 42501 permission denied for table pg_description',
      'pg_enum: 42501 permission denied for table pg_enum',
    ])
    expect(formatSuitabilityLines(needs)[1]).toBe(
      "suitable for 'ducklake:postgres:...' only after SET pg_use_information_schema_introspection = true: 2 of 15 requirements are not met without it",
    )
  })
}
