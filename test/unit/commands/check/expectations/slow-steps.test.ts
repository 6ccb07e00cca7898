import { expect, test } from 'vitest'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  describeSlowdown,
  listSlowSteps,
} from '../../../../../src/commands/check/expectations/slow-steps.js'
import type { Evidence, History } from '../../../../../src/core/history.js'
import { absentTarget } from '../../../../../src/targets/absent.js'

const { plan } = parseCase('SELECT 1;\nSELECT 2;\nSELECT 3;', 'a.sql')
const recorded = { name: 'a', id: { workload: 'a', seed: '0', index: 0 }, plan }

function toHistory(times: number[]): History {
  const records = times.map((ms, stepIndex) => ({
    stepIndex,
    session: 'a',
    status: undefined,
    invokedNs: 0n,
    completedNs: BigInt(ms) * 1_000_000n,
    outcomes: [{ kind: 'done' as const, affected: undefined }],
  }))
  return { target: absentTarget.facts, records, state: [] }
}

function toEvidence(reference: number[], subject: number[]): Evidence {
  return { plan, reference: toHistory(reference), subject: toHistory(subject) }
}

test('a step is slow only if the reference was fast', () => {
  expect(listSlowSteps(toEvidence([1, 1, 400], [20, 600, 600]))).toEqual([2])
})

test('warns about a step that was not slow in the recording, even beside one that was', () => {
  const evidence = toEvidence([1, 1, 1], [700, 3000, 5000])
  expect(describeSlowdown({ ...recorded, slowSteps: [2] }, evidence)).toBe(
    'step 3 has become slow: it took 5.0 s, and less than 500 ms when it was recorded: SELECT 3',
  )
  expect(describeSlowdown({ ...recorded, slowSteps: [2, 3] }, evidence)).toBeUndefined()
  expect(describeSlowdown({ ...recorded, isOutdated: true }, evidence)).toBeUndefined()
})
