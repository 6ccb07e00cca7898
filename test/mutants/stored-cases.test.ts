import { readdirSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { MUTANTS } from '../../src/mutants/mutants.js'
import { CASES_FOLDER, readStoredCase } from './stored-case.js'
import { expectCaseFails, expectCasePasses } from './stored-case-checks.js'

// The mutants that one shared node can show. stored-cases-own-subject.test.ts has the others.

const files = readdirSync(CASES_FOLDER)
const SHARED = MUTANTS.filter(
  ({ name }) => files.includes(`${name}.sql`) && readStoredCase(name).subject === undefined,
)

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

test('each mutant has one stored case', () => {
  expect(files.toSorted()).toEqual(MUTANTS.map(({ name }) => `${name}.sql`).sort())
})

test.each(SHARED)('$name: $summary', async ({ name }) => {
  const stored = readStoredCase(name)
  await expectCasePasses(stored, await mutants.with(undefined))
  await expectCaseFails(stored, await mutants.with(name))
})
