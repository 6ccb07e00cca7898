import { expect, test } from 'vitest'
import { migrateManifest } from '../../../src/stored/suite-manifest.js'

test('fills in what the first manifests lack', () => {
  const stored = {
    skipped: { 'a.sql (part 2)': 'a statement was skipped', tenants: 'no second login' },
    cases: { 'corpus/a-sql-3efd82': { hash: 'a' }, 'corpus/a-sql-3efd82-part2': { hash: 'b' } },
  }
  expect(migrateManifest(stored)).toEqual({
    prefersPostgresCatalog: false,
    skipped: { tenants: 'no second login' },
    cases: {
      'corpus/a-sql-3efd82': { hash: 'a', checks: 0, source: { hash: 'a', skipped: {} } },
      'corpus/a-sql-3efd82-part2': { hash: 'b', checks: 0 },
    },
  })
})

test('leaves current and invalid manifests as they are', () => {
  const copy = { hash: 'a', checks: 3, source: { hash: 'b', skipped: {} } }
  const current = {
    prefersPostgresCatalog: true,
    skipped: {},
    cases: { 'corpus/a-sql-3efd82': copy },
  }
  for (const json of [current, { cases: 1 }, null]) expect(migrateManifest(json)).toEqual(json)
})
