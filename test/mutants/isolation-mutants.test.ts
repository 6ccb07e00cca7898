import { expect, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { isolation } from '../../oracles/isolation/isolation.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { retryUntilDetected } from './shown-by.js'
import { readStoredCase } from './stored-case.js'
import { runStoredCase } from './stored-case-checks.js'

test('two bugs in one history are both reported', async () => {
  const subject = 'lab:nodes=1,mutant=snapshot-per-statement+rollback-ignored'
  const opened = await openBoth(subject, { reference: 'none' })
  onTestFinished(() => opened.close())
  const stored = readStoredCase('snapshot-per-statement')
  const both = await retryUntilDetected(async () => {
    const { verdicts } = await runStoredCase(stored, opened.sides, [isolation])
    const found = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
    const kinds = new Map(found.map(({ code, mismatch }) => [code, mismatch]))
    return kinds.has('aborted-read') && kinds.has('lost-update') ? kinds : undefined
  })
  expect(both?.get('aborted-read')).toBe('stray-commit')
  expect(both?.get('lost-update')).toBe('lost-commit')
})
