import { expect, test } from 'vitest'
import { quoteShellWord } from '../../../src/core/shell-word.js'

test.each([
  ['reports/case.sql', 'reports/case.sql'],
  ["it's $(text)", "'it'\\''s $(text)'"],
  ['', "''"],
])('quotes %j', (word, quoted) => {
  expect(quoteShellWord(word)).toBe(quoted)
})
