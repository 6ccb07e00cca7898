import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { tableModel } from '../../../oracles/table-model/table-model.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Prediction } from '../../../src/core/prediction.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('predictions')

const SHARE_MIN = 0.9

// The cases are stored, because the model finds a bug of DuckDB itself in about one generated case of thirty.
test.each(['duckdb', 'postgres'])(
  'the model correctly predicts over nine in ten writes of stored cases in the SQL of %s',
  async (dialect) => {
    const sides = { reference: absentTarget, subject: duckdbs.honest, profile: duckdb }
    const folder = new URL(`model-cases/${dialect}/`, import.meta.url)
    const writes: Prediction[] = []
    for (const name of readdirSync(folder)) {
      const { plan } = parseCase(readFileSync(new URL(name, folder), 'utf8'), name)
      const trial = await tryPlan(plan, sides, [tableModel], duckdbs.settings)
      expect(findFirstMismatch(trial)?.mismatch, name).toBeUndefined()
      const predictions = trial.evidence.subject.predictions?.get('table-model') ?? []
      writes.push(...predictions.filter(({ isWrite }) => isWrite))
    }
    const predicted = writes.filter(({ kind }) => kind === 'predicted')
    const reasons = writes.flatMap((one) => (one.kind === 'unpredicted' ? [one.because] : []))
    expect(predicted.length / writes.length, reasons.join('\n')).toBeGreaterThan(SHARE_MIN)
  },
)
