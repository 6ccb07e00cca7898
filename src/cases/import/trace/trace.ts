import type { SourceStatement } from '../../../core/input.js'
import { appendAll } from '../../../core/long-lists.js'
import type { Plan, SessionSpec, Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { parseCopyToStdout } from '../../../sql/copy-to-stdout.js'
import { endsTransaction, statementKind } from '../../../sql/statement-kind.js'
import { findOriginalForm } from '../original-form.js'
import type { Origin } from '../postgres/origin.js'
import type { DialectTexts } from '../postgres/source.js'
import { Translator } from '../postgres/translator.js'
import { SkipCount, type SkippedInput } from '../skips.js'
import { OnCommitActions } from './on-commit.js'
import { isConnectionReset, SessionPool } from './session-pool.js'
import type { TraceRecord } from './trace-record.js'
import {
  explainUnreplayable,
  hasVolatileValue,
  replaceTracedNames,
  rewriteTracedSql,
  splitStatementTexts,
} from './trace-rewrite.js'

export interface TracePlan {
  readonly plan: Plan
  readonly lines: readonly number[]
  readonly sources: readonly (SourceStatement | undefined)[]
  /** The number of recorded texts, without BEGIN, COMMIT and ROLLBACK that have a record of their own. */
  readonly statements: number
  readonly skipped: readonly SkippedInput[]
  readonly remarks: readonly string[]
}

interface ConvertOptions extends Origin {
  readonly skips: SkipCount
}

/**
 * Converts records to a plan with as few sessions as were open concurrently. Failed statements are
 * expected to fail again, except for conflicts.
 */
export function convertRecords(
  records: readonly TraceRecord[],
  options: ConvertOptions = { skips: new SkipCount(), isPostgres: false },
): TracePlan {
  const converter = new TraceConverter(countByConnection(records), options)
  for (const record of records) converter.add(record)
  return converter.result()
}

export function countByConnection(
  records: Iterable<TraceRecord>,
  counts: Map<string, number> = new Map(),
): Map<string, number> {
  for (const { connection } of records) counts.set(connection, (counts.get(connection) ?? 0) + 1)
  return counts
}

export class TraceConverter {
  private steps: Step[] = []
  private lines: number[] = []
  /** By step index. Steps that the converter adds have no entry. */
  private readonly sources = new Map<number, SourceStatement>()
  private readonly pool = new SessionPool()
  private readonly transactionUs = new Map<string, bigint>()
  private readonly onCommit = new OnCommitActions()
  private statements = 0
  private readonly skips: SkipCount
  private readonly translator: Translator
  private readonly isDuckDB: boolean

  /** `left` holds each connection's number of remaining records, and is decremented in place. */
  constructor(
    private readonly left: Map<string, number>,
    { skips, ...origin }: ConvertOptions,
  ) {
    this.skips = skips
    this.isDuckDB = origin.isDuckDB ?? false
    this.translator = new Translator(origin)
  }

  /** Removes and returns the steps so far, with their lines. */
  take() {
    const { steps, lines } = this
    const sources = steps.map((_, index) => this.sources.get(index))
    this.sources.clear()
    this.steps = []
    this.lines = []
    return { steps, lines, sources }
  }

  add(record: TraceRecord): void {
    const { connection, line } = record
    // A waiting statement must directly follow its blocker, with no close and open steps in between.
    const { session, isUsed } = this.pool.take(connection, record.waits === true)
    if (isUsed) this.reopen(session, line)
    const texts = this.textsOf(record, session)
    if (record.kind === 'statement') this.statements += 1
    const source = { line, mayFail: record.failed !== undefined, ...describeChange(record, texts) }
    for (const text of texts) {
      if (!record.isAdded) this.sources.set(this.steps.length, source)
      this.push(session, text, record)
    }
    if (!this.transactionUs.has(connection)) this.settle(record, session)
    const left = (this.left.get(connection) ?? 1) - 1
    this.left.set(connection, left)
    if (left === 0) this.release(record, session)
  }

  private push(session: string, text: DialectTexts, record: TraceRecord): void {
    const { connection, failed, delivery = 'simple', sent, waits } = record
    const isAlone = [...this.transactionUs.keys()].every((other) => other === connection)
    const isSure = isAlone || (failed !== 'transaction' && failed !== 'constraint')
    const more = failed !== undefined && isSure ? { expect: failed } : {}
    this.lines.push(record.line)
    this.steps.push({
      kind: 'statement',
      session,
      statement: {
        ...statement(text.sql, { ...more, delivery, ...sent }),
        ...text,
        ...(waits && { waits }),
      },
    })
  }

  private settle({ connection, line, sql }: TraceRecord, session: string): void {
    const isCommitted = !splitStatementTexts(sql).some((one) => statementKind(one) === 'ROLLBACK')
    for (const action of this.onCommit.settle(connection, isCommitted)) {
      this.lines.push(line)
      this.steps.push({ kind: 'statement', session, statement: action })
    }
  }

  /** Closes and reopens the session, to discard its settings and other state. */
  private reopen(session: string, line: number): void {
    this.steps.push({ kind: 'close', session }, { kind: 'open', session })
    this.lines.push(line, line)
    this.pool.renewed(session)
  }

  /**
   * Frees a connection's session. An open transaction is rolled back immediately, because others
   * may wait for it.
   */
  private release({ connection, line }: TraceRecord, session: string): void {
    this.left.delete(connection)
    this.pool.release(connection)
    this.translator.forget(connection)
    this.onCommit.forget(connection)
    if (this.transactionUs.delete(connection)) this.reopen(session, line)
  }

  private textsOf(record: TraceRecord, session: string): readonly DialectTexts[] {
    const { connection, line, leftOut } = record
    if (leftOut !== undefined) {
      this.skips.add(leftOut, record.sql, { line, isIdle: record.failed !== undefined })
      return []
    }
    const originals = splitStatementTexts(record.sql)
    if (!this.transactionUs.has(connection) && isConnectionReset(originals)) {
      this.skips.add('returns a connection to its pool', record.sql, { line, isIdle: true })
      if (this.pool.isUsed(session)) this.reopen(session, line)
      this.onCommit.forget(connection)
      this.translator.forget(connection)
      return []
    }
    const nowUs = this.transactionUs.get(connection) ?? getRecordTimeUs(record)
    // The DuckDB and PostgreSQL forms must get the same values.
    const bound = (text: string) => {
      let uuids = 0
      return rewriteTracedSql(text, {
        nowUs,
        nextUuid: () => buildDeterministicUuid(line, ++uuids),
      })
    }
    const kept: string[] = []
    const reasons: string[] = []
    for (const original of originals) {
      const sql = parseCopyToStdout(original)?.query ?? original
      const hasData = record.sent?.copyData !== undefined
      const reason = explainUnreplayable(sql, { hasData, hasLocalFiles: this.isDuckDB })
      if (reason !== undefined) reasons.push(reason)
      else {
        kept.push(this.onCommit.withoutClause(connection, sql))
        this.pool.follow(session, sql)
      }
      this.follow(record, original)
    }
    if (originals.length === 0) reasons.push('has no statement')
    const whole = kept.length > 1 ? `${kept.join(';\n')};` : kept.join()
    const fails = record.failed !== undefined
    const all = whole === '' ? [] : this.translator.translate(whole, connection, { fails })
    const texts = all.filter((one) => typeof one !== 'string')
    appendAll(
      reasons,
      all.filter((one) => typeof one === 'string'),
    )
    this.skips.addRemoved(reasons, record.sql, {
      line,
      isIdle: fails,
      kept: texts,
    })
    return texts.map(({ sql, postgres }) => ({
      sql: bound(sql),
      ...(postgres !== undefined && { postgres: bound(postgres) }),
    }))
  }

  private follow(record: TraceRecord, sql: string): void {
    const kind = statementKind(sql)
    if (kind === 'BEGIN') this.transactionUs.set(record.connection, getRecordTimeUs(record))
    if (endsTransaction(sql, kind)) this.transactionUs.delete(record.connection)
  }

  remarks(): readonly string[] {
    return this.translator.remarks()
  }

  get sessions(): readonly SessionSpec[] {
    return this.pool.specs()
  }

  result(): TracePlan {
    const { sessions, statements } = this
    const { steps, lines, sources } = this.take()
    const plan = { sessions, steps, features: [] }
    return { plan, lines, sources, statements, skipped: this.skips.list(), remarks: this.remarks() }
  }
}

/** Says what the client sent, if the steps differ from it. Qualified names are no difference. */
function describeChange(
  { sql, bound, logged }: TraceRecord,
  texts: readonly DialectTexts[],
): Pick<SourceStatement, 'recorded' | 'original'> {
  const normalize = (text: string): string => {
    const all = splitStatementTexts(replaceTracedNames(text))
    return all.length > 1 ? `${all.join(';\n')};` : all.join()
  }
  const sent = bound?.sql ?? logged ?? sql
  const [first, second] = texts
  const isAs = (text: string): boolean =>
    !second && first?.sql === text && first.postgres === undefined
  if (!first || isAs(sent)) return {}
  const recorded = normalize(sent)
  if (isAs(recorded)) return {}
  // A log has lost the parameters, and a clock in the original would differ between the sides.
  if (sql !== (logged ?? sql) || hasVolatileValue(sent)) return { recorded }
  const original = findOriginalForm(normalize(sql), texts, bound && { ...bound, sql: recorded })
  return { recorded, ...(original && { original }) }
}

const NO_TIME_US = 946_684_800_000_000n

/** The recorded time. Without one, each line counts as one second, starting in the year 2000. */
function getRecordTimeUs({ timeUs, line }: TraceRecord): bigint {
  return timeUs ?? NO_TIME_US + BigInt(line) * 1_000_000n
}

/** A version 4 UUID that encodes the line and the number of the call that it replaces. */
function buildDeterministicUuid(line: number, call: number): string {
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0')
  return `00000000-0000-4000-8000-${hex(line, 8)}${hex(call, 4)}`
}
