import { expect, onTestFinished, test } from 'vitest'
import { hasCrashed } from '../../src/execute/both-sides/reference-crash.js'
import type { Trial } from '../../src/execute/both-sides/trial.js'
import { planOfCase } from '../../src/generate/sample.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { findExtensions } from './extensions.js'
import { listDisagreements, tryLakePlan } from './lake-cases.js'
import { openLakeOnLab, openLakeOnPostgres } from './lake-sides.js'

const CASE_COUNT = 3
const CONTEXT = { supports: () => true, maxSteps: 80 }

function listProblems(trial: Trial) {
  const all = listDisagreements(trial)
  const mismatches = all.flatMap(({ oracle, verdict }) =>
    verdict.kind === 'mismatch' ? { oracle, step: verdict.stepIndex, got: verdict.subject } : [],
  )
  // A bug leaves the rest of its case without a verdict.
  return mismatches.length > 0 || trial.evidence.upstreamFrom !== undefined ? mismatches : all
}

test('generated cases pass every oracle with a catalog in PostgreSQL or in the lab', async ({
  skip,
}) => {
  const extensions = findExtensions()
  if ('missing' in extensions) return skip(extensions.missing)
  const lakes = []
  for (const open of [openLakeOnPostgres, openLakeOnLab]) {
    const lake = await open(extensions.folder)
    if ('missing' in lake) return skip(lake.missing)
    onTestFinished(lake.close)
    lakes.push(lake)
  }
  let judged = 0
  for (let index = 0; judged < CASE_COUNT; index += 1) {
    expect(index - judged, 'cases that crash the reference').toBeLessThan(CASE_COUNT)
    const plan = planOfCase(ducklakeClient, CONTEXT, { seed: 1n, index })
    const trials = []
    for (const lake of lakes) trials.push(await tryLakePlan(plan, lake))
    // Such a case is not sent to the subject, so the next one replaces it.
    if (trials.every(({ evidence }) => hasCrashed(evidence.reference))) continue
    judged += 1
    const [onPostgres = [], onLab] = trials.map(listProblems)
    // An internal error of the client with a real PostgreSQL is a bug of DuckLake, as triage would
    // also conclude. The lab may then have that error at the same step, and no other problem.
    const internal = { got: expect.stringMatching(/^error internal: /) }
    expect(onPostgres).toMatchObject(onPostgres.map(() => internal))
    if (onLab?.length) expect(onLab).toEqual(onPostgres)
  }
})
