import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { CHANGING } from '../../../../bench/parts/changing-statements.js'
import { listClauses, listUsedClauses } from '../../../../bench/parts/grammar-clauses.js'
import { ownRules } from '../../../../bench/parts/grammar-rules.js'
import { findTransactionSteps, type History } from '../../../../src/core/history.js'
import { isSuccess } from '../../../../src/core/outcome.js'
import {
  listCombinations,
  type Plan,
  planOfStatements,
  statementAt,
  statementsOf,
} from '../../../../src/core/plan.js'
import { type OptionalSyntax, SYNTAX_PROBES } from '../../../../src/core/shared-sql.js'
import { statement } from '../../../../src/core/statement.js'
import type { Target } from '../../../../src/core/target.js'
import { executeOnTarget } from '../../../../src/execute/both-sides/one-side.js'
import { Containment } from '../../../../src/targets/containment/containment.js'
import { FunctionCatalog } from '../../../../src/targets/containment/functions.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../../../src/targets/containment/session-namespace.js'
import { openDuckDBTarget } from '../../../../src/targets/duckdb/duckdb-target.js'
import { duckdbGrammar } from '../../../../src/targets/duckdb/grammar.js'
import { installDuckDB2 } from '../../../duckdb-2.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'
import { OTHERWISE_OMITTED, REJECTED, UNSAFE } from './omitted-clauses.js'
import { listFixedPlans } from './suite.js'

const duckdbs = twoDuckDBs('grammar', 1)
const grammar = (await duckdbGrammar()) ?? expect.unreachable()
const RULES = new Set(['Statement', ...ownRules(grammar, Object.values(CHANGING).flat())])
const listUsed = (sql: string) => listUsedClauses(sql, grammar, RULES)

const NEWER_SYNTAX = /^CREATE (?:TRIGGER|SECURE)|^DROP TRIGGER/
const isNewer = (plan: Plan) => statementsOf(plan).some(({ sql }) => NEWER_SYNTAX.test(sql))
const PLANS = listFixedPlans({
  missingTypes: new Set(),
  syntax: new Set(Object.keys(SYNTAX_PROBES) as OptionalSyntax[]),
}).filter((plan) => !statementsOf(plan).some(({ sql }) => sql.includes('ducklake_')))

function execute(plan: Plan, target: Target = duckdbs.reference) {
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  return executeOnTarget(plan, target, { settings, oracles: [], profile: undefined })
}

function listCommittedSql(plan: Plan, history: History) {
  const hasWorked = (at: number) => history.records[at]?.outcomes.every(isSuccess)
  return history.records.flatMap(({ stepIndex }) => {
    const sent = statementAt(plan, stepIndex)
    const transaction = findTransactionSteps(history, stepIndex)
    const commits =
      transaction.length === 0 ||
      /^(?:COMMIT|END)/.test(statementAt(plan, transaction.at(-1))?.sql ?? '')
    if (!sent || !commits || ![stepIndex, ...transaction].every(hasWorked)) return []
    return sent.delivery === 'copy' ? `COPY (${sent.sql}) TO STDOUT` : sent.sql
  })
}

async function createGuard(): Promise<Containment> {
  const [reader, functions] = [await getSharedStatementReader(), new FunctionCatalog()]
  await functions.learnFrom(undefined, reader)
  return new Containment(reader, { isOwnServer: false, hasFiles: true, functions })
}

test('a statement takes one clause at each decision of a rule', () => {
  expect(listUsed('ALTER TABLE t DROP IF EXISTS v').filter((one) => /^Drop/.test(one))).toEqual([
    'DropColumn: no COLUMN',
    'DropColumn: IfExists',
    'DropColumn: no DropBehavior',
  ])
})

test('the default suite commits each statement kind, and each clause of writes and DDL, that has no excuse', {
  tags: 'slow',
}, async ({ skip }) => {
  const directory = mkdtempSync(join(tmpdir(), 'goldeneye-grammar-'))
  const newer = await openDuckDBTarget({
    name: 'newer',
    directory,
    library: await installDuckDB2(skip),
  })
  onTestFinished(() => newer.close().then(() => rmSync(directory, { recursive: true })))
  const used = new Set<string>()
  for (const plan of PLANS) {
    const guard = await createGuard()
    for (const target of isNewer(plan) ? [duckdbs.reference, newer] : [duckdbs.reference])
      for (const sql of listCommittedSql(plan, await execute(plan, target)))
        if (guard.contain(sql, NEW_SESSION, 'temp').kind === 'send')
          for (const clause of listUsed(sql)) used.add(clause)
  }
  const omitted = [REJECTED, UNSAFE, OTHERWISE_OMITTED].flatMap((one) => Object.values(one).flat())
  const missing = listClauses(grammar, RULES).filter((clause) => !used.has(clause))
  expect(missing.sort()).toEqual(omitted.sort())
})

test('each example has the clauses that it excuses', () => {
  for (const [sql, clauses] of Object.entries({ ...REJECTED, ...UNSAFE }))
    expect(listUsed(sql), sql).toEqual(expect.arrayContaining([...clauses]))
})

test('DuckDB rejects each clause that is omitted for this reason', async () => {
  const setup = [
    'CREATE TABLE t (k INTEGER PRIMARY KEY)',
    'CREATE SEQUENCE q',
    "ATTACH ':memory:' AS ${db:d}",
  ]
  const texts = [...setup, ...Object.keys(REJECTED)]
  const { records } = await execute(planOfStatements(texts.map((sql) => statement(sql))))
  const isRejected = (at: number) =>
    records[at]?.outcomes.some((one) => one.kind === 'error' && one.errorClass !== 'not-sent')
  expect(texts.filter((_, at) => !isRejected(at))).toEqual(setup)
})

test('the guard blocks each clause that is omitted for this reason', async () => {
  const guard = await createGuard()
  const isSent = (sql: string) => guard.contain(sql, NEW_SESSION, 'temp').kind === 'send'
  expect(Object.keys(UNSAFE).filter(isSent)).toEqual([])
})

/** The kinds of object that share a name in no case: the guard renames schemas, a trigger belongs to its table, and the others are omitted. */
const WITHOUT_PLAIN_NAME = /Schema|Database|Trigger|Secret|Collation|Materialized/

/** The rules whose alternatives name the kind of object that a statement is for. */
const KIND_RULES = [
  'CreateStatementVariation',
  'AlterOptions',
  'CommentOnType',
  'DropEntries',
  'TableOrView',
  'FunctionType',
]

test('the default suite sends the DDL for each kind of object to each other kind', () => {
  const kinds = new Set(KIND_RULES)
  const wanted = listClauses(grammar, kinds).filter((one) => !WITHOUT_PLAIN_NAME.test(one))
  const sent = new Set<string>()
  for (const plan of PLANS)
    for (const [{ family }, steps] of listCombinations(plan)) {
      if (family !== 'wrong kinds of object') continue
      const texts = steps.map((at) => statementAt(plan, at)?.sql ?? '')
      const [created = [], ...later] = texts
        .filter((sql) => /\bo_c\d/.test(sql))
        .map((sql) => listUsedClauses(sql, grammar, kinds))
      for (const clause of later.flat()) sent.add(`${clause} on ${created.join()}`)
    }
  const objects = wanted.filter((one) => one.startsWith('CreateStatementVariation'))
  const getKind = (clause: string) =>
    /: (?:Create|Alter|Comment|Drop)(.*?)(?:Stmt)?$/.exec(clause)?.[1]?.replace('Column', 'Table')
  const missing = objects.flatMap((object) =>
    wanted.filter((one) => getKind(one) !== getKind(object)).map((one) => `${one} on ${object}`),
  )
  expect(objects.length).toBeGreaterThanOrEqual(6)
  expect(missing.filter((one) => !sent.has(one))).toEqual([])
})
