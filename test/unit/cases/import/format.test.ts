import { expect, test } from 'vitest'
import { findReaderByContent } from '../../../../src/cases/import/format.js'

const TIME = '2026-03-04 05:06:07.089 UTC'

test.each([
  [
    `${TIME} [100] me@shop LOG:  statement: SELECT 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11;`,
    'stderr-log',
  ],
  [`${TIME} [100] LOG:  statement: SELECT 1; SELECT 2`, 'stderr-log'],
  [
    `${TIME},me,shop,7,[local],6b.1,1,idle,${TIME},3/1,0,LOG,00000,"statement: SELECT 1",,,`,
    'csvlog',
  ],
  [
    `"2026-03-04 05:06:07.089 +02";me;shop;7;;6b.1;1;idle;;;0;LOG;0;"statement: SELECT 1"`,
    'csvlog',
  ],
  ['{"timestamp":"x","error_severity":"LOG"}', 'jsonlog'],
  ['{"kind":"sql","session":"a","sql":"SELECT 1"}', 'trace'],
  ['SELECT 1, 2;', 'sql'],
  ['statement ok\nSELECT 1', 'test'],
])('detects the format from the content: %s', (text, format) => {
  expect(findReaderByContent(text)?.format).toBe(format)
})
