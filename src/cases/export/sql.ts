import type { Case } from '../../core/case.js'
import { printFault } from '../../core/fault-step.js'
import { appendAll } from '../../core/long-lists.js'
import { type Plan, type Step, statementAt, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { hasCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { isSignificant, tokenize } from '../../sql/lexer.js'
import { inlineParametersAsLiterals } from '../../sql/parameters.js'
import { formatPlaceholder, type Placeholder } from '../../sql/placeholders.js'
import { applySpellings } from '../../sql/spelling.js'
import { explainOmittedTest } from '../protocol-test-line.js'
import { printDelivery } from '../wire-form.js'
import {
  describeSessionNodes,
  EXPORTED_SCHEMA,
  fillPlaceholders,
  formatCaseTitle,
  listPlanPlaceholders,
} from './shared.js'
import { findLakeSetup, makeStandalone } from './standalone.js'

/** Exports a case as a script for the DuckDB shell or psql. */
export function exportSql(whole: Case): string {
  const plan = makeStandalone(applySpellings(whole.plan))
  const setup = findLakeSetup(plan)
  const places = listPlanPlaceholders(plan, setup)
  const lines = [
    `-- ${formatCaseTitle(whole)}`,
    ...printUsageComments(plan, setup.length > 0),
    ...printSessionComments(whole),
    ...places.flatMap(describePlaceholder),
    '',
    ...printSchemaSetup(places),
    ...setup.flatMap((sql) => ['LOAD ducklake;', `${fillPlaceholders(sql, () => undefined)};`]),
  ]
  let current = plan.sessions.length > 1 ? undefined : plan.sessions[0]?.name
  for (const [index, step] of plan.steps.entries()) {
    if (step.session !== current) lines.push(`-- session ${step.session}`)
    current = step.session
    if (statementAt(whole.plan, index)?.copyData) lines.push('-- sent as: COPY FROM STDIN')
    appendAll(lines, printStepLines(step))
  }
  return `${lines.join('\n')}\n`
}

function printUsageComments(plan: Plan, usesLake: boolean): readonly string[] {
  const duckdb = '-- In a shell: duckdb < this.sql'
  if (usesLake) return [duckdb]
  return statementsOf(plan).some(({ postgres }) => postgres !== undefined)
    ? [
        duckdb,
        '-- For PostgreSQL, first replace the statements that have an alternative in a comment.',
      ]
    : [`${duckdb}, or psql -f this.sql`]
}

function printSessionComments({ plan }: Case): readonly string[] {
  const nodes = describeSessionNodes(plan)
  const names = plan.sessions.map(({ name }) => name).join(', ')
  return [
    ...(plan.sessions.length > 1
      ? [
          `-- It has ${plan.sessions.length} sessions: ${names}. To reproduce it, open a shell for each, and paste`,
          '-- the statements in order, each into the shell of its session.',
        ]
      : []),
    ...(nodes === undefined ? [] : [`-- ${nodes}`]),
  ]
}

function describePlaceholder(placeholder: Placeholder): readonly string[] {
  const { kind, name } = placeholder
  if (kind === 'dir')
    return [`-- ${getExportedFolderName(name)} is a folder on the server: create it first.`]
  if (kind !== 'secret') return []
  return [`-- ${formatPlaceholder(placeholder)} is a secret: replace it with its value.`]
}

function getExportedFolderName(name: string | undefined): string {
  return `${EXPORTED_SCHEMA}_${name}`
}

function printSchemaSetup(places: readonly Placeholder[]): readonly string[] {
  if (!places.some(({ kind }) => kind === 'schema')) return []
  const name = quoteIdentifier(EXPORTED_SCHEMA)
  return [
    `CREATE SCHEMA ${name};`,
    `SET search_path = '${EXPORTED_SCHEMA}'; -- in every session`,
    `-- to clean up: DROP SCHEMA ${name} CASCADE;`,
    '',
  ]
}

function printStepLines(step: Step): readonly string[] {
  if (step.kind === 'statement') return printStatementLines(step.statement)
  if (step.kind === 'fault') return [`-- here: fault ${printFault(step.fault)}`]
  return [`-- here: ${step.kind} session ${step.session}`]
}

function printStatementLines(statement: Statement): readonly string[] {
  const text = fillPlaceholders(inlineParametersAsLiterals(statement), () => undefined)
  const delivery = printDelivery(statement)
  const { expect, postgres } = statement
  return [
    ...explainOmittedTest(statement, '-- '),
    ...(delivery === undefined ? [] : [`-- sent as: ${delivery}`]),
    ...(expect === undefined || expect === 'ok' ? [] : [`-- this fails: ${expect} error`]),
    ...(postgres === undefined
      ? []
      : [
          '-- on PostgreSQL, run this instead of the next statement:',
          ...commentOut(
            fillPlaceholders(postgres, () => undefined),
            '--     ',
          ),
        ]),
    ...(hasCopyFromStdin(text)
      ? [
          '-- a script cannot contain the data of this COPY; see the case file:',
          ...commentOut(text),
        ]
      : terminateStatement(text)),
  ]
}

function commentOut(text: string, mark = '-- '): readonly string[] {
  return text.split(/\r\n?|\n/).map((line) => `${mark}${line}`)
}

/** A text with an unclosed quote or comment is commented out, because it would swallow the rest of the script. */
function terminateStatement(text: string): readonly string[] {
  const tokens = tokenize(text)
  if (tokens.some(({ kind }) => kind === 'unterminated')) {
    return ['-- an intentionally malformed query:', ...commentOut(text)]
  }
  const last = tokens.findLast(isSignificant)
  if (last === undefined) return ['-- an empty query']
  const endsInComment = tokens.at(-1)?.kind === 'comment'
  if (last.text === ';') return [text]
  return [`${text}${endsInComment ? '\n' : ''};`]
}
