import { expect, test } from 'vitest'
import { quoteForPowerShell } from '../../../src/core/shell-word.js'

test.each([
  ['C:\\reports\\case.sql', 'C:\\reports\\case.sql'],
  ["it's $(text)", "'it''s $(text)'"],
  ['it\u2019s', "'it\u2019\u2019s'"],
  ['@a,b', "'@a,b'"],
])('PowerShell quoting of %s', (word, quoted) => {
  expect(quoteForPowerShell(word)).toBe(quoted)
})
