import { expect, test } from 'vitest'
import { wrapWithOverrides } from '../../../src/core/wrap.js'

class Counter {
  #count = 0
  name = 'inner'

  get count(): number {
    return this.#count
  }

  add(): void {
    this.#count += 1
  }
}

test('a wrapper forwards the methods and getters that it does not replace', () => {
  const inner = new Counter()
  const outer = wrapWithOverrides(wrapWithOverrides(inner, { name: 'outer' }), {})
  outer.add()
  inner.add()
  expect([outer.name, outer.count, inner.name]).toEqual(['outer', 2, 'inner'])
})
