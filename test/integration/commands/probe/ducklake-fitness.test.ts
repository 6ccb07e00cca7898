import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  formatFitnessReport,
  formatSuitabilityLines,
  probeDuckLakeFitness,
  summarizeFitness,
} from '../../../../src/commands/probe/ducklake/fitness.js'
import { type Lab, startLab } from '../../../../src/lab/lab.js'
import type { MutantName } from '../../../../src/mutants/mutants.js'
import { openPgTarget } from '../../../../src/targets/postgres-protocol/open-pg-target.js'
import type { PgTarget } from '../../../../src/targets/postgres-protocol/pg-target.js'
import { parsePgUrl } from '../../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { lab as profile } from '../../../../src/targets/profile/lab.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-fitness-'))
let lab: Lab
let target: PgTarget

beforeAll(async () => {
  lab = await startLab({ directory, nodes: 1 })
  const url = `postgres://u@127.0.0.1:${lab.endpoints[0]?.port}/lab`
  const containment = { isOwnServer: true, hasFiles: false }
  const endpoints = parsePgUrl(url, { environment: {} })
  target = await openPgTarget({ name: 'lab', endpoints, profile, files: undefined, containment })
})
afterAll(async () => {
  await target.close()
  await lab.close()
  rmSync(directory, { recursive: true, force: true })
})

async function fitnessWith(...mutants: readonly MutantName[]) {
  await lab.mutate(new Set(mutants))
  const scope = { schema: 'goldeneye_fitness' }
  await target.reset(scope)
  const fitness = await probeDuckLakeFitness(target, scope)
  await target.clean(scope)
  if (fitness.kind !== 'asked') throw new Error(fitness.because)
  return fitness
}

test('the lab is suitable without to_regclass, because the extension has a fallback', async () => {
  const { needs } = await fitnessWith()
  expect(needs.find(({ what }) => what === 'to_regclass')).toMatchObject({ state: 'other' })
  expect(needs.find(({ what }) => what.includes('63'))).toMatchObject({ state: 'there' })
  expect(formatSuitabilityLines(needs)).toEqual([
    'suitable for commits: all 11 requirements are met',
    "suitable for 'ducklake:postgres:...': all 15 requirements are met",
  ])
})

test('without COPY, a setting allows reading tables but not updating them', async () => {
  const fitness = await fitnessWith('no-copy')
  const text = formatFitnessReport(fitness, { name: 'lab', version: 'v1' }, false)
  expect(text).toContain('unless  the client runs SET pg_use_text_protocol = true')
  expect(text).toContain('✗ COPY FROM STDIN')
  expect(summarizeFitness(fitness).conclusion).toContain(
    "not suitable for 'ducklake:postgres:...': 2 of 15 requirements are not met",
  )
})
