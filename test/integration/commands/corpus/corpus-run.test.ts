import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { formatCheckTotals } from '../../../../src/cli/handlers/corpus/corpus-check.js'
import { type CorpusCaseResult, checkCases } from '../../../../src/commands/corpus/check-cases.js'
import { toCorpusFile } from '../../../../src/commands/corpus/corpus-check.js'
import { loadCorpus } from '../../../../src/commands/corpus/corpus-folder.js'
import { nextScope } from '../../../../src/config/surroundings.js'
import { Ledger } from '../../../../src/execute/both-sides/ledger.js'
import type { Sides } from '../../../../src/execute/both-sides/trial-settings.js'
import type { EventBody } from '../../../../src/report/events.js'
import { ORACLES } from '../../../../src/runner/registry.js'
import { openDuckDBTarget } from '../../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../../src/triage/excuse/known/known-differences.js'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-corpus-run-'))
let sides: Sides

beforeAll(async () => {
  const reference = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
  // A case that reads this setting always produces a mismatch.
  const settings = { threads: '1', nested_loop_join_threshold: '0' }
  const subject = await openDuckDBTarget({ name: 'subject', directory, settings })
  const capabilities = new Set([...duckdb.capabilities].filter((one) => one !== 'portals'))
  sides = { reference, subject, profile: { ...duckdb, capabilities } }
})

afterAll(async () => {
  await Promise.all([sides?.reference.close(), sides?.subject.close()])
  rmSync(directory, { recursive: true, force: true })
})

const DIFFERS = "SELECT current_setting('nested_loop_join_threshold')::VARCHAR AS n;"

const CASES: Readonly<Record<string, string>> = {
  'regressions/agrees.case.sql': 'CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (1);\nFROM t;',
  'regressions/attaches.case.sql': "ATTACH ':memory:' AS ${db:x};\nDETACH ${db:x};",
  'regressions/broken.case.sql': '\n-- @sesion b\nSELECT 1;',
  'regressions/differs.case.sql': `CREATE TABLE t (i INTEGER);\n${DIFFERS}`,
  'regressions/pages.case.sql': 'SELECT 1;\n-- @delivery extended fetch=2\nSELECT 2;',
  'regressions/refused.case.sql':
    '-- @expect ok\nSELECT 1;\n-- @expect ok\nCREATE TABLE t (i NONE);',
  'regressions/secret.case.sql': 'SELECT 1;\nSELECT ${secret:of_nobody};',
  'seeds/agrees-too.case.sql': '-- @expect binder\nSELECT nothing;',
}

function writeCases(cases: Readonly<Record<string, string>> = CASES): string {
  const folder = mkdtempSync(join(directory, 'cases-'))
  for (const [name, text] of Object.entries(cases)) {
    mkdirSync(join(folder, name, '..'), { recursive: true })
    writeFileSync(join(folder, name), `-- goldeneye case 1\n${text}\n`)
  }
  return folder
}

async function check(folder: string, workers: number, timeoutMs = 30_000) {
  const events: EventBody[] = []
  const entries = (await loadCorpus([folder])).cases.map(toCorpusFile)
  const checked: CorpusCaseResult[] = []
  await checkCases(entries, {
    workers,
    onResult: (one) => void checked.push(one),
    known: new KnownDifferences([]),
    record: {
      emit: (event) => void events.push(event),
      within: () => undefined,
      ledger: new Ledger(),
      folder: directory,
    },
    opened: {
      sides,
      lanes: async (count) => Array.from({ length: count }, () => sides),
      perturbed: async () => [],
      disturbances: () => 0,
      secrets: [],
      listMutantClaims: () => [],
      close: async () => undefined,
    },
    investigation: {
      settings: { timeoutMs, nowNs: () => 0n, nextScope },
      oracles: ORACLES,
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
  })
  return { checked, events, count: entries.length }
}

/** Formats each case's result as a line such as `refused.case.sql:5 cannot-run ...`. */
function lines(checked: readonly CorpusCaseResult[]): readonly string[] {
  return checked.map(({ file, kind, line, text }) => {
    const place = `${file.replace(/^.*\//, '')}${line === undefined ? '' : `:${line}`}`
    return `${place} ${kind}${text === undefined || kind === 'differs' ? '' : ` ${text}`}`
  })
}

test('reports a result for each case, with the line and reason if it cannot run', async () => {
  const { checked, count, events } = await check(writeCases(), 1)
  expect(lines(checked)).toEqual([
    'agrees.case.sql agrees',
    'attaches.case.sql agrees',
    expect.stringMatching(
      /^broken\.case\.sql:3 cannot-run @sesion is not a directive: Valid directives are /,
    ),
    'differs.case.sql:3 differs',
    'pages.case.sql:4 left-out a result cannot be fetched in pages',
    expect.stringMatching(
      /^refused\.case\.sql:5 cannot-run expected no error, but both sides returned error parser: .*$/,
    ),
    'secret.case.sql:3 cannot-run the secret of_nobody is not set: export GOLDENEYE_SECRET_OF_NOBODY',
    'agrees-too.case.sql agrees',
  ])
  expect(formatCheckTotals(checked, count)).toBe(
    '1 differ, 3 cannot run, 1 skipped for this server, 3 agree',
  )
  expect(events.filter(({ type }) => type === 'case-not-run')).toHaveLength(4)
  expect(events.filter(({ type }) => type === 'finding-closed')).toHaveLength(1)
})

test('emits the same events in the same order for any number of workers', async () => {
  const folder = writeCases()
  const alone = await check(folder, 1)
  const together = await check(folder, 3)
  expect(together.checked).toEqual(alone.checked)
  const timeless = (events: readonly EventBody[]) =>
    JSON.parse(JSON.stringify(events).replaceAll(/"elapsedMs":[\d.]+/g, '"elapsedMs":0'))
  expect(timeless(together.events)).toEqual(timeless(alone.events))
})

test('times out a case that hangs and reports it', async () => {
  const endless = 'range(100000000) a, range(100000) b WHERE (a.range * b.range) % 7 = 3;'
  const folder = writeCases({ 'slow.case.sql': `SELECT count(*) FROM ${endless}` })
  const { checked } = await check(folder, 1, 100)
  expect(lines(checked)).toEqual([
    expect.stringMatching(
      /^slow\.case\.sql:2 cannot-run the reference did not respond: unknown \(timeout\)/,
    ),
  ])
})
