import type { Case } from '../../core/case.js'
import type { Step } from '../../core/plan.js'
import { statementsOf } from '../../core/plan.js'
import type { Delivery, Statement } from '../../core/statement.js'
import { readDdl } from '../../sql/ddl/read-ddl.js'
import { applySpellings } from '../../sql/spelling.js'
import { splitStatements } from '../../sql/split.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { getBaseTypeName, parseDuckType } from '../../values/types/duck-type.js'
import { explainOmittedTest } from '../protocol-test-line.js'
import { printDelivery } from '../wire-form.js'
import { SCRIPT_COMPARISON } from './script-comparison.js'
import { SCRIPT_RUNTIME } from './script-runtime.js'
import {
  describeSessionNodes,
  formatCaseTitle,
  isNotSent,
  type ReferenceAnswer,
  type ReferenceAnswers,
} from './shared.js'
import { makeStandalone } from './standalone.js'

export interface ScriptOptions {
  readonly answers: ReferenceAnswers
  /** The PostgreSQL type OIDs that are accepted for each DuckDB type, without the type's parameters. */
  readonly oids: ReadonlyMap<string, readonly number[]>
}

/**
 * Exports a case as a script that reports where the two sides differ. It needs only `pg` and
 * `@duckdb/node-api`.
 */
export function exportScript(whole: Case, { answers, oids }: ScriptOptions): string {
  const plan = makeStandalone(applySpellings(whole.plan))
  const steps = plan.steps.map((step, index) => printScriptStep(step, answers[index] ?? []))
  const used = selectUsedOids(answers, oids)
  return `${[
    ...printIntro(whole),
    ...IMPORTS,
    '',
    `const TITLE = ${JSON.stringify(formatCaseTitle(whole))}`,
    `const SESSIONS = ${JSON.stringify(plan.sessions.map(({ name }) => name))}`,
    '/** The accepted type OIDs for each DuckDB type. Other types are not compared. */',
    `const OIDS = ${JSON.stringify(used)}`,
    '/** What the case needs, and this script cannot do. */',
    `const LIMITS = ${JSON.stringify(listScriptLimits(whole))}`,
    'const STEPS = [',
    ...steps.map((text) => `  ${text},`),
    ']',
  ].join('\n')}\n${SCRIPT_RUNTIME}${SCRIPT_COMPARISON}`
}

/** The kinds of mismatch that a script compares. */
const COMPARED_KINDS =
  /^(?:outcome|column-names|type|row-count|value|order|affected-rows|crash|hang|state)$/

/** Lists the reasons why a script may miss a mismatch that `replay` shows. */
export function listScriptLimits({ header: { kind }, plan }: Case): readonly string[] {
  const steps = plan.steps.flatMap((step, at) => {
    const { note, skip = note } =
      step.kind === 'statement' ? explainPgLimitations(step.statement) : {}
    const limit = /^(?:statement|open|close)$/.test(step.kind) ? skip : ONLY_GOLDENEYE
    return limit === undefined ? [] : `step ${at + 1}: ${limit}`
  })
  const isCompared = kind === undefined || COMPARED_KINDS.test(kind)
  // Without rows, the final state can only differ in its definitions.
  const isOfDefinitions =
    kind === 'state' && !statementsOf(plan).some(({ sql }) => mayStoreRows(sql))
  return [
    ...(isCompared ? [] : [`it does not look for a mismatch of the kind ${kind}`]),
    ...(isOfDefinitions ? ['it compares the rows of tables, and not their definitions'] : []),
    ...steps,
  ]
}

function mayStoreRows(sql: string): boolean {
  return splitStatements(sql).some(
    ({ text }) => mayChangeRows(statementKind(text)) || readDdl(text)?.query !== undefined,
  )
}

const ONLY_GOLDENEYE = 'only goldeneye can run this step'

function printIntro(whole: Case): readonly string[] {
  const nodes = describeSessionNodes(whole.plan)
  return [
    '#!/usr/bin/env node',
    `// ${formatCaseTitle(whole)}`,
    '//',
    '// Runs the steps below on standalone DuckDB, in this process, and on a server that speaks the PostgreSQL',
    '// protocol; prints both results and their differences. Exits with 0 if they agree, 1 if not, 2 if it cannot start,',
    '// and 3 if they agree, but the script lacks something that the case needs.',
    '//',
    '//     npm install pg @duckdb/node-api',
    '//     node this.mjs postgres://user@host:5432/db       (or PGHOST, PGPORT, PGUSER, PGPASSWORD, PGDATABASE)',
    '//',
    '// It only creates the schema goldeneye_script_<number> on the server, and drops it afterward.',
    ...(nodes === undefined
      ? []
      : [`// This script does not choose nodes. The case runs ${nodes}.`]),
    '',
  ]
}

const IMPORTS = [
  "import { createHash } from 'node:crypto'",
  "import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'",
  "import { tmpdir } from 'node:os'",
  "import { join } from 'node:path'",
  "import { env } from 'node:process'",
  "import { setTimeout as sleep } from 'node:timers/promises'",
  "import { DuckDBInstance, ResultReturnType } from '@duckdb/node-api'",
  "import pg from 'pg'",
]

function printScriptStep(step: Step, answers: readonly ReferenceAnswer[]): string {
  const { kind, session } = step
  if (kind === 'statement')
    return JSON.stringify({ session, ...buildStatementFields(step.statement, answers) })
  const isKnown = kind === 'open' || kind === 'close'
  return JSON.stringify({
    session,
    does: kind,
    ...(isKnown ? {} : { skip: ONLY_GOLDENEYE }),
  })
}

function buildStatementFields(statement: Statement, answers: readonly ReferenceAnswer[]) {
  const { sql, postgres, params, delivery } = statement
  const parts = splitStatements(sql).map(({ text }) => text)
  const rows = answers.map(({ sureness }) => (sureness.kind === 'unsure' ? 'none' : sureness.kind))
  return {
    sql,
    how: QUERY_MODES[delivery],
    ...(postgres === undefined ? {} : { postgres }),
    ...(parts.length > 1 ? { parts } : {}),
    ...(params.length > 0 ? { params } : {}),
    ...(rows.some((rule) => rule !== 'bag') ? { rows } : {}),
    ...explainPgLimitations(statement),
    ...(isNotSent(answers) && { skip: 'goldeneye did not send it' }),
  }
}

const QUERY_MODES: Readonly<Record<Delivery, 'simple' | 'extended' | 'named'>> = {
  simple: 'simple',
  extended: 'extended',
  prepared: 'named',
  pipeline: 'extended',
  copy: 'simple',
}

/** Adds a note to a statement, or skips it, if the `pg` library cannot send it as the case does. */
function explainPgLimitations(statement: Statement): {
  readonly note?: string
  readonly skip?: string
} {
  const { wire = {}, delivery } = statement
  if (wire.describeOnly) return { skip: 'it is only described, not executed' }
  if (statement.copyData) return { skip: 'pg cannot send the data of COPY FROM STDIN' }
  if (wire.cancelAfterMs !== undefined) return { skip: 'it is canceled while it runs' }
  if (statement.protocolTest) return { note: explainOmittedTest(statement).join() }
  const isAsInCase = statement.wire === undefined && delivery !== 'pipeline' && delivery !== 'copy'
  return isAsInCase ? {} : { note: `the case sends it as ${printDelivery(statement)}` }
}

function selectUsedOids(answers: ReferenceAnswers, oids: ScriptOptions['oids']) {
  const types = answers
    .flat()
    .flatMap(({ outcome }) => (outcome.kind === 'rows' ? outcome.columns : []))
    .map(({ type }) =>
      type.kind === 'duckdb' ? getBaseTypeName(parseDuckType(type.name)) : undefined,
    )
  return Object.fromEntries([...oids].filter(([type]) => types.includes(type)))
}
