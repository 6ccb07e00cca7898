import { expect, onTestFinished, test } from 'vitest'
import { planOfCase } from '../../src/generate/sample.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { findExtensions } from './extensions.js'
import { listDisagreements, tryLakePlan } from './lake-cases.js'
import { openLakeOnLab, openLakeOnPostgres } from './lake-sides.js'

const CASE_COUNT = 3
const CONTEXT = { supports: () => true, maxSteps: 80 }

test.for([
  { server: 'PostgreSQL', open: openLakeOnPostgres },
  { server: 'the lab', open: openLakeOnLab },
])('generated cases pass every oracle with a catalog in $server', async ({ open }, { skip }) => {
  const extensions = findExtensions()
  const lake = 'missing' in extensions ? extensions : await open(extensions.folder)
  if ('missing' in lake) return skip(lake.missing)
  onTestFinished(lake.close)
  for (let index = 0; index < CASE_COUNT; index += 1) {
    const trial = await tryLakePlan(planOfCase(ducklakeClient, CONTEXT, { seed: 1n, index }), lake)
    // An upstream bug leaves the rest of its case without a verdict.
    const hasUpstreamBug = trial.evidence.upstreamFrom !== undefined
    expect(
      listDisagreements(trial).filter(
        ({ verdict }) => !hasUpstreamBug || verdict.kind === 'mismatch',
      ),
    ).toEqual([])
  }
})
