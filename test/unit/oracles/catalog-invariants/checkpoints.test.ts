import { describe, expect, test } from 'vitest'
import { findCatalogCheckpoints } from '../../../../oracles/catalog-invariants/catalogs.js'
import {
  buildCatalogChecks,
  pickEvenlySpaced,
} from '../../../../oracles/catalog-invariants/checks.js'
import { parseMetadataStatements } from '../../../../oracles/catalog-invariants/statements.js'
import type { ErrorClass } from '../../../../src/core/error-class.js'
import type { Plan, Step } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'

const M = '"${schema:lake}".'
const SNAPSHOT = `INSERT INTO ${M}ducklake_snapshot VALUES (1)`
const INLINED = `CREATE TABLE IF NOT EXISTS ${M}"ducklake_inlined_data_3_2"(_row BIGINT, _begin BIGINT, _end BIGINT, "x,y" INT)`

function say(sql: string, more: { session?: string; expect?: ErrorClass | 'ok' } = {}): Step {
  const { session = 'a', ...rest } = more
  return { kind: 'statement', session, statement: statement(sql, rest) }
}

function plan(...steps: readonly Step[]): Plan {
  const names = [...new Set(steps.map(({ session }) => session))]
  return { sessions: names.map((name) => ({ name, node: 'any' as const })), steps, features: [] }
}

function places(one: Plan) {
  return findCatalogCheckpoints(one).between.map(({ after, session }) => `${after} ${session}`)
}

describe('the catalog table that a statement writes', () => {
  test.each([
    [`SELECT MAX(snapshot_id) FROM ${M}ducklake_snapshot`, undefined],
    ['INSERT INTO "db"."main".ducklake_tag VALUES (1)', '"db"."main".ducklake_tag'],
    ['INSERT INTO ${schema}."ducklake_tag" VALUES (1)', '${schema}.ducklake_tag'],
    [
      `DELETE FROM ${M}ducklake_view v WHERE NOT EXISTS (FROM ${M}ducklake_snapshot)`,
      `${M}ducklake_view`,
    ],
    [
      `WITH n(t) AS (VALUES (1)) UPDATE ${M}ducklake_column SET end_snapshot = 2 FROM n`,
      `${M}ducklake_column`,
    ],
    [`DROP TABLE IF EXISTS ${M}ducklake_tag`, `${M}ducklake_tag`],
    ['UPDATE ducklake_table SET table_id = ducklake_table.table_id', 'ducklake_table'],
    ["INSERT INTO other VALUES ('x.ducklake_snapshot')", undefined],
  ])('%s', (sql, written) => {
    const [one] = parseMetadataStatements(sql)
    const found = one?.target && `${one.target.prefix}${one.target.table}`
    expect(found).toEqual(written)
  })
})

describe('checkpoints', () => {
  test('are placed after a transaction that wrote, whether or not it committed', () => {
    const one = plan(
      say('BEGIN'),
      say(SNAPSHOT),
      say('SELECT 1', { session: 'b' }),
      say('COMMIT'),
      say('BEGIN'),
      say(SNAPSHOT),
      say('ROLLBACK'),
      say('BEGIN'),
      say('COMMIT'),
    )
    expect(places(one)).toEqual(['3 a', '6 a'])
  })

  test('are placed after a batch, but not after a single statement', () => {
    expect(places(plan(say(SNAPSHOT), say(`${SNAPSHOT};${SNAPSHOT};`)))).toEqual(['1 a'])
  })

  test('a closed connection has no open transaction', () => {
    const one = plan(say('BEGIN'), say(SNAPSHOT), { kind: 'close', session: 'a' }, say('COMMIT'))
    expect(places(one)).toEqual([])
  })

  test('several catalogs are tracked separately by name', () => {
    const other = SNAPSHOT.replace('schema:lake', 'schema:pond')
    const one = plan(say('BEGIN'), say(SNAPSHOT), say(other), say('COMMIT'))
    expect(findCatalogCheckpoints(one).atEnd.map(({ prefix }) => prefix)).toEqual([
      M,
      '"${schema:pond}".',
    ])
    expect(places(one)).toEqual(['3 a', '3 a'])
  })

  test('an inlined table is known once it is committed, and until it is dropped', () => {
    const made = [say('BEGIN'), say(`${SNAPSHOT};${INLINED};`)]
    const names = (...steps: readonly Step[]) =>
      findCatalogCheckpoints(plan(...steps)).atEnd.flatMap(({ inlined }) => inlined)
    expect(names(...made, say('COMMIT'))).toEqual(['ducklake_inlined_data_3_2'])
    expect(names(...made, say('ROLLBACK'))).toEqual([])
    expect(names(...made, say('COMMIT', { expect: 'transaction' }))).toEqual([])
    expect(names(...made, say('SELECT x', { expect: 'constraint' }), say('COMMIT'))).toEqual([])
    expect(names(...made, say('SELECT x', { expect: 'catalog' }), say('COMMIT'))).toHaveLength(1)
    const drop = say(`DROP TABLE ${M}ducklake_inlined_data_3_2; SELECT 1`)
    expect(names(...made, say('COMMIT'), drop)).toEqual([])
  })

  test('a migrated catalog has the tables of specification 1.1', () => {
    const migration = say(`CREATE TABLE ${M}ducklake_view_column_tag(view_id BIGINT)`)
    const seen = (end: string) =>
      findCatalogCheckpoints(plan(say(SNAPSHOT), say('BEGIN'), migration, say(end))).atEnd.map(
        ({ spec }) => spec,
      )
    expect(seen('ROLLBACK')).toEqual(['1.0'])
    expect(seen('COMMIT')).toEqual(['1.1'])
  })

  test.each([
    [`DELETE FROM ${M}ducklake_snapshot WHERE snapshot_id = 1`, true],
    [`DELETE FROM ${M}ducklake_tag USING ${M}ducklake_snapshot`, false],
    [`INSERT INTO ${M}ducklake_snapshot VALUES (2, now()), (3, now())`, false],
    [`INSERT INTO ${M}ducklake_snapshot VALUES (2, now()), (4, now())`, true],
    [
      `INSERT INTO ${M}ducklake_snapshot VALUES ($1); INSERT INTO ${M}ducklake_snapshot VALUES (3)`,
      false,
    ],
    [`COPY ${M}ducklake_snapshot FROM STDIN`, true],
    [`COPY (SELECT 1 FROM ${M}ducklake_snapshot) TO STDOUT`, false],
  ])('after snapshots 0 and 1, whether %s excuses a gap is %s', (sql, expected) => {
    const first = say(`INSERT INTO ${M}ducklake_snapshot VALUES (0)`)
    const { atEnd } = findCatalogCheckpoints(plan(first, say(SNAPSHOT), say(sql)))
    expect(atEnd.map(({ hasExpired }) => hasExpired)).toEqual([expected])
  })

  test('a dump that begins after snapshot 0 gets every check except that for gaps', () => {
    const listChecked = (id: number) => {
      const dump = plan(say(`INSERT INTO ${M}ducklake_snapshot VALUES (${id})`))
      const sql = buildCatalogChecks(dump, 10).map((check) => JSON.stringify(check))
      return new Set(sql.join().match(/(?<=')[A-Z]\d+(?=')/g))
    }
    expect(listChecked(0).difference(listChecked(3))).toEqual(new Set(['S2']))
  })
})

describe('catalog checks', () => {
  test('a plan without a catalog has no checks', () => {
    expect(buildCatalogChecks(plan(say('CREATE TABLE t (a INT)'), say('COMMIT')), 10)).toEqual([])
  })

  test('the final checks run on each node, but only once on the node of the writer', () => {
    const steps = [say(SNAPSHOT), ...'bcd'.split('').map((session) => say('SELECT 1', { session }))]
    const sessions = [...'abcd'].map((name, index) => ({
      name,
      node: index < 2 ? ('leader' as const) : ('follower' as const),
    }))
    const end = buildCatalogChecks({ ...plan(...steps), sessions }, 10)
    expect(end.map(({ session, label, isRepeat }) => [session, label, isRepeat])).toEqual([
      ['a', 'catalog', undefined],
      ['a', 'versions', undefined],
      ['c', 'catalog', true],
      ['c', 'versions', true],
      ['d', 'catalog', true],
      ['d', 'versions', true],
    ])
  })

  test('inlined tables are checked in small groups, each table once', () => {
    const names = Array.from({ length: 30 }, (_, n) => `ducklake_inlined_data_1_${n}`)
    const made = names.map((name) => say(`CREATE TABLE ${M}${name}(r BIGINT, b BIGINT, e BIGINT)`))
    const checks = buildCatalogChecks(plan(say(SNAPSHOT), ...made), 0)
    const inlined = checks.filter(({ label }) => label.startsWith('inlined'))
    const asked = inlined.map(({ statement: { sql } }) => names.filter((one) => asks(sql, one)))
    expect(new Set(inlined.map(({ label }) => label)).size).toBe(inlined.length)
    expect(asked.flat()).toEqual(names)
    expect(Math.max(...asked.map(({ length }) => length))).toBeLessThan(16)
  })

  test('system columns are found by position, whatever the client names them', () => {
    const checks = buildCatalogChecks(
      plan(say('BEGIN'), say(`${SNAPSHOT};${INLINED}`), say('COMMIT')),
      10,
    )
    const texts = checks.filter(({ label }) => label === 'inlined').map((one) => one.statement.sql)
    expect(texts).toHaveLength(2)
    for (const sql of texts) expect(sql).toMatch(/_data_3_2 r\(ge_id, ge_begin, ge_end\)/)
  })

  test('checkpoints are thinned to the limit, and each covers all writes since the previous one', () => {
    const { between } = findCatalogCheckpoints(
      plan(
        ...['tag', 'view', 'column', 'table'].flatMap((table) => [
          say('BEGIN'),
          say(`${SNAPSHOT};INSERT INTO ${M}ducklake_${table} VALUES (1)`),
          say('COMMIT'),
        ]),
      ),
    )
    const asked = (most: number) =>
      pickEvenlySpaced(between, most).map(
        ({ after, written }) => `${after} ${[...written].join(' ')}`,
      )
    expect(asked(2)).toEqual(['5 snapshot tag view', '11 snapshot column table'])
    expect(asked(9)).toHaveLength(4)
    expect(asked(0)).toEqual([])
  })
})

function asks(sql: string, table: string): boolean {
  return sql.includes(`${table} `)
}
