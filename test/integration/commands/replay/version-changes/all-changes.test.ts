import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import {
  findAllChanges,
  removeKnownDifferences,
} from '../../../../../src/commands/replay/version-changes/all-changes.js'
import type { Plan } from '../../../../../src/core/plan.js'
import { statement } from '../../../../../src/core/statement.js'
import { tryPlan } from '../../../../../src/execute/both-sides/trial.js'
import { openDuckDBTarget } from '../../../../../src/targets/duckdb/duckdb-target.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import type { KnownCase } from '../../../../../src/triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../../../../src/triage/excuse/known/known-differences.js'
import { accepted } from '../../../../unit/triage/accepted.js'

/** Two DuckDBs that differ only in the integer_division setting. */
async function sides() {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-changes-'))
  const open = (name: string, settings: Readonly<Record<string, string>>) =>
    openDuckDBTarget({ name, directory, settings })
  const [reference, subject] = await Promise.all([
    open('reference', {}),
    open('subject', { integer_division: 'true' }),
  ])
  onTestFinished(async () => {
    await Promise.all([reference.close(), subject.close()])
    rmSync(directory, { recursive: true })
  })
  return { reference, subject, profile: duckdb }
}

async function searchOn(...known: readonly KnownCase[]) {
  let scopes = 0
  const nextScope = () => ({ schema: `goldeneye_changes_${++scopes}` })
  const settings = { timeoutMs: 30_000, nowNs: process.hrtime.bigint, nextScope }
  const about = { oracles: [differential], settings, isOver: () => false }
  return { ...about, sides: await sides(), known: new KnownDifferences(known) }
}

function planOf(...texts: readonly string[]): Plan {
  const steps = texts.map((sql) => ({
    kind: 'statement' as const,
    session: 'a',
    statement: statement(sql),
  }))
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

test('finds changes that an earlier change masks, and lists mere consequences separately', async () => {
  const plan = planOf(
    'CREATE TABLE t AS SELECT 7 AS i',
    'DELETE FROM t WHERE i / 2 = 3', // The other side deletes the row.
    'SELECT i FROM t',
    'SELECT i / 2 FROM t',
    'CREATE TABLE u AS SELECT i FROM t WHERE i / 2 = 3',
    'SELECT count(*) FROM u',
    'SELECT i / 2 IN (SELECT 3) FROM (VALUES (7)) AS v(i)',
  )
  expect(await findAllChanges(plan, await searchOn())).toEqual({
    changed: [
      { stepIndex: 1, what: 'a different affected-row count' },
      { stepIndex: 6, what: 'different values' },
      { stepIndex: 3, what: 'a different type: DOUBLE became INTEGER' },
      { stepIndex: 5, what: 'different values' },
    ],
    following: [2],
  })
})

test('removes all known differences from a case', async () => {
  const deletes = Array.from({ length: 3 }, (_, at) => `DELETE FROM t WHERE i / 2 = ${at}`)
  const plan = planOf('CREATE TABLE t AS SELECT 2 * i + 1 AS i FROM range(3) AS r(i)', ...deletes)
  const search = await searchOn(accepted('kind=affected-rows skeleton=any uses="/"'))
  const first = await tryPlan(plan, search.sides, search.oracles, search.settings)
  const behind = await removeKnownDifferences(first, search)
  expect(behind.seen).toHaveLength(1)
  const last = await tryPlan(behind.plan, search.sides, search.oracles, search.settings)
  expect(last.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree'])
})
