import { expect, test } from 'vitest'
import { rankUnusual } from '../../../src/values/ordinary.js'
import { EXAMPLES } from '../triage/released-examples.js'

test.each([
  [
    '2024-02-29 12:34:56.000001+00',
    '1883-11-18 12:00:00+00',
    '0044-03-15 01:02:03+00 BC',
    'infinity',
  ],
  ['42', '-1', '9223372036854775807', null],
  ['1.5', '1.7e+308', '-0', 'nan'],
  ['duck', 'é𝄞', '', 'é'.repeat(1000)],
])('%s is more ordinary than the edge values of its type', (...cells) => {
  expect(rankUnusual(cells[0])).toBe(0)
  expect(cells.toReversed().sort((a, b) => rankUnusual(a) - rankUnusual(b))).toEqual(cells)
})

test('the summary and the shown rows begin with the most ordinary wrong value', () => {
  expect(EXAMPLES['values with one symptom'].mismatch).toMatchObject({
    summary: 'expected (2024-01-01), got (NULL)',
    reference: 'd DATE\n2024-01-01\n0044-03-15 BC',
  })
})

test('an ordinary value with a different symptom does not replace the first wrong value', () => {
  expect(EXAMPLES['values with two symptoms'].mismatch.summary).toBe(
    'expected (0044-03-15 BC), got (NULL)',
  )
})
