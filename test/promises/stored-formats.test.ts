import { cpSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../src/cases/case-file.js'
import { loadCase } from '../../src/cases/import/load.js'
import { readContract } from '../../src/commands/probe/contract/contract-file.js'
import { compareGates } from '../../src/report/gate/compare.js'
import { readGate } from '../../src/report/gate/record.js'
import { readGuidance } from '../../src/runner/guidance/guidance-file.js'
import { expectExit, lab } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { expectLogReadWhole, storedCopy, storedPath, storedText } from './stored.js'

const path = (name: string): string => storedPath(`ba236bae/${name}`)
const text = (name: string): string => storedText(`ba236bae/${name}`)

test.each([
  ['guidance.json', readGuidance],
  ['contract.json', readContract],
  ['gate/gate.json', readGate],
])('reads every field of %s', (name, read) => {
  expect(read(path(name))).toMatchObject(JSON.parse(text(name)))
})

test('a trace becomes the same plan', async () => {
  expect((await loadCase(path('trace.jsonl'))).case.plan).toMatchObject(
    JSON.parse(text('trace.json')),
  )
})

test.each(['shards/1', 'shards/2', 'faults/killed'])('reads every event of %s', (run) => {
  expectLogReadWhole(`ba236bae/${run}/events.ndjson`)
})

test('merges stored shards', async () => {
  const shards = ['1', '2'].map((part) => storedCopy(`ba236bae/shards/${part}`))
  expect(await expectExit(newPlace(), ['report', 'merge', ...shards], 0)).toContain(
    '2 cases, 101 statements',
  )
})

test('a flaky case keeps its number of runs', () => {
  expect(parseCase(text('repeat.case.sql'), 'case').header.repeat).toBe(149)
})

test.each(['repeat.case.sql', ...readdirSync(path('known')).map((name) => `known/${name}`)])(
  '%s is printed as it was read',
  (name) => {
    expect(printCase(parseCase(text(name), name))).toBe(text(name))
  },
)

/** Reduction must not end early on a slow machine. */
const LONG_BUDGET = ['--reduce-budget', '10m']

test.each([
  [
    'after=',
    'update-applied-twice',
    'value-select-integer',
    'UPDATE u SET n = n + 3;\nSELECT sum(n) FROM u;',
  ],
  [
    'cause=',
    'describe-executes',
    'a-prepared-statement-is-executed-twice',
    '-- @delivery extended\nDELETE FROM u RETURNING n;',
  ],
])('a known difference with %s covers other statements', async (_, mutant, name, sql) => {
  const place = newPlace()
  writeFileSync(
    join(place.folder, 'a.sql'),
    `CREATE TABLE u (n INTEGER);\nINSERT INTO u VALUES (5);\n${sql}`,
  )
  const replay = ['replay', 'a.sql', ...lab(mutant), '--known', path('known'), ...LONG_BUDGET]
  expect(await expectExit(place, replay, 0)).toContain(name)
})

test('an unchanged server has no regression since a stored gate', async () => {
  const place = newPlace()
  cpSync(path('gate'), place.folder, { recursive: true })
  await expectExit(
    place,
    ['gate', '--config', 'gate.config.json', ...lab('update-applied-twice')],
    1,
    { GOLDENEYE_REDUCE_BUDGET: '10m' },
  )
  const current = readGate(join(place.folder, 'reports/gate.json'))
  expect(compareGates(readGate(path('gate/gate.json')), current).worse).toEqual([])
})
