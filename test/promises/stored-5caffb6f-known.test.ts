import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { MISMATCH_KINDS } from '../../src/core/verdict.js'
import { loadKnown } from '../../src/triage/excuse/known/load.js'
import { expectExit, lab } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { storedPath, storedText } from './stored.js'

const path = (name: string): string => storedPath(`5caffb6f/known/${name}`)
const FOLDERS = readdirSync(path(''))

test('there is a known difference of each kind', async () => {
  const known = (await Promise.all(FOLDERS.map((name) => loadKnown(path(name))))).flat()
  const kinds = new Set(known.flatMap((one) => one.known.match.kinds))
  expect(kinds).toEqual(new Set(MISMATCH_KINDS))
})

test.each(FOLDERS)('the entries of %s are printed as they were read', (folder) => {
  for (const name of readdirSync(path(folder))) {
    const text = storedText(`5caffb6f/known/${folder}/${name}`)
    expect(printCase(parseCase(text, name))).toBe(text)
  }
})

/** The mutants whose cases need only one client of one node, and are otherwise conclusive. */
const SEQUENTIAL = [
  'aborted-commit-says-commit',
  'answer-cut-at-1024-rows',
  'bc-year-off',
  'check-not-held',
  'conflict-nothing-fails',
  'describe-executes',
  'failed-commit-keeps-rows',
  'names-in-small-letters',
  'nulls-order-swapped',
  'numeric-weight-wrong',
  'one-sqlstate',
  'random-as-constant',
  'returning-not-counted',
  'status-always-idle',
  'sum-as-double',
  'timestamp-with-t',
  'update-applied-twice',
]

test.each(SEQUENTIAL)('the entries of %s still cover their cases', async (mutant) => {
  const names = readdirSync(path(mutant))
  const files = names.map((name) => `${path(mutant)}/${name}`)
  const options = [...lab(mutant), '--known', path(mutant), '--reduce-budget', '10m']
  const printed = await expectExit(newPlace(), ['replay', ...files, ...options], 0)
  for (const name of names) expect(printed).toContain(name.replace('.case.sql', ''))
})
