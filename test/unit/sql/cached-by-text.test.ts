import { expect, test } from 'vitest'
import { memoizeByText, TextCache } from '../../../src/sql/cached-by-text.js'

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

test('a cache is limited by the length of its texts, not by their number', () => {
  const cache = new TextCache<number>(10)
  const texts = ['aaaa', 'bbb', 'cc', 'dddd', 'far too long']
  for (const text of texts) cache.add(text, text.length)
  expect(texts.map((text) => cache.get(text))).toEqual([undefined, 3, 2, 4, undefined])
})
