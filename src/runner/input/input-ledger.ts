import type { FolderEntry } from '../../cases/import/folder.js'
import type { LoadedCase } from '../../cases/import/load.js'
import { clipLine } from '../../model/clip.js'
import {
  INPUT_STATUSES,
  PLACES_MAX,
  type SourcePlace,
  type SourceStatement,
} from '../../model/input.js'
import type { Step } from '../../model/plan.js'
import type { InputAccount, InputFailure, InputGroup } from '../../report/input/input-event.js'
import { redactSecrets } from '../../sql/secrets.js'
import { NOT_REACHED, type StepResult, type StepResults } from './step-results.js'

const GROUPS_MAX = 1_000
const SQL_LENGTH_MAX = 80
const TRANSACTION_CONTROL = /^\s*(?:begin|start|commit|end|rollback|abort)\b[\w\s,]*;?$/i

/** Gives each statement of one input exactly one result. Its memory is bounded, whatever the size of the input. */
export class InputLedger {
  private readonly groups = new Map<string, InputGroup>()
  private statements = 0
  private transactionControl = 0
  private firstFailure: InputFailure | undefined
  /** The current input statement, which may still receive more steps. */
  private open:
    | { readonly source: SourceStatement; result: StepResult; isControl: boolean }
    | undefined

  constructor(private readonly name: string) {}

  /** Steps must be added in order. */
  addStep(step: Step, source: SourceStatement | undefined, observed: StepResult): void {
    if (step.kind !== 'statement' || !source) return
    const { sql, expect = 'ok' } = step.statement
    const isExpected = observed.status === 'failed' && (source.mayFail || expect !== 'ok')
    const result: StepResult = isExpected ? { status: 'failed-as-expected', reason: '' } : observed
    if (result.status === 'failed')
      this.firstFailure ??= {
        file: source.file ?? this.name,
        line: source.line,
        sql: clipLine(redactSecrets(sql), SQL_LENGTH_MAX),
        error: result.reason,
      }
    if (this.open?.source !== source) this.closeStatement()
    this.open ??= { source, result, isControl: true }
    this.open.isControl &&= TRANSACTION_CONTROL.test(sql)
    const rank = ({ status }: StepResult) => INPUT_STATUSES.indexOf(status)
    if (rank(result) > rank(this.open.result)) this.open.result = result
  }

  /** Adds what the reader skipped. `isCutShort`: the replay stopped before the end of the input. */
  finish(
    { found, skipped }: Pick<LoadedCase, 'found' | 'skipped'>,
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
      found,
      groups: [...this.groups.values()],
      transactionControl: this.transactionControl,
      firstFailure: this.firstFailure,
    }
  }

  private closeStatement(): void {
    if (this.open?.isControl && this.open.result.status === 'compared') this.transactionControl += 1
    if (this.open)
      this.add({ ...this.open.result, unit: 'statement', count: 1 }, [this.open.source])
    this.open = undefined
  }

  private add(entry: Omit<InputGroup, 'places'>, places: readonly SourcePlace[]): void {
    const { status, unit, count } = entry
    const keyOf = (reason: string) => `${status} ${unit} ${reason}`
    // Error messages quote values, so a long log can have any number of different ones.
    const isFull =
      status === 'failed' && this.groups.size >= GROUPS_MAX && !this.groups.has(keyOf(entry.reason))
    const reason = isFull ? 'other errors' : entry.reason
    const group = this.groups.get(keyOf(reason)) ?? { status, unit, reason, count: 0, places: [] }
    this.groups.set(keyOf(reason), group)
    for (const { line, file = this.name } of places.slice(
      0,
      Math.max(0, PLACES_MAX - group.count),
    )) {
      const last = group.places.at(-1)
      if (last?.file === file) last.lines.push(line)
      else group.places.push({ file, lines: [line] })
    }
    group.count += count
    if (unit === 'statement') this.statements += count
  }
}

/** Accounts for a case that was loaded whole. A `ge1:` token has no lines, so its steps are numbered instead. */
export function accountForCase(
  name: string,
  loaded: LoadedCase,
  results: StepResults,
): InputAccount {
  const ledger = new InputLedger(name)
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
