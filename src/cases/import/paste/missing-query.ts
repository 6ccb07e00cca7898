import { printInputSql, type ReaderDoubt, rankQuery } from '../lost/lost-statement.js'

const FAILURE = /\b(?:error|exception|fatal|fail(?:s|ed)?|crash(?:es|ed)?|hangs?)\b/i
const IMAGE = /<img\s|!\[[^[\]]*\]\(/

/** Notices a report that has only its setup, because its query is in a screenshot or was cut off. */
export class MissingQuery {
  private last: ReaderDoubt | undefined
  private hasQuery = false
  private hasImage = false

  followStatement(sql: string, line: number): void {
    this.hasQuery ||= rankQuery(sql) !== undefined
    if (this.hasQuery) return
    const reason = 'no query or failure follows it, and the rest may be in an image or cut off'
    this.last = { kind: 'result', line, sql: printInputSql(sql), reason }
  }

  followLine(line: string): void {
    this.hasImage ||= IMAGE.test(line)
    if (FAILURE.test(line)) this.followFailure()
  }

  /** The last statement is then the report's point. */
  followFailure(): void {
    this.last = undefined
  }

  listDoubts(isCut: boolean): readonly ReaderDoubt[] {
    return this.last && !this.hasQuery && (isCut || this.hasImage) ? [this.last] : []
  }
}
