import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { loadCase } from '../../src/cases/import/load.js'
import { runReduceCommand } from '../../src/cli/handlers/reduce/reduce.js'
import { openJournal } from '../../src/commands/reduce/reduce-journal.js'
import { parseTargetSpec } from '../../src/config/target-spec.js'
import { readBundledDuckDBVersion } from '../../src/targets/duckdb/installed.js'
import { hashCandidatePlan } from '../../src/triage/reduce/plans/search.js'
import { printedBy, storedCopy, storedPath } from './stored.js'

const CASE = storedPath('reductions/interrupted.sql')
const JOURNAL = 'reductions/e987020ba9e5f4b7fd8411b35fe81e30.ndjson'
const SUBJECT = 'duckdb:perturbed=vectors'
/** The DuckDB version that produced the journal's results, and their number. */
const DUCKDB = '1.5.6'
const ANSWERS = 9

test('a stored journal still matches its case and targets', async () => {
  const loaded = await loadCase(CASE)
  const key = {
    tool: '0.1.0',
    case: hashCandidatePlan(loaded.case.plan),
    sides: ['duckdb', SUBJECT].map((text) => parseTargetSpec(text, '--subject')),
    versions: [`v${DUCKDB}`, `v${DUCKDB}`],
  }
  expect(JOURNAL).toContain(key.case)
  const mask = (text: string) => text
  const journal = openJournal(storedCopy(JOURNAL), key, { isOwn: false, mask })
  expect(journal).toMatchObject({ size: ANSWERS, unused: undefined })
})

test('an interrupted reduction resumes from its smallest case', async () => {
  const journal = storedCopy(JOURNAL)
  const flags = { subject: SUBJECT, workers: '1', journal }
  const { code, stdout, stderr } = await printedBy(() => runReduceCommand(CASE, flags))
  expect(code).toBe(1)
  expect(stdout).toContain("SELECT current_setting('debug_verify_vector');\n")
  expect(stdout).not.toContain('CREATE')
  expect(existsSync(journal)).toBe(true)
  // A different DuckDB version may give different results, so the reduction starts over and reports that.
  if (readBundledDuckDBVersion().startsWith(`${DUCKDB}-`)) {
    expect(stderr).toContain(`${ANSWERS} results are cached`)
    // The first progress line has the journal's last case, of 12 steps at first.
    expect(/^\d+ steps?,/m.exec(stderr)?.[0]).toBe('2 steps,')
    expect(stderr).toContain('more reused from the journal')
  } else expect(stderr).toContain('is not used: it belongs to a different case, target or version')
})
