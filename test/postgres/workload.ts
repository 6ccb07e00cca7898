import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { differential } from '../../oracles/differential/differential.js'
import { wire } from '../../oracles/wire/wire.js'
import { isCrashOrInternalError } from '../../src/execute/both-sides/reference-crash.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { openDuckDBTarget } from '../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { protocolStates } from '../../workloads/protocol-states/protocol-states.js'
import type { Postgres } from './server.js'

const CASES = 5
const MAX_STEPS = 60

/**
 * Features that may be inconclusive: PostgreSQL rejects a named statement whose table changed, and
 * may finish a query before its cancel arrives.
 */
const OPEN = new Set(['named-after-change', 'cancel-running', 'cancel-in-transaction'])
const UNDECIDED = {
  kind: 'inconclusive',
  because: expect.stringMatching(/0A000: cached plan must not|before its cancel request arrived/),
  stepIndex: expect.any(Number),
}

/** Opens standalone DuckDB and this server for the tests in a `describe`. */
export function openWithDuckDB({ settings }: Postgres): () => Sides {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-workload-'))
  let sides: Sides
  beforeAll(async () => {
    const reference = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
    const endpoints = [settings]
    const common = { name: 'subject', files: undefined }
    const subject = await openPgTarget({ ...common, endpoints, profile: 'postgres' })
    sides = { reference, subject, profile: subject.profile }
  })
  afterAll(async () => {
    await Promise.all([sides.reference.close(), sides.subject.close()])
    rmSync(directory, { recursive: true })
  })
  return () => sides
}

/**
 * Compares PostgreSQL with standalone DuckDB, which the profile adapts to PostgreSQL's transaction
 * semantics. It covers errors, cancels, abandoned portals and half-sent transactions on a server
 * that has no cluster bugs.
 */
export function workload(postgres: Postgres): void {
  const opened = openWithDuckDB(postgres)

  test.each(Array.from({ length: CASES }, (_, seed) => seed))('seed %i', async (seed) => {
    const sides = opened()
    const supports = sides.profile.capabilities.has.bind(sides.profile.capabilities)
    const plan = planOf(protocolStates, { supports, maxSteps: MAX_STEPS }, BigInt(seed))
    const trial = await tryPlan(plan, sides, [wire, differential], settingsOf(seed))
    if (hitsUpstreamBug(trial)) return
    expect(trial.evidence.subject.records).toHaveLength(plan.steps.length)
    for (const { oracle, verdict } of trial.verdicts) {
      const { ignored, ...judgment } = verdict
      const mayBeOpen = oracle === differential && plan.features.some((name) => OPEN.has(name))
      if (!mayBeOpen || judgment.kind === 'agree') expect(judgment).toEqual({ kind: 'agree' })
      else expect(judgment).toEqual(UNDECIDED)
    }
  })
}

/** Any generated case may hit a bug of standalone DuckDB, whose results then prove nothing. */
export function hitsUpstreamBug({ evidence }: Trial): boolean {
  return evidence.reference.records.some(({ outcomes }) => outcomes.some(isCrashOrInternalError))
}

export function settingsOf(seed: number): TrialSettings {
  return {
    timeoutMs: 20_000,
    nowNs: () => process.hrtime.bigint(),
    nextScope: () => ({ schema: `goldeneye_workload_${seed}` }),
  }
}
