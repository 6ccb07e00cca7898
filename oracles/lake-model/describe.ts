import {
  changesRows,
  findMaintenance,
  isCommitOrRollback,
  listLakeCalls,
  type Outcome,
  type Plan,
  type SqlText,
  statementKind,
  statementsOf,
} from '../../src/building-blocks.js'
import { parseStep } from './predict.js'

/** Classifies the statement with the wrong result. Finding ids depend on these names. */
export function classifyStatement(sql: SqlText): string {
  const kind = findMaintenance(sql) ?? statementKind(sql.text)
  if (kind !== 'SELECT') return kind
  if (listLakeCalls(sql).some((name) => name.startsWith('table_'))) return 'change feed'
  return sql.has('AT (') ? 'time travel' : 'read'
}

/** The start of an error message without the names and values of the case. */
export function classifyError(outcome: Outcome): string | undefined {
  if (outcome.kind !== 'error') return undefined
  const words = outcome.message
    .replace(/\s(?:LINE \d|Did you mean|Candidate|This error signals).*/s, '')
    .replaceAll(
      /Failed to commit(?: DuckLake transaction\.|:)|"[^"]*"|'[^']*'|[^\s\d_/]{0,100}[\d_/]\S*|failed: .*/g,
      '',
    )
    .match(/[A-Za-z]{2,100}/g)
  return words?.slice(0, ERROR_WORDS_MAX).join(' ')
}

const ERROR_WORDS_MAX = 18

const ALTER_FORMS = [
  'PARTITIONED BY',
  'SORTED BY',
  'RENAME TO',
  'RENAME',
  'ADD',
  'NOT NULL',
  'DEFAULT',
  'DROP',
  'TYPE',
]

/** Lists the operations up to a step. Bugs with the same symptom differ in the operations that their minimal cases need. */
export function listOperations(plan: Plan, stepIndex: number): readonly string[] {
  const steps = plan.steps.slice(0, stepIndex + 1)
  const operations = new Set(
    statementsOf({ ...plan, steps })
      .flatMap(parseStep)
      .flatMap(classifyLakeOperation),
  )
  const open = new Set<string>()
  for (const step of steps) {
    const kind = step.kind === 'statement' ? statementKind(step.statement.sql) : ''
    if ([...open].some((session) => session !== step.session)) operations.add('concurrency')
    if (kind === 'BEGIN') open.add(step.session)
    if (isCommitOrRollback(kind)) open.delete(step.session)
  }
  if (open.has(steps.at(-1)?.session ?? '')) operations.add('open transaction')
  return [...operations].sort()
}

function classifyLakeOperation(sql: SqlText): readonly string[] {
  const kind = findMaintenance(sql) ?? statementKind(sql.text)
  if (kind === 'ALTER TABLE')
    return [`ALTER ${ALTER_FORMS.find((form) => sql.has(form)) ?? 'TABLE'}`]
  if (changesRows(kind) && kind !== 'INSERT') return ['DELETE']
  if (kind === 'CREATE TABLE' && sql.has('OR REPLACE')) return ['DROP TABLE']
  return /^(?:ATTACH|SELECT|SET|CALL|INSERT|CREATE TABLE|CREATE SCHEMA)$/.test(kind) ? [] : [kind]
}
