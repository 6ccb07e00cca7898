import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../oracles/differential/differential.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { state } from '../../oracles/state/state.js'
import type { MutantName } from '../../src/faults/mutants.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import type { Target } from '../../src/model/target.js'
import { openLakeTarget } from '../../src/targets/ducklake/open-lake.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'
import { lab as labProfile } from '../../src/targets/profile/lab.js'
import { mismatchOf, tryPlan } from '../../src/trial/trial.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { findExtensions } from './extensions.js'

const ORACLES = [differential, lakeModel, state, catalogInvariants]
const SEED = 1n
/** As in a run, so that these are the cases of `goldeneye run ducklake-client --seed 1`. */
const STEPS_MAX = 80
const CASES = 2
/** Long, because a busy machine must not look like a fault: attaching a new lake can take it half a minute. */
const TIMEOUT_MS = 300_000
/** If a place no longer shows its mutant because the workload has changed, the first cases are tried. */
const CASES_TRIED = 6

/** Faults of the lab that the client meets, each with a case that shows it. */
const PLACES: readonly (readonly [MutantName, number])[] = [
  ['no-copy', 0],
  ['copy-in-last-row-lost', 0],
  ['copy-in-binary-null-is-zero', 0],
  ['commit-lost', 0],
  ['commit-rows-twice', 0],
  ['changes-row-lost', 0],
  ['lost-race-answered-ok', 0],
  ['snapshot-key-not-held', 0],
  ['values-update-first-row', 0],
  ['number-compared-as-text', 0],
  ['time-travel-strict', 0],
]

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
    /** What a case shows on the lab with one mutant, or healthy; undefined where both sides agree. */
    const shown = async (index: number, mutant?: MutantName): Promise<string | undefined> => {
      await lab.mutate(new Set(mutant === undefined ? [] : [mutant]))
      const context = { supports: () => true, maxSteps: STEPS_MAX }
      const plan = planOf(ducklakeClient, context, caseSeed(SEED, ducklakeClient.name, index))
      const tried = await tryPlan(plan, { ...sides, profile: ducklake }, ORACLES, {
        timeoutMs: TIMEOUT_MS,
        nowNs: () => process.hrtime.bigint(),
        nextScope: () => {
          scopeCount += 1
          return { schema: `goldeneye_lake_lab_${scopeCount}` }
        },
      })
      const found = mismatchOf(tried)
      return found && `${found.oracle.name}: ${found.mismatch.summary}`
    }

    test('a catalog in the lab is like one in a file', async () => {
      for (let index = 0; index < CASES; index += 1) expect(await shown(index)).toBeUndefined()
    })

    test.each(PLACES)('%s is found', async (mutant, place) => {
      const others = Array.from({ length: CASES_TRIED }, (_, index) => index)
      for (const index of [place, ...others]) {
        const what = await shown(index, mutant)
        if (what === undefined) continue
        console.log(`${mutant}: case ${index}, ${what.split('\n')[0]}`)
        return
      }
      expect.unreachable(`none of ${CASES_TRIED} cases shows it`)
    })
  })
}
