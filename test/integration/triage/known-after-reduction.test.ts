import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { printMatch } from '../../../src/cases/known-match-line.js'
import { statementsOf } from '../../../src/core/plan.js'
import type { MismatchKind } from '../../../src/core/verdict.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../src/execute/both-sides/trial-settings.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { ignoreDifferences } from '../../../src/triage/confirm/focus-oracle.js'
import type { Investigation } from '../../../src/triage/confirm/investigation.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { buildDifferenceKey, type DifferenceKey } from '../../../src/triage/key/key.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import { type Lie, lyingTarget, together, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted } from '../../unit/triage/accepted.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const duckdbs = twoDuckDBs('known', 1)

const investigation: Investigation = {
  settings: duckdbs.settings,
  oracles: [differential],
  confirm: 1,
  reduceBudgetMs: 0,
  nowMs: () => 0,
  signal: new AbortController().signal,
  perturbed: async () => [],
}

/** Triages a case on a subject with these bugs. `executions` counts the scopes that were used. */
async function follow(
  text: string,
  lie: Lie,
  known: KnownDifferences,
  reduceBudgetMs = 0,
  nowMs = investigation.nowMs,
  kind?: MismatchKind,
) {
  const { reference, honest } = duckdbs
  const sides: Sides = { reference, subject: lyingTarget(honest, lie), profile: duckdb }
  const { plan } = parseCase(text, 'a.sql')
  const trial = await tryPlan(plan, sides, [differential], investigation.settings)
  const before = duckdbs.scopes
  const record = new Recorded()
  const options = { ...investigation, known, reduceBudgetMs, nowMs }
  await triageCase(trial, FROM, { sides: { ...sides }, options, record })
  const found =
    record.findings.find(({ mismatch }) => mismatch.mismatch === kind) ?? record.findings[0]
  return {
    seen: record.known.map(
      ({ known: { name }, isReduced }) => `${name}${isReduced ? ' reduced' : ''}`,
    ),
    executions: duckdbs.scopes - before,
    unknown: found?.mismatch.mismatch,
    id: found?.id,
    smallest: found && statementsOf(found.case.plan).map(({ sql }) => sql),
    sighting:
      found &&
      buildDifferenceKey('differential', found.mismatch, {
        evidence: found.trial.evidence,
        types: duckdb.types,
      }),
  }
}

/** A budget that allows reduction. It never runs out, because the clock is frozen. */
const SMALLER = 1

const NOTHING_KNOWN = new KnownDifferences([])

function accept({ kind, ...more }: DifferenceKey, name: string) {
  return accepted(printMatch({ kinds: [kind], ...more, request: undefined }), name)
}

const wrongInteger = wrongCells('INTEGER', (cell) => `${cell}0`)
const wrongText = wrongCells('VARCHAR', () => 'wrong')
const TABLE =
  "CREATE TABLE t (i INTEGER, s VARCHAR, d DATE);\nINSERT INTO t VALUES (1, 'x', DATE '2024-02-29');"

test('a known difference needs no rerun, and a later mismatch is still found', async () => {
  const one = accepted('kind=value skeleton="SELECT max(i1) FROM i2"', 'integers')
  const known = new KnownDifferences([one])
  const only = `${TABLE}\nSELECT max(i) FROM t;`
  expect(await follow(only, wrongInteger, known)).toMatchObject({
    seen: ['integers'],
    executions: 0,
    unknown: undefined,
  })
  const followBoth = (budgetMs: number) =>
    follow(`${only}\nSELECT s FROM t;`, together(wrongInteger, wrongText), known, budgetMs)
  expect(await followBoth(0)).toMatchObject({ seen: ['integers'], unknown: 'value' })
  const behind = await followBoth(SMALLER)
  expect(behind).toMatchObject({ seen: ['integers'], unknown: 'value' })
  expect(behind.smallest?.join()).not.toContain('max')
})

test('a difference that matches after reduction is matched without a rerun the next time', async () => {
  const big = `${TABLE}\nSELECT d, i FROM t WHERE i = 1 AND d IS NOT NULL ORDER BY d, i;`
  const first = await follow(big, wrongInteger, NOTHING_KNOWN, SMALLER)
  const known = new KnownDifferences([accept(first.sighting as DifferenceKey, 'small')])
  const again = await follow(big, wrongInteger, known, SMALLER)
  expect(again).toMatchObject({ seen: ['small reduced'], unknown: undefined })
  expect(again.executions).toBeGreaterThan(1)
  expect(await follow(big, wrongInteger, known)).toMatchObject({
    seen: ['small'],
    executions: 0,
    unknown: undefined,
  })
  // The same statement with a second bug, which the known difference must not hide.
  const mixed = `${TABLE}\nSELECT s, i FROM t WHERE i = 1 ORDER BY s, i;`
  const other = await follow(mixed, together(wrongInteger, wrongText), known, SMALLER)
  expect(other.unknown).toBe('value')
  expect(other.sighting?.types).toEqual(['VARCHAR'])
})

test('a known finding is recognized by its id, even if its match line is more specific', async () => {
  const miscounted: Lie = (sql, outcome) =>
    sql.startsWith('INSERT') && outcome.kind === 'done' ? { ...outcome, affected: 7 } : undefined
  const table = 'CREATE TABLE t (i INTEGER, s VARCHAR);'
  const first = await follow(`${table}\nINSERT INTO t (i) VALUES (1);`, miscounted, NOTHING_KNOWN)
  const { case: asFound, ...rest } = accept(first.sighting as DifferenceKey, 'inserts')
  const header = { ...asFound.header, finding: first.id }
  const known = new KnownDifferences([{ ...rest, case: { ...asFound, header } }])
  const unnamed = new KnownDifferences([{ ...rest, case: asFound }])
  const other = `${table}\nINSERT INTO t (s) SELECT 'x';`
  expect(await follow(other, miscounted, known)).toMatchObject({ seen: ['inserts reduced'] })
  expect((await follow(other, miscounted, unnamed)).seen).toEqual([])
})

test('a write with a known difference is removed from the case, and a later mismatch is found', async () => {
  const miscounted: Lie = (_sql, outcome) =>
    outcome.kind === 'done' && outcome.affected === 1 ? { ...outcome, affected: 2 } : undefined
  const write = accepted('kind=affected-rows skeleton="DELETE FROM i1"', 'deletes')
  const text =
    "CREATE TABLE t (i INTEGER);\nCREATE TABLE u AS SELECT 'x' AS s;\nDELETE FROM u;\nSELECT 'x' AS s;"
  const { seen, smallest, unknown } = await follow(
    text,
    together(miscounted, wrongText),
    new KnownDifferences([write]),
  )
  expect({ seen, unknown }).toEqual({ seen: ['deletes'], unknown: 'value' })
  expect(smallest?.join()).not.toContain('DELETE')
})

test('a known wrong type does not hide a wrong value in the same statement', async () => {
  const otherType: Lie = (sql, outcome) =>
    outcome.kind === 'rows' && sql.includes('FROM t')
      ? {
          ...outcome,
          columns: outcome.columns.map((column) => ({
            ...column,
            type: { kind: 'duckdb' as const, name: 'VARCHAR' },
          })),
          rows: outcome.rows.map((row) => row.map((cell) => cell?.replace('29', '28') ?? null)),
        }
      : undefined
  const text = `${TABLE}\nSELECT d FROM t;`
  const first = await follow(text, otherType, NOTHING_KNOWN, 0, investigation.nowMs, 'type')
  expect(first.unknown).toBe('type')
  const known = new KnownDifferences([accept(first.sighting as DifferenceKey, 'types')])
  const second = await follow(text, otherType, known)
  expect(second.seen).toEqual(['types'])
  expect(second.unknown).toBe('value')
  expect(second.sighting?.kind).toBe('value')
})

test('a slow machine does not turn an accepted difference into a finding', async () => {
  const text = `${TABLE}\nSELECT d, s, i + 1::BIGINT AS j FROM t WHERE s <> 'y' ORDER BY d;`
  // A reduction that runs out of time reaches the BIGINT, but not the simpler type.
  const lie = together(
    ...['INTEGER', 'BIGINT'].map((type) => wrongCells(type, (cell) => `${Number(cell) + 1}`)),
  )
  const slowly = (known: KnownDifferences) => {
    let ticks = 0
    return follow(text, lie, known, SMALLER, () => {
      ticks += 1
      return ticks
    })
  }
  const unhurried = await follow(text, lie, NOTHING_KNOWN, SMALLER)
  const known = new KnownDifferences([accept(unhurried.sighting as DifferenceKey, 'integers')])
  const hurried = await slowly(NOTHING_KNOWN)
  expect(hurried.sighting?.skeleton).not.toBe(unhurried.sighting?.skeleton)
  expect(await slowly(known)).toMatchObject({ seen: ['integers reduced'], unknown: undefined })
})

/** Wraps a DuckDB error in a server's own message. Earlier versions classified it by its SQLSTATE. */
const passesOn: Lie = (sql) => {
  const message = 'failed to copy data: Catalog Error: no'
  const error = { kind: 'error', errorClass: 'catalog', sqlstate: 'XX000', message } as const
  return sql.includes('abs') ? error : undefined
}

test('a wrapped error is masked while a later mismatch is investigated', async () => {
  const lie = together(
    passesOn,
    wrongCells('DOUBLE', () => '7'),
  )
  const { reference, honest, settings } = duckdbs
  const sides = { reference, subject: lyingTarget(honest, lie), profile: duckdb }
  const { plan } = parseCase('SELECT abs(1);\nSELECT 1::DOUBLE;', 'a.sql')
  const trial = await tryPlan(plan, sides, [differential], settings)
  const { all } = listCaseDifferences(trial, duckdb)
  const verdicts = all.map((one, at) =>
    ignoreDifferences(differential, all.slice(0, at), one).judge(trial.evidence, duckdb),
  )
  expect(verdicts).toMatchObject([{ mismatch: 'outcome' }, { mismatch: 'value' }])
})
