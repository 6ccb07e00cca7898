import { expect, test } from 'vitest'
import { memoizeByText } from '../../../src/sql/cached-by-text.js'

test('computes each text once, until it is evicted', () => {
  const read: string[] = []
  const lengthOf = memoizeByText((text) => {
    read.push(text.slice(0, 5))
    return { length: text.length }
  })
  const [first, other, huge] = ['first', 'other'.padEnd(499_998), 'huge '.padEnd(500_001)]
  expect([lengthOf(first), lengthOf(first)]).toEqual([{ length: 5 }, { length: 5 }])
  expect(lengthOf(huge ?? '').length).toBe(500_001)
  expect(lengthOf(huge ?? '').length).toBe(500_001)
  lengthOf(first)
  expect(read).toEqual(['first', 'huge '])
  lengthOf(other ?? '')
  lengthOf(other ?? '')
  lengthOf(first)
  expect(read).toEqual(['first', 'huge ', 'other', 'first'])
})
