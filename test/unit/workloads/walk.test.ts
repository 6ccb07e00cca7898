import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import {
  DISPOSABLE_DATABASE,
  type Plan,
  SCRATCH_DATABASE,
  statementsOf,
} from '../../../src/core/plan.js'
import { findExclusiveAccessReason } from '../../../src/runner/exclusive-access.js'
import { listStatementKinds } from '../../../src/sql/statement-kind.js'
import { drawWalk, listSuiteWalks } from '../../../workloads/typed-mutations/walk/walk.js'
import { EVERYTHING, POSTGRES, Sample } from './samples.js'

const WALKS = new Sample((seed) => drawWalk(seed, EVERYTHING))
const DISPOSABLE = new Sample((seed) => drawWalk(seed, { ...EVERYTHING, isDisposable: true }))

const listSql = (plan: Plan) => statementsOf(plan).map(({ sql }) => sql)
const isInOwnDatabase = ({ features }: Plan) => !features.includes(SCRATCH_DATABASE)

/** Whether a statement scans a table in which an earlier one may have deleted rows. */
function scansDeletedRows(plan: Plan): boolean {
  const changed = new Set<string>()
  for (const sql of listSql(plan).flatMap((text) => text.split('; '))) {
    const [table = '', other] = sql.match(/\bt[123]\b/g) ?? []
    const scans = /CREATE (?:UNIQUE )?INDEX|ADD PRIMARY KEY|SET NOT NULL|^ALTER .* TYPE /.test(sql)
    if (scans && changed.has(table)) return true
    if (/^DROP TABLE/.test(sql)) changed.delete(table)
    else if (/\b(?:UPDATE|DELETE|TRUNCATE|MERGE|INSERT OR REPLACE)\b/.test(sql)) changed.add(table)
    else if (other && /RENAME TO/.test(sql) && changed.has(table)) changed.add(other)
  }
  return false
}

test('each walk has hundreds of statements of every common kind, on three table names', () => {
  for (const plan of WALKS.take(20)) {
    const all = listSql(plan)
    expect(all.length).toBeGreaterThanOrEqual(200)
    expect([...new Set(all.join().match(/\bt\d+\b/g))].sort()).toEqual(['t1', 't2', 't3'])
    expect(all.flatMap(listStatementKinds)).toEqual(
      expect.arrayContaining(['INSERT', 'UPDATE', 'DELETE', 'ALTER TABLE', 'SELECT', 'BEGIN']),
    )
    expect(plan.sessions.length).toBeOneOf([2, 3])
  }
})

test('each walk starts with a table that has a key and one that gets one', () => {
  for (const plan of WALKS.take(20)) {
    const first = listSql(plan).slice(0, 25).join('\n')
    expect(first).toMatch(/TABLE t2 .*(?:PRIMARY KEY|UNIQUE)|UNIQUE INDEX \w+ ON t2/)
    expect(first).toMatch(/ADD PRIMARY KEY/)
  }
})

test('every row of an altered table is updated before the table is dropped', () => {
  for (const plan of WALKS.take(20)) {
    const all = listSql(plan)
    const at = all.findIndex((sql) => /ADD PRIMARY KEY/.test(sql))
    const table = all[at]?.match(/t\d/)?.[0]
    const next = new RegExp(
      `^UPDATE ${table} SET n = n \\+ 1$|DROP TABLE ${table}|REPLACE TABLE ${table}`,
    )
    expect(all.slice(at).find((sql) => next.test(sql))).toMatch(/^UPDATE/)
  }
})

test('a walk leaves every outcome to the reference', () => {
  const statements = WALKS.take(10).flatMap(statementsOf)
  const own = statements.filter(({ sql }) => !/^(?:ATTACH|USE) /.test(sql))
  expect(own.filter((one) => one.expect !== undefined)).toEqual([])
})

test("in the server's own database, a walk scans deleted rows only if the database is disposable", () => {
  expect(WALKS.filter(isInOwnDatabase).take(60).filter(scansDeletedRows)).toEqual([])
  expect(WALKS.filter(scansDeletedRows).at(0).features).toContain(SCRATCH_DATABASE)
  const plan = DISPOSABLE.filter(isInOwnDatabase).filter(scansDeletedRows).at(0)
  expect(plan.features).toContain(DISPOSABLE_DATABASE)
  expect(findExclusiveAccessReason(plan)).toContain('indexes')
})

test('a server without ATTACH gets no scratch database, and every table is read at the end', () => {
  for (const plan of [...listSuiteWalks(POSTGRES), drawWalk(1, POSTGRES)]) {
    expect(plan.features).not.toContain(SCRATCH_DATABASE)
    expect(listSql(plan).at(-1)).toMatch(/^SELECT \* FROM t\d$/)
  }
})

test('a case file keeps a walk', () => {
  for (const plan of DISPOSABLE.take(4)) {
    const read = parseCase(printCase({ header: {}, plan }), 'walk.sql').plan
    expect(listSql(read)).toEqual(listSql(plan))
    expect(read.features).toEqual(plan.features)
  }
})

test('with any seed, the first walks of a run are of every kind', () => {
  const kinds = [0, 1, 2, 3, 4]
    .map((number) => drawWalk(7, EVERYTHING, number))
    .map((plan) => `${isInOwnDatabase(plan)} ${plan.volatileColumns !== undefined}`)
  expect(new Set(kinds).size).toBe(4)
})

test('only DuckDB gets a DECIMAL that a later write may copy and turn into text', () => {
  const converts = (plan: Plan) => listSql(plan).some((sql) => /TYPE DECIMAL/.test(sql))
  expect(WALKS.filter(converts).at(0)).toBeDefined()
  expect(new Sample((seed) => drawWalk(seed, POSTGRES)).take(40).filter(converts)).toEqual([])
})

test('only a DuckDB server gets an upsert as PREPARE', () => {
  const hasOne = (plan: Plan) => listSql(plan).some((sql) => /^PREPARE .*ON CONFLICT/.test(sql))
  expect(WALKS.take(150).some(hasOne)).toBe(true)
  expect(new Sample((seed) => drawWalk(seed, POSTGRES)).take(150).some(hasOne)).toBe(false)
})
