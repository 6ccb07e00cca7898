import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Plan } from '../../src/core/plan.js'
import { findFirstMismatch } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { findExtensions } from './extensions.js'
import { listDisagreements, RACES, TRAVELS, tryLakePlan, WRITES_FILES } from './lake-cases.js'
import { openLakeOnLab } from './lake-sides.js'

/** Lab mutants that affect the client, each with a case that detects it. */
const MUTANTS: readonly (readonly [MutantName, Plan])[] = [
  ['no-copy', WRITES_FILES],
  ['copy-in-last-row-lost', WRITES_FILES],
  ['copy-in-binary-null-is-zero', WRITES_FILES],
  ['commit-lost', WRITES_FILES],
  ['commit-rows-twice', WRITES_FILES],
  ['changes-row-lost', WRITES_FILES],
  ['values-update-first-row', WRITES_FILES],
  ['lost-race-answered-ok', RACES],
  ['snapshot-key-not-held', RACES],
  ['number-compared-as-text', TRAVELS],
  ['time-travel-strict', TRAVELS],
]

const extensions = findExtensions()
if ('missing' in extensions)
  process.stderr.write(`SKIPPED: the real DuckLake client on the lab; ${extensions.missing}\n`)

describe.skipIf('missing' in extensions)('the real DuckLake client on the lab', () => {
  let lake: Awaited<ReturnType<typeof openLakeOnLab>>
  beforeAll(async () => {
    lake = await openLakeOnLab('folder' in extensions ? extensions.folder : '')
  })
  afterAll(() => lake?.close())

  const run = async (plan: Plan, ...mutants: MutantName[]) => {
    await lake.lab.mutate(new Set(mutants))
    return tryLakePlan(plan, lake)
  }

  test('a catalog in the lab behaves like a file catalog', async () => {
    for (const plan of [WRITES_FILES, RACES, TRAVELS])
      expect(listDisagreements(await run(plan))).toEqual([])
  })

  test.each(MUTANTS)('%s is found', async (mutant, plan) => {
    expect(findFirstMismatch(await run(plan, mutant))).toBeDefined()
  })
})
