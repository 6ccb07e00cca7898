import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { indexReads } from '../../../oracles/integrity/index-reads.js'
import { prunedReads } from '../../../oracles/integrity/pruned-reads.js'
import { reopening } from '../../../oracles/reopening/reopening.js'
import { isSuccess } from '../../../src/core/outcome.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { buildStoredPlan } from '../../../src/generate/combinations/stored-cases.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { buildFileStorage } from '../../../workloads/typed-mutations/stored/files.js'
import { buildPair, FIRST_CHOICE } from '../../harness/fixed-pairs.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('stored', 1)

test('combinations succeed through every storage step, and each oracle judges them', async () => {
  const scripts = [
    'update-key / update-first-null / primary key / autocommit',
    'rename-key / rename-table / quoted names / rollback',
    'add-column / update-all / no key / transaction that creates the table',
  ].map(buildPair)
  const steps = { fill: 'checkpoint', first: 'reopen', second: 'wal-replay' } as const
  const plan = buildStoredPlan('f', scripts, buildFileStorage(steps, [], FIRST_CHOICE))
  const sides = { reference: duckdbs.reference, subject: duckdbs.honest, profile: duckdb }
  const oracles = [differential, reopening, indexReads, prunedReads]
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  const { verdicts, evidence } = await tryPlan(plan, sides, oracles, settings)
  const outcomes = evidence.subject.records.flatMap((one) => one.outcomes)
  expect(outcomes.filter((one) => !isSuccess(one))).toEqual([])
  expect(verdicts.map(({ verdict }) => verdict.kind)).toEqual(oracles.map(() => 'agree'))
})
