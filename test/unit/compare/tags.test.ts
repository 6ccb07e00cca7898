import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../src/compare/compare-outcomes.js'
import { isSameCommandTag } from '../../../src/compare/tags.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { stripCommandTagCounts } from '../../../src/wire/client/backend-message.js'

test.each<[string | undefined, string | undefined, boolean]>([
  ['INSERT', 'INSERT', true],
  ['insert', 'INSERT', true],
  [undefined, 'INSERT', true],
  ['INSERT', undefined, true],
  ['INSERT', 'UPDATE', false],
  ['SELECT', 'INSERT', false],
  ['CREATE TABLE', 'SELECT', true],
  ['CREATE VIEW', 'CREATE', true],
  ['CREATE VIEW', 'CREATE TABLE', false],
  ['DROP TABLE', 'DROP', true],
  ['BEGIN', 'START TRANSACTION', true],
  ['COMMIT', 'END', true],
  ['COMMIT', 'ROLLBACK', false],
  ['ROLLBACK', 'COMMIT', false],
  ['SHOW', 'SELECT', true],
  ['SET', 'SELECT', false],
])('%s and %s: %s', (left, right, same) => {
  expect(isSameCommandTag(left, right)).toBe(same)
})

test('a different tag is a mismatch, but a different count takes precedence', () => {
  const done = (tag: string, affected: number) => ({ kind: 'done' as const, affected, tag })
  const rules = { comparison: { rows: 'bag' as const, because: '' }, profile: duckdb }
  const kindOf = (left: ReturnType<typeof done>, right: ReturnType<typeof done>) => {
    const verdict = compareOutcomes(left, right, rules)
    return verdict.kind === 'different' ? verdict.difference.mismatch : verdict.kind
  }
  expect(kindOf(done('INSERT', 1), done('INSERT', 1))).toBe('same')
  expect(kindOf(done('INSERT', 1), done('UPDATE', 1))).toBe('tag')
  expect(kindOf(done('INSERT', 1), done('UPDATE', 2))).toBe('affected-rows')
})

test('the tag of an INSERT needs its OID, because libpq reads no count without it', () => {
  expect(isSameCommandTag('INSERT', stripCommandTagCounts('INSERT 0 3'))).toBe(true)
  expect(isSameCommandTag('INSERT', stripCommandTagCounts('INSERT 3'))).toBe(false)
})
