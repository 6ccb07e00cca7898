import { AffectedObjects } from '../../../compare/affected-objects.js'
import { hasConsequences } from '../../../compare/consequences.js'
import { findDifferingSteps } from '../../../compare/differing-steps.js'
import type { Evidence } from '../../../core/history.js'
import type { KnownMatch } from '../../../core/known.js'
import type { Outcome, Rows } from '../../../core/outcome.js'
import type { Plan, Step } from '../../../core/plan.js'
import type { Profile } from '../../../core/profile.js'
import { type Statement, statement } from '../../../core/statement.js'
import { type Mismatch, mismatchesIn, type Oracle } from '../../../core/verdict.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import { type Trial, tryPlan } from '../../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { mayChangeRows } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { describeChangeCause } from '../../../triage/excuse/known/cause-match.js'
import type { KnownDifferences } from '../../../triage/excuse/known/known-differences.js'
import type { KnownOccurrence } from '../../../triage/excuse/known/known-events.js'
import { describeVersionChange } from '../../../triage/key/change-text.js'
import { buildDifferenceKey } from '../../../triage/key/key.js'
import { duckdbTextOf } from '../../../values/duckdb/canonical-to-duckdb.js'
import { parseDuckType } from '../../../values/types/duck-type.js'

/**
 * A statement whose result differs between two versions. `what` describes the change, and is equal
 * for statements with the same cause.
 */
export interface ChangedStep {
  readonly stepIndex: number
  readonly what: string
}

export interface ChangesSearch extends RerunContext {
  readonly known: KnownDifferences
  /**
   * The causes of the findings. They supply what a statement alone does not reveal: which operator
   * or function changed its result.
   */
  readonly causes?: readonly KnownMatch[]
}

/**
 * Finds every changed statement of a case, including those masked by earlier changes. Throws
 * TargetLost and Interrupted.
 */
export async function findAllChanges(plan: Plan, search: ChangesSearch) {
  const changes = new Map<number, string>()
  const first = await runAgain(plan, search)
  await rerunPastMismatches(first, search, ({ trial, indexOf }) => {
    const found = listStepMismatches(trial, search.sides.profile)
    for (const { oracle, mismatch } of found) {
      const index = indexOf(mismatch.stepIndex ?? -1)
      if (index === undefined || changes.has(index)) continue
      const matchKey = buildMismatchKey(oracle, mismatch, { trial, search })
      const known = search.known.find(matchKey)
      const what = describeChangeCause(matchKey, known ? [known.known.match] : search.causes)
      changes.set(index, known ? `accepted: ${what}` : what)
    }
    return found.map(({ mismatch }) => mismatch)
  })
  const changed = [...changes].map(([stepIndex, what]) => ({ stepIndex, what }))
  const differing = findDifferingSteps(first.evidence, search.sides.profile)
  // The `following` steps differ only as a consequence of earlier changes.
  return { changed, following: differing.filter((index) => !changes.has(index)) }
}

export interface PlanWithoutKnown {
  readonly plan: Plan
  readonly seen: readonly KnownOccurrence[]
}

/**
 * Returns the plan without the known differences that could cause further mismatches. Throws
 * TargetLost and Interrupted.
 */
export async function removeKnownDifferences(
  first: Trial,
  search: ChangesSearch,
): Promise<PlanWithoutKnown> {
  const seen = new Map<string, KnownOccurrence>()
  const last = await rerunPastMismatches(first, search, ({ trial }) =>
    listStepMismatches(trial, search.sides.profile).flatMap(({ oracle, mismatch }) => {
      if (!hasConsequences(mismatch, trial.evidence, search.sides.profile)) return []
      const matchKey = buildMismatchKey(oracle, mismatch, { trial, search })
      const known = search.known.find(matchKey)
      if (!known) return []
      const { kind } = matchKey
      const shows = `${kind}: ${matchKey.shows}`
      seen.set(`${known.name} ${shows}`, { known, oracle, kind, shows, isReduced: false })
      return [mismatch]
    }),
  )
  return { plan: last.evidence.plan, seen: [...seen.values()] }
}

interface StepMismatch {
  readonly oracle: string
  readonly mismatch: Mismatch
}

/**
 * Lists the mismatches of statements. Final-state mismatches are omitted because they have no
 * source line, and so are those that may follow from a wrong affected-row count.
 */
function listStepMismatches(
  { evidence, verdicts }: Trial,
  profile: Profile,
): readonly StepMismatch[] {
  const byStep = Map.groupBy(
    verdicts.flatMap(({ oracle, verdict }) =>
      mismatchesIn(verdict).map((mismatch) => ({ oracle: oracle.name, mismatch })),
    ),
    ({ mismatch }) => mismatch.stepIndex,
  )
  const affected = new AffectedObjects(evidence.plan, profile)
  const judged: StepMismatch[] = []
  for (const at of evidence.plan.steps.keys()) {
    const [own = [], cause] = [byStep.get(at), affected.causeOf(at)]
    if (cause === undefined) judged.push(...own)
    if (cause !== undefined || own.some(({ mismatch }) => mismatch.mismatch === 'affected-rows'))
      affected.add(evidence, at, cause ?? at)
  }
  return [...judged, ...findSimilarErrors(judged, evidence)]
}

/**
 * Finds further steps that fail with the same message as a mismatch, so that a change affecting
 * every line does not cost one rerun per line.
 */
function findSimilarErrors(
  judged: readonly StepMismatch[],
  evidence: Evidence,
): readonly StepMismatch[] {
  const seen = new Set(judged.map(({ mismatch }) => mismatch.stepIndex))
  const byText = new Map(
    judged
      .filter(({ mismatch: { stepIndex } }) => classifyNewError(evidence, stepIndex ?? -1))
      .map((one) => [describeVersionChange(one.mismatch, evidence), one]),
  )
  if (byText.size === 0) return []
  return [...evidence.plan.steps.keys()].flatMap((stepIndex) => {
    const mismatch = seen.has(stepIndex) ? undefined : classifyNewError(evidence, stepIndex)
    const one = mismatch && byText.get(describeVersionChange({ mismatch, stepIndex }, evidence))
    return one ? [{ ...one, mismatch: { ...one.mismatch, stepIndex } }] : []
  })
}

/**
 * Returns `outcome` if only the subject fails at this step, and `status` if both fail but only the
 * subject aborts the transaction.
 */
function classifyNewError({ reference, subject }: Evidence, stepIndex: number) {
  const [left, right] = [reference.records[stepIndex], subject.records[stepIndex]]
  if (right?.outcomes.at(-1)?.kind !== 'error') return undefined
  if (left?.outcomes.at(-1)?.kind !== 'error') return 'outcome'
  return left.status === 'T' && right.status === 'E' ? 'status' : undefined
}

function buildMismatchKey(
  oracle: string,
  mismatch: Mismatch,
  on: { readonly trial: Trial; readonly search: ChangesSearch },
) {
  const { types } = on.search.sides.profile
  return buildDifferenceKey(oracle, mismatch, { evidence: on.trial.evidence, types })
}

interface RerunContext {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
  readonly isOver: () => boolean
}

/** A step of the original case, or its replacement, in which case `index` is undefined. */
interface Item {
  readonly step: Step
  readonly index: number | undefined
}

/** The maximum number of runs. More would add little for a file in which everything changes. */
const RUNS_MAX = 60

/**
 * One run of a case. `indexOf` maps a step index to the original case, and returns undefined for a
 * replacement step.
 */
interface MappedRun {
  readonly trial: Trial
  readonly indexOf: (stepIndex: number) => number | undefined
}

/**
 * Reruns a case without the mismatches that `see` selects, until it selects none, and returns the
 * last run. Each selected step is dropped, or replaced by a statement that writes the reference's
 * rows as literals, so that later steps see the same state on both sides.
 */
async function rerunPastMismatches(
  first: Trial,
  how: RerunContext,
  see: (run: MappedRun) => readonly Mismatch[],
): Promise<Trial> {
  const { plan } = first.evidence
  let items: readonly Item[] = plan.steps.map((step, index) => ({ step, index }))
  let trial = first
  for (let run = 1; ; run += 1) {
    const own = items
    const chosen = see({ trial, indexOf: (stepIndex) => own[stepIndex]?.index })
    if (chosen.length === 0 || run === RUNS_MAX || how.isOver()) return trial
    const differing = new Set(chosen.map(({ stepIndex }) => stepIndex ?? -1))
    items = await replaceDifferingSteps(items, { differing, trial }, how)
    trial = await runAgain({ ...plan, steps: items.map(({ step }) => step) }, how)
  }
}

function runAgain(plan: Plan, { sides, oracles, settings }: RerunContext): Promise<Trial> {
  return tryPlan(plan, sides, oracles, { ...settings, repeatsReference: true })
}

async function replaceDifferingSteps(
  items: readonly Item[],
  { differing, trial }: { readonly differing: ReadonlySet<number>; readonly trial: Trial },
  how: RerunContext,
): Promise<readonly Item[]> {
  // Only the user's own writes get a replacement. A replacement that also differs is dropped.
  const isWrite = (at: number) =>
    differing.has(at) &&
    items[at]?.index !== undefined &&
    hasSucceededOnReference(trial.evidence, at)
  const written = items.map(({ step }, at) => (isWrite(at) ? findWriteTarget(step) : undefined))
  const asked = items.flatMap(({ step }, at) => {
    const object = written[at]
    return object ? [step, toSimpleStep(step, object.query)] : [step]
  })
  const isAnyWritten = asked.length > items.length
  const { plan } = trial.evidence
  const records = isAnyWritten ? await executeOnReference({ ...plan, steps: asked }, how) : []
  let place = -1
  return items.flatMap((item, at) => {
    const object = written[at]
    place += object ? 2 : 1
    if (!differing.has(at)) return [item]
    const content = records[place]?.outcomes.at(-1)
    if (!object || !isDuckDbRows(content)) return []
    return [{ step: toSimpleStep(item.step, object.write(content)), index: undefined }]
  })
}

function hasSucceededOnReference({ reference }: Evidence, at: number): boolean {
  return reference.records[at]?.outcomes.every(({ kind }) => kind !== 'error') === true
}

async function executeOnReference(plan: Plan, { sides, settings }: RerunContext) {
  const { reference, profile } = sides
  return (await executeOnTarget(plan, reference, { settings, oracles: [], profile })).records
}

const ROWS_KEPT_MAX = 100

/**
 * For a step that writes a table or view, returns a query for its rows and a function that
 * recreates it from them. Undefined if no such target is recognized.
 */
function findWriteTarget(step: Step) {
  if (step.kind !== 'statement') return undefined
  const { head = '', text: name } = readTarget(step.statement.sql) ?? {}
  const kind = statementKind(step.statement.sql)
  const isCreated = kind === 'CREATE TABLE' || kind === 'CREATE VIEW'
  if (name === undefined || !(isCreated || mayChangeRows(kind))) return undefined
  const create = isCreated ? head : 'CREATE OR REPLACE TABLE'
  return {
    query: `SELECT * FROM ${name} LIMIT ${ROWS_KEPT_MAX}`,
    write: (content: Rows) => `${create} ${name} AS ${buildLiteralRowsQuery(content)}`,
  }
}

/** Builds a step that sends `sql` as a simple query in the session of `step`. */
function toSimpleStep(step: Step, sql: string): Step {
  return { kind: 'statement', session: step.session, statement: statement(sql) satisfies Statement }
}

function isDuckDbRows(outcome: Outcome | undefined): outcome is Rows {
  return outcome?.kind === 'rows' && outcome.columns.every(({ type }) => type.kind === 'duckdb')
}

function buildLiteralRowsQuery({ columns, rows }: Rows): string {
  const types = columns.map(({ type }) => (type.kind === 'duckdb' ? type.name : 'VARCHAR'))
  const literal = (cell: string | null, at: number) => {
    const type = types[at] ?? 'VARCHAR'
    const text = duckdbTextOf(cell, parseDuckType(type))
    return `${text === null ? 'NULL' : quoteString(text)}::${type}`
  }
  const names = columns.map(({ name }) => quoteIdentifier(name)).join(', ')
  const all = rows.length > 0 ? rows : [columns.map(() => null)]
  const values = all.map((row) => `(${row.map(literal).join(', ')})`).join(', ')
  return `SELECT * FROM (VALUES ${values}) AS content(${names})${rows.length > 0 ? '' : ' LIMIT 0'}`
}
