import { expect, test } from 'vitest'
import { summarizeLog } from '../../../bench/parts/pgbench.js'

const WARM_UP = '0 1 500000 0 1700000000 500000\n'

test('a pgbench log gives the average and percentiles of the transactions after the warm-up', () => {
  const lines = Array.from(
    { length: 100 },
    (_, index) => `${index % 8} ${index} ${(100 - index) * 1000} 0 1700000002 ${index}\n`,
  )
  expect(summarizeLog(WARM_UP + lines.join(''), 2)).toEqual({
    averageMs: 50.5,
    p95Ms: 95,
    p99Ms: 99,
    perSecond: 50,
  })
})

test.each(['', WARM_UP])('a pgbench log without a measured transaction is an error: %j', (log) => {
  expect(() => summarizeLog(log, 2)).toThrow('no transaction after the warm-up')
})
