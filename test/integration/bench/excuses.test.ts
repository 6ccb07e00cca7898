import { expect, test } from 'vitest'
import { EXCUSES } from '../../../bench/sensitivity/excuses.js'
import { blocksPass, GAP_REASONS } from '../../../src/core/gap.js'
import { useMisbehavingServer } from './misbehaving.js'

test('every reason for a gap has a case with a sabotage beside it', () => {
  expect(GAP_REASONS.filter((reason) => !EXCUSES[reason]?.[0].outside.length)).toEqual([])
})

const ALL = GAP_REASONS.flatMap((reason) =>
  EXCUSES[reason].map((one) => [reason, one.name, one] as const),
)

test.each(ALL)('%s: %s excuses nothing else', async (reason, _, one) => {
  const server = await useMisbehavingServer(one)
  const isStreamable = !one.extension && !one.flags && !one.text.startsWith('-- goldeneye case')
  const honest = blocksPass({ reason }) || one.isInconclusive ? 3 : 0
  await server.replay(honest)
  expect(server.listGaps().map((gap) => gap.reason)).toContain(reason)
  if (isStreamable) await server.stream(honest)
  for (const sabotage of one.outside) {
    await server.replay(1, sabotage)
    if (isStreamable) await server.stream(1, sabotage)
  }
})
