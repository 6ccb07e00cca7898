import {
  type Comparison,
  type Evaluate,
  type Grammar,
  type History,
  isDml,
  isNotSent,
  isSuccess,
  knownCopyFromStdin,
  listResetSessions,
  mayChangeRows,
  normalizeIdentifier,
  type Outcome,
  type Plan,
  type Prediction,
  parseText,
  readTarget,
  SqlText,
  type Statement,
  type StepRecord,
  type SyntaxNode,
  statementKind,
  type Token,
  volatileCall,
  writesInCte,
} from '../../src/building-blocks.js'
import { type Command, findChildByRule, listReferencedTables, NotPredicted } from './command.js'
import { IN_OTHER_ORDER } from './constraints.js'
import { DefaultSchemas } from './default-schemas.js'
import { applyDdl, listRedefinedTables } from './definitions.js'
import { Macros } from './macros.js'
import type { ModelContext, Sequences } from './model-context.js'
import { OtherSchemas } from './other-schemas.js'
import { Refused } from './queries.js'
import { learnRowsFromRead, predictQueryResult } from './reads.js'
import { inlineSequenceValue } from './sequence-reads.js'
import { SessionSettings } from './session-settings.js'
import { SessionTables } from './sessions.js'
import { UNKNOWN } from './tables.js'
import { copyIn, isRejectedBeforeExecution, type Written, writeOf } from './writes.js'

export async function predictHistory(
  { steps }: Plan,
  { records }: History,
  by: { readonly grammar: Grammar; readonly evaluate: Evaluate },
): Promise<readonly Prediction[]> {
  const follower = new HistoryPredictor(by.grammar, by.evaluate)
  const predictions: Prediction[] = []
  for (const [stepIndex, step] of steps.entries()) {
    const record = records[stepIndex]
    if (!record) break
    if (step.kind !== 'statement') {
      // A server may skip values after a crash.
      if (step.kind === 'fault') follower.forgetSequences()
      if (record.effect?.commits !== undefined) follower.tables.lose(step.session, undefined)
      for (const session of listResetSessions(step, record)) follower.tables.rollback(session)
      continue
    }
    const prediction = await follower.step(step.statement, record)
    if (!prediction) continue
    const { isWrite } = prediction
    predictions.push(
      'outcome' in prediction
        ? {
            kind: 'predicted',
            stepIndex,
            isWrite,
            outcomes: [prediction.outcome],
            compare: prediction.compare,
          }
        : { kind: 'unpredicted', stepIndex, isWrite, because: prediction.because },
    )
  }
  return predictions
}

/** Statements that change neither rows nor name resolution. */
const HARMLESS = new Set([
  ...['CommentStatement', 'CheckpointStatement', 'VacuumStatement', 'AnalyzeStatement'],
  ...['PrepareStatement', 'DeallocateStatement'],
])
/** Statements that may change how names resolve or how expressions evaluate. */
const SETTINGS = new Set(['SetStatement', 'ResetStatement', 'UseStatement', 'PragmaStatement'])
/** A variable affects only the statements that read it, and those are not predicted. */
const SETS_VARIABLE = /^\s*(?:RE)?SET\s+VARIABLE\b/i
const DEFINITIONS = new Set(['CreateStatement', 'AlterStatement', 'DropStatement'])
const TARGETS = ['InsertTarget', 'UpdateTarget', 'TargetOptAlias']
/** The model follows a sequence only through column defaults and `inlineSequenceValue`. */
const MOVES_SEQUENCE = /\bsetval\b|(?<!\bDEFAULT\s+\(?)\bnextval\b/i
const DROPS_DEPENDENTS = /^\s*DROP\s+(?!\s|TABLE|INDEX|VIEW).*\bCASCADE\b/is
const EXPLAIN_ANALYZE = /^\s*EXPLAIN\s+ANALYZE\s+/i
const OTHER_SETTINGS = 'a session has changed its settings'
const NOT_RUN = 'the server rejected it before execution'
const FOREIGN_KEY_LIMITS =
  'DuckDB rejects some valid changes of a table that a foreign key references'

class HistoryPredictor {
  readonly tables = new SessionTables()
  private readonly sequences: Sequences = new Map()
  private readonly types = new Map<string, string>()
  private readonly schemas = new DefaultSchemas()
  private readonly otherSchemas = new OtherSchemas()
  private readonly settings = new SessionSettings()
  private readonly macros = new Macros()
  /** For each name in a PREPARE, whether all statements with that name only read. */
  private readonly preparedReads = new Map<string, boolean>()
  /** The tables that a trigger is on, reads or writes. */
  private readonly triggered = new Set<string>()
  private lastRow = 0
  private hasUnknownTables = false
  private hasDroppedTables = false
  private hasOtherSettings = false

  constructor(
    private readonly grammar: Grammar,
    private readonly evaluate: Evaluate,
  ) {}

  /** Applies a step to the model and returns its prediction, or undefined if the statement needs none. */
  async step(
    statement: Statement,
    record: StepRecord,
  ): Promise<(StatementPrediction & { readonly isWrite: boolean }) | undefined> {
    const { session, outcomes, status, isReopened } = record
    const outcome = outcomes.at(-1)
    if (statement.wire?.describeOnly) return undefined
    if (outcomes.length === 1 && isNotSent(outcome) && !outcome.isUnread && status !== 'E')
      return undefined
    if (statement.wire?.abandon) {
      // An abandoned portal returns only its first page.
      if (statementKind(statement.sql) === 'SELECT') this.tables.seenBy(session)
      else this.tables.forget(session)
      return undefined
    }
    if (outcomes.length !== 1 || !outcome || !hasKnownOutcome(outcome) || isReopened) {
      this.tables.lose(session, status)
      this.forgetSequences()
      this.macros.forget()
      return undefined
    }
    const sql = this.schemas.localize(session, statement.sql, this.grammar)
    if (sql === undefined) this.hasOtherSettings = true
    if (sql === undefined || this.hasOtherSettings) {
      const isWrite = mayChangeRows(statementKind(statement.sql))
      return isWrite ? { because: OTHER_SETTINGS, isWrite } : undefined
    }
    if (isSuccess(outcome) && this.schemas.use(session, sql, this.lastRow > 0)) return undefined
    const local = this.otherSchemas.localize(sql, this.schemas.database, this.grammar)
    const explained = local.replace(EXPLAIN_ANALYZE, '')
    const inner = isDml(statementKind(explained)) ? explained : local
    const expanded = mayChangeRows(statementKind(inner)) ? this.macros.expand(inner) : inner
    const prediction = await this.predictStatement(
      { ...statement, sql: expanded },
      { session, outcome },
    )
    if (outcome.kind === 'error' && this.tables.isOpen(session)) {
      if (status === 'E') this.tables.abort(session)
      else if (status !== 'T') this.tables.lose(session, status)
    }
    // EXPLAIN ANALYZE has the effect of its write, but returns a plan.
    return inner === local ? prediction : undefined
  }

  private async predictStatement(
    statement: Statement,
    answer: Answer,
  ): Promise<(StatementPrediction & { readonly isWrite: boolean }) | undefined> {
    const inlined = isSuccess(answer.outcome) && inlineSequenceValue(statement.sql, this.sequences)
    if (inlined) {
      this.tables.touch(answer.session)
      return { outcome: await this.evaluate(inlined), isWrite: false }
    }
    if (MOVES_SEQUENCE.test(statement.sql)) this.forgetSequences()
    const copy = knownCopyFromStdin(statement.sql)
    if (copy) {
      const name = readTarget(statement.sql)?.name ?? normalizeIdentifier(copy.table)
      const prediction = await this.write(
        name,
        (now) => copyIn(copy, statement.copyData, now),
        answer,
      )
      return { ...prediction, isWrite: true }
    }
    const tree = parseText(statement.sql, this.grammar)
    const [root, ...others] = tree?.statements ?? []
    const node = root?.children[0]
    if (!tree || !node || others.length > 0) {
      if (isSuccess(answer.outcome)) this.tables.forget(answer.session)
      this.macros.forget()
      return undefined
    }
    const command = { tree, node, params: statement.params, types: this.types }
    if (node.rule === 'PrepareStatement') this.notePrepared(statement.sql)
    if (statementKind(statement.sql) === 'CREATE TRIGGER' && isSuccess(answer.outcome))
      for (const name of listReferencedTables(command, node)) this.triggered.add(name)
    if (writesInCte(statement.sql)) {
      const names = listReferencedTables(command, node)
      this.forgetWrites(answer.session, names)
      if (DEFINITIONS.has(node.rule)) await this.define(command, answer)
      return { because: 'it writes in a CTE', isWrite: true }
    }
    const apply = writeOf(command)
    if (apply) {
      const [name = ''] = listReferencedTables(command, findChildByRule(node, ...TARGETS) ?? node)
      const work = async (now: ModelContext) => {
        checkCalls(statement.sql)
        if (/\bLIMIT\b/i.test(statement.sql) && !/\bORDER\s+BY\b/i.test(statement.sql))
          throw new NotPredicted('its LIMIT may choose any rows')
        return apply(now)
      }
      return { ...(await this.write(name, work, answer)), isWrite: true }
    }
    const prediction = await this.other(command, answer)
    return prediction && { ...prediction, isWrite: false }
  }

  private async other(command: Command, answer: Answer): Promise<StatementPrediction | undefined> {
    const { node } = command
    if (node.rule === 'TransactionStatement') return this.transact(node, answer)
    if (DEFINITIONS.has(node.rule)) return this.define(command, answer)
    if (node.rule === 'SelectStatement') return this.read(command, answer)
    this.tables.touch(answer.session)
    const { sql } = command.tree
    if (SETS_VARIABLE.test(sql) || !isSuccess(answer.outcome)) return undefined
    // A rollback restores a setting in PostgreSQL, but not in DuckDB.
    if (!this.tables.isOpen(answer.session) && this.settings.follow(answer.session, sql))
      return undefined
    if (SETTINGS.has(node.rule)) this.hasOtherSettings = true
    if (!this.isHarmless(command)) this.tables.forget(answer.session)
    return undefined
  }

  private notePrepared(sql: string): void {
    const text = new SqlText(sql)
    const isRead = text.isAt(2, 'AS SELECT') && !MOVES_SEQUENCE.test(sql)
    this.preparedReads.set(text.name(1), isRead && this.preparedReads.get(text.name(1)) !== false)
  }

  /** Whether a statement leaves the rows of the model's tables unchanged. */
  private isHarmless({ node, tree: { sql, tokens } }: Command): boolean {
    const isOtherDatabase = (token?: Token): boolean =>
      token?.text.startsWith('${db:') === true && token.text !== this.schemas.database
    switch (node.rule) {
      case 'ExplainStatement':
        return !/\banaly[sz]e\b/i.test(sql)
      case 'ExecuteStatement':
        return this.preparedReads.get(normalizeIdentifier(tokens[1]?.text)) === true
      case 'CopyStatement': {
        const text = new SqlText(sql)
        if (text.isAt(1, 'FROM DATABASE')) return isOtherDatabase(tokens[text.find('TO') + 1])
        return text.listTopLevel().every((at) => text.word(at) !== 'FROM')
      }
      case 'AttachStatement':
      case 'DetachStatement':
        return tokens.some(isOtherDatabase)
      default:
        return HARMLESS.has(node.rule)
    }
  }

  private transact(node: SyntaxNode, { session, outcome }: Answer): undefined {
    const isDone = isSuccess(outcome)
    if (findChildByRule(node, 'BeginTransaction')) {
      if (isDone) this.tables.begin(session)
    } else if (findChildByRule(node, 'CommitTransaction') && isDone) this.tables.commit(session)
    else this.tables.rollback(session)
  }

  private async write(
    name: string,
    apply: (moment: ModelContext) => Promise<Written>,
    { session, outcome }: Answer,
  ): Promise<StatementPrediction> {
    if (this.triggered.has(name)) {
      this.forgetWrites(session, [name])
      return { because: 'it may fire a trigger' }
    }
    // DuckDB casts constants while it binds a statement, before it notices the aborted transaction.
    const isUncastable = outcome.kind === 'error' && outcome.errorClass === 'conversion'
    if (this.tables.isAborted(session))
      return isRejectedBeforeExecution(outcome) || isUncastable
        ? { because: NOT_RUN }
        : { outcome: buildPredictedError('transaction') }
    const isContended = this.tables.isContended(session, name)
    const isLimited = this.tables.isReferenced(name)
    const before = new Map(this.sequences)
    let prediction: StatementPrediction
    try {
      if (this.settings.isChanged(session)) throw new NotPredicted(OTHER_SETTINGS)
      const mayBeStale = (row?: number): boolean => this.tables.mayBeStale(session, name, row)
      const { change, due } = await apply({ ...this.getModelContext(session), mayBeStale })
      if (isSuccess(outcome)) this.tables.put(session, name, change.table)
      prediction = due
        ? this.due(due, session)
        : { because: 'DuckDB is known to return a wrong result for it' }
    } catch (error) {
      prediction = predictFromError(error)
      const columns = this.tables.seenBy(session).get(name)?.columns
      if (
        !columns ||
        this.hasUnknownTables ||
        columns.some(({ fallback = '' }) => /nextval/i.test(fallback))
      )
        this.forgetSequences()
      if (isSuccess(outcome)) this.tables.forget(session, [name])
    }
    if (isSuccess(outcome)) return prediction
    for (const [key, { next, by }] of this.sequences)
      if (next !== before.get(key)?.next) this.sequences.set(key, { next: undefined, by })
    if (isRejectedBeforeExecution(outcome)) return { because: NOT_RUN }
    this.tables.noteFailedWrite(session, name)
    if (
      outcome.kind === 'error' &&
      outcome.errorClass === 'constraint' &&
      isLimited &&
      'outcome' in prediction &&
      prediction.outcome.kind !== 'error'
    )
      return { because: FOREIGN_KEY_LIMITS }
    return isContended ? { because: IN_OTHER_ORDER } : prediction
  }

  /** Follows writes with unknown effects, which may also fire triggers and advance sequences. */
  private forgetWrites(session: string, names: readonly string[]): void {
    this.tables.forget(session, [...names, ...this.triggered])
    this.forgetSequences()
  }

  forgetSequences(): void {
    for (const [key, { by }] of this.sequences) this.sequences.set(key, { next: undefined, by })
  }

  private async define(command: Command, { session, outcome }: Answer): Promise<undefined> {
    if (!isSuccess(outcome)) return
    const { sql } = command.tree
    this.hasOtherSettings ||= /\bgetvariable\b/i.test(sql) || this.settings.isChanged(session)
    this.hasDroppedTables ||= DROPS_DEPENDENTS.test(sql)
    this.macros.define(sql, this.tables.hasTransactions)
    if (/^(?:DROP|ALTER) SCHEMA/.test(readTarget(sql)?.head ?? ''))
      this.tables.forget(session, this.otherSchemas.listTables())
    try {
      const redefined = await applyDdl(command, this.types, this.getModelContext(session))
      for (const [name, table] of redefined) this.tables.put(session, name, table)
    } catch (error) {
      predictFromError(error)
      this.hasUnknownTables = true
      for (const name of listRedefinedTables(command)) this.tables.put(session, name, undefined)
    }
  }

  private async read(
    command: Command,
    { session, outcome }: Answer,
  ): Promise<StatementPrediction | undefined> {
    const seen = this.tables.isOpen(session) ? undefined : this.tables.seenBy(session)
    const named = listReferencedTables(command, command.node)
    if (named.length === 0) this.tables.touch(session)
    if (named.length === 0 || (seen && !named.some((name) => seen.has(name)))) return undefined
    if (!isSuccess(outcome)) return undefined
    const moment = this.getModelContext(session)
    if (this.settings.isChanged(session)) return { because: OTHER_SETTINGS }
    try {
      checkCalls(command.tree.sql)
      const { outcome: due, isPlain } = await predictQueryResult(command, moment)
      return this.due(due, session, isPlain)
    } catch (error) {
      const table = learnRowsFromRead(command, outcome, moment)
      if (table) this.tables.put(session, table.name, table)
      return predictFromError(error)
    }
  }

  /**
   * Wraps an expected outcome with comparison rules that ignore what the model cannot know: row
   * order, unknown values and the sign of nested zeros.
   */
  private due(outcome: Outcome, session: string, hasNoOrder = false): StatementPrediction {
    if (outcome.kind !== 'rows') return { outcome }
    const loose = new Set(
      [...this.tables.seenBy(session).values()].flatMap(({ columns }) =>
        columns.flatMap(({ name, hasLooseZeros }) => (hasLooseZeros ? [name] : [])),
      ),
    )
    const columns = outcome.columns.flatMap(({ name }, index) =>
      loose.has(name) || outcome.rows.some((row) => row[index] === UNKNOWN)
        ? [{ index, rule: 'any' as const }]
        : [],
    )
    const isWhole = !hasNoOrder && columns.length === 0
    const rows = outcome.rows.map((row) => row.map((cell) => (cell === UNKNOWN ? null : cell)))
    return {
      outcome: { ...outcome, rows },
      compare: isWhole ? undefined : { ...NO_ORDER, columns },
    }
  }

  private getModelContext(session: string): ModelContext {
    return {
      tables: this.tables.seenBy(session),
      hasUnknownTables: this.hasUnknownTables,
      hasDroppedTables: this.hasDroppedTables,
      hasTransactions: this.tables.hasTransactions,
      sequences: this.sequences,
      evaluate: this.evaluate,
      nextRow: () => {
        this.lastRow += 1
        return this.lastRow
      },
    }
  }
}

function hasKnownOutcome({ kind }: Outcome): boolean {
  return kind === 'rows' || kind === 'done' || kind === 'error'
}

interface Answer {
  readonly session: string
  readonly outcome: Outcome
}

/** The expected outcome of a statement, or the reason why the model cannot predict it. */
type StatementPrediction =
  { readonly outcome: Outcome; readonly compare?: Comparison } | { readonly because: string }

const NO_ORDER: Comparison = { rows: 'bag', because: 'the table model has no row order' }

/** Converts NotPredicted and Refused to a prediction. Rethrows any other error. */
function predictFromError(error: unknown): StatementPrediction {
  if (error instanceof NotPredicted) return { because: error.message }
  if (error instanceof Refused) return { outcome: buildPredictedError(error.errorClass) }
  throw error
}

function buildPredictedError(errorClass: Refused['errorClass']): Outcome {
  return { kind: 'error', errorClass, message: 'by the model of the tables' }
}

/** Functions whose result depends on the session or on earlier statements. */
const SESSION_FUNCTIONS =
  /\b(?:nextval|setval|currval|getvariable|getenv|current_setting|(?:duckdb|pg|current)_\w+)\s*\(/i

/** Throws NotPredicted if a statement depends on more than the rows of tables. */
function checkCalls(sql: string): void {
  if (volatileCall(sql) !== undefined || SESSION_FUNCTIONS.test(sql))
    throw new NotPredicted('it calls a nondeterministic function')
  if (/(?:^|\()\s*(?:DESC|DESCRIBE|SHOW|SUMMARIZE)\s/i.test(sql))
    throw new NotPredicted("it reads a table's definition")
}
