import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../oracles/differential/differential.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { state } from '../../oracles/state/state.js'
import type { Plan } from '../../src/core/plan.js'
import type { Target } from '../../src/core/target.js'
import { findFirstMismatch, tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { openLakeTarget } from '../../src/targets/ducklake/open-lake.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'
import { lab as labProfile } from '../../src/targets/profile/lab.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { findExtensions } from './extensions.js'

const ORACLES = [differential, lakeModel, state, catalogInvariants]
const SEED = 1n
/** The same limit as in a run, so that these are the cases of `goldeneye run ducklake-client --seed 1`. */
const STEPS_MAX = 80
/** Generous, because attaching a new lake can take 30 seconds on a busy machine. */
const TIMEOUT_MS = 300_000
/** For each mutant, the shortest generated cases that fit its pattern are tried. */
const CASES_TRIED = 6
const CONTEXT = { supports: () => true, maxSteps: STEPS_MAX }
const PLANS = Array.from({ length: 600 }, (_, index) =>
  planOf(ducklakeClient, CONTEXT, caseSeed(SEED, ducklakeClient.name, index)),
).sort((a, b) => a.steps.length - b.steps.length)

const WRITES_FILE = /INSERT .* FROM generate_series/
const READS_CATALOG = /INSERT .*c1.* FROM generate_series[\s\S]*ducklake_snapshot_changes/
const PASSES_TEN_SNAPSHOTS = /^(?!.*BEGIN)(?:.*?INSERT){10}/s
const RACES = /a BEGIN\na INSERT .*\nb INSERT .*\na COMMIT/

/** Lab mutants that affect the client, each with a pattern for the cases that can detect it. */
const PLACES: readonly (readonly [MutantName, RegExp])[] = [
  ['no-copy', WRITES_FILE],
  ['copy-in-last-row-lost', WRITES_FILE],
  ['copy-in-binary-null-is-zero', WRITES_FILE],
  ['commit-lost', WRITES_FILE],
  ['commit-rows-twice', WRITES_FILE],
  ['changes-row-lost', READS_CATALOG],
  ['lost-race-answered-ok', RACES],
  ['snapshot-key-not-held', RACES],
  ['values-update-first-row', READS_CATALOG],
  ['number-compared-as-text', PASSES_TEN_SNAPSHOTS],
  ['time-travel-strict', /AT \(TIMESTAMP/],
]

function findPlans(pattern: RegExp): readonly Plan[] {
  return PLANS.filter((plan) => pattern.test(printSteps(plan))).slice(0, CASES_TRIED)
}

function printSteps({ steps }: Plan): string {
  return steps
    .map((step) => `${step.session} ${step.kind === 'statement' ? step.statement.sql : ''}`)
    .join('\n')
}

const extensions = findExtensions()

if ('missing' in extensions) {
  process.stderr.write(`SKIPPED: the real DuckLake client on the lab; ${extensions.missing}\n`)
  test.skip(`the real DuckLake client on the lab: ${extensions.missing}`)
} else {
  describe('the real DuckLake client on the lab', () => {
    const directory = mkdtempSync(join(tmpdir(), 'goldeneye-lake-lab-'))
    const targets: Target[] = []
    let lab: Lab
    let sides: { readonly reference: Target; readonly subject: Target }

    beforeAll(async () => {
      lab = await startLab({ directory: join(directory, 'lab'), nodes: 1 })
      const url = `postgres://u@127.0.0.1:${lab.endpoints[0]?.port}/lab`
      const endpoints = parsePgUrl(url, { environment: {} })
      const containment = { isOwnServer: true, hasFiles: false }
      const options = { endpoints, profile: labProfile, files: undefined, containment }
      const opened = <T extends Target>(target: T): T => {
        targets.unshift(target)
        return target
      }
      const target = opened(await openPgTarget({ name: 'endpoint', ...options }))
      const own = { directory, extensionDirectory: extensions.folder }
      const catalog = { kind: 'endpoint', target, endpoints } as const
      sides = {
        reference: opened(await openLakeTarget({ name: 'reference', ...own }, { kind: 'file' })),
        subject: opened(await openLakeTarget({ name: 'subject', ...own }, catalog)),
      }
    })
    afterAll(async () => {
      for (const target of targets) await target.close()
      await lab.close()
      rmSync(directory, { recursive: true, force: true })
    })

    let scopeCount = 0
    /**
     * Runs a case on the lab, with or without a mutant. Returns the mismatch, or undefined if both
     * sides agree.
     */
    const shown = async (plan: Plan, mutant?: MutantName): Promise<string | undefined> => {
      await lab.mutate(new Set(mutant === undefined ? [] : [mutant]))
      const tried = await tryPlan(plan, { ...sides, profile: ducklake }, ORACLES, {
        timeoutMs: TIMEOUT_MS,
        nowNs: () => process.hrtime.bigint(),
        nextScope: () => {
          scopeCount += 1
          return { schema: `goldeneye_lake_lab_${scopeCount}` }
        },
      })
      const found = findFirstMismatch(tried)
      return found && `${found.oracle.name}: ${found.mismatch.summary}`
    }

    test('a catalog in the lab behaves like a file catalog', async () => {
      for (const pattern of [RACES, READS_CATALOG])
        expect(await shown(findPlans(pattern)[0] as Plan)).toBeUndefined()
    })

    test.each(PLACES)('%s is found', async (mutant, pattern) => {
      for (const [index, plan] of findPlans(pattern).entries()) {
        const what = await shown(plan, mutant)
        if (what === undefined) continue
        console.log(`${mutant}: case ${index}, ${what.split('\n')[0]}`)
        return
      }
      expect.unreachable(`none of ${CASES_TRIED} cases shows it`)
    })
  })
}
