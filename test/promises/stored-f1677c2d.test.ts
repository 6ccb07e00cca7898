import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runReportCommand } from '../../src/cli/handlers/report/report.js'
import { loadConfig } from '../../src/config/config.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { expectLogReadWhole, printedBy, storedCopy, storedPath, storedText } from './stored.js'

const path = (name: string): string => storedPath(`f1677c2d/${name}`)
const text = (name: string): string => storedText(`f1677c2d/${name}`)

test('reads cluster.databases and cluster.conflicts', () => {
  expect(loadConfig(path('everything.config.json'))).toEqual(JSON.parse(text('everything.json')))
})

const RUN = 'runs/2027-01-04T185407Z-run-8516'
const RECORDING = 'runs/2027-01-04T185402Z-check-59dc'

test.each([RUN, RECORDING])('reads every event of %s', (run) => {
  expectLogReadWhole(`f1677c2d/${run}/events.ndjson`)
})

test('regenerates the reports of a run, with its finding and its basics', async () => {
  const run = storedCopy(`f1677c2d/${RUN}`)
  const { code, stdout } = await printedBy(() => runReportCommand(run))
  expect(code).toBe(0)
  expect(stdout).toContain('stores 2 instead of 1')
  expect(stdout).toContain('28 of 362 combinations tested, 5 of them failed')
  const read = (name: string) => readFileSync(join(run, name), 'utf8')
  for (const name of ['index.html', 'junit.xml', 'summary.md', 'report.json'])
    expect(read(name)).toContain('GE-a0992e7f')
  const reduced = 'findings/GE-a0992e7f/case.sql'
  expect(read(reduced)).toBe(text(`${RUN}/${reduced}`))
})

test('a suite in format 4 passes, and fails for a new bug beside the old ones', async () => {
  const place = newPlace()
  const check = ['check', '--expected', path('suite'), '--reduce-budget', '0', '--subject']
  const subject = 'lab:nodes=1,mutant=nan-as-null+empty-text-as-null'
  expect(await expectExit(place, [...check, subject, '--strict'], 0)).toContain(
    '2 failed as expected',
  )
  const file = 'corpus/corpus-values-sql-a71f7e'
  expect(await expectExit(place, [...check, `${subject}+plus-inf`, file], 1)).toMatch(
    /Wrong DOUBLE value.*\+Inf/,
  )
})
