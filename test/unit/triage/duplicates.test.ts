import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { Duplicates, type GroupMember } from '../../../src/triage/duplicates.js'

const KEY = { oracle: 'differential', kind: 'value', skeleton: '', types: [], shows: 'a' } as const

function isGrouped(first: string, second: string, more: Partial<GroupMember> = {}): boolean {
  const member = (id: string, sql: string): GroupMember => {
    return { id, key: KEY, plan: parseCase(`${sql};`, id).plan, isMinimal: true }
  }
  const duplicates = new Duplicates()
  duplicates.add(member('GE-1', first))
  return duplicates.add({ ...member('GE-2', second), ...more }) === 'GE-1'
}

const REVERSE = "SELECT reverse('ab')"
const NESTED = "SELECT upper(reverse('ab'))"

test('a minimal case with all features of another is its probable duplicate', () => {
  expect(isGrouped(REVERSE, NESTED)).toBe(true)
  expect(isGrouped(REVERSE, "SELECT upper('ab')")).toBe(false)
})

test.each<[string, Partial<GroupMember>]>([
  ['is not minimal', { isMinimal: false }],
  ['has a different kind of mismatch', { key: { ...KEY, kind: 'crash' } }],
  ['does not fail the run', { elsewhere: 'also in the baseline' }],
])('a finding that %s stays separate', (_, more) => {
  expect(isGrouped(REVERSE, NESTED, more)).toBe(false)
})

test('a case without distinctive features groups only its own symptom', () => {
  expect(isGrouped('SELECT 1', NESTED)).toBe(true)
  expect(isGrouped('SELECT 1', NESTED, { key: { ...KEY, shows: 'b' } })).toBe(false)
})
