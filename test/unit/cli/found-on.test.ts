import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { applyOriginalTargets } from '../../../src/commands/shared/inputs/one-case.js'

/** Creates a run with these target flags and returns the path of a finding's case file in it. */
function findingOf(targetFlags: readonly string[]): string {
  const run = mkdtempSync(join(tmpdir(), 'goldeneye-found-'))
  onTestFinished(() => rmSync(run, { recursive: true, force: true }))
  writeFileSync(join(run, 'run.json'), JSON.stringify({ targetFlags }))
  const folder = join(run, 'findings', 'GE-12345678')
  mkdirSync(folder, { recursive: true })
  return join(folder, 'case.sql')
}

test('replays a finding on the targets of its original run', () => {
  const file = findingOf(['--subject', 'lab:mutant=nan-as-null', '--profile', 'lab'])
  const found = { subject: 'lab:mutant=nan-as-null', profile: 'lab' }
  expect(applyOriginalTargets([file], {})).toEqual(found)
  expect(applyOriginalTargets([file], { profile: 'postgres' })).toEqual({
    ...found,
    profile: 'postgres',
  })
  expect(applyOriginalTargets([file], { subject: 'lab' })).toEqual({ subject: 'lab' })
  expect(applyOriginalTargets([file, 'mine.sql'], {})).toEqual(found)
  expect(applyOriginalTargets(['mine.sql'], {})).toEqual({})
})

test('requires an explicit target for findings from different targets', () => {
  const files = [findingOf(['--subject', 'lab']), findingOf(['--subject', 'postgres'])]
  expect(() => applyOriginalTargets(files, {})).toThrow('different targets')
})
