import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { clip, clipLine, sliceWholeCharacters } from '../../../src/core/clip.js'

describe('clip', () => {
  test.each([
    ['a text that fits', 'Binder Error: no t', 18, 'Binder Error: no t'],
    ['between two words', 'Binder Error: column not found', 23, 'Binder Error: column…'],
    ['right after a word', 'Binder Error: column not found', 21, 'Binder Error: column…'],
    ['in a long word, such as a path', `at /${'x'.repeat(60)}`, 40, `at /${'x'.repeat(35)}…`],
    ['counts characters, not halves of them', '😀😀😀', 3, '😀😀😀'],
    ['leaves no half of a character', '😀😀😀😀', 3, '😀😀…'],
  ])('%s', (_, text, max, expected) => {
    expect(clip(text, max)).toBe(expected)
  })

  test('returns a prefix of the text that never exceeds the limit', () =>
    fc.assert(
      fc.property(
        fc.string({ unit: 'binary', maxLength: 80 }),
        fc.integer({ min: 1, max: 60 }),
        (text, max) => {
          const clipped = clip(text, max)
          expect(Array.from(clipped).length).toBeLessThanOrEqual(max)
          if (clipped === text) return
          expect(clipped.endsWith('…')).toBe(true)
          expect(text.startsWith(clipped.slice(0, -1))).toBe(true)
          expect(clipped).not.toMatch(/\p{Cs}/u)
        },
      ),
    ))
})

test('clipLine collapses whitespace before it truncates', () => {
  expect(clipLine('  SELECT 1,\n\t2\n', 20)).toBe('SELECT 1, 2')
  expect(clipLine('SELECT 1,\n    23 FROM t', 13)).toBe('SELECT 1, 23…')
})

test('slicing never leaves half of a surrogate pair', () => {
  expect(sliceWholeCharacters('a😀b😀c', 2, 5)).toBe('b')
  expect(sliceWholeCharacters('a😀b😀c', 1, 6)).toBe('😀b😀')
})
