import { expect, test } from 'vitest'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { computeRequiredAttempts, isOftenEnough } from '../../../src/triage/confirm/confirm.js'
import { type Lie, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { A_BLOB, BLOB, createShrinker, everyFifth, textsOf } from './shrinker.js'

const { shrunk, sidesWith } = createShrinker(twoDuckDBs('shrink', 1))

const DATE = wrongCells('DATE', (cell) => `1${cell}`)

const A_DATE = "'2020-01-01'::DATE"

test.each([
  [A_BLOB, A_DATE, 'BLOB'],
  [A_DATE, A_BLOB, 'DATE'],
  // In one row, the first column is what the finding is about.
  [`${A_DATE}, ${A_BLOB}`, A_BLOB, 'DATE'],
])('a case with two bugs (%s, then %s) stays with the first', async (first, second, kept) => {
  const text = `SELECT 1; SELECT ${first}; SELECT ${second};`
  const result = await shrunk(text, sidesWith(together(BLOB, DATE)))
  expect(textsOf(result)).toHaveLength(1)
  expect(textsOf(result)[0]).toMatch(new RegExp(`^SELECT '[^']*'::${kept}$`))
  expect(result?.reduction.minimal).toBe(true)
})

const LOST: Lie = (sql, outcome) =>
  outcome.kind === 'rows' && sql.includes('lost')
    ? { ...outcome, rows: outcome.rows.slice(1) }
    : undefined
const TWICE: Lie = (sql, outcome) =>
  outcome.kind === 'rows' && sql.includes('twice')
    ? { ...outcome, rows: [...outcome.rows, ...outcome.rows] }
    : undefined
const FAILS: Lie = (sql, outcome) =>
  outcome.kind === 'rows' && sql.includes('range')
    ? { kind: 'error', errorClass: 'io', message: `IO Error: ${sql.length} bytes of "x"` }
    : undefined
const BREAKS: Lie = (sql, outcome) =>
  outcome.kind === 'rows' && sql.includes('repeat')
    ? { kind: 'error', errorClass: 'internal', message: 'INTERNAL Error: no' }
    : undefined

test.each([
  ['rows that are lost, and rows that come twice', "SELECT 'lost'", "SELECT 'twice'"],
  ['errors of two classes', 'SELECT * FROM range(2)', "SELECT repeat('x', 2)"],
])('%s are two findings', async (_, first, second) => {
  const lies = sidesWith(together(LOST, TWICE, FAILS, BREAKS))
  const result = await shrunk(`SELECT 1;\n${first};\n${second};`, lies)
  expect(textsOf(result)).toHaveLength(1)
  const word = /lost|twice|range|repeat/.exec(first)?.[0] ?? ''
  expect(textsOf(result)[0]).toContain(word)
})

const WITH_TABLE = `
CREATE TABLE noise (i INT);
CREATE TABLE t (b BLOB);
INSERT INTO t VALUES ('a'::BLOB);
SELECT b FROM t;
`

test('workers do not change the result, the reference filters invalid candidates, and required steps are reported', {
  tags: 'slow',
}, async () => {
  const ofTable: Lie = (sql, outcome) => (sql.includes('FROM t') ? BLOB(sql, outcome) : undefined)
  const sides = sidesWith(ofTable)
  const grammar = await duckdbGrammar()
  const alone = await shrunk(WITH_TABLE, sides, { grammar })
  const { mattered = [] } = alone?.reduction ?? {}
  const without = (word: string) =>
    mattered.find(({ what }) => what.startsWith(`without ${word}`))?.instead
  expect(without('CREATE TABLE')).toMatch(/^the reference rejects INSERT: Catalog Error/)
  expect(without('INSERT')).toBe('this mismatch does not occur')
  expect(alone?.tiers.reference).toBeGreaterThan(0)
  expect(alone?.tiers.subject).toBeGreaterThan(0)
  const atOnce = await shrunk(WITH_TABLE, sides, { grammar, lanes: [sides, sides, sides] })
  expect(textsOf(atOnce)).toEqual(textsOf(alone))
  expect(atOnce?.reduction.executions).toBe(alone?.reduction.executions)
})

test('a mismatch within the subject is reduced without a reference', async () => {
  const text = `
CREATE TABLE t (i INT);
-- @same q1
SELECT 1, 'x';
-- @same q1
-- @delivery extended
SELECT 1, 'x';
SELECT 2;
`
  let sent = 0
  const otherwise: Lie = (sql, outcome) => {
    if (!sql.includes("'x'") || outcome.kind !== 'rows') return undefined
    sent += 1
    return sent % 2 === 0 ? { ...outcome, rows: [['1', 'y']] } : undefined
  }
  const result = await shrunk(text, sidesWith(otherwise, absentTarget))
  expect(result?.tiers.reference).toBe(0)
  expect(textsOf(result)).toHaveLength(2)
  expect(textsOf(result)[0]).toContain("'x'")
  expect(textsOf(result)[1]).toBe(textsOf(result)[0])
})

test('candidates are rerun sequentially if a result reproduces only when they run concurrently', {
  tags: 'slow',
}, async () => {
  const onlyWhole: Lie = (sql, outcome) => (sql.includes('1, ') ? BLOB(sql, outcome) : undefined)
  const disturbed = sidesWith(BLOB)
  const result = await shrunk(`SELECT 1, ${A_BLOB}; SELECT 1`, sidesWith(onlyWhole), {
    lanes: [disturbed, disturbed],
  })
  expect(textsOf(result)).toEqual([`SELECT 1, ${A_BLOB}`])
  expect(result?.runs.seen).toBe(result?.runs.of)
})

/** Applies the bug in `ofTen` of ten runs, in a deterministic pseudorandom order. */
function nowAndThen(lie: Lie, ofTen: number): Lie {
  let runs = 0
  return (sql, outcome) => {
    if (!/SELECT/.test(sql)) return undefined
    runs = (runs * 7 + 3) % 1009
    return runs % 10 < ofTen ? lie(sql, outcome) : undefined
  }
}

test('a flaky mismatch reduces to the same case, and its reproduction rate is reported', {
  tags: 'slow',
}, async () => {
  const text = `SELECT 1; SELECT ${A_BLOB};`
  const result = await shrunk(text, sidesWith(nowAndThen(BLOB, 5)), { confirm: 4 })
  expect(textsOf(result)).toEqual([`SELECT ${A_BLOB}`])
  expect(result?.runs.of).toBe(20)
  expect(result?.runs.seen).toBeGreaterThan(0)
  expect(result?.runs.seen).toBeLessThan(20)
})

test('a case that cannot be reduced is rerun, and is minimal even if it is flaky', async () => {
  let answers = 0
  // The first five runs find and confirm it.
  const atFirst: Lie = (sql, outcome) => {
    const wrong = sql === `SELECT ${A_BLOB}` ? BLOB(sql, outcome) : undefined
    answers += Number(wrong !== undefined)
    return answers <= 5 || answers % 3 !== 0 ? wrong : undefined
  }
  const result = await shrunk(`SELECT ${A_BLOB};`, sidesWith(atFirst), { confirm: 3 })
  expect(result?.runs).toMatchObject({ seen: expect.toBeOneOf([13, 14]), of: 20 })
  expect(result?.reduction.minimal).toBe(true)
})

test('a case that stops reproducing is not reported as minimal', { tags: 'slow' }, async () => {
  let answers = 0
  // Two runs find it, one of three confirms it, and one of the next twenty.
  const atFirst: Lie = (sql, outcome) => {
    const wrong = sql.includes(A_BLOB) ? BLOB(sql, outcome) : undefined
    answers += Number(wrong !== undefined)
    return [1, 2, 3, 10].includes(answers) ? wrong : undefined
  }
  const result = await shrunk(`SELECT 1; SELECT ${A_BLOB};`, sidesWith(atFirst), { confirm: 3 })
  expect(result?.runs.seen).toBe(0)
  expect(result?.reduction).toMatchObject({ minimal: false, mattered: [] })
})

test('a small case that rarely reproduces is kept if no time is left to find a better one', async () => {
  let isLate = false
  const sides = sidesWith(everyFifth(BLOB, 0))
  const result = await shrunk(`SELECT ${A_BLOB};`.repeat(5), sides, {
    confirm: 3,
    shouldStop: () => isLate,
    onProgress: ({ case: { plan } }) => {
      isLate ||= plan.steps.length < 5
    },
  })
  expect(textsOf(result).length).toBeLessThan(5)
  expect(result?.runs.seen).toBeLessThan(result?.runs.of ?? 0)
  expect(result?.reduction.minimal).toBe(false)
})

test.each([
  [{ seen: 20, of: 20 }, 1],
  [{ seen: 18, of: 20 }, 2],
  [{ seen: 10, of: 20 }, 5],
  [{ seen: 6, of: 20 }, 9],
  [{ seen: 0, of: 20 }, 1],
])('%o is tried %i times', (seen, attempts) => {
  expect(computeRequiredAttempts(seen)).toBe(attempts)
})

test.each([
  [10, 20, true],
  [9, 20, false],
  [4, 8, true],
  [3, 8, false],
  [2, 2, true],
])('%i of 20 is often enough after %i of 20: %s', (now, before, expected) => {
  expect(isOftenEnough({ seen: now, of: 20 }, { seen: before, of: 20 })).toBe(expected)
})
