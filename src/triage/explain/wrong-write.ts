import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { findUnansweredWrite } from '../../compare/consequences.js'
import {
  buildStateMismatch,
  compareNodes,
  compareWithReference,
  hasEqualRows,
  type StateDifference,
} from '../../compare/state-mismatch.js'
import { DIAGNOSES } from '../../core/diagnosis.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import type { Evidence } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import { type Plan, type Step, statementsOf } from '../../core/plan.js'
import { isDataMismatch } from '../../core/severity.js'
import { getObjectName, parseKey, ROWS_KEY } from '../../core/state.js'
import { statement } from '../../core/statement.js'
import { type Mismatch, NODE_ORACLE, STATE_ORACLE } from '../../core/verdict.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import {
  findFirstMismatch,
  markNondeterministicResults,
  tryPlan,
} from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { changesRows } from '../../sql/statement-classes.js'
import { isRead, statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { spendBudget } from '../confirm/budget.js'
import type { Investigation } from '../confirm/investigation.js'
import type { Finding, WrongRows } from '../group/finding.js'
import { listInputs, WriteKind } from '../group/write-kind.js'
import type { MismatchTrial } from '../reduce/candidates.js'

export interface Search {
  readonly sides: Sides
  readonly investigation: Investigation
  /** Compares the nodes with each other instead of with the reference. */
  readonly isOfNodes?: boolean
  /** Ignores the other objects. */
  readonly objects?: readonly string[]
  /** A table also counts as wrong if only its digest differs, and its rows do not. */
  readonly seeksDigest?: boolean
}

/** An object that is wrong at the end of a plan. */
interface WrongTable {
  readonly table: string
  readonly mismatch: Mismatch
  readonly hasEqualRows: boolean
}

/** The state could not be compared, so it is not known to be right. */
const UNKNOWN = 'unknown'

interface WrongStep extends WrongTable {
  readonly stepIndex: number
}

/**
 * Returns the index of the write of this kind at which the subject's rows become wrong, before a
 * mismatch. Wrong rows at a later point are not enough: a correct write may only have set up
 * another statement's bug.
 */
export async function findWrongWriteOfKind(
  kind: WriteKind,
  found: MismatchTrial,
  search: Search,
): Promise<number | undefined> {
  const { evidence } = found.trial
  const writes = kind.allIn(evidence.plan, countStepsToRerun(found) - 1)
  const after = (count: number) =>
    findWrongTable(
      kind.isCommit ? takePrefix(evidence.plan, count) : takeCommittedPrefix(evidence, count),
      search,
    )
  const first = await bisectWrongStep(writes, (at) => after(at + 1))
  if (!first || (kind.effect && kind.effect !== first.mismatch.facts?.effect)) return undefined
  return (await after(first.stepIndex)) === undefined ? first.stepIndex : undefined
}

/**
 * Adds to a finding the first write after which the subject's rows differ from the reference's,
 * along with those rows. If the rows match up to the mismatch, the result itself is wrong and no
 * write is added.
 */
export async function attachWrongWrite(finding: Finding, search: Search): Promise<Finding> {
  const { investigation } = search
  const traced = await spendBudget(investigation, (settings) =>
    traceWrongWrite(finding, { ...search, investigation: { ...investigation, settings } }),
  )
  return traced ?? finding
}

async function traceWrongWrite(finding: Finding, given: Search): Promise<Finding> {
  const { status, mismatch, trial } = finding
  // In a flaky case, the write that the search finds would be arbitrary.
  if (status !== 'confirmed' || trial.evidence.concurrent) return finding
  if (mismatch.code === 'node-stopped') return finding
  const isOfNodes = mismatch.mismatch === 'nodes'
  const isPart = mismatch.facts?.effect !== undefined && !finding.reduction?.minimal
  const objects = isPart ? [getObjectName(mismatch.facts?.name ?? '')] : undefined
  const search = { ...given, isOfNodes, objects, seeksDigest: isOfDigest(finding) }
  const discarded = await ignoreLossOrInterrupt(() => readDiscardedWrite(finding, search))
  if (discarded) return { ...finding, write: discarded }
  if (!isDataMismatch(mismatch.mismatch) || mismatch.facts?.detail) return finding
  // After a fault, the step that reveals wrong rows need not be the one that damaged them.
  if (isOfNodes && hasFaultSteps(finding.case.plan)) return finding
  if (statementsOf(finding.case.plan).every(({ sql }) => isRead(sql))) return finding
  const write = await ignoreLossOrInterrupt(() => findFirstWrongWrite(finding, search))
  if (write !== RIGHT_ROWS) return write ? { ...finding, write } : finding
  // A SELECT agrees with the reference here, and still contradicts the server's responses.
  if (mismatch.facts?.despite) return finding
  if (mismatch.mismatch !== 'state' || !mismatch.reference.includes(`\n${ROWS_KEY}`)) return finding
  const { plan } = trial.evidence
  const ended = takeCommittedPrefix(trial.evidence, plan.steps.length)
  const isOpen = ended.steps.length > plan.steps.length
  const isRight = async () => (await findWrongTable(ended, search)) === undefined
  const isAsCommitted = isOpen && (await ignoreLossOrInterrupt(isRight))
  // The reads saw nothing of an open transaction, which the server may commit afterward.
  const { variant, name: table = '' } = mismatch.facts ?? {}
  const readAtEnd = () => compareTableRows({ table, varying: [] }, plan, search)
  const isQueryOnly =
    !isAsCommitted && variant === 'rows' && (await ignoreLossOrInterrupt(readAtEnd)) === RIGHT_ROWS
  const checked = isQueryOnly
    ? { ...finding, mismatch: { ...mismatch, facts: { ...mismatch.facts, isQueryOnly } } }
    : finding
  const { attribution } = finding
  if (!attribution || !finding.reduction?.minimal) return checked
  const { diagnosis = isAsCommitted ? DIAGNOSES.commitsAtEnd : RIGHT_ROWS } = attribution
  return { ...checked, attribution: { ...attribution, diagnosis } }
}

/** Whether no row of the table that the finding names was seen to differ. */
function isOfDigest({ mismatch: { facts }, trial }: Finding): boolean {
  const difference = facts?.name !== undefined && compareWithReference(trial.evidence)
  return facts?.isQueryOnly || (!!difference && hasEqualRows(ROWS_KEY + facts.name, difference))
}

/**
 * The subject may evaluate the digest query wrongly, or store something that text does not show,
 * such as the member of a UNION.
 */
const RIGHT_ROWS = 'a SELECT shows the right rows, and only the query for their digest differs'

/** Whether a write's reduced case still leaves wrong rows. */
export async function isStillWrong({ plan }: WriteKind, given: Search): Promise<boolean> {
  const search = { ...given, objects: undefined }
  const { evidence } = await tryPlan(plan, search.sides, [], search.investigation.settings)
  return (
    (await findWrongTable(takeCommittedPrefix(evidence, plan.steps.length), search)) !== undefined
  )
}

/**
 * Returns how many steps to rerun. The mismatching step is included only for wrong rows, since
 * otherwise it may hang or crash the server.
 */
function countStepsToRerun({ trial, mismatch: { mismatch, stepIndex } }: MismatchTrial): number {
  if (stepIndex === undefined) return trial.evidence.plan.steps.length
  return isDataMismatch(mismatch) ? stepIndex + 1 : stepIndex
}

async function findFirstWrongWrite(finding: Finding, search: Search) {
  const { evidence } = finding.trial
  const { plan } = finding.case
  const steps = [...plan.steps.keys()].slice(0, countStepsToRerun(finding))
  const asItIs = (at: number) => takePrefix(plan, at + 1)
  // A reduced case may read the wrong rows before its COMMIT, but the end state shows only committed rows.
  const ended = (at: number) => takeCommittedPrefix(evidence, at + 1)
  const isOpen = ended(steps.length - 1).steps.length > steps.length
  for (const planOf of isOpen ? [asItIs, ended] : [asItIs]) {
    const first = await findOrigin(steps, planOf, search)
    if (!first) continue
    const { table, stepIndex, mismatch } = first
    const varying = evidence.unrepeated?.columns?.get(ROWS_KEY + table) ?? []
    const rows = search.isOfNodes
      ? mismatch
      : await compareTableRows({ table, varying }, planOf(stepIndex), search)
    if (typeof rows !== 'object') return rows
    // The stored rows are right, so the server has only sent them wrongly.
    if (first.hasEqualRows) return undefined
    return describeWrite(finding, { ...first, effect: mismatch.facts?.effect }, rows)
  }
  return undefined
}

/** A correct write copies wrong data from the objects that it reads, so the search continues with those. */
async function findOrigin(
  steps: readonly number[],
  planOf: (stepIndex: number) => Plan,
  search: Search,
): Promise<WrongStep | undefined> {
  const unknown = new Set<number>()
  const wrongAfter = async (at: number) => {
    const found = await compareTables(planOf(at), search)
    if (found !== UNKNOWN) return found
    unknown.add(at)
    return undefined
  }
  const first = await bisectWrongStep(steps, wrongAfter, true)
  // A write is to blame only if the table was seen to be right before it.
  if (!first || unknown.has(first.stepIndex - 1)) return undefined
  if (!search.objects) return first
  const objects = listInputs(planOf(first.stepIndex), first.stepIndex)
  if (objects.length === 0) return first
  const earlier = steps.filter((at) => at < first.stepIndex)
  return (await findOrigin(earlier, planOf, { ...search, objects })) ?? first
}

function describeWrite(
  { case: { plan }, reduction, trial }: Finding,
  { table, stepIndex, effect }: Pick<WrongRows, 'table' | 'stepIndex' | 'effect'>,
  { code, facts, summary, reference, subject }: RowDifference,
): WrongRows {
  const { name: kind } = new WriteKind(plan, stepIndex, reduction?.minimal === true, effect)
  const node = trial.evidence.subject.sessionNodes?.get(plan.steps[stepIndex]?.session ?? '')
  return { code, facts, summary, reference, subject, table, stepIndex, kind, effect, node }
}

/** If a batch got too few responses, reads the table of its first unanswered write. */
async function readDiscardedWrite(
  finding: Finding,
  search: Search,
): Promise<WrongRows | undefined> {
  const { mismatch, trial } = finding
  const sql = findUnansweredWrite(trial.evidence, mismatch)
  const table = sql && changesRows(statementKind(sql)) && readTarget(sql)?.name
  const { stepIndex = -1 } = mismatch
  if (!table) return undefined
  const plan = takeCommittedPrefix(trial.evidence, stepIndex + 1)
  const rows = await compareTableRows({ table, varying: [] }, plan, search)
  // Other values could be those of a clock.
  if (typeof rows !== 'object' || rows.code !== 'wrong-row-count') return undefined
  const effect = Number(rows.facts?.actual) < Number(rows.facts?.expected) ? 'missing' : 'extra'
  return describeWrite(finding, { table, stepIndex, effect }, rows)
}

/**
 * Finds the first of these steps after which a table is wrong. Short prefixes are tried first,
 * because they run faster. In a reduced case, the write is near the end instead.
 */
async function bisectWrongStep(
  steps: readonly number[],
  wrongAfter: (stepIndex: number) => Promise<WrongTable | undefined>,
  startsAtEnd = false,
) {
  let right = -1
  let wrong: (WrongTable & { at: number; stepIndex: number }) | undefined
  const choose = (): number => {
    const last = steps.length - 1
    if (!wrong) return startsAtEnd ? last : Math.min(2 * right + 2, last)
    const half = (right + wrong.at) >> 1
    return startsAtEnd && right < 0 ? Math.max(half, 2 * wrong.at - steps.length) : half
  }
  while ((wrong?.at ?? steps.length) - right > 1) {
    const at = choose()
    const stepIndex = steps[at] as number
    const found = await wrongAfter(stepIndex)
    if (found === undefined) right = at
    else wrong = { ...found, at, stepIndex }
  }
  return wrong
}

/**
 * Returns the first `count` steps plus a COMMIT for each open transaction, because the end state
 * shows only committed rows.
 */
export function takeCommittedPrefix({ plan, reference }: Evidence, count: number): Plan {
  const last = new Map(reference.records.slice(0, count).map((one) => [one.session, one.status]))
  const commits = [...last].flatMap(([session, status]): readonly Step[] =>
    status === 'T' ? [{ kind: 'statement', session, statement: statement('COMMIT') }] : [],
  )
  return { ...plan, steps: [...plan.steps.slice(0, count), ...commits] }
}

function takePrefix(plan: Plan, count: number): Plan {
  return { ...plan, steps: plan.steps.slice(0, count) }
}

/**
 * Runs a plan and returns a wrong object. Against the reference, only rows count, because a server may
 * describe every table differently.
 */
async function findWrongTable(plan: Plan, search: Search): Promise<WrongTable | undefined> {
  const found = await compareTables(plan, search)
  return found === UNKNOWN ? undefined : found
}

async function compareTables(
  plan: Plan,
  search: Search,
): Promise<WrongTable | typeof UNKNOWN | undefined> {
  const { sides, investigation, isOfNodes, objects, seeksDigest } = search
  const ofState = investigation.oracles.filter(({ readsState }) => readsState === true)
  if (ofState.length === 0) return undefined
  const trial = await tryPlan(plan, sides, ofState, investigation.settings)
  const judge = isOfNodes ? NODE_ORACLE : STATE_ORACLE
  const isOpen = trial.verdicts.some(
    ({ oracle, verdict }) => oracle.name === judge && verdict.kind === 'inconclusive',
  )
  if (!findFirstMismatch(trial)) return isOpen ? UNKNOWN : undefined
  const differences = isOfNodes
    ? compareNodes(trial.evidence)
    : await compareEachNode(trial.evidence, search)
  const isSought = (key: string): boolean =>
    parseKey(key).point === undefined &&
    (isOfNodes || key.startsWith(ROWS_KEY)) &&
    (objects === undefined || objects.includes(getObjectName(key)))
  for (const difference of differences) {
    const isSame = (key: string): boolean => hasEqualRows(key, difference)
    const keys = difference.keys.filter((key) => isSought(key) && (seeksDigest || !isSame(key)))
    const mismatch = keys.length > 0 && buildStateMismatch({ ...difference, keys })
    if (mismatch)
      return { table: mismatch.facts?.name ?? '', mismatch, hasEqualRows: keys.every(isSame) }
  }
  const isUndetermined = differences.some(({ undetermined }) => undetermined?.some(isSought))
  return isOpen || isUndetermined ? UNKNOWN : undefined
}

async function compareEachNode(
  asRun: Evidence,
  search: Search,
): Promise<readonly StateDifference[]> {
  const evidence = await markVarying(asRun, search)
  const { subject } = evidence
  return subject.state.flatMap(
    (node) => compareWithReference({ ...evidence, subject: { ...subject, state: [node] } }) ?? [],
  )
}

/** A prefix of a case may keep a clock value that the whole case rolls back. */
export async function markVarying(
  evidence: Evidence,
  { sides, investigation }: Search,
): Promise<Evidence> {
  const oracles = investigation.oracles.filter(({ readsState }) => readsState)
  return evidence.unrepeated
    ? evidence
    : markNondeterministicResults(evidence, sides, { ...investigation, oracles })
}

type RowDifference = Pick<WrongRows, 'code' | 'facts' | 'summary' | 'reference' | 'subject'>

const AS_BAG = { rows: 'bag', because: 'a table has no order' } as const

/**
 * Reads a table on each node and compares its rows. Values are cast to text, so that wire encoding
 * bugs cannot interfere. Returns undefined if reading fails.
 */
async function compareTableRows(
  { table, varying }: { readonly table: string; readonly varying: readonly string[] },
  plan: Plan,
  search: Search,
): Promise<RowDifference | typeof RIGHT_ROWS | undefined> {
  const { sides, investigation } = search
  const name = table.replaceAll(/(?<=^|\.)(?!\$\{)[^.]+/g, (part) => quoteIdentifier(part))
  const query = statement(`SELECT CAST(COLUMNS(*) AS VARCHAR) FROM ${name}`, {
    postgres: `SELECT * FROM ${name}`,
  })
  const nodes = Array.from({ length: Math.max(1, sides.subject.facts.nodes.length) }, (_, at) => at)
  const readers = nodes.map((node) => ({ name: `goldeneye_reader_${node}`, node }))
  const reads = readers.map(
    (one): Step => ({ kind: 'statement', session: one.name, statement: query }),
  )
  const sessions = [...plan.sessions, ...readers]
  const read = { ...plan, sessions, steps: [...plan.steps, ...reads] }
  const { evidence } = await tryPlan(read, sides, [], investigation.settings)
  const both = [evidence.reference, evidence.subject]
  let isRight = true
  for (let at = plan.steps.length; at < read.steps.length; at += 1) {
    const [right, said] = both.map(({ records }) => records[at]?.outcomes[0])
    const columns = (right?.kind === 'rows' ? right.columns : []).flatMap(({ name }, index) =>
      varying.includes(name) ? [{ index, rule: 'any' as const }] : [],
    )
    const comparison = { ...AS_BAG, columns }
    const compared = compareOutcomes(right, said, { comparison, profile: sides.profile })
    isRight &&= compared.kind === 'same' && said?.kind === 'rows'
    if (compared.kind !== 'different') continue
    const { difference } = compared
    const tablePresence = findTablePresence(right, said)
    if (!isDataMismatch(difference.mismatch) && !tablePresence) continue
    const summary = tablePresence ? TABLE_PRESENCE[tablePresence] : difference.summary
    const reference = stripColumnTypes(difference.reference)
    const subject = stripColumnTypes(difference.subject)
    const facts = { ...difference.facts, ...(tablePresence && { tablePresence }) }
    return { code: difference.code, facts, summary, reference, subject }
  }
  return isRight ? RIGHT_ROWS : undefined
}

/** Removes the types from the header line, because the columns are VARCHAR only in this query. */
function stripColumnTypes(rows: string): string {
  return rows.replace(/^.*/, (names) => names.replaceAll(/ (?:VARCHAR|oid \d+)(?= \||$)/g, ''))
}

const TABLE_PRESENCE = { missing: 'the table is missing', unexpected: 'the table should not exist' }

function findTablePresence(
  right: Outcome | undefined,
  said: Outcome | undefined,
): keyof typeof TABLE_PRESENCE | undefined {
  const isMissing = (one?: Outcome) => one?.kind === 'error' && one.errorClass === 'catalog'
  if (isMissing(right)) return said?.kind === 'rows' ? 'unexpected' : undefined
  return isMissing(said) ? 'missing' : undefined
}
