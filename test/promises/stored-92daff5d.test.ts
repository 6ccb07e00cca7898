import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runReportCommand } from '../../src/cli/handlers/report/report.js'
import { loadConfig } from '../../src/config/config.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { expectLogReadWhole, printedBy, storedCopy, storedPath, storedText } from './stored.js'

const path = (name: string): string => storedPath(`92daff5d/${name}`)
const text = (name: string): string => storedText(`92daff5d/${name}`)

test('reads the new settings of cluster, faults and lakeStorage', () => {
  expect(loadConfig(path('everything.config.json'))).toEqual(JSON.parse(text('everything.json')))
})

const RUN = 'runs/2027-01-03T114118Z-run-eb7b'

test('reads every event of a run on a cluster', () => {
  expectLogReadWhole(`92daff5d/${RUN}/events.ndjson`)
})

test('regenerates the reports of that run, with its finding', async () => {
  const run = storedCopy(`92daff5d/${RUN}`)
  const { code, stdout } = await printedBy(() => runReportCommand(run))
  expect(code).toBe(0)
  expect(stdout).toContain('lacks the table other45.main.t')
  const read = (name: string) => readFileSync(join(run, name), 'utf8')
  for (const name of ['index.html', 'junit.xml', 'summary.md', 'report.json'])
    expect(read(name)).toContain('GE-1a7649b6')
  const reduced = 'findings/GE-1a7649b6/case.sql'
  expect(read(reduced)).toBe(text(`${RUN}/${reduced}`))
})

test('a suite in format 3 passes with its faults, and fails for a new bug beside the old ones', async () => {
  const place = newPlace()
  const check = ['check', '--expected', path('suite'), '--reduce-budget', '0', '--subject']
  const subject = 'lab:mutant=nan-as-null+empty-text-as-null'
  const faults = ['--faults', 'kill-follower']
  const output = await expectExit(place, [...check, subject, ...faults, '--strict'], 0)
  expect(output).toContain('2 failed as expected')
  expect(output).toContain('survive "kill": 3 of 3 faults')
  const file = 'corpus/corpus-values-sql-a71f7e'
  expect(await expectExit(place, [...check, `${subject}+plus-inf`, file], 1)).toMatch(
    /Wrong DOUBLE value.*\+Inf/,
  )
})
