import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statementsOf } from '../../../src/core/plan.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { truncateAtMismatch } from '../../../src/triage/reduce/up-to-mismatch.js'
import { lyingTarget, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('prefix', 1)

test.each([
  ['the last statement', `SELECT 1;\nSELECT 'a'::BLOB;`, 2],
  ['a statement in the middle', `SELECT 1;\nSELECT 'a'::BLOB;\nSELECT 2;\nSELECT 3;`, 2],
  ['the first statement', `SELECT 'a'::BLOB;\nSELECT 2;\nSELECT 3;`, 1],
])('a mismatch of %s is confirmed without what follows', async (_, text, length) => {
  const { reference, honest, settings } = duckdbs
  const subject = lyingTarget(
    honest,
    wrongCells('BLOB', () => 'wrong'),
  )
  const sides: Sides = { reference, subject, profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [differential], settings)
  const shown = findFirstMismatch(trial)
  if (!shown) throw new Error('the subject told no lie')
  const short = truncateAtMismatch({ trial, ...shown }, sides)
  expect(statementsOf(short.trial.evidence.plan)).toHaveLength(length)
  expect(short.trial.evidence.subject.records).toHaveLength(length)
  expect(short.mismatch).toEqual(shown.mismatch)
})
