import { appendAll } from '../../../core/long-lists.js'
import { isRead, statementKind } from '../../../sql/statement-kind.js'
import { printInputSql, type ReaderDoubt } from '../lost/lost-statement.js'
import { isCompleteStatement, squeeze } from './prose.js'
import { PLAIN_KEYWORD } from './sql-start.js'

const SPAN = /(?<!`)(`+)([^`]+)\1/g
const STARTS_PLAINLY = new RegExp(`^${PLAIN_KEYWORD}`)
const NUMBERED = /^\d+[.)] /
const CONTROL = /^(?:begin|start transaction|commit|rollback|checkpoint)$/i
/** A step with a condition or a choice is no instruction to run its code. */
const HEDGE = /\b(?:if|unless|or|not|don't|without|instead|optional(?:ly)?|workaround)\b/i
const NEXT_BLOCK = /^\s*```[^`]*/

/** Decides which statements in a report's inline code are run. The others stay prose. */
export class InlineCode {
  /** The queries from sentences. A sentence may describe the state after the code that follows it. */
  private queries: ReaderDoubt[] = []
  private readonly earlyQueries: ReaderDoubt[] = []
  private readonly omittedSteps: ReaderDoubt[] = []
  private hasRunStep = false

  /** `isSent` tells whether a statement has already run. */
  constructor(private readonly isSent: (sql: string) => boolean) {}

  /** Returns the statements to run for a line of prose. `following` is the text after it. */
  read(text: string, following: string, line: number): readonly string[] {
    const spans = [...text.matchAll(SPAN)]
      .map(([, , code = '']) => code.trim())
      .filter((code) => STARTS_PLAINLY.test(code))
    if (spans.length === 0) return []
    const words = text.replaceAll(SPAN, '').trim()
    if (words !== '' && !NUMBERED.test(text)) return this.readSentence(spans, following, line)
    // A step may also introduce a code block that has its statement.
    const block = squeeze(NEXT_BLOCK.exec(following)?.[0] ?? '')
    const steps = spans.filter((code) => isStep(code) && !block.includes(squeeze(code)))
    if (steps.length === 1 && !HEDGE.test(words)) {
      this.hasRunStep = true
      return steps
    }
    const queries = this.readSentence(spans, following, line)
    for (const sql of steps.filter((one) => !queries.includes(one)))
      this.omittedSteps.push(toDoubt(sql, line, 'it is unclear whether this step runs it'))
    return queries
  }

  /** Call it for every statement of the report. */
  followStatement(sql: string): void {
    if (this.queries.length === 0 || isRead(sql) || statementKind(sql).startsWith('DROP')) return
    appendAll(this.earlyQueries, this.queries)
    this.queries = []
  }

  listDoubts(): readonly ReaderDoubt[] {
    return [...this.earlyQueries, ...(this.hasRunStep ? this.omittedSteps : [])]
  }

  /** Only a query is run, because a write in a sentence may be a workaround or a counterexample. */
  private readSentence(spans: readonly string[], following: string, line: number) {
    const later = squeeze(following)
    const queries = spans.filter(
      (sql) =>
        isCompleteStatement(sql) &&
        statementKind(sql) === 'SELECT' &&
        !this.isSent(sql) &&
        !later.includes(squeeze(sql)),
    )
    const reason = 'the sentence may be about the state after the statements that follow it'
    appendAll(
      this.queries,
      queries.map((sql) => toDoubt(sql, line, reason)),
    )
    return queries
  }
}

function isStep(code: string): boolean {
  return isCompleteStatement(code) || code.endsWith(';') || CONTROL.test(code)
}

function toDoubt(sql: string, line: number, reason: string): ReaderDoubt {
  return { kind: 'prose', line, sql: printInputSql(sql), reason }
}
