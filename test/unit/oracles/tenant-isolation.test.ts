import { expect, test } from 'vitest'
import { tenantIsolation } from '../../../oracles/tenant-isolation/tenant-isolation.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { Tenant, TenantFacts } from '../../../src/core/tenants.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

type Turn = readonly [Tenant, Statement, Outcome]

const SEPARATE: TenantFacts = { isDatabaseShared: false, isPooled: false }
const DONE: Outcome = { kind: 'done', affected: 1 }

const marker = (tenant: Tenant, feature = 'rows') => `\${schema}_tenant${tenant}_${feature}`
const rows = (...cells: string[]): Outcome => ({
  kind: 'rows',
  columns: [],
  rows: cells.map((cell) => [cell]),
})
const error = (message: string): Outcome => ({ kind: 'error', errorClass: 'catalog', message })

const write = (tenant: Tenant, feature = 'rows', outcome: Outcome = DONE): Turn => [
  tenant,
  statement(`INSERT INTO ${feature} VALUES ('${marker(tenant, feature)}')`, { expect: 'ok' }),
  outcome,
]
const read = (tenant: Tenant, outcome: Outcome, feature = 'rows'): Turn => [
  tenant,
  statement(`SELECT * FROM ${feature}`),
  outcome,
]
const isolated = (feature: string): readonly Turn[] =>
  ([1, 2] as const).flatMap((tenant) => [
    write(tenant, feature),
    read(tenant, rows(marker(tenant, feature)), feature),
  ])

function judge(turns: readonly Turn[], tenants: TenantFacts | null = SEPARATE) {
  const plan: Plan = {
    sessions: [
      { name: '1', node: 'leader' },
      { name: '2', node: 'leader', tenant: 2 },
    ],
    steps: turns.map(([tenant, sent]) => ({
      kind: 'statement',
      session: `${tenant}`,
      statement: sent,
    })),
    features: [],
  }
  const records = turns.map(([tenant, , outcome], stepIndex) => ({
    stepIndex,
    session: `${tenant}`,
    invokedNs: 0n,
    completedNs: 0n,
    outcomes: [outcome],
    status: 'I' as const,
  }))
  const reference = { target: absentTarget.facts, records: [], state: [] }
  const target = { ...absentTarget.facts, ...(tenants && { tenants }) }
  return tenantIsolation.judge({ plan, reference, subject: { target, records, state: [] } }, duckdb)
}

test('agrees if each tenant reads only its own marker', () => {
  expect(judge(isolated('rows'))).toEqual({ kind: 'agree', ignored: [] })
})

test.each([
  ['a row', rows(marker(2), marker(1))],
  ['a message', error(`Did you mean ${marker(1)}?`)],
])("reports the other tenant's marker in %s", (where, outcome) => {
  expect(judge([...isolated('rows'), read(2, outcome)])).toMatchObject({
    mismatch: 'tenant-leak',
    code: 'tenant-state-visible',
    stepIndex: 4,
    subject: `tenant 2 received ${where} with the marker tenant1_rows`,
  })
})

test.each([
  ['rows', 'tenants-share-database'],
  ['setting', 'tenant-state-visible'],
])('in a shared database, a leak of %s has the code %s', (feature, code) => {
  const turns = [...isolated(feature), read(2, rows(marker(1, feature)), feature)]
  expect(judge(turns, { ...SEPARATE, isDatabaseShared: true })).toMatchObject({ code })
})

test('ignores a marker of another execution', () => {
  const stale = rows('goldeneye_hhhhh_abcdef_c1_tenant1_rows')
  expect(judge([...isolated('rows'), read(2, stale)]).kind).toBe('agree')
})

test('does not report a marker that the reader sent itself', () => {
  const echo: Turn = [2, statement(`SELECT '${marker(1)}'`), rows(marker(1))]
  expect(judge([write(1), echo]).kind).toBe('inconclusive')
})

const OWN = [write(1), read(1, rows(marker(1)))]

test.each<[string, readonly Turn[]]>([
  ['tenant 2 did not read its own marker back', [...OWN, write(2), read(2, rows())]],
  ['tenant 1 did not read its own marker back', [write(1), read(2, rows())]],
  ["no tenant looked for the other's marker", [read(2, rows()), ...OWN]],
  ["no tenant looked for the other's marker", [...OWN, read(2, rows(), 'other')]],
  ['the case writes no marker', [read(1, rows()), read(2, rows())]],
  [
    'tenant 2 was rejected: read-only',
    [...isolated('setting'), ...OWN, write(2, 'rows', error('read-only'))],
  ],
])('is inconclusive: %s', (because, turns) => {
  expect(judge(turns)).toMatchObject({
    kind: 'inconclusive',
    because: expect.stringContaining(because),
  })
})

test("a reduced case passes if the owner's query returns nothing to the other tenant", () => {
  expect(judge([...OWN, read(2, error('no such table'))]).kind).toBe('agree')
})

test('reports a rejected feature as not tested', () => {
  expect(judge([...isolated('rows'), write(1, 'temp', error('unsupported\nLINE 1'))])).toEqual({
    kind: 'agree',
    ignored: [
      {
        reason: 'unsupported',
        extent: 'statement',
        what: 'tenant isolation of temporary tables',
        because: 'a statement of tenant 1 was rejected: unsupported',
      },
    ],
  })
})

test('does not count named statements behind a pooler in transaction mode', () => {
  const named = ([1, 2] as const).map((tenant): Turn => {
    const value = marker(tenant, 'statement')
    return [tenant, statement(`SELECT '${value}'`, { delivery: 'prepared' }), rows(value)]
  })
  expect(judge(named).kind).toBe('agree')
  expect(judge(named, { ...SEPARATE, isPooled: true }).kind).toBe('inconclusive')
})

test('is inconclusive on a target with one login, where both sessions see everything', () => {
  expect(judge([...OWN, read(2, rows(marker(1)))], null)).toMatchObject({
    kind: 'inconclusive',
    because: expect.stringContaining('secondLogin'),
  })
})
