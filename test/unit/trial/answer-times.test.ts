import { expect, test } from 'vitest'
import { AnswerTimes } from '../../../src/trial/answer-times.js'

/** Each number is the duration of a request in seconds. Requests in brackets get no answer. */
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
