import { expect, test } from 'vitest'
import { robustness } from '../../oracles/robustness/robustness.js'
import { wire } from '../../oracles/wire/wire.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { ALL_VALID, listInvalidTests, planOfTests } from '../protocol-tests.js'
import type { Postgres } from './server.js'
import { openWithDuckDB, settingsOf } from './workload.js'

export function protocolRobustness(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)

  test('every invalid message is rejected at both ends of its range, and the valid tests pass', async () => {
    const plan = planOfTests([...listInvalidTests((min, max) => [min, max]), ...ALL_VALID])
    const settings = { ...settingsOf(0), isTimeoutFixed: true }
    const { verdicts } = await tryPlan(plan, opened(), [robustness, wire], settings)
    const agrees = { kind: 'agree', ignored: [] }
    expect(verdicts.map(({ verdict }) => verdict)).toEqual([agrees, agrees])
  })
}
