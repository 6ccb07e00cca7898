import { describe, expect, test } from 'vitest'
import type { ExecutionState } from '../../../../src/execute/execute.js'
import { watchLongCases } from '../../../../src/runner/long-cases.js'

function told() {
  const texts: string[] = []
  return { texts, watches: watchLongCases((text) => texts.push(text)) }
}

function momentAfter(count: number): ExecutionState {
  return { records: Array.from({ length: count }) } as unknown as ExecutionState
}

describe('progress of long cases', () => {
  test('is shown only from 500 statements on', async () => {
    const { texts, watches } = told()
    const lookOn = watches?.reference.before
    await lookOn?.(momentAfter(499))
    expect(texts).toEqual([])
    await lookOn?.(momentAfter(1234))
    expect(texts).toEqual(['reference: 1,234 statements'])
  })

  test('sums the statements of all clients, and resets for the next case', () => {
    const { texts, watches } = told()
    const { sends, ended } = watches?.subject ?? {}
    for (let n = 0; n < 501; n += 1) sends?.()
    ended?.()
    sends?.()
    expect(texts.at(-1)).toBe('subject: 501 concurrent statements')
    expect(texts).toHaveLength(2)
  })
})
