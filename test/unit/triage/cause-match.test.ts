import { expect, test } from 'vitest'
import { printMatch, readMatch } from '../../../src/cases/known-match-line.js'
import { usesOf } from '../../../src/sql/uses.js'
import { parseSymptom } from '../../../src/stored/log-symptoms.js'
import { buildCauseMatch } from '../../../src/triage/excuse/known/cause-match.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import type { DifferenceKey } from '../../../src/triage/key/key.js'
import { hasNeeds } from '../../../src/triage/key/needs.js'
import { accepted } from './accepted.js'

const ARROW = 'an error: Binder Error: Deprecated lambda arrow (->) detected'

/** Builds the key of a difference between two versions of DuckDB. */
function seen(kind: DifferenceKey['kind'], sql: string, change: string): DifferenceKey {
  const about = { oracle: 'differential', skeleton: sql, types: [], shows: 'more rows' }
  return { ...about, symptom: parseSymptom(about), kind, change, uses: usesOf(sql) }
}

test('one known difference covers an error message in every statement, but no other message', () => {
  const match = buildCauseMatch(seen('outcome', 'SELECT list_transform(NULL, x -> 0)', ARROW))
  expect(match && printMatch(match)).toBe(
    `kind=outcome skeleton=any change=${JSON.stringify(ARROW)}`,
  )
  const again = readMatch(match ? printMatch(match) : '')
  expect(again).toEqual(match)
  expect(again && hasNeeds(again, seen('outcome', 'CREATE TABLE t AS SELECT 1', ARROW))).toBe(true)
  expect(again && hasNeeds(again, seen('outcome', 'SELECT 1', 'an error: Other'))).toBe(false)
})

test('a message that an earlier version truncated in the middle of a word is still covered', () => {
  const entry = accepted(
    'kind=outcome skeleton=any change="another error: Binder Error: the colu…"',
  )
  const covered = (change: string) =>
    new KnownDifferences([entry]).find(seen('outcome', 'SELECT 1', change)) !== undefined
  expect(covered('a different error: Binder Error: the…')).toBe(true)
  expect(covered('a different error: Binder Error: a…')).toBe(false)
  expect(covered('a different error: Binder Error: the')).toBe(false)
})

test('one known difference covers the wrong values of an operator, whatever the symptom', () => {
  const match = buildCauseMatch(
    seen('row-count', "SELECT count() FROM t WHERE c ~ ''", 'other rows'),
  )
  expect(match?.uses).toEqual(['~'])
  const covered = (kind: DifferenceKey['kind'], sql: string) =>
    match !== undefined && hasNeeds(match, seen(kind, sql, 'other values'))
  expect(covered('affected-rows', "DELETE FROM t WHERE name ~ 'b'")).toBe(true)
  expect(covered('value', 'SELECT 2 + 2')).toBe(false)
  expect(covered('outcome', "SELECT 'a' ~ 'b'")).toBe(false)
})

test('a known difference cannot cover everything', () => {
  expect(buildCauseMatch(seen('value', 'SELECT DISTINCT i FROM t', 'other values'))).toBeUndefined()
  expect(readMatch('kind=any skeleton=any')).toBeUndefined()
})

test('operators, functions and literals of a statement', () => {
  const sql = "SELECT sum(a) // 2, X'41' FROM (VALUES (1)) AS v(a) WHERE b ~ 'x' AND f(b)"
  expect(usesOf(sql)).toEqual(['//', "X''", 'f', 'sum', '~'])
})
