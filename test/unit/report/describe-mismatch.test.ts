import { expect, test } from 'vitest'
import type { MismatchCode, MismatchFacts } from '../../../src/core/mismatch-code.js'
import { formatSides } from '../../../src/report/headline/change-format.js'
import { describeMismatch } from '../../../src/report/headline/describe-mismatch.js'

const BARE = {
  kind: 'mismatch',
  summary: 'unused',
  reference: '',
  subject: '',
  ignored: [],
} as const

test.each<[string, string, MismatchCode, MismatchFacts]>([
  [
    "Wrong VARCHAR value: expected the string 'NULL', got NULL",
    'value',
    'wrong-value',
    { type: 'VARCHAR', cell: { expected: 'NULL', actual: null } },
  ],
  [
    'Wrong ENUM value: expected it became sad, got an empty string',
    'value',
    'wrong-value',
    { type: "ENUM('it became sad')", cell: { expected: 'it became sad', actual: '' } },
  ],
  [
    'Wrong DATE value: expected infinity, got \\u001b (unparsable)',
    'value',
    'wrong-value',
    { type: 'DATE', cell: { expected: 'infinity', actual: 'not DATE: \u001b' } },
  ],
  [
    'Wrong row count: expected 1 row, got 2,000',
    'row-count',
    'wrong-row-count',
    { expected: '1', actual: '2000' },
  ],
  [
    'Wrong column type: expected DATE, got text',
    'type',
    'wrong-column-type',
    { expected: 'DATE', actual: 'oid 25' },
  ],
  [
    'Wrong command tag: expected BEGIN, got OK',
    'tag',
    'wrong-tag',
    { expected: 'BEGIN', actual: 'OK' },
  ],
  [
    'Wrong error class: expected constraint, got parser; previously SQLSTATE 23505',
    'error-class',
    'wrong-error-class',
    { expected: 'constraint', actual: 'parser', previous: 'SQLSTATE 23505' },
  ],
])('%s', (text, kind, code, facts) => {
  const mismatch = { ...BARE, mismatch: kind, code, facts }
  expect(describeMismatch(mismatch)).toBe(text)
})

test('results that print alike are shown as their differing cells', () => {
  const facts = { cell: { expected: 'NULL', actual: null } }
  const mismatch = { ...BARE, mismatch: 'value', reference: 'NULL', subject: 'NULL', facts }
  expect(formatSides(mismatch)).toEqual(["the string 'NULL'", 'NULL'])
  expect(formatSides({ ...mismatch, subject: 'v' })).toEqual(['NULL', 'v'])
})
