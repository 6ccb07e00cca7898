import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { findFirstChanged } from '../../../src/commands/bisect/bisect.js'

test('finds the first differing item in a logarithmic number of checks', () =>
  fc.assert(
    fc.property(fc.integer({ min: 2, max: 60 }), fc.nat(), async (count, random) => {
      const first = 1 + (random % (count - 1))
      const items = Array.from({ length: count }, (_, index) => index)
      let asked = 0
      const found = await findFirstChanged(items, async (item) => {
        asked += 1
        return item >= first
      })
      expect(found).toBe(first)
      expect(asked).toBeLessThanOrEqual(2 + Math.ceil(Math.log2(count)))
    }),
  ))

test('returns undefined if the last item does not differ or there is only one item', async () => {
  expect(await findFirstChanged([1, 2, 3], async () => false)).toBeUndefined()
  expect(await findFirstChanged([1], async () => true)).toBeUndefined()
})
