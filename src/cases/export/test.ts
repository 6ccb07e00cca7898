import type { Case } from '../../core/case.js'
import { unreachable } from '../../core/errors.js'
import type { Done, Failure, Rows } from '../../core/outcome.js'
import type { Plan, Step } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { hasCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { inlineParametersAsLiterals } from '../../sql/parameters.js'
import { escapePlaceholders, type Placeholder } from '../../sql/placeholders.js'
import { applySpellings } from '../../sql/spelling.js'
import { splitStatements } from '../../sql/split.js'
import { isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { getSecretVariableName } from '../file-secrets.js'
import { explainOmittedTest } from '../protocol-test-line.js'
import { printDelivery } from '../wire-form.js'
import {
  describeSessionNodes,
  EXPORTED_SCHEMA,
  fillPlaceholders,
  formatCaseTitle,
  isNotSent,
  listPlanPlaceholders,
  type ReferenceAnswer,
  type ReferenceAnswers,
} from './shared.js'
import { findLakeSetup, makeStandalone } from './standalone.js'
import { formatRecordSql, formatResultLines, formatTypeLetters } from './test-result.js'

export interface TestOptions {
  readonly name: string
  readonly answers: ReferenceAnswers
}

/** Exports a case as a sqllogictest file. What the format cannot express is written as a comment. */
export function exportTest(whole: Case, options: TestOptions): string {
  const plan = makeStandalone(applySpellings(whole.plan))
  const setup = findLakeSetup(plan)
  const main = chooseMainSession(plan, options.answers)
  const writer = new TestWriter(main, listPlanPlaceholders(plan, setup), listLiterals(plan))
  const records = plan.steps.flatMap((step, index) => {
    const answers = options.answers[index] ?? []
    // An INSERT would not fail in the same way as the COPY that it replaces.
    const original = whole.plan.steps[index]
    const isFailedCopy =
      original?.kind === 'statement' &&
      original.statement.copyData &&
      answers[0]?.outcome.kind === 'error'
    return writer.step(isFailedCopy ? original : step, answers)
  })
  return `${[...printTestHeader(whole, options.name), ...writer.lakeSetup(setup), ...writer.places(plan), ...records].join('\n\n')}\n`
}

/** The texts of a case that only look like placeholders, and may come back in its results. */
function listLiterals({ steps }: Plan): ReadonlySet<string> {
  const found = JSON.stringify(steps).matchAll(/\$\{literal:([\w:]+\})/g)
  return new Set(found.map(([, rest]) => `\${${rest}`))
}

function printTestHeader(whole: Case, name: string): readonly string[] {
  const nodes = describeSessionNodes(whole.plan)
  return [
    `# name: ${collapseWhitespace(name)}.test\n# description: ${collapseWhitespace(formatCaseTitle(whole))}\n# group: [goldeneye]`,
    ...(nodes === undefined ? [] : [`# not supported in this format: ${nodes}`]),
  ]
}

/**
 * Picks the session with the most unordered results as the default connection, the only one whose
 * records may have a sort mode.
 */
function chooseMainSession(plan: Plan, answers: ReferenceAnswers): string | undefined {
  const counts = new Map(plan.sessions.map(({ name }) => [name, 0]))
  for (const [index, { session }] of plan.steps.entries()) {
    const unordered = (answers[index] ?? []).filter(isUnordered).length
    counts.set(session, (counts.get(session) ?? 0) + unordered)
  }
  const most = Math.max(0, ...counts.values())
  return [...counts].find(([, count]) => count === most)?.[0]
}

function isUnordered({ outcome, sureness }: ReferenceAnswer): boolean {
  return outcome.kind === 'rows' && outcome.rows.length > 1 && sureness.kind === 'bag'
}

type Record = string

class TestWriter {
  private readonly folders: readonly string[]
  private readonly reconnects = new Map<string, number>()

  constructor(
    private readonly main: string | undefined,
    private readonly placeholders: readonly Placeholder[],
    private readonly literals: ReadonlySet<string>,
  ) {
    this.folders = placeholders.flatMap(({ kind, name }) => (kind === 'dir' ? [name ?? ''] : []))
  }

  lakeSetup(statements: readonly string[]): readonly Record[] {
    if (statements.length === 0) return []
    return [
      'require ducklake',
      'require parquet',
      ...statements.map((sql) => `statement ok\n${this.withPlaces(sql)}`),
    ]
  }

  places({ sessions }: Plan): readonly Record[] {
    const secrets = this.placeholders.filter(({ kind }) => kind === 'secret')
    const needed = secrets.map(({ name }) => `require-env ${getSecretVariableName(name ?? '')}`)
    if (!this.hasSchema) return needed
    const use = sessions.map(({ name }) => this.useSchema(name))
    return [...needed, `statement ok\nCREATE SCHEMA ${EXPORTED_SCHEMA}`, ...use]
  }

  private get hasSchema(): boolean {
    return this.placeholders.some(({ kind, name }) => kind === 'schema' && !name)
  }

  private useSchema(session: string): Record {
    return this.record('statement ok', session, `USE ${EXPORTED_SCHEMA}`)
  }

  step(step: Step, answers: readonly ReferenceAnswer[]): readonly Record[] {
    if (step.kind === 'statement') return this.statement(step.session, step.statement, answers)
    if (step.kind === 'open') return this.reconnect(step.session)
    return [`# not supported in this format: session ${step.session}, ${step.kind}`]
  }

  /** The format cannot close a connection, so the session ends any transaction and continues on a new one. */
  private reconnect(session: string): readonly Record[] {
    const rollback = this.record('statement maybe', session, 'ROLLBACK', [''])
    this.reconnects.set(session, (this.reconnects.get(session) ?? 0) + 1)
    return this.hasSchema ? [rollback, this.useSchema(session)] : [rollback]
  }

  /** Returns the name of the session's current connection after a space, or nothing for the default one. */
  private printLabel(session: string): string {
    const count = this.reconnects.get(session)
    if (count) return ` ${session}_reconnect${count}`
    return session === this.main ? '' : ` ${toConnectionName(session)}`
  }

  private statement(session: string, statement: Statement, answers: readonly ReferenceAnswer[]) {
    const note = printProtocolComment(statement)
    const { describeOnly, cancelAfterMs, abandon } = statement.wire ?? {}
    if (describeOnly) return [`${note}\n${commentOut(statement.sql)}`]
    if (isNotSent(answers))
      return [commentOutWithReason('goldeneye did not send this statement', statement.sql)]
    if (hasCopyFromStdin(statement.sql))
      return [commentOutWithReason('sends data, which this format cannot express', statement.sql)]
    const whole = this.withPlaces(inlineParametersAsLiterals(statement))
    const slices = splitStatements(whole).map(({ text }) => text)
    const isWhole =
      slices.length !== 1 && answers.length === 1 && answers[0]?.outcome.kind === 'error'
    const texts = slices.length === 0 || isWhole ? [whole] : slices
    const records = texts.map((text, at) => {
      const answer = abandon || cancelAfterMs !== undefined ? undefined : answers[at]
      const isReached = at === 0 || at < answers.length
      return isReached
        ? this.statementRecord(session, text, answer)
        : commentOutWithReason('is not reached', text)
    })
    const [first = '', ...rest] = records
    return [note === '' ? first : `${note}\n${first}`, ...rest]
  }

  private statementRecord(
    session: string,
    sql: string,
    answer: ReferenceAnswer | undefined,
  ): Record {
    const text = formatRecordSql(sql)
    if (text === undefined) return commentOutWithReason('cannot be written in this format', sql)
    if (!answer) return this.record('statement maybe', session, text, [''])
    const { outcome, sureness } = answer
    switch (outcome.kind) {
      case 'rows':
        return this.rows(session, text, outcome, sureness)
      case 'done':
        return this.done(session, text, outcome)
      case 'error':
        return this.record('statement error', session, text, [extractExceptionType(outcome)])
      case 'violation':
      case 'unknown':
        return commentOutWithReason('got no response from the reference', sql)
      default:
        return unreachable(outcome)
    }
  }

  private rows(session: string, text: string, rows: Rows, sureness: ReferenceAnswer['sureness']) {
    const why = sureness.kind === 'unsure' ? sureness.why : explainUnexportable(rows)
    if (why !== undefined) {
      const record = this.record('statement ok', session, text)
      return `# the result is not checked: ${collapseWhitespace(why)}\n${record}`
    }
    const letters = formatTypeLetters(rows.columns)
    const isBag = sureness.kind === 'bag' && rows.rows.length > 1
    const isLabelled = this.printLabel(session) !== ''
    const sort = isBag && !isLabelled ? ' rowsort' : ''
    const lines = formatResultLines(this.bindCells(rows), sort !== '')
    const record = this.record(`query ${letters}${sort}`, session, text, lines)
    return isBag && isLabelled
      ? `# row order is undefined, but rowsort cannot be combined with a named connection\n${record}`
      : record
  }

  /** DuckDB returns the number of changed rows as a result, so the record is a query. */
  private done(session: string, text: string, { affected }: Done): Record {
    const isCounted = affected !== undefined && isDml(statementKind(text))
    if (!isCounted) return this.record('statement ok', session, text)
    return this.record('query I', session, text, [String(affected)])
  }

  private record(head: string, session: string, text: string, result?: readonly string[]): Record {
    const label = this.printLabel(session)
    const lines = result === undefined ? [] : ['----', ...result]
    return [`${head}${label}`, text, ...lines].join('\n').replace(/\n$/, '')
  }

  private bindCells(rows: Rows): Rows {
    const protect = (text: string) => (this.literals.has(text) ? escapePlaceholders(text) : text)
    const bind = (cell: string | null) =>
      cell === null ? null : this.withPlaces(cell.replaceAll(/\$\{[\w:]+\}/g, protect))
    return this.placeholders.length === 0
      ? rows
      : { ...rows, rows: rows.rows.map((row) => row.map(bind)) }
  }

  /** The runner creates one folder only. If a case has several, their names become prefixes of the file names. */
  private withPlaces(text: string): string {
    const inFolders = text.replaceAll(/\$\{dir:([a-z][a-z0-9_]*)\}\//g, (_, name: string) =>
      this.folders.length > 1 ? `__TEST_DIR__/${name}_` : '__TEST_DIR__/',
    )
    return fillPlaceholders(inFolders, ({ kind, name }) => {
      if (kind === 'dir') return '__TEST_DIR__'
      return kind === 'secret' ? `\${${getSecretVariableName(name ?? '')}}` : undefined
    })
  }
}

/** A connection with one of these names would be read as a sort mode. */
const SORT_MODES: ReadonlySet<string> = new Set(['nosort', 'sort', 'rowsort', 'valuesort'])

function toConnectionName(session: string): string {
  return SORT_MODES.has(session) ? `con_${session}` : session
}

/** Explains why a result cannot be exported: it contains a path, and the runner uses a different folder. */
function explainUnexportable({ rows }: Rows): string | undefined {
  return rows.flat().some((cell) => cell?.includes('${dir:'))
    ? 'it contains a folder path'
    : undefined
}

/**
 * Returns only DuckDB's exception type, which is all that is compared. Empty if the message is not
 * from DuckDB.
 */
function extractExceptionType({ message }: Failure): string {
  const type = /^[A-Za-z ]+ Error(?=:)/.exec(message)?.[0]
  return type ?? ''
}

function printProtocolComment(statement: Statement): string {
  const delivery = printDelivery(statement)
  const sentAs = delivery === undefined ? [] : [`# sent as: ${delivery}`]
  return [...explainOmittedTest(statement, '# '), ...sentAs].join('\n')
}

function commentOutWithReason(why: string, sql: string): Record {
  return `# ${why}:\n${commentOut(sql)}`
}

function commentOut(text: string): string {
  return text
    .split(/\r\n?|\n/)
    .map((line) => `# ${line}`)
    .join('\n')
}

function collapseWhitespace(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim()
}
