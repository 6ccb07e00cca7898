import { expect, test } from 'vitest'
import { determinedBy } from '../../../../src/compare/determined/determine.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import {
  describeSettingDifferences,
  type EndpointSettings,
  mergeFunctions,
} from '../../../../src/execute/both-sides/endpoint-settings.js'

const sideWith = (settings: Record<string, string>): EndpointSettings => ({
  functions: undefined,
  settings: new Map(Object.entries(settings)),
})
const UTC = sideWith({ timezone: 'Etc/UTC', default_null_order: 'NULLS_LAST' })

test('a setting that changes results causes one warning with both values', () => {
  const other = sideWith({ timezone: 'Europe/Helsinki', default_null_order: 'nulls_last' })
  expect(describeSettingDifferences(UTC, other)).toEqual([
    'warning: the setting timezone is "Etc/UTC" on the reference and "Europe/Helsinki" on the subject; results that depend on it are reported as mismatches',
  ])
})

test.each([
  ['the same zone under another name', { timezone: 'UTC' }],
  ['a setting that only one side has', { calendar: 'gregorian' }],
])('%s causes no warning', (_, settings) => {
  expect(describeSettingDifferences(UTC, sideWith(settings))).toEqual([])
})

test('a side whose settings cannot be read causes no warning', () => {
  expect(describeSettingDifferences(UTC, { functions: undefined, settings: undefined })).toEqual([])
})

test('a function that either side calls volatile is not compared', () => {
  const functions = { volatile: new Set(['dice']), withinQuery: new Set<string>() }
  const empty = { volatile: new Set<string>(), withinQuery: new Set(['whoami']) }
  const settings = undefined
  const unstable = mergeFunctions([
    { functions, settings },
    { functions: empty, settings },
    { functions: undefined, settings },
  ])
  const rows: Outcome = {
    kind: 'rows',
    columns: ['d', 'w', 'a'].map((name) => ({ name, type: { kind: 'duckdb', name: 'INTEGER' } })),
    rows: [['1', '2', '3']],
  }
  const { columns } = determinedBy(
    { sql: 'SELECT dice() AS d, whoami() AS w, a FROM t' },
    rows,
    unstable,
  )
  expect(columns).toEqual([
    { index: 0, rule: 'any' },
    { index: 1, rule: 'any' },
  ])
})

test('no functions are merged if neither side can be queried', () => {
  const nothing = { functions: undefined, settings: undefined }
  expect(mergeFunctions([nothing, nothing])).toBeUndefined()
})
