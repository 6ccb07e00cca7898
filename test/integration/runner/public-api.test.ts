import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, expect, test } from 'vitest'
import { searchForBugs } from '../../../src/commands/run/run.js'
import { forgetImportedConfigs, prepareConfig } from '../../../src/config/find-config.js'
import { replayCases, runCampaign, UsageError } from '../../../src/index.js'
import { newPlace } from '../../e2e/cli.js'
import { writeFixedWorkloads } from '../../e2e/fixed-workloads.js'

afterEach(forgetImportedConfigs)

/** The options of a campaign whose only workload has one fixed case. */
function search() {
  const place = newPlace()
  writeFixedWorkloads(place, { numbers: 'CREATE TABLE t AS SELECT 1 AS i; SELECT i FROM t;' })
  const config = join(place.folder, 'goldeneye.config.mjs')
  return { config, workloads: ['numbers'], subject: 'duckdb', seed: 1, out: newPlace().folder }
}

function hasFinishedCase(out: string): boolean {
  return readdirSync(out)
    .map((name) => join(out, name, 'events.ndjson'))
    .some((file) => existsSync(file) && readFileSync(file, 'utf8').includes('"case-finished"'))
}

test('a campaign returns its verdict and writes its reports', async () => {
  const result = await runCampaign({ ...search(), cases: 3, workers: 2 })
  expect(result).toMatchObject({ verdict: 'agree', exitCode: 0, findings: [] })
  expect(result.conclusion).toMatch(/^0 findings after 3 cases/)
  expect(existsSync(join(result.folder, 'index.html'))).toBe(true)
})

test('an aborted signal stops a campaign, which still writes its reports', async () => {
  const options = search()
  const stop = new AbortController()
  const timer = setInterval(() => hasFinishedCase(options.out) && stop.abort(), 20)
  const running = runCampaign({ ...options, durationMs: 3_600_000, signal: stop.signal })
  const result = await running.finally(() => clearInterval(timer))
  expect(result).toMatchObject({ verdict: 'interrupted', exitCode: 130 })
  expect(result.conclusion).toContain('stopped by the caller')
  expect(existsSync(join(result.folder, 'run.json'))).toBe(true)
})

test.each([{ cases: 0 }, { cases: 1.5 }, { durationMs: Number.NaN }, { workers: 1_000 }])(
  'an error about %o names the option',
  async (option) => {
    const running = runCampaign({ ...search(), ...option })
    await expect(running).rejects.toThrow(UsageError)
    await expect(running).rejects.toThrow(`the option ${Object.keys(option)[0]} must be`)
  },
)

test.each([
  [{ subjet: 'duckdb' }, 'there is no option "subjet"'],
  [{ logLevel: 'debug' }, 'there is no option "logLevel"'],
  [{ workloads: 'queries' }, 'the option workloads must be an array of strings'],
  [{ signal: new AbortController() }, 'the option signal must be an AbortSignal'],
])('a JavaScript caller that passes %o gets a usage error', async (options, message) => {
  await expect(runCampaign(options as never)).rejects.toThrow(message)
})

test('the faults option restricts the failover scenarios', async () => {
  const options = {
    out: newPlace().folder,
    subject: 'lab:nodes=1',
    workloads: ['failover'],
    cases: 1,
  }
  await expect(runCampaign({ ...options, faults: ['replication-stops'] })).rejects.toThrow(
    'the fault "replication-stops" is not available',
  )
})

test('replayCases rejects a string in place of the list of files', async () => {
  await expect(replayCases('a.sql' as never)).rejects.toThrow('must be an array of strings')
})

test('a resumed run keeps its folder of known differences', async () => {
  const { out, config } = search()
  await prepareConfig(config)
  const known = newPlace().folder
  const stop = new AbortController()
  const timer = setInterval(() => hasFinishedCase(out) && stop.abort(), 20)
  const options = { config, subject: 'duckdb', duration: '1h', out, isSilent: true }
  await searchForBugs({ ...options, known, signal: stop.signal }).finally(() =>
    clearInterval(timer),
  )
  writeFileSync(join(known, 'broken.case.sql'), '-- goldeneye case 1\n-- @sesion b\nSELECT 1;\n')
  await expect(searchForBugs({ resume: true, config, out, isSilent: true })).rejects.toThrow(
    'broken.case.sql',
  )
})

test('a finding whose run.json is damaged is a usage error', async () => {
  const { folder } = newPlace()
  const file = join(folder, 'findings/GE-00000000/case.sql')
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, '-- goldeneye case 1\nSELECT 1;\n')
  writeFileSync(join(folder, 'run.json'), '{')
  await expect(replayCases([file])).rejects.toThrow(/run\.json is damaged/)
})
