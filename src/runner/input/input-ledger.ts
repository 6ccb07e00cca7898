import type { FolderEntry } from '../../cases/import/folder.js'
import type { InputReading, LoadedCase } from '../../cases/import/loaded-case.js'
import { type LostStatement, printInputSql } from '../../cases/import/lost/lost-statement.js'
import {
  INPUT_STATUSES,
  PLACES_MAX,
  type SourcePlace,
  type SourceStatement,
} from '../../core/input.js'
import type { Step } from '../../core/plan.js'
import type { InputAccount, InputFailure, InputGroup } from '../../report/input/input-event.js'
import { splitStatements } from '../../sql/split.js'
import { controlsTransaction, statementKind } from '../../sql/statement-kind.js'
import { PassEvidence } from './pass-evidence.js'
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

  private readonly evidence: PassEvidence
  /** How many lost statements of each reason the evidence has got. */
  private readonly lostCounts = new Map<string, number>()
  /** The statements for which the subject got another text. They are in `groups` too. */
  private readonly translated = new Map<string, InputGroup>()

  constructor(
    private readonly name: string,
    form: InputReading['form'] = 'script',
    files?: ReadonlySet<string | undefined>,
  ) {
    this.evidence = new PassEvidence(form, files)
  }

  /** Call it with all that the reader has skipped so far, before the steps that it has read. */
  addSkipped(skipped: LoadedCase['skipped']): void {
    const added = skipped.flatMap(({ unit, reason, lost = [] }) => {
      const known = this.lostCounts.get(`${unit} ${reason}`)
      this.lostCounts.set(`${unit} ${reason}`, Math.max(known ?? 0, lost.length))
      return lost.slice(known)
    })
    const rank = ({ effect }: LostStatement): number => Number(effect?.kind !== 'function')
    for (const lost of added.sort((a, b) => rank(a) - rank(b) || a.line - b.line))
      this.evidence.addSkipped(lost)
  }

  /** Steps must be added in order. */
  addStep(step: Step, source: SourceStatement | undefined, observed: StepResult): void {
    if (step.kind !== 'statement') return
    const { sql, expect = 'ok', mayReject } = step.statement
    if (!source) {
      this.evidence.addSetup(sql, observed)
      return
    }
    const isExpected =
      observed.status === 'failed' && (source.mayFail || mayReject || expect !== 'ok')
    const result: StepResult = isExpected ? { status: 'failed-as-expected', reason: '' } : observed
    const isMeantToRun = !source.mayFail && expect === 'ok'
    // A finding may be about a crash, whatever the query returns.
    const judged = source.mayFail ? { ...result, uncompared: undefined } : result
    const translation = explainTranslation(source, observed)
    const isTranslated = translation !== undefined
    const cause =
      result.reason === NOT_REACHED
        ? undefined
        : this.evidence.addStep({ sql, source, result: judged, isMeantToRun, isTranslated })
    if (result.status === 'failed' && !this.firstFailure) {
      const own = {
        ...source,
        sql: printInputSql(source.original?.sql ?? sql),
        reason: result.reason,
      }
      this.firstFailure = this.toFailure(
        cause ? { ...cause, reason: `skipped: ${cause.reason}` } : own,
      )
    }
    if (this.open?.source !== source) this.closeStatement()
    this.open ??= { source, result, isControl: true }
    this.open.translation ??= translation
    this.open.isControl &&=
      controlsTransaction(statementKind(sql)) && splitStatements(sql).length === 1
    const rank = ({ status }: StepResult) => INPUT_STATUSES.indexOf(status)
    if (rank(result) > rank(this.open.result)) this.open.result = result
  }

  private toFailure({ file = this.name, line, sql, reason }: LostStatement): InputFailure {
    return { file, line, sql, error: reason }
  }

  /** Adds what the reader skipped. `isCutShort`: the replay stopped before the end of the input. */
  finish(
    {
      found,
      skipped,
      isTest,
      reading,
    }: Pick<LoadedCase, 'found' | 'skipped' | 'isTest' | 'reading'>,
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
      gaps: this.evidence.listDoubts(reading, found).map((one) => ({
        ...this.toFailure(one),
        kind: one.kind,
        statements: one.statements,
        isTest,
      })),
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
    const group = groups.getOrInsert(keyOf(reason), { status, unit, reason, count: 0, places: [] })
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
  // A table's storage clause is added to the translation of its columns.
  const isOriginal = original && sent === original.sql && original.hasOwnStorage === undefined
  if (recorded === undefined || sent === recorded || isOriginal) return undefined
  return rejection ?? 'rewritten for both sides'
}

/** Accounts for a case that was loaded whole. A `ge1:` token has no lines, so its steps are numbered instead. */
export function accountForCase(
  name: string,
  loaded: LoadedCase,
  results: StepResults,
): InputAccount {
  const files = new Set(loaded.sources?.flatMap((source) => (source ? [source.file] : [])))
  const ledger = new InputLedger(name, loaded.reading?.form, files)
  ledger.addSkipped(loaded.skipped)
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
