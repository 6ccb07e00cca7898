import { expect, test } from 'vitest'
import { findNearestPatch } from '../../../src/targets/duckdb/version.js'
import {
  overridePooler,
  overrideStorage,
} from '../../../src/targets/postgres-protocol/overrides.js'

test.each([
  ['transaction', 'none', undefined, 1],
  ['transaction', 'session', 'session', 1],
  ['session', 'none', undefined, 1],
  ['session', 'transaction', 'transaction', 0],
  [undefined, 'none', undefined, 0],
] as const)(
  'pooler %s, configured as %s, is %s with %i warnings',
  (detected, pooler, used, count) => {
    const warnings: string[] = []
    expect(overridePooler(detected, { pooler, warn: (one) => warnings.push(one) }, 'db:1')).toBe(
      used,
    )
    expect(warnings).toHaveLength(count)
  },
)

test.each([
  ['ducklake', 'memory', 'ducklake', 1],
  ['ducklake', 'file', 'ducklake', 1],
  ['file', 'memory', 'memory', 1],
  ['file', 'ducklake', 'ducklake', 1],
  ['unknown', 'memory', 'memory', 1],
  ['memory', 'file', 'file', 0],
] as const)(
  'storage %s, configured as %s, is %s with %i warnings',
  (detected, storage, used, count) => {
    const warnings: string[] = []
    const overrides = { storage, warn: (one: string) => warnings.push(one) }
    expect(overrideStorage({ name: 'db', storage: detected }, overrides, 'db:1').storage).toBe(used)
    expect(warnings).toHaveLength(count)
  },
)

test.each([
  ['2.0.1', '2.0.0'],
  ['1.4.3', '1.4.2'],
  ['1.4.9', '1.4.10'],
  ['1.4.4-dev7', '1.4.4'],
  ['1.6.0', undefined],
])('the nearest patch release of %s is %s', (version, nearest) => {
  expect(findNearestPatch(version, ['1.4.10', '1.4.4', '1.4.2', '1.60.0', '2.0.0'])).toBe(nearest)
})
