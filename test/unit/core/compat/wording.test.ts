import { expect, test } from 'vitest'
import {
  translateChange,
  translateSymptom,
  translateViolation,
} from '../../../../src/core/compat/wording.js'

test.each([
  ['(1) became (2)', 'expected (1), got (2)'],
  ['in column c at character 90, …a became …b', 'in column c at character 90, expected …a, got …b'],
  ['(it became late) became (x)', '(it became late) became (x)'],
  ['expected 1, got 2', 'expected 1, got 2'],
])('the change %s is shown as %s', (stored, shown) => expect(translateChange(stored)).toBe(shown))

test.each([
  ['VARCHAR: end lost', 'VARCHAR: truncated'],
  ['DATE became oid 25', 'expected DATE, got oid 25'],
  ['rows where done was right', 'expected no result set, got rows'],
  ['DATE: rounded', 'DATE: rounded'],
  ['constructor', 'constructor'],
])('the symptom %s is shown as %s', (stored, shown) => expect(translateSymptom(stored)).toBe(shown))

test('a protocol violation names the expected count first', () => {
  expect(translateViolation("a message of type 'C' counts 3 rows where 2 have come")).toBe(
    "a message of type 'C' has the wrong row count: expected 2, got 3",
  )
})
