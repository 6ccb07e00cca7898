import { describe, expect, test } from 'vitest'
import {
  listCombinations,
  mapStatements,
  type Plan,
  SCRATCH_DATABASE,
  statementsOf,
} from '../../../src/core/plan.js'
import { dropUselessLists, getCaseList } from '../../../src/generate/combinations/sequence.js'
import {
  buildStoredPlan,
  listStoredCases,
  type StoredFamily,
} from '../../../src/generate/combinations/stored-cases.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { buildOracleQueryFilter } from '../../../src/triage/reduce/embed-oracle-query.js'
import { ducklakeClient } from '../../../workloads/ducklake-client/ducklake-client.js'
import { listLakeFamilies } from '../../../workloads/ducklake-client/list/list.js'
import { drawLakeStorage } from '../../../workloads/ducklake-client/list/storage.js'
import { buildFileStorage } from '../../../workloads/typed-mutations/stored/files.js'
import { listFileFamilies } from '../../../workloads/typed-mutations/stored/list.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { buildPair, FIRST_CHOICE } from '../../harness/fixed-pairs.js'
import { EVERYTHING } from './samples.js'

const listNames = (plan: Plan | undefined) =>
  plan ? [...listCombinations(plan).keys()].map(({ name }) => name) : []

test('each family goes through all its combinations before it repeats one', () => {
  const script = buildPair('insert / delete / no key / autocommit')
  const defineFamily = (name: string, turns: number): StoredFamily => ({
    ...{ name, turns, perCaseMax: 2 },
    combinations: [1, 2, 3, 4].map((at) => () => ({ ...script, parts: [{ name: name + at }] })),
  })
  const build = listStoredCases([defineFamily('a', 2), defineFamily('b', 1)], () => ({
    parts: [],
    rounds: [({ stages }) => stages.first.lines],
    features: [],
  }))
  const take = (...positions: number[]) =>
    positions.flatMap((at) => listNames(build(1n, at))).sort()
  for (const pass of [take(0, 2), take(3, 5)]) expect(pass).toEqual(['a1', 'a2', 'a3', 'a4'])
  expect(take(1, 4)).toEqual(['b1', 'b2', 'b3', 'b4'])
})

test.for([
  [listLakeFamilies(), 'widen-column / then rename-table / no key / committed transaction'],
  [listLakeFamilies(), 'update-all / then set-partitions / no key / autocommit'],
  [listLakeFamilies(), 'delete-several / then delete / no key / overlapping transactions'],
  [
    listFileFamilies(EVERYTHING),
    'insert / then delete-matching-twice / primary key / committed transaction',
  ],
  [listFileFamilies(EVERYTHING), 'now() / ADD COLUMN / autocommit'],
  [listFileFamilies(EVERYTHING), 'replace / macro / autocommit'],
] as const)('the list has combination %#', ([families, name]) => {
  const hasName = (draw: StoredFamily['combinations'][number]) =>
    draw(FIRST_CHOICE)
      ?.parts.map((part) => part.name)
      .join(' / ') === name
  expect(families.some(({ combinations }) => combinations.some(hasName))).toBe(true)
})

describe.each([
  { workload: typedMutations, period: 3, operation: /^(?:CHECKPOINT|DETACH|COPY \(SELECT)/ },
  { workload: ducklakeClient, period: 2, operation: /^DETACH|ducklake_(?!table)/ },
])('$workload.name', ({ workload, period, operation }) => {
  const { basics, stored } = getCaseList(workload, EVERYTHING)
  const plans = Array.from({ length: 28 }, (_, at) => stored?.build(1n, at) ?? []).flat()

  test(`takes one case in ${period} from the stored combinations`, () => {
    const turn = { seed: 1n, index: basics.length + 2 * period - 1 }
    const plan = planOfCase({ ...workload, isVerbatim: true }, EVERYTHING, turn)
    expect(plan).toEqual(stored?.build(1n, 1))
  })

  test('no storage step meets a transaction of the combinations', () => {
    for (const plan of plans) {
      let openCount = 0
      for (const { sql, combination } of statementsOf(plan)) {
        if (combination && sql === 'BEGIN') openCount += 1
        if (combination && /^(?:COMMIT|ROLLBACK)$/.test(sql)) openCount -= 1
        if (operation.test(sql)) expect(openCount).toBe(0)
      }
    }
  })

  test('storage steps name only the database that the case attaches', () => {
    const steps = plans.flatMap(statementsOf).filter(({ sql }) => operation.test(sql))
    expect(steps).not.toEqual([])
    expect(steps.filter(({ sql }) => !/\$\{(?:db:store|db:lake|dir:files)\}/.test(sql))).toEqual([])
  })
})

test('every session switches to the file before its combinations, and a subject without files gets none', () => {
  const { stored } = getCaseList(typedMutations, EVERYTHING)
  for (const plan of Array.from({ length: 14 }, (_, at) => stored?.build(1n, at) ?? []).flat()) {
    expect(plan.features).toContain(SCRATCH_DATABASE)
    for (const { name } of plan.sessions)
      expect(plan.steps.find(({ session }) => session === name)).toMatchObject({
        statement: { sql: expect.stringMatching(/^(?:USE|ATTACH .* AS) \$\{db:store\}/) },
      })
  }
  const limited = { ...EVERYTHING, supports: (name: string) => name !== 'attach-file' }
  expect(getCaseList(typedMutations, limited).stored).toBeUndefined()
})

test('a lake gets qualified names, except for the new name of a table', () => {
  const script = buildPair('rename-table / create-as / quoted names / autocommit')
  const plan = buildStoredPlan('f', [script], drawLakeStorage(FIRST_CHOICE))
  expect(statementsOf(plan).map(({ sql }) => sql)).toEqual(
    expect.arrayContaining([
      'ALTER TABLE ${db:lake}.main."t_c1 É;""x" RENAME TO renamed4_c1',
      'CREATE TABLE ${db:lake}.main.copy5_c1 AS SELECT k, n + 1 AS n FROM ${db:lake}.main.renamed4_c1',
    ]),
  )
})

test('a lake is maintained between two writes to the rows of one file', () => {
  const script = buildPair('delete-several / delete / no key / autocommit')
  const plan = buildStoredPlan('f', [script], drawLakeStorage(FIRST_CHOICE))
  const texts = statementsOf(plan).map(({ sql }) => sql)
  expect(texts.join('\n')).toMatch(/DELETE .*ducklake_flush.*DELETE .*AT \(VERSION/s)
})

test('the reducer may remove the oracle queries of a combination, but not change them', () => {
  const script = buildPair('insert / delete / no key / autocommit')
  const plan = buildStoredPlan('f', [script], buildFileStorage({}, [], FIRST_CHOICE))
  const accepts = buildOracleQueryFilter(plan) ?? expect.unreachable()
  const changed = mapStatements(plan, (one) => ({ ...one, sql: one.sql.replace('array_agg', 'f') }))
  expect([plan, { ...plan, steps: [] }, changed].map(accepts)).toEqual([true, true, false])
})

test('without a reference, only the list that the lake model judges remains', () => {
  const lists = dropUselessLists([typedMutations, ducklakeClient], false).map(({ list }) => list)
  expect(lists).toEqual([undefined, ducklakeClient.list])
})
