import { expect, test } from 'vitest'
import { statement } from '../../../src/core/statement.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { selectOracles } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('varying', 1)

type Replacements = Readonly<Record<string, string>>

/** Returns the oracles that object to a server which replaces these texts in every statement. */
async function judge(script: string, replacements: Replacements, volatileColumns?: string[]) {
  const rewrite = (sql: string): string =>
    Object.entries(replacements).reduce((text, [from, to]) => text.replaceAll(from, to), sql)
  const subject = wrapWithOverrides(two.honest, {
    open: async (...where) => {
      const session = await two.honest.open(...where)
      return wrapWithOverrides(session, {
        announce: () => false,
        send: (one, limits) => session.send({ ...one, sql: rewrite(one.sql) }, limits),
      })
    },
  })
  const steps = script
    .split('; ')
    .map((sql) => ({ kind: 'statement', session: 'a', statement: statement(sql) }) as const)
  const { verdicts } = await tryPlan(
    { sessions: [{ name: 'a', node: 'leader' }], steps, features: [], volatileColumns },
    { reference: two.reference, subject, profile: duckdb },
    selectOracles(['differential', 'state']),
    { ...two.settings, repeatsReference: true },
  )
  const failed = verdicts.filter(({ verdict }) => mismatchesIn(verdict).length > 0)
  return failed.map(({ oracle }) => oracle.name).join()
}

const CORRECT: readonly Replacements[] = [{}, { 'now()': '(now() - INTERVAL 7 MINUTE)' }]
const WRONG: readonly Replacements[] = [
  { 'now()': 'NULL::TIMESTAMPTZ' },
  { 'now()': 'to_timestamp(0)' },
  { 'random()': 'NULL::DOUBLE' },
  { 'random()': 'sqrt(0.5)' },
]
const TABLE = 'CREATE TABLE t (k INTEGER, made TIMESTAMPTZ, r DOUBLE, note VARCHAR)'
const fill = (rows: number, note = "'a'"): string =>
  `${TABLE}; INSERT INTO t SELECT i, now(), random(), ${note} FROM range(${rows}) AS s(i)`

test.each([
  ['a query', 'SELECT i, now() AS made, random() AS r FROM range(3) AS s(i)', 'differential'],
  ['a table', fill(3), 'state'],
  ['a query of a table', `${fill(3)}; SELECT * FROM t ORDER BY k LIMIT 9`, 'differential,state'],
  ['RETURNING', `${fill(3)} RETURNING *`, 'differential,state'],
  ['a table that is emptied', `${fill(3)}; DELETE FROM t; SELECT 1`, 'state'],
  ['a large table', fill(1_500), 'state'],
  ['a table with long rows', fill(3, "repeat('a', 2000)"), 'state'],
])('in %s, only wrong clocks and random values are mismatches', async (_, script, oracles) => {
  for (const declared of script.includes('FROM t ') ? [undefined] : [undefined, ['made', 'r']]) {
    for (const one of CORRECT) expect(await judge(script, one, declared)).toBe('')
    for (const one of WRONG)
      expect(await judge(script, one, declared), JSON.stringify(one)).toBe(oracles)
  }
})

test('a local time may be that of another time zone', async () => {
  const script = 'CREATE TABLE t AS SELECT localtimestamp AS made; SELECT made FROM t'
  expect(await judge(script, { localtimestamp: "timezone('Pacific/Auckland', now())" })).toBe('')
})

test.each([
  ['CASE WHEN random() < 2 THEN now() END', { '< 2': '< 0' }],
  ['now() - INTERVAL (floor(random() / 2) * 9) DAY', { '/ 2': '+ 1' }],
])('what %s leaves to chance is not compared, but another table is', async (value, unlucky) => {
  const script = `CREATE TABLE t AS SELECT ${value} AS x; SELECT * FROM t; SELECT ${value} AS x`
  const other = 'CREATE TABLE other AS SELECT uuid() AS u'
  expect(await judge(`${script}; ${other}`, unlucky)).toBe('')
  expect(await judge(`${script}; ${other}`, { ...unlucky, 'uuid()': 'NULL::UUID' })).toBe('state')
})

test('a column that is NULL at random for no visible reason excuses only itself', async () => {
  // Two runs must not have the same values in other rows, or it is unknown which column varies.
  const coin = 'json_extract_string(json_array(i), CAST(random() AS INTEGER))'
  const script = `CREATE TABLE t AS SELECT i, ${coin} AS x, now() AS made FROM range(99) AS s(i)`
  expect(await judge(script, {})).toBe('')
  expect(await judge(script, { 'now()': 'NULL::TIMESTAMPTZ' })).toBe('state')
})
