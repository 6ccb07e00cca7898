import { expect, test } from 'vitest'
import { tableModel } from '../../../oracles/table-model/table-model.js'
import type { Prediction } from '../../../src/core/prediction.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import {
  checkOnGrowingSample,
  EVERYTHING,
  POSTGRES,
  sampleOf,
} from '../../unit/workloads/samples.js'

const duckdbs = twoDuckDBs('predictions')

const CASES = 12
const SHARE_MIN = 0.9
/** The model also finds the bugs of DuckDB itself, which one of this many generated cases may hit. */
const CASES_PER_UPSTREAM_BUG = 48

test.each([
  ['a server with every capability', EVERYTHING],
  ['PostgreSQL', POSTGRES],
])('the model correctly predicts over nine in ten writes of typed-mutations: %s', (_, context) => {
  const sides = { reference: absentTarget, subject: duckdbs.honest, profile: duckdb }
  const writes: Prediction[] = []
  const mismatches: unknown[] = []
  let index = 0
  return checkOnGrowingSample(CASES, async (count) => {
    for (; index < count; index += 1) {
      const plan = sampleOf(typedMutations, context).at(index)
      const trial = await tryPlan(plan, sides, [tableModel], duckdbs.settings)
      const mismatch = findFirstMismatch(trial)?.mismatch
      if (mismatch) mismatches.push({ index, mismatch })
      const predictions = trial.evidence.subject.predictions?.get('table-model') ?? []
      writes.push(...predictions.filter(({ isWrite }) => isWrite))
    }
    expect(mismatches.slice(Math.floor(count / CASES_PER_UPSTREAM_BUG))).toEqual([])
    const predicted = writes.filter(({ kind }) => kind === 'predicted')
    const reasons = writes.flatMap((one) => (one.kind === 'unpredicted' ? [one.because] : []))
    expect(predicted.length / writes.length, reasons.join('\n')).toBeGreaterThan(SHARE_MIN)
  })
})
