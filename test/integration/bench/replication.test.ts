import { expect, test } from 'vitest'
import { BLIND_0_4_MISTAKES } from '../../../bench/replication/blind-0.4/mistakes.js'
import { needsFault } from '../../../bench/replication/mistake.js'
import { verifyMistake } from '../../../bench/replication/verify.js'

test('the set blind-0.4 has twelve mistakes, five of which need a fault', () => {
  expect(BLIND_0_4_MISTAKES).toHaveLength(12)
  expect(BLIND_0_4_MISTAKES.filter(needsFault)).toHaveLength(5)
})

test.each(BLIND_0_4_MISTAKES.map((mistake, index) => ({ number: index + 1, mistake })))(
  'mistake $number of the set blind-0.4 acts on its example, which a healthy cluster passes',
  async ({ mistake }) => {
    await verifyMistake(mistake)
    expect(mistake.countActs?.()).toBeGreaterThan(0)
  },
)
