import { compareOutcomes } from '../../judge/compare-outcomes.js'
import { isOfRows } from '../../model/gravity.js'
import type { History } from '../../model/history.js'
import type { Outcome } from '../../model/outcome.js'
import type { Plan, Step } from '../../model/plan.js'
import { statement } from '../../model/statement.js'
import { quoteIdentifier } from '../../sql/identifiers.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import { mismatchOf, type Sides, tryPlan } from '../../trial/trial.js'
import type { MismatchTrial } from './candidates.js'
import type { Finding, WrongRows } from './finding.js'
import type { Investigation } from './investigate.js'

interface Search {
  readonly sides: Sides
  readonly investigation: Investigation
}

/** Whether a table of the subject has other rows than that of the reference where a mismatch shows. */
export async function hasWrongRows(found: MismatchTrial, search: Search): Promise<boolean> {
  return (await wrongTable(upTo(found.trial.evidence.plan, countOf(found)), search)) !== undefined
}

/**
 * The finding with the write after which the subject first has other rows than the reference, and with these rows. It stays as it
 * is where the rows are equal up to the mismatch, so that its answer is wrong by itself.
 */
export async function withWrite(finding: Finding, search: Search): Promise<Finding> {
  const { status, mismatch, trial } = finding
  // In a flaky case the write is there by chance.
  if (status !== 'confirmed' || !isOfRows(mismatch.mismatch) || trial.evidence.concurrent)
    return finding
  const write = await unlessCutShort(() => firstWrongWrite(finding, search))
  return write ? { ...finding, write } : finding
}

/** How many steps are run again. The step of the mismatch is included only for wrong rows; otherwise it may hang or crash the server. */
function countOf({ trial, mismatch: { mismatch, stepIndex } }: MismatchTrial): number {
  if (stepIndex === undefined) return trial.evidence.plan.steps.length
  return isOfRows(mismatch) ? stepIndex + 1 : stepIndex
}

/** Undefined also where the search takes longer than a reduction may. */
async function firstWrongWrite(finding: Finding, search: Search): Promise<WrongRows | undefined> {
  const { plan } = finding.case
  const { nowMs, reduceBudgetMs } = search.investigation
  const deadlineMs = nowMs() + reduceBudgetMs
  let [equal, different] = [0, countOf(finding)]
  let table = await wrongTable(upTo(plan, different), search)
  while (table !== undefined && different - equal > 1) {
    if (nowMs() > deadlineMs) return undefined
    const middle = Math.floor((equal + different) / 2)
    const earlier = await wrongTable(upTo(plan, middle), search)
    if (earlier === undefined) equal = middle
    else [different, table] = [middle, earlier]
  }
  return table === undefined ? undefined : rowsOf(table, upTo(plan, different), search)
}

function upTo(plan: Plan, count: number): Plan {
  return { ...plan, steps: plan.steps.slice(0, count), features: [] }
}

const ROWS = 'rows:'

/** Definitions do not count: a server may describe every table in its own way, which says nothing of its rows. */
async function wrongTable(plan: Plan, { sides, investigation }: Search) {
  const ofState = investigation.oracles.filter(({ readsState }) => readsState === true)
  if (ofState.length === 0) return undefined
  const trial = await tryPlan(plan, sides, ofState, investigation.settings)
  const { reference, subject, unrepeated } = trial.evidence
  const states = mismatchOf(trial) ? [reference, subject].flatMap(objectsOf) : []
  return states
    .flatMap((objects) => [...objects.keys()])
    .filter((name) => name.startsWith(ROWS) && !unrepeated?.objects.includes(name))
    .find((name) => new Set(states.map((objects) => objects.get(name))).size > 1)
    ?.slice(ROWS.length)
}

function objectsOf({ state }: History): readonly ReadonlyMap<string, string>[] {
  return state.flatMap((report) => (report.kind === 'state' ? [report.objects] : []))
}

const AS_BAG = { rows: 'bag', because: 'a table has no order' } as const

/**
 * Reads a table on each node, as text, so that no fault of a type on the wire is in the way. Undefined where it is right: then the
 * subject only computes the digest of its rows wrongly.
 */
async function rowsOf(table: string, plan: Plan, search: Search): Promise<WrongRows | undefined> {
  const { sides, investigation } = search
  const name = table.replaceAll(/(?<=^|\.)(?!\$\{)[^.]+/g, (part) => quoteIdentifier(part))
  const query = statement(`SELECT CAST(COLUMNS(*) AS VARCHAR) FROM ${name}`)
  const nodes = Array.from({ length: Math.max(1, sides.subject.facts.nodes.length) }, (_, at) => at)
  const readers = nodes.map((node) => ({ name: `goldeneye_reader_${node}`, node }))
  const reads = readers.map(
    (one): Step => ({ kind: 'statement', session: one.name, statement: query }),
  )
  const sessions = [...plan.sessions, ...readers]
  const read = { ...plan, sessions, steps: [...plan.steps, ...reads] }
  const { reference, subject } = (await tryPlan(read, sides, [], investigation.settings)).evidence
  for (let at = plan.steps.length; at < read.steps.length; at += 1) {
    const [right, said] = [reference, subject].map(({ records }) => records[at]?.outcomes[0])
    const compared = compareOutcomes(right, said, { comparison: AS_BAG, profile: sides.profile })
    if (compared.kind !== 'different') continue
    const { difference } = compared
    const summary = isOfRows(difference.mismatch) ? difference.summary : absence(right, said)
    if (summary) return { ...difference, summary, table, stepIndex: plan.steps.length - 1 }
  }
  return undefined
}

function absence(right: Outcome | undefined, said: Outcome | undefined): string | undefined {
  const isMissing = (one?: Outcome) => one?.kind === 'error' && one.errorClass === 'catalog'
  if (isMissing(right)) return said?.kind === 'rows' ? 'the table should not exist' : undefined
  return isMissing(said) ? 'the table is missing' : undefined
}
