import { isDeepStrictEqual } from 'node:util'
import type { Case, CaseHeader } from '../core/case.js'
import { assert, UsageError } from '../core/errors.js'
import { printFault } from '../core/fault-step.js'
import type { Known } from '../core/known.js'
import type { Plan, SessionSpec, Step } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import { isCopyFromStdin } from '../sql/copy-from-stdin.js'
import { isSignificant, scanTokenAt, type Token, tokenize } from '../sql/lexer.js'
import { splitStatements } from '../sql/split.js'
import { printClient } from './client-line.js'
import { printCombination } from './combination-line.js'
import { printCopyLines, printData, readCopyLines } from './copy-data.js'
import {
  type HeaderLine,
  printCompare,
  printDriver,
  printHeader,
  printParams,
  readDirective,
  readHeaderLine,
  readName,
  restoreSpaces,
  TITLE,
} from './directives.js'
import { declaresKnownDifference, findMissingKnownField } from './known-header.js'
import { LineCounter } from './line-counter.js'
import { printSqlOnOneLine } from './one-line-text.js'
import { type Place, PlanBuilder } from './plan-builder.js'
import { printProtocolTest } from './protocol-test-line.js'
import { abbreviateRepeats, expandRepeats } from './repeated-text.js'
import { printVaried } from './varied-line.js'
import { printDelivery } from './wire-form.js'

/** Reads a case file, or plain SQL as a case with one session `a`. Throws UsageError with file and line. */
export function parseCase(text: string, fileName: string): Case {
  return parseCaseWithLines(text, fileName).case
}

/** Like parseCase, but also returns the 1-based line on which each step begins. */
export function parseCaseWithLines(
  text: string,
  fileName: string,
): { readonly case: Case; readonly lines: readonly number[] } {
  const reader = new CaseReader(expandRepeats(text, fileName), fileName)
  const found = reader.read()
  return { case: found, lines: reader.lines() }
}

/** Serializes a case so that parseCase reads it back unchanged. The text ends with a newline. */
export function printCase({ header, plan }: Case): string {
  assertPrintable(plan)
  const isDeclared = needsDeclarations(plan)
  const lines = [TITLE, ...printHeader(header, plan.features)]
  if (plan.via !== undefined) lines.push(`-- @via ${plan.via}`)
  if (plan.volatileColumns?.length) lines.push(`-- @volatile ${plan.volatileColumns.join(' ')}`)
  if (isDeclared) lines.push(...plan.sessions.flatMap(printSession))
  let current = isDeclared ? plan.sessions.at(-1)?.name : undefined
  let combination = printCombination(undefined)
  const clients = printClientLines(plan)
  for (const [index, step] of plan.steps.entries()) {
    lines.push(...(clients.get(index) ?? []))
    if (step.kind !== 'statement' && step.kind !== 'fault') {
      lines.push(`-- @${step.kind} ${step.session}`)
      continue
    }
    const own =
      step.kind === 'statement' ? printCombination(step.statement.combination) : combination
    if (own !== combination) lines.push(`-- @combination ${own}`)
    combination = own
    if (step.session !== current) lines.push(`-- @session ${step.session}`)
    current = step.session
    if (step.kind === 'fault') lines.push(`-- @fault ${printFault(step.fault)}`)
    else lines.push(...printStatement(step.statement))
  }
  lines.push(...(clients.get(plan.steps.length) ?? []))
  return abbreviateRepeats(`${lines.join('\n')}\n`)
}

/** Like printCase, for a case that goes into a file. Throws UsageError unless it reads back the same. */
export function printVerifiedCase(whole: Case): string {
  const text = printCase(whole)
  if (
    !isDeepStrictEqual(listContents(parseCase(text, 'the case to be stored')), listContents(whole))
  )
    throw new UsageError(
      'the case cannot be stored, because its file would be read as a different case',
      'report this as a bug in goldeneye, with the input',
    )
  return text
}

/** The parts of a case that hold arbitrary text, and the kind and session of each step. */
function listContents({ header: { known }, plan }: Case): readonly unknown[] {
  const steps = plan.steps.map((step) => {
    if (step.kind !== 'statement') return [step.kind, step.session]
    const { sql, postgres, params, copyData, delivery, expect } = step.statement
    const values = params.map(({ type, text }) => [type, text])
    return [step.session, sql, postgres, values, copyData && printData(copyData), delivery, expect]
  })
  return [known?.issue, known?.reason, known?.owner, steps, printClientLines(plan)]
}

function assertPrintable(plan: Plan): void {
  for (const name of [...plan.sessions.map((session) => session.name), ...plan.features]) {
    assert(readName(name) === name, `a session or feature cannot be named ${JSON.stringify(name)}`)
  }
  const names = new Set(plan.sessions.map((session) => session.name))
  assert(names.size === plan.sessions.length, 'a session is declared twice')
  for (const { program, at } of plan.clients ?? []) {
    assert(readName(program) === program, `a program cannot be named ${JSON.stringify(program)}`)
    assert(at >= 0 && at <= plan.steps.length, `clients begin at step ${at}, which does not exist`)
  }
  for (const { session } of [...plan.steps, ...(plan.clients ?? [])]) {
    assert(names.has(session), `a step names the session ${session}, which the plan does not have`)
  }
}

/** The `@client` lines, keyed by the index of the next step. Clients with the same index run concurrently. */
function printClientLines({ clients = [] }: Plan): ReadonlyMap<number, readonly string[]> {
  const lines = new Map<number, string[]>()
  for (const { session, program, args, at } of clients) {
    const line = `-- @client ${printClient({ session, program, args })}`
    lines.getOrInsert(at, []).push(line)
  }
  return lines
}

/** Sessions need no declaration if they may use any node and are listed in the order in which the steps use them. */
function needsDeclarations({ sessions, steps, clients }: Plan): boolean {
  const byUse = [...new Set(steps.map((step: Step) => step.session))]
  // The reader rejects a `@cancel` for a session that appears nowhere else.
  const cancelled = steps.flatMap((step) => (step.kind === 'cancel' ? step.session : []))
  const isKnown = (name: string) =>
    steps.some((step) => step.kind !== 'cancel' && step.session === name)
  if (clients || !cancelled.every(isKnown)) return true
  return (
    byUse.length !== sessions.length ||
    sessions.some(
      ({ name, node, driver, tenant }, index) =>
        node !== 'any' || driver || tenant || name !== byUse[index],
    )
  )
}

function printSession({ name, node, driver, tenant }: SessionSpec): readonly string[] {
  return [
    `-- @session ${name}`,
    ...(node === 'any' ? [] : [`-- @node ${node}`]),
    ...(driver ? [`-- @driver ${printDriver(driver)}`] : []),
    ...(tenant ? [`-- @tenant ${tenant}`] : []),
  ]
}

function printStatement(statement: Statement): readonly string[] {
  const { sql, postgres, params, spelling, same, waits, protocolTest, expect, compare } = statement
  const delivery = printDelivery(statement)
  const isOneStatement = isPlain(sql)
  const data = printCopyData(statement, isOneStatement)
  return [
    ...(protocolTest ? [`-- @protocol ${printProtocolTest(protocolTest)}`] : []),
    ...(delivery === undefined ? [] : [`-- @delivery ${delivery}`]),
    ...(spelling?.length ? [`-- @spelling ${spelling.join(' ')}`] : []),
    ...(statement.varied ? [`-- @varied ${printVaried(statement.varied)}`] : []),
    ...(same === undefined ? [] : [`-- @same ${same}`]),
    ...(params.length === 0 ? [] : [`-- @params ${printParams(params)}`]),
    ...(postgres === undefined
      ? []
      : [`-- @${statement.isOriginal ? 'original' : 'postgres'} ${printSqlOnOneLine(postgres)}`]),
    ...(data.directive === undefined ? [] : [`-- @data ${data.directive}`]),
    ...(waits ? ['-- @waits'] : []),
    ...(statement.mayReject ? ['-- @may-reject'] : []),
    ...(expect === undefined ? [] : [`-- @expect ${expect}`]),
    ...(compare === undefined ? [] : [`-- @compare ${printCompare(compare)}`]),
    ...(isOneStatement ? [`${sql};`] : printVerbatim(sql)),
    ...(data.lines === undefined ? [] : [data.lines]),
  ]
}

/**
 * Prints COPY FROM STDIN data as lines after the statement, as in a dump. Falls back to a `@data`
 * directive.
 */
function printCopyData({ sql, copyData }: Statement, isOneStatement: boolean) {
  const takesLines = isOneStatement && isCopyFromStdin(sql)
  // Without the directive, the reader would look for the data in the lines after the statement.
  if (!copyData) return takesLines ? { directive: printData('none') } : {}
  const lines = takesLines ? printCopyLines(copyData) : undefined
  return lines === undefined ? { directive: printData(copyData) } : { lines }
}

/** Whether the text is exactly one complete statement that contains nothing like a directive. */
function isPlain(sql: string): boolean {
  const tokens = tokenize(sql)
  const slices = splitStatements(sql)
  return (
    slices.length === 1 &&
    slices[0]?.text === sql &&
    tokens.every((token) => token.kind !== 'unterminated') &&
    !tokens.some((token) => token.kind === 'comment' && readDirective(token.text))
  )
}

/** Prints SQL between `@batch` and `@end`. The trailing semicolon is for SQL shells; goldeneye ignores it. */
function printVerbatim(sql: string): readonly string[] {
  const last = tokenize(sql).findLast(isSignificant)
  const escaped = sql.replaceAll(/^-- @(?=\\*end[ \t\r]*$)/gm, '-- @\\')
  return [
    '-- @batch',
    escaped,
    '-- @end',
    ...(last === undefined || last.text === ';' ? [] : [';']),
  ]
}

/** Parses a case file in one pass (see parseCase). */
class CaseReader {
  private at = 0
  private header: HeaderLine = {}
  private knownAt = 0
  private readonly plan: PlanBuilder = new PlanBuilder()
  private readonly counter: LineCounter

  constructor(
    private readonly text: string,
    private readonly fileName: string,
  ) {
    this.counter = new LineCounter(text)
  }

  read(): Case {
    let isHeader = true
    while (this.at < this.text.length) {
      const token = scanTokenAt(this.text, this.at)
      const isComment = token.kind === 'comment'
      // `@repeat` is a header line. It uses directive syntax so that a comment in an older file is
      // never mistaken for it.
      const isRepeat = isComment && readDirective(token.text)?.name === 'repeat'
      const isOfPlan = isComment && !isRepeat
      const end = isOfPlan ? this.plan.directive(this.text, token, this.placeAt) : undefined
      if (isRepeat || (isComment && isHeader && end === undefined)) this.headerLine(token)
      const isBetween = isComment || token.kind === 'whitespace' || token.text === ';'
      if (isBetween) this.at = end ?? this.at + token.text.length
      else this.statement()
      isHeader &&= end === undefined && isBetween
    }
    this.plan.end()
    const { features = [], ...header } = this.header
    const { sessions, steps, clients } = this.plan
    const plan = {
      sessions,
      steps,
      ...(clients.length > 0 && { clients }),
      ...this.plan.options,
      features,
    }
    return { header: this.completeHeader(header), plan }
  }

  lines(): readonly number[] {
    return this.plan.places.map(({ line }) => line)
  }

  private readonly placeAt = (offset: number): Place => {
    const line = this.counter.lineAt(offset)
    return { file: this.fileName, line, mainLine: line }
  }

  private headerLine(token: Token): void {
    const text = restoreSpaces(token.text)
    const title = /^--[ \t]*goldeneye case[ \t]*(?![ \t])(\S*)[ \t]*$/.exec(text)
    if (title) {
      if (title[1] !== '1')
        this.plan.fail(
          this.placeAt(token.start),
          `case format ${title[1]} is not supported`,
          NEWER_FORMAT_HINT,
        )
      this.plan.isTitled = true
      return
    }
    if (!this.plan.isTitled) return
    const line = readHeaderLine(text)
    if (!line) return
    if ('write' in line) {
      const hint = line.write === undefined ? HEADER_HINT : `Write ${line.write}.`
      this.plan.fail(this.placeAt(token.start), 'this header line is malformed', hint)
    }
    if (line.known && !this.header.known) this.knownAt = token.start
    const known = line.known && { ...this.header.known, ...line.known }
    this.header = { ...this.header, ...line, ...(known && { known }) }
  }

  private completeHeader({ known = {}, ...rest }: Omit<HeaderLine, 'features'>): CaseHeader {
    if (!declaresKnownDifference(known)) return rest
    const missing = findMissingKnownField(known)
    if (missing) {
      const message = `this known difference has ${missing.what}`
      this.plan.fail(this.placeAt(this.knownAt), message, `Write ${missing.write}.`)
    }
    return { ...rest, known: { applies: [], ...known } as Known }
  }

  private statement(): void {
    const place = this.placeAt(this.at)
    const { sql, end } = this.plan.statement(this.text, this.at, this.placeAt)
    const readsLines = !this.plan.hasData && isCopyFromStdin(sql)
    const lines = readsLines ? readCopyLines(this.text, end) : undefined
    this.plan.push(sql, place, lines && { copyData: { text: lines.text } })
    this.at = lines?.end ?? end
  }
}

const NEWER_FORMAT_HINT =
  'This goldeneye reads `-- goldeneye case 1`; a newer one may have written the file.'
const HEADER_HINT =
  'Write `-- finding: GE-7f3a9c21   oracle: state   kind: type` or `-- from: name seed=42 index=7`.'
