import type { InputReading } from '../../cases/import/loaded-case.js'
import { describeCode } from '../../cases/import/lost/effect.js'
import {
  describeLoss,
  type LostStatement,
  printInputSql,
  QUERY_RANKS,
  type QueryRank,
  rankQuery,
} from '../../cases/import/lost/lost-statement.js'
import { LIMITATION, type SourcePlace, type SourceStatement } from '../../core/input.js'
import { REFERENCE_CRASHED } from '../../execute/both-sides/reference-crash.js'
import type { InputGap } from '../../report/input/input-event.js'
import { readEffects } from '../../sql/effects.js'
import { splitStatements } from '../../sql/split.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { isUnparsedReason } from '../../targets/containment/containment.js'
import { Dependencies } from './dependencies.js'
import { EngineChoice } from './engine-choice.js'
import { InputTables } from './input-tables.js'
import { ReportPoint } from './report-point.js'
import type { StepResult } from './step-results.js'

/** Why an input's pass lacks evidence. `statements` counts those that it affects, including this one. */
export interface Doubt extends Pick<LostStatement, 'line' | 'file' | 'sql' | 'reason'> {
  readonly kind: InputGap['kind']
  readonly statements: number
}

export interface ObservedStatement {
  readonly sql: string
  readonly source: SourceStatement
  readonly result: StepResult
  /** The input expects no error. */
  readonly isMeantToRun: boolean
  /** The server got another text than the user wrote. */
  readonly isTranslated: boolean
}

const DOUBTS_MAX = 200

/**
 * Decides whether the agreement of both sides is evidence for what an input is about. Every command asks this class.
 * A pass needs all of these:
 *
 * 1. If the input has queries, the result of one was compared, and its tables got their rows.
 * 2. No statement depends on one that was skipped, unless that one is harmless or names only other objects.
 * 3. The reader understood all of it: it left no SQL in the prose, and knows each statement's session.
 * 4. The server got and accepted every query and write that the reference runs.
 */
export class PassEvidence {
  private readonly tables = new InputTables()
  private readonly dependencies = new Dependencies(this.tables, (...both) => this.precedes(...both))
  /** The first statement of each kind that counts whatever follows it. */
  private readonly untested = new Map<Doubt['kind'], Doubt>()
  /** The first query of each rank whose result was not compared. */
  private readonly lostQueries = new Map<QueryRank, Doubt>()
  private bestQuery: QueryRank | undefined
  private lastQuery: Doubt | undefined
  private invalidInsert: LostStatement | undefined
  private lastCompared: SourcePlace | undefined
  /** In a bug report, the last statement that did not run. */
  private lastLost: LostStatement | undefined
  /** The tables that have a storage of their own. */
  private readonly stored = new Set<string>()
  private readonly seenFiles = new Set<string | undefined>()
  /** The CREATE TABLE statements of a report that succeeded. */
  private readonly definitions = new Set<string>()
  private readonly point = new ReportPoint()
  private readonly engine = new EngineChoice()
  private sent = 0

  /** `files` has the files of an input's steps, if it consists of several. */
  constructor(
    private readonly form: InputReading['form'],
    private readonly files: ReadonlySet<string | undefined> = new Set(),
  ) {}

  /** Adds a statement that the reader skipped. It may come before the steps that precede it in the input. */
  addSkipped(lost: LostStatement): void {
    if (lost.reason.endsWith(LIMITATION) || statementKind(lost.sql) === 'FETCH')
      this.addUntested('rewrite', lost)
    else this.addLost(lost)
  }

  /** Follows a statement of another file that runs first. */
  addSetup(sql: string, { status }: StepResult): void {
    if (status === 'compared') this.tables.follow(sql)
  }

  /** Follows the next step, and returns the lost statement that it depends on. */
  addStep(step: ObservedStatement): LostStatement | undefined {
    const { source, result } = step
    this.seenFiles.add(source.file)
    const kind = statementKind(source.written ?? source.recorded ?? step.sql)
    if (result.status !== 'skipped' && !controlsTransaction(kind)) this.sent += 1
    this.followStorage(step)
    // A table that ALTER TABLE rebuilds gets no new rows, and none are read.
    if (kind.startsWith('ALTER') && !/^ALTER/.test(statementKind(step.sql))) return undefined
    const causes = splitStatements(step.sql).map(({ text: sql }) => this.follow({ ...step, sql }))
    return causes.find(Boolean)
  }

  listDoubts(reading: InputReading | undefined, statements: number): readonly Doubt[] {
    const ofReader = (reading?.doubts ?? []).map((one) => ({ ...one, statements: 1 }))
    // A few failures are the file's own errors. A test file states which statements must succeed.
    const untested = [...this.untested.values()].filter(
      (one) => one.kind !== 'failed' || (this.form !== 'test' && one.statements * 2 > this.sent),
    )
    const rejected = this.untested.get('rejected')
    const needed = this.listNeeded().filter(
      ({ file, line }) => file !== rejected?.file || line !== rejected?.line,
    )
    // What the reader suspects about the point says less than a statement that did not run.
    const suspected = ofReader.filter(({ kind }) => kind === 'result')
    const misread = ofReader.filter(({ kind }) => kind !== 'result')
    const unmet = this.engine.findUnmet()
    const engine = unmet ? [toDoubt('setting', unmet)] : []
    const doubts = [...misread, ...engine, ...needed, ...untested, ...suspected].slice(
      0,
      DOUBTS_MAX,
    )
    // Any other doubt already says why the queries tested nothing.
    if (doubts.length > 0) return doubts
    const query = this.findLostQuery()
    return [this.findEmptyTable(), query && { ...query, statements }].flatMap((one) => one ?? [])
  }

  private follow(step: ObservedStatement): LostStatement | undefined {
    const { sql, source, result, isMeantToRun } = step
    const { status, reason } = result
    const kind = statementKind(sql)
    const cause = isMeantToRun
      ? this.dependencies.follow({ sql, status, place: source })
      : undefined
    if (status === 'compared') this.tables.follow(sql)
    if (status === 'compared' && !controlsTransaction(kind)) this.lastCompared = source
    const describe = (because = reason): LostStatement => {
      const { line, file, original } = source
      return { line, file, sql: printInputSql(original?.sql ?? sql), reason: because }
    }
    if (this.form === 'report' && status !== 'skipped') this.followReport(step, describe)
    const rank = rankQuery(sql)
    if (rank && status !== 'skipped') this.followResult(rank, result, describe)
    if (status === 'skipped') this.followSkipped(step, describe(), cause)
    if (status === 'failed' && !cause) this.followFailure(step, describe())
    return cause
  }

  private followReport(
    { sql, source, result, isTranslated }: ObservedStatement,
    describe: (reason: string) => LostStatement,
  ): void {
    if (result.status === 'compared' && statementKind(sql) === 'CREATE TABLE')
      this.definitions.add(normalizeDefinition(source.written ?? sql))
    this.point.follow({ sql, isTranslated, showsError: source.shownError !== undefined, describe })
  }

  private followResult(
    rank: QueryRank,
    { uncompared }: StepResult,
    describe: (reason: string) => LostStatement,
  ): void {
    const lost = uncompared === undefined ? undefined : toDoubt('result', describe(uncompared))
    if (rank === 'table') this.lastQuery = lost
    if (lost) this.addLostQuery(rank, lost)
    else if (outranks(rank, this.bestQuery)) this.bestQuery = rank
  }

  private followSkipped(
    { sql, source, result, isMeantToRun }: ObservedStatement,
    shown: LostStatement,
    cause: LostStatement | undefined,
  ): void {
    if (this.form === 'report' && !source.shownError && this.engine.followSkipped(sql, shown))
      return
    const { reason, gap } = result
    const isLimitation = result.isLimitation || reason.endsWith(LIMITATION)
    const kind = statementKind(sql)
    const lost = describeLoss(sql, reason, source)
    const isFetch = statementKind(source.recorded ?? source.written ?? sql) === 'FETCH'
    if (!isMeantToRun || gap === 'known') {
      if (lost?.query) this.addLostQuery(lost.query, toQueryDoubt(lost))
      if (isMeantToRun && lost && !lost.query) this.addLost(lost)
      return
    }
    const isUnparsed = isUnparsedReason(reason) && !(lost && this.isHarmless(lost))
    const isTested = lost?.query === 'table' || mayChangeRows(kind)
    if (gap === 'unsupported' && (isWriteOrQuery(kind) || controlsTransaction(kind)))
      this.addUntested('rejected', shown)
    else if (isLimitation || isFetch || (isUnparsed && isTested)) this.addUntested('rewrite', shown)
    // Its text may have swallowed other statements.
    else if (isUnparsed && lost?.effect?.kind === 'anything' && !isSetting(kind))
      this.addUntested('unread', shown)
    if (!lost || cause) return
    // The guard knows neither what the function does, nor does anybody call it for its result.
    const isProcedure =
      lost.effect?.kind === 'call' &&
      lost.query === 'value' &&
      /side effects|change state/.test(reason)
    // Neither dialect has this CREATE, so it may be a proxy's rule for the tables that it names.
    const isRule =
      this.form === 'report' &&
      isUnparsed &&
      lost.effect?.kind === 'definition' &&
      !lost.effect.isRelation
    this.addLost(isProcedure || isRule ? { ...lost, effect: describeCode(sql) } : lost)
  }

  private followFailure({ sql, source, result }: ObservedStatement, shown: LostStatement): void {
    const kind = statementKind(sql)
    const isInvalid = result.gap === 'failed-on-both'
    if (isInvalid && !controlsTransaction(kind)) this.addUntested('failed', shown)
    if (kind === 'INSERT') this.tables.addFailedInsert(sql, shown)
    if (kind === 'INSERT' && isInvalid) this.invalidInsert ??= shown
    const isRepeated = /already exists/.test(shown.reason)
    // The rest of a report would test the earlier table instead.
    if (
      isRepeated &&
      kind === 'CREATE TABLE' &&
      this.form === 'report' &&
      !source.shownError &&
      !this.definitions.has(normalizeDefinition(source.written ?? sql))
    )
      this.addUntested('invalid', shown)
    if (isRepeated || kind.startsWith('DROP')) return
    // If DuckDB lacks a feature, its error says nothing about the right result.
    const isUntested = isInvalid || shown.reason.startsWith('Not implemented Error')
    if (this.form === 'report' && isUntested && !isShownError(shown.reason, source))
      this.addUntested('invalid', shown)
    // A load that both sides reject leaves its table empty, and a definition leaves it missing.
    const { effect } = describeLoss(sql, shown.reason, source) ?? {}
    if (effect?.kind === 'load' || effect?.kind === 'import')
      this.dependencies.add({ ...shown, effect })
    if (
      effect?.kind === 'definition' &&
      effect.isRelation &&
      this.form !== 'test' &&
      !this.tables.has(effect.object)
    )
      this.dependencies.add({ ...shown, effect: { kind: 'change', object: effect.object } })
  }

  /** A table with a storage clause is tested only if the server got that clause, or rejected it. */
  private followStorage({ sql, source, result }: ObservedStatement): void {
    const { line, file, original, written = sql } = source
    if (result.status !== 'compared' || statementKind(sql) !== 'CREATE TABLE') return
    const name = readEffects(sql).writes[0]?.name ?? ''
    const add = (reason: string): void =>
      this.addUntested('storage', { line, file, sql: printInputSql(written), reason })
    if (statementKind(written) !== 'CREATE TABLE') {
      if (this.stored.has(name)) add('the table is rebuilt as an ordinary one')
    } else if (!original?.hasOwnStorage) this.stored.delete(name)
    else if (result.sent === original.sql) this.stored.add(name)
    else if (!result.lacksOriginal) add(result.rejection ?? 'only its translation was sent')
  }

  private addLost(lost: LostStatement): void {
    if (lost.query) this.addLostQuery(lost.query, toQueryDoubt(lost))
    if (this.form === 'report' && lost.query && lost.query !== 'plan')
      this.addUntested('result', lost)
    const isCommand = /^[\\.]/.test(lost.sql)
    const mayBePoint =
      !/^(?:DROP|DETACH|RESET)/i.test(lost.sql) && !(isCommand && this.isHarmless(lost))
    if (this.form === 'report' && mayBePoint && lost.line > (this.lastLost?.line ?? 0))
      this.lastLost = lost
    if (!this.isHarmless(lost)) this.dependencies.add(lost)
  }

  private isHarmless({ harmless }: LostStatement): boolean {
    if (harmless === 'log') return this.form === 'log'
    return harmless === 'always' || (harmless === 'routine' && this.form !== 'report')
  }

  private addLostQuery(rank: QueryRank, lost: Doubt): void {
    // Drivers ask for settings and read the catalog, and so do scripts, with commands such as `\dt`.
    const isIncidental =
      this.form === 'log' ? rank !== 'table' : this.form !== 'report' && /^[\\.]/.test(lost.sql)
    if (!isIncidental && !this.lostQueries.has(rank)) this.lostQueries.set(rank, lost)
  }

  private addUntested(kind: Doubt['kind'], lost: LostStatement): void {
    const first = this.untested.get(kind) ?? { ...toDoubt(kind, lost), statements: 0 }
    this.untested.set(kind, { ...first, statements: first.statements + 1 })
  }

  /** The lost statements that the input needed. Without queries, its point is to load tables, or its last write. */
  private listNeeded(): readonly Doubt[] {
    return [...this.dependencies.dependents].flatMap(([lost, count]) => {
      const { kind = 'anything' } = lost.effect ?? {}
      const isLastWrite =
        kind === 'write' && this.isLast(lost) && !this.tables.changesNoRow(lost.sql)
      const isPoint = !this.bestQuery && (/^(?:load|import|attach)$/.test(kind) || isLastWrite)
      if (count === 0 && !isPoint && kind !== 'setting') return []
      return { ...toDoubt(nameDependency(lost), lost), statements: count + 1 }
    })
  }

  private findEmptyTable(): Doubt | undefined {
    if (this.form === 'test') return undefined
    const isOnlyLoading = this.bestQuery !== 'table' && !this.tables.isAnyFilled
    const insert = isOnlyLoading ? this.invalidInsert : this.tables.findEmptyRead()
    return insert && toDoubt('empty', insert)
  }

  /** A bug report usually ends with its point. */
  private findLostQuery(): Doubt | undefined {
    const rank = QUERY_RANKS.findLast((one) => this.lostQueries.has(one))
    if (rank && outranks(rank, this.bestQuery)) return this.lostQueries.get(rank)
    if (this.form !== 'report') return undefined
    const { lastLost } = this
    const isAside = this.bestQuery && lastLost && (lastLost.query || this.isHarmless(lastLost))
    const isPointLost = lastLost && !isAside && this.isLast(lastLost)
    const untested = isPointLost ? lastLost : this.point.findUntested()
    return untested ? toDoubt('result', untested) : this.lastQuery
  }

  private isLast(lost: SourcePlace): boolean {
    return !this.lastCompared || !this.precedes(lost, this.lastCompared)
  }

  /** A file without steps has no known position, so it counts as earlier. */
  private precedes({ file, line }: SourcePlace, later: SourcePlace): boolean {
    if (file === later.file) return line <= later.line
    return this.seenFiles.has(file) || !this.files.has(file)
  }
}

function toDoubt(kind: Doubt['kind'], { line, file, sql, reason }: LostStatement): Doubt {
  return { kind, line, file, sql, reason, statements: 1 }
}

function toQueryDoubt(lost: LostStatement): Doubt {
  return toDoubt(lost.query === 'table' ? 'queries' : 'result', lost)
}

function outranks(rank: QueryRank, other: QueryRank | undefined): boolean {
  return other === undefined || QUERY_RANKS.indexOf(rank) > QUERY_RANKS.indexOf(other)
}

function nameDependency({ effect, reason, sql }: LostStatement): Doubt['kind'] {
  if (reason.startsWith(REFERENCE_CRASHED)) return 'withheld'
  if (effect?.kind === 'import') return 'load'
  if (effect?.kind === 'load' || effect?.kind === 'attach' || effect?.kind === 'setting')
    return effect.kind
  const isTable = effect?.kind === 'definition' && statementKind(sql) === 'CREATE TABLE'
  return isTable ? 'definition' : 'dependency'
}

/** Whether the report shows an error here. If a name is missing, the report must say so, too. */
function isShownError(error: string, { shownError }: SourceStatement): boolean {
  const missing = /does not exist|not found/i
  return shownError !== undefined && (!missing.test(error) || missing.test(shownError))
}

function normalizeDefinition(sql: string): string {
  return sql.toLowerCase().replaceAll(/\s/g, '')
}

function isSetting(kind: string): boolean {
  return /^(?:SET|RESET|PRAGMA)$/.test(kind)
}

function isWriteOrQuery(kind: string): boolean {
  return kind === 'SELECT' || mayChangeRows(kind) || /^(?:CREATE|ALTER|DROP) TABLE$/.test(kind)
}
