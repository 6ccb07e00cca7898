import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runReportCommand } from '../../src/cli/handlers/report/report.js'
import { addKnownDifferences } from '../../src/commands/known/known-add.js'
import { requireFindingCaseFile } from '../../src/commands/shared/inputs/case-files.js'
import { applyOriginalTargets } from '../../src/commands/shared/inputs/one-case.js'
import { countKnownUse } from '../../src/report/known.js'
import { readEvents } from '../../src/report/read-events.js'
import { renderRun } from '../../src/report/render.js'
import {
  expectLogReadWhole,
  newFolder,
  printedBy,
  storedCopy,
  storedPath,
  storedText,
} from './stored.js'

const FIRST = '2026-12-21T150815Z-first-d113'
const EVERY_EVENT = '2026-11-22T102407Z-every-event-a1b2'

test.each([FIRST, EVERY_EVENT])('reads every event of %s', (run) => {
  expectLogReadWhole(`runs/${run}/events.ndjson`)
})

test('regenerates the reports of a stored run, with its finding', async () => {
  const run = storedCopy(`runs/${FIRST}`)
  const { code, stdout } = await printedBy(() => runReportCommand(run))
  expect(code).toBe(0)
  expect(stdout).toContain('1 finding')
  const read = (name: string) => readFileSync(join(run, name), 'utf8')
  for (const name of ['index.html', 'junit.xml', 'summary.md', 'report.json'])
    expect(read(name)).toContain('GE-fa5f5fab')
  const smallest = 'findings/GE-fa5f5fab/case.sql'
  expect(read(smallest)).toBe(storedText(`runs/${FIRST}/${smallest}`))
})

test('a run with every event type keeps all its findings and its exit code', () => {
  const run = storedCopy(`runs/${EVERY_EVENT}`)
  const { findings, exitCode, finished } = renderRun(run)
  expect(findings.map(({ id, status }) => [id, status])).toEqual([
    ['GE-00c0ffee', 'flaky'],
    ['GE-7f3a9c21', 'confirmed'],
    ['GE-0badcafe', 'unconfirmed'],
  ])
  expect({ exitCode, finished }).toEqual({ exitCode: 3, finished: true })
  expect(readdirSync(join(run, 'findings'))).toHaveLength(findings.length)
})

test('counts how often a stored run matched a known difference', () => {
  const events = readEvents(storedPath(`runs/${EVERY_EVENT}/events.ndjson`))
  expect([...countKnownUse([events], 10)]).toEqual([
    ['sum-of-decimals', { counted: 1, seen: 1, shows: ['DECIMAL(38,2) became oid 701'] }],
  ])
})

test('looks up a finding by id, with its original target', () => {
  const file = requireFindingCaseFile('GE-fa5f5fab', storedPath('runs'))
  expect(applyOriginalTargets([file], {})).toEqual({ subject: 'lab:mutant=nulls-order-swapped' })
})

test('a finding is accepted as a known difference from the record of its run', async () => {
  const metadata = {
    issue: 'https://example.org/1',
    reason: 'the lab puts NULLs at the other end',
    owner: 'storage',
    expires: '2999-12-31',
  }
  const flags = { ...metadata, out: storedPath('runs'), known: newFolder() }
  const { code, stdout } = await printedBy(() => addKnownDifferences(['GE-fa5f5fab'], flags))
  expect(code).toBe(0)
  const written = readFileSync(stdout.trim(), 'utf8')
  expect(written).toBe(storedText('corpus/known/order-select.case.sql'))
})
