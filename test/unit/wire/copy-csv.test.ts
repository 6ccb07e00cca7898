import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCsvCopy } from '../../../src/wire/client/copy-text.js'
import { WireViolation } from '../../../src/wire/client/wire-violation.js'

test('CSV keeps NULL and the empty string apart', () => {
  expect(parseCsvCopy(Buffer.from(',"","a,""b\n"\n'), 3)).toEqual([[null, '', 'a,"b\n']])
  expect(parseCsvCopy(Buffer.from('\n1\n'), 1)).toEqual([[null], ['1']])
})

test.each(['1\t2\n', '1,"2\n', '1,2"\n'])('%j is not a CSV row of two columns', (text) => {
  expect(() => parseCsvCopy(Buffer.from(text), 2)).toThrow(WireViolation)
})

test('any bytes give rows of the announced width, or a violation', async () => {
  const bytes = fc.array(fc.constantFrom(...Buffer.from('a,"\r\n\0'), 0xff))
  await fc.assert(
    fc.property(bytes, (some) => {
      try {
        return parseCsvCopy(Buffer.from(some), 2).every(({ length }) => length === 2)
      } catch (error) {
        return error instanceof WireViolation
      }
    }),
  )
})
