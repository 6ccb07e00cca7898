import type { StepRecord } from '../../model/history.js'
import type { Outcome, TransactionStatus } from '../../model/outcome.js'
import type { Plan, Step } from '../../model/plan.js'
import type { Statement } from '../../model/statement.js'
import { significantTokens, type Token } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'

/** The result of one execution of a case on the reference. The features of a case come from this and from its text. */
export interface Observation {
  /** The answers in the order of the steps. There are fewer than steps if the execution was aborted. */
  readonly records: readonly StepRecord[]
  /** The output of DuckDB's `EXPLAIN (FORMAT JSON)` for each statement that supports it. */
  readonly explained: readonly string[]
}

/** In lower case. A call of any other name is a macro that the case defines. */
export type FunctionNames = ReadonlySet<string>

export interface ParsedPlanStatement {
  readonly session: string
  readonly sent: Statement
  readonly text: string
  readonly tokens: readonly Token[]
  /** The kind of statement, made only of SQL keywords; `other` if the text is not a known statement. */
  readonly kind: string
  /** Undefined if the execution did not get this far. */
  readonly outcome: Outcome | undefined
  readonly before: TransactionStatus
  readonly after: TransactionStatus
}

export function readStatements(
  plan: Plan,
  { records }: Observation,
): readonly ParsedPlanStatement[] {
  const status = new Map<string, TransactionStatus>()
  return plan.steps.flatMap((step, index) => {
    const before = status.get(step.session) ?? 'I'
    const record = records[index]
    const isFresh = step.kind === 'open' || step.kind === 'close'
    const after = isFresh ? 'I' : (record?.status ?? before)
    status.set(step.session, after)
    return readStep(step, record?.outcomes ?? [], { before, after })
  })
}

function readStep(
  step: Step,
  outcomes: readonly Outcome[],
  { before, after }: Pick<ParsedPlanStatement, 'before' | 'after'>,
): readonly ParsedPlanStatement[] {
  if (step.kind !== 'statement') return []
  const { session, statement: sent } = step
  const slices = splitStatements(sent.sql)
  let status = before
  return slices.map(({ text }, at) => {
    const [kind, outcome] = [knownKind(text), outcomes[at]]
    const now = status
    status = at === slices.length - 1 ? after : statusAfter(now, kind, outcome)
    const tokens = significantTokens(text)
    return { session, sent, text, tokens, kind, outcome, before: now, after: status }
  })
}

/** Between the statements of one text the server reports no status, so it is derived from the statements. */
function statusAfter(before: TransactionStatus, kind: string, outcome: Outcome | undefined) {
  if (endOf(outcome) !== 'ok') return before
  if (kind === 'BEGIN') return 'T'
  return kind === 'COMMIT' || kind === 'ROLLBACK' ? 'I' : before
}

const VERBS = new Set(
  `SELECT INSERT UPDATE DELETE MERGE TRUNCATE BEGIN COMMIT ROLLBACK SAVEPOINT RELEASE SET RESET
  PRAGMA ATTACH DETACH USE COPY EXPLAIN DESCRIBE SHOW SUMMARIZE CALL PREPARE EXECUTE DEALLOCATE
  VACUUM ANALYZE CHECKPOINT FORCE EXPORT IMPORT LOAD INSTALL COMMENT DISCARD LOCK`.split(/\s+/),
)
const OBJECTS = new Set(
  `TABLE VIEW SCHEMA SEQUENCE INDEX TYPE MACRO FUNCTION SECRET DATABASE MATERIALIZED RECURSIVE
  TRIGGER`.split(/\s+/),
)

/** Prevents names from the case from becoming part of a kind. */
function knownKind(text: string): string {
  const kind = statementKind(text)
  const [verb = '', object = ''] = kind.split(' ')
  if (VERBS.has(kind)) return kind
  if (!/^(?:CREATE|DROP|ALTER)$/.test(verb)) return 'other'
  return OBJECTS.has(object) ? kind : `${verb} other`
}

/** The result in one word: `ok`, `timeout`, or the class of the error. */
export function endOf(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'not reached'
  if (outcome.kind === 'error') return outcome.errorClass
  if (outcome.kind === 'unknown') return outcome.reason
  return outcome.kind === 'violation' ? 'violation' : 'ok'
}
