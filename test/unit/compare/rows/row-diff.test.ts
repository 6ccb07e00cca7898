import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { diffRows } from '../../../../src/compare/rows/row-diff.js'

const rows = fc.array(fc.tuple(fc.constantFrom('1', '2', null), fc.constantFrom('a', null)))

test('reordered rows are equal as a bag, but differ in order', async () => {
  await fc.assert(
    fc.property(rows, (original) => {
      const shuffled = [...original].reverse()
      expect(diffRows(original, shuffled, false)).toEqual({ kind: 'same' })
      const same = JSON.stringify(original) === JSON.stringify(shuffled)
      expect(diffRows(original, shuffled, true).kind).toBe(same ? 'same' : 'order')
    }),
  )
})

test('a removed row is found even if an equal row remains', async () => {
  await fc.assert(
    fc.property(rows, fc.nat(), (original, at) => {
      fc.pre(original.length > 0)
      const index = at % original.length
      const fewer = original.toSpliced(index, 1)
      expect(diffRows(original, fewer, false)).toEqual({
        kind: 'content',
        onlyReference: [original[index]],
        onlySubject: [],
      })
    }),
  )
})

test('NULL is not the text NULL', () => {
  expect(diffRows([[null]], [['NULL']], false).kind).toBe('content')
  expect(diffRows([['a', 'b']], [['a,b']], false).kind).toBe('content')
})
