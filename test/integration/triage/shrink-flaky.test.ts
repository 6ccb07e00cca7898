import { expect, test } from 'vitest'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { A_BLOB, BLOB, createShrinker, everyFifth, textsOf } from './shrinker.js'

const { shrunk, sidesWith } = createShrinker(twoDuckDBs('chance', 1))

test.each([0, 3])(
  'a case that hits a flaky bug by chance is not reported as reliable (from result %i)',
  async (first) => {
    const text = `SELECT ${A_BLOB};`.repeat(5)
    const result = await shrunk(text, sidesWith(everyFifth(BLOB, first)), { confirm: 3 })
    const { seen = 0, of = 1 } = result?.runs ?? {}
    const count = textsOf(result).filter((sql) => sql.includes('::BLOB')).length
    expect(count).toBeGreaterThanOrEqual(3)
    expect(seen / of).toBe(count / 5)
  },
)
