import type { FolderEntry } from '../../cases/import/folder.js'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import {
  describeSkippedSetup,
  isUserQuery,
  printInputSql,
  type SkippedSetup,
} from '../../cases/import/skipped-setup.js'
import {
  INPUT_STATUSES,
  PLACES_MAX,
  type SourcePlace,
  type SourceStatement,
} from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import { REFERENCE_CRASHED } from '../../execute/both-sides/reference-crash.js'
import { sumBy } from '../../report/case-tables.js'
import type {
  InputAccount,
  InputFailure,
  InputGap,
  InputGroup,
} from '../../report/input/input-event.js'
import { splitStatements } from '../../sql/split.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { UNPARSED } from '../../targets/containment/containment.js'
import { FilePoint } from './file-point.js'
import { MissingSetup } from './missing-setup.js'
import { NOT_REACHED, type StepResult, type StepResults } from './step-results.js'

const GROUPS_MAX = 1_000

/** Gives each statement of one input exactly one result. Its memory is bounded, whatever the size of the input. */
export class InputLedger {
  private readonly groups = new Map<string, InputGroup>()
  private statements = 0
  private transactionControl = 0
  private firstFailure: InputFailure | undefined
  /** The current input statement, which may still receive more steps. */
  private open:
    | {
        readonly source: SourceStatement
        result: StepResult
        isControl: boolean
        translation?: string
      }
    | undefined

  private readonly missing = new MissingSetup()
  private readonly point: FilePoint
  /** The statements for which the subject got another text. They are in `groups` too. */
  private readonly translated = new Map<string, InputGroup>()
  /** The first statement of each kind of gap that the results show, with their number. */
  private readonly found = new Map<InputGap['kind'], InputGap>()

  constructor(
    private readonly name: string,
    skipped: LoadedCase['skipped'] = [],
  ) {
    for (const setup of skipped.flatMap(({ setups = [] }) => setups)) this.missing.add(setup)
    const [query] = skipped.flatMap(({ query, reason }) => (query ? { ...query, reason } : []))
    this.point = new FilePoint(query)
  }

  /** Steps must be added in order. */
  addStep(step: Step, source: SourceStatement | undefined, observed: StepResult): void {
    if (step.kind !== 'statement' || !source) return
    const { sql, expect = 'ok', mayReject } = step.statement
    const isExpected =
      observed.status === 'failed' && (source.mayFail || mayReject || expect !== 'ok')
    const result: StepResult = isExpected ? { status: 'failed-as-expected', reason: '' } : observed
    const isMeantToRun = !source.mayFail && expect === 'ok' && result.reason !== NOT_REACHED
    if (isMeantToRun) this.followCauses(sql, source, result)
    if (result.reason !== NOT_REACHED) this.point.follow(sql, source, result)
    if (this.open?.source !== source) this.closeStatement()
    this.open ??= { source, result, isControl: true }
    this.open.translation ??= explainTranslation(source, observed)
    this.open.isControl &&=
      controlsTransaction(statementKind(sql)) && splitStatements(sql).length === 1
    const rank = ({ status }: StepResult) => INPUT_STATUSES.indexOf(status)
    if (rank(result) > rank(this.open.result)) this.open.result = result
  }

  private followCauses(
    sql: string,
    source: SourceStatement,
    { status, reason, gap, isLimitation }: StepResult,
  ): void {
    const cause = this.missing.follow(sql, source)
    if (status === 'compared') return
    const describe = () =>
      this.toFailure({ ...source, sql: printInputSql(source.original?.sql ?? sql), reason })
    if (status === 'failed')
      this.firstFailure ??= cause
        ? this.toFailure({ ...cause, reason: `skipped: ${cause.reason}` })
        : describe()
    const count = (kind: InputGap['kind']): void => {
      const first = this.found.get(kind) ?? { ...describe(), kind, statements: 0 }
      this.found.set(kind, { ...first, statements: first.statements + 1 })
    }
    const kind = statementKind(sql)
    if (gap === 'unsupported' && (isWriteOrQuery(kind) || controlsTransaction(kind)))
      count('rejected')
    if (gap === 'failed-on-both' && !cause && !controlsTransaction(kind)) count('failed')
    const isFetch = statementKind(source.recorded ?? source.written ?? sql) === 'FETCH'
    if (isFetch && gap === 'known') return
    const isLostPage = isFetch && status === 'skipped' && gap !== 'unsupported'
    if (
      isLimitation ||
      isLostPage ||
      (reason.startsWith(UNPARSED) && (isUserQuery(sql) || mayChangeRows(kind)))
    )
      count('rewrite')
    else if (!cause) {
      const setup = describeSkippedSetup(sql, reason, source)
      // A load that both sides reject leaves its table empty, too.
      if (status === 'skipped' || setup?.kind === 'load')
        this.missing.add(setup, gap === 'unsupported')
    }
  }

  private toFailure({
    file = this.name,
    line,
    sql,
    reason,
  }: Omit<SkippedSetup, 'kind' | 'name'>): InputFailure {
    return { file, line, sql, error: reason }
  }

  private listGaps(isTest: boolean | undefined): InputGap[] {
    const setups = this.missing.listNeeded().map(
      ([setup, count]): InputGap => ({
        ...this.toFailure(setup),
        kind: setup.reason.startsWith(REFERENCE_CRASHED) ? 'withheld' : setup.kind,
        statements: count + 1,
      }),
    )
    const sent = sumBy([...this.groups.values()], (one) =>
      one.status === 'skipped' ? 0 : one.count,
    )
    // A few failures are the file's own errors. A test file states which statements must succeed.
    const found = [...this.found.values()].filter(
      ({ kind, statements }) =>
        kind !== 'failed' || (!isTest && statements * 2 > sent - this.transactionControl),
    )
    // Any other gap already says why the queries tested nothing.
    const isExplained = isTest || setups.length + found.length > 0
    const lost = [
      ['empty', this.point.findEmptyRead()],
      ['queries', this.point.uncomparedQuery],
    ] as const
    const pointless = lost.flatMap(([kind, one]) =>
      one && !isExplained
        ? { ...this.toFailure({ ...one, sql: printInputSql(one.sql) }), kind, statements: 1 }
        : [],
    )
    return [...setups, ...found, ...pointless].map((gap) => ({
      ...gap,
      isTest,
    }))
  }

  /** Adds what the reader skipped. `isCutShort`: the replay stopped before the end of the input. */
  finish(
    { found, skipped, isTest }: Pick<LoadedCase, 'found' | 'skipped' | 'isTest'>,
    isCutShort = false,
  ): InputAccount {
    this.closeStatement()
    for (const { places, unit, reason, count } of skipped)
      this.add({ status: 'skipped', unit, reason, count }, places)
    const count = found - this.statements
    if (isCutShort && count > 0)
      this.add({ status: 'skipped', unit: 'statement', reason: NOT_REACHED, count }, [])
    return {
      type: 'input-accounted',
      name: this.name,
      found,
      groups: [...this.groups.values()],
      ...(this.translated.size > 0 && { translated: [...this.translated.values()] }),
      transactionControl: this.transactionControl,
      firstFailure: this.firstFailure,
      gaps: this.listGaps(isTest),
    }
  }

  private closeStatement(): void {
    if (this.open?.isControl && this.open.result.status === 'compared') this.transactionControl += 1
    if (this.open)
      this.add({ ...this.open.result, unit: 'statement', count: 1 }, [this.open.source])
    const reason = this.open?.result.status === 'compared' && this.open.translation
    if (this.open && reason)
      this.addTo(this.translated, { status: 'compared', unit: 'statement', reason, count: 1 }, [
        this.open.source,
      ])
    this.open = undefined
  }

  private add(entry: Omit<InputGroup, 'places'>, places: readonly SourcePlace[]): void {
    this.addTo(this.groups, entry, places)
    if (entry.unit === 'statement') this.statements += entry.count
  }

  private addTo(
    groups: Map<string, InputGroup>,
    entry: Omit<InputGroup, 'places'>,
    places: readonly SourcePlace[],
  ): void {
    const { status, unit, count } = entry
    const keyOf = (reason: string) => `${status} ${unit} ${reason}`
    // Error messages quote values, so a long log can have any number of different ones.
    const isFull =
      status !== 'skipped' &&
      entry.reason !== '' &&
      groups.size >= GROUPS_MAX &&
      !groups.has(keyOf(entry.reason))
    const reason = isFull ? 'other errors' : entry.reason
    const group = groups.get(keyOf(reason)) ?? { status, unit, reason, count: 0, places: [] }
    groups.set(keyOf(reason), group)
    for (const { line, file = this.name } of places.slice(
      0,
      Math.max(0, PLACES_MAX - group.count),
    )) {
      const last = group.places.at(-1)
      if (last?.file === file) last.lines.push(line)
      else group.places.push({ file, lines: [line] })
    }
    group.count += count
  }
}

/** Says why the subject got another text than the user wrote, or returns undefined if it did not. */
function explainTranslation(
  { written, recorded = written, original }: SourceStatement,
  { sent, rejection }: StepResult,
): string | undefined {
  if (recorded === undefined || sent === recorded || (original && sent === original.sql))
    return undefined
  return rejection ?? 'rewritten for both sides'
}

function isWriteOrQuery(kind: string): boolean {
  return kind === 'SELECT' || mayChangeRows(kind) || /^(?:CREATE|ALTER|DROP) TABLE$/.test(kind)
}

/** Accounts for a case that was loaded whole. A `ge1:` token has no lines, so its steps are numbered instead. */
export function accountForCase(
  name: string,
  loaded: LoadedCase,
  results: StepResults,
): InputAccount {
  const ledger = new InputLedger(name, loaded.skipped)
  const {
    sources,
    lines,
    case: { header, plan },
  } = loaded
  // A finding's case may contain an error on purpose.
  const mayFail = header.finding !== undefined
  for (const [index, step] of plan.steps.entries()) {
    const source = sources ? sources[index] : { line: lines?.[index] ?? index + 1, mayFail }
    ledger.addStep(step, source, results.get(step))
  }
  return ledger.finish(loaded)
}

/** Accounts for the files of a folder that are neither a case nor included by one. */
export function accountForFiles(skipped: readonly FolderEntry[]): InputAccount {
  const groups = skipped.map(
    ({ path: file, skipReason: reason = '' }): InputGroup => ({
      status: 'skipped',
      unit: 'file',
      reason,
      count: 1,
      places: [{ file, lines: [] }],
    }),
  )
  return { type: 'input-accounted', found: 0, groups }
}
