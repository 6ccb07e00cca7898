import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { KnownDifferences } from '../../../src/findings/accepted/known-differences.js'
import { lookIntoCase } from '../../../src/findings/whole-case.js'
import type { Outcome } from '../../../src/model/outcome.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { PatientTarget } from '../../../src/trial/patient-target.js'
import { tryPlan } from '../../../src/trial/trial.js'
import { type Lie, lyingTarget, together, wrongCells } from '../campaign/lying-target.js'
import { twoDuckDBs } from '../campaign/two-duckdbs.js'
import { FROM, Recorded } from './recorded.js'

const two = twoDuckDBs('hangs')
const SILENT: Outcome = { kind: 'unknown', reason: 'timeout', detail: 'no answer' }

async function findingsOf(text: string, lie: Lie) {
  const still = { nowMs: () => 0, signal: new AbortController().signal }
  const nothing = async () => undefined
  const patience = { ...still, pause: nothing, onAway: nothing, onGone: nothing }
  const subject = new PatientTarget(lyingTarget(two.honest, lie), patience)
  const sides = { reference: two.reference, subject, profile: duckdb }
  const [oracles, known, record] = [[differential], new KnownDifferences([]), new Recorded()]
  const how = { settings: two.settings, confirm: 3, reduceBudgetMs: 0, perturbed: async () => [] }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, oracles, two.settings)
  await lookIntoCase(trial, FROM, { sides, record, options: { ...still, ...how, oracles, known } })
  return record.findings
}

function hangsAt(isMeant: (count: number) => boolean): Lie {
  let count = 0
  return () => (isMeant(++count) ? SILENT : undefined)
}

test('a hang in every other run does not make a wrong value flaky', async () => {
  const lie = together(
    wrongCells('DOUBLE', () => '7'),
    hangsAt((count) => count % 2 === 0),
  )
  expect(await findingsOf('SELECT 1.5::DOUBLE;', lie)).toMatchObject([{ seen: 3, of: 3 }])
})

test.each([
  [1, undefined],
  [3, expect.stringContaining('3 times in this run')],
])('hangs that do not come again count only where there are three: %i', async (hangs, observed) => {
  const found = await findingsOf(
    'SELECT 1;\nSELECT 2;\nSELECT 3;',
    hangsAt((count) => count <= hangs),
  )
  expect(found.map((one) => one.observed)).toEqual([observed])
})
