import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { internalErrors } from '../../../oracles/internal-errors/internal-errors.js'
import { tableModel } from '../../../oracles/table-model/table-model.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { LostConnection } from '../../../src/execute/execute.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { findUpstreamBugs } from '../../../src/triage/excuse/upstream.js'
import { INVALIDATING } from '../../unit/invalidating.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const sides = twoDuckDBs('internal', 1)

const { plan } = parseCase(`${[...INVALIDATING, 'SELECT * FROM t'].join(';\n')};\n`, 'a.sql')

test('an internal error on both sides ends the case, and is reported once', async () => {
  const { reference, honest: subject, settings } = sides
  const lost: LostConnection[] = []
  const watched = { ...settings, onLost: (one: LostConnection) => lost.push(one) }
  const both = { reference, subject, profile: duckdb }
  const { verdicts, evidence } = await tryPlan(plan, both, [differential], watched)
  expect(verdicts[0]?.verdict).toMatchObject({
    kind: 'inconclusive',
    because: 'the case crashes the reference',
  })
  expect(lost).toEqual([])
  const reported = findUpstreamBugs({ evidence, verdicts }, duckdb).map(findFirstMismatch)
  expect(reported).toMatchObject([{ mismatch: { code: 'internal-error', stepIndex: 3 } }])
  const { plan: fine } = parseCase('SELECT 1;\n', 'b.sql')
  const next = await tryPlan(fine, both, [differential], watched)
  expect(next.verdicts[0]?.verdict.kind).toBe('agree')
})

test('without a reference, an internal error is a finding at the failing statement', async () => {
  const { honest: subject, settings } = sides
  const alone = { reference: absentTarget, subject, profile: duckdb }
  const trial = await tryPlan(plan, alone, [internalErrors, tableModel], settings)
  expect(findFirstMismatch(trial)).toMatchObject({
    oracle: internalErrors,
    mismatch: { stepIndex: 3 },
  })
  const { plan: refused } = parseCase('SELECT * FROM missing;\n', 'b.sql')
  const other = await tryPlan(refused, alone, [internalErrors], settings)
  expect(other.verdicts[0]?.verdict.kind).toBe('agree')
})
