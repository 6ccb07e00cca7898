import { expect, test } from 'vitest'
import { statement } from '../../../../src/core/statement.js'
import type { Session } from '../../../../src/core/target.js'
import { AnswerTimes } from '../../../../src/execute/both-sides/answer-times.js'

/** Each number is the duration of a request in seconds. Requests in parentheses get no response. */
async function silenceAfter(requests: string): Promise<number | undefined> {
  let nowMs = 0
  const times = new AnswerTimes(() => nowMs)
  for (const word of requests.split(' ')) {
    const request = Promise.resolve().then(() => {
      nowMs += 1000 * Number(word.replaceAll(/\D/g, ''))
    })
    await times.asked(request, () => !word.startsWith('('))
    nowMs += 60_000 // Idle time is no silence.
  }
  return times.longSilenceMs
}

test.each([
  ['1 (9) (3)', 12_000],
  ['1 (5) (3)', undefined],
  ['(30) 1 (3)', undefined],
  ['30', undefined],
])('the long silence after requests of %s seconds is %s', async (requests, ms) => {
  expect(await silenceAfter(requests)).toBe(ms)
})

const BATCH = 'DELETE FROM t;'.repeat(1000)
const SERIES = 'FROM generate_series(1, 65535)'

/** Returns the time limit of each statement. One with `hangs` gets no response, and one with `retried` is rerun after a timeout. */
async function limitsOf(...texts: readonly string[]): Promise<readonly number[]> {
  let nowMs = 0
  const times = new AnswerTimes(() => nowMs)
  const limits: number[] = []
  const session: Session = {
    send: async ({ sql }, { timeoutMs }) => {
      limits.push(timeoutMs)
      nowMs += sql === BATCH || sql === SERIES ? 3000 : 1
      const silent = { kind: 'unknown', reason: 'timeout', detail: '' } as const
      return { outcomes: sql.includes('hangs') ? [silent] : [], status: 'I' }
    },
    cancel: async () => undefined,
    close: async () => undefined,
  }
  for (const text of texts) {
    const sql = text.replace('retried ', '')
    await times.send(session, statement(sql), { timeoutMs: 30_000, isRetried: sql !== text })
  }
  return limits
}

test.each([
  ['batch', BATCH],
  ['series', SERIES],
])(
  'a slow %s raises the limit after a hang only for statements as large as it',
  async (_, slow) => {
    const limits = await limitsOf(slow, 'SELECT hangs', 'SELECT 2', slow)
    expect(limits).toEqual([30_000, 30_000, 2000, 15_000])
  },
)

test('after a hang, a query that will be retried times out early, but its retry does not', async () => {
  const later = ['retried SELECT 2 hangs', 'SELECT 2 hangs', 'retried DELETE FROM t']
  expect(await limitsOf('retried SELECT hangs', ...later)).toEqual([30_000, 400, 2000, 2000])
})
