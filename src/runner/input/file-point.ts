import { isUserQuery, SETUPS_MAX } from '../../cases/import/skipped-setup.js'
import type { SourcePlace } from '../../core/input.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { statementKind } from '../../sql/statement-kind.js'
import { findWrittenObject } from '../../sql/written-object.js'
import type { StepResult } from './step-results.js'

export interface LostStatement extends SourcePlace {
  readonly sql: string
  readonly reason: string
}

/** More tables than this are not followed, so that memory stays bounded. */
const TABLES_MAX = 10_000

/** Finds out whether the queries of an input ran, and had rows to read. */
export class FilePoint {
  private skippedQuery: LostStatement | undefined
  private hasComparedQuery = false
  private invalidInsert: LostStatement | undefined
  private readonly queried = new Set<string>()
  private readonly filled = new Set<string>()
  private readonly unfilled = new Map<string, LostStatement>()

  /** `skippedQuery` is the first query that the reader skipped. */
  constructor(skippedQuery: LostStatement | undefined) {
    this.skippedQuery = skippedQuery
  }

  /** The first query, if none was compared. The same error on both sides is a comparison. */
  get uncomparedQuery(): LostStatement | undefined {
    return this.hasComparedQuery ? undefined : this.skippedQuery
  }

  follow(sql: string, place: SourcePlace, { status, reason, gap }: StepResult): void {
    const kind = statementKind(sql)
    const lost = { line: place.line, file: place.file, sql, reason }
    if (kind === 'SELECT') this.followQuery(lost, status)
    if (!/^(?:INSERT|MERGE|COPY|CREATE TABLE)$/.test(kind)) return
    const name = findWrittenObject(sql)?.name
    if (name === undefined || this.filled.has(name)) return
    const isFilled =
      status === 'compared' &&
      (kind !== 'CREATE TABLE' || /\bAS\s*\(?\s*(?:select|from|values|with)\b/i.test(sql))
    if (kind === 'INSERT' && gap === 'failed-on-both') this.invalidInsert ??= lost
    if (isFilled) {
      this.unfilled.delete(name)
      if (this.filled.size < TABLES_MAX) this.filled.add(name)
    }
    // A COPY that did not run is a missing load, and an expected error may be the point of the file.
    const isLost = kind === 'INSERT' && (status === 'failed' || status === 'skipped')
    if (
      isLost &&
      !this.unfilled.has(name) &&
      this.unfilled.size < SETUPS_MAX &&
      this.filled.size < TABLES_MAX
    )
      this.unfilled.set(name, lost)
  }

  /** The first failed INSERT into a table that was queried, and that no later statement filled either. Without queries, loading is the point of the input. */
  findEmptyRead(): LostStatement | undefined {
    if (!this.hasComparedQuery && this.filled.size === 0) return this.invalidInsert
    return [...this.unfilled].find(([name]) => this.queried.has(name))?.[1]
  }

  private followQuery(query: LostStatement, status: StepResult['status']): void {
    if (status !== 'skipped') this.hasComparedQuery ||= isUserQuery(query.sql)
    else if (!this.skippedQuery && isUserQuery(query.sql)) this.skippedQuery = query
    if (status !== 'compared' || this.unfilled.size === 0) return
    for (const name of listIdentifiers(query.sql))
      if (this.unfilled.has(name)) this.queried.add(name)
  }
}
