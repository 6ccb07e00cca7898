import { readEffects } from '../../sql/effects.js'
import { listIdentifiers, normalizeIdentifier } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import {
  changesSetting,
  controlsTransaction,
  isRead,
  listStatementKinds,
  statementKind,
} from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { listLiterals } from '../../sql/string-value.js'
import { isRejectedStep, type TypedFinding, type TypedStep } from '../headline/headline-input.js'
import { SESSION_STEP } from '../headline/statement-format.js'

const FAULT_STEP = '-- @fault '
const NEARLY_MINIMAL_STEPS = 7
/** These create what the names of tables are qualified with. */
const CONTAINER_KINDS = ['CREATE SCHEMA', 'ATTACH']

/**
 * Selects at most `stepsMax` steps that explain a finding. A minimal case needs all of its steps. Of
 * any other case, the steps that touch the differing table come first, each with its transaction.
 * Then come the tables that it is created from, and the faults and settings.
 */
export function selectRelevantSteps(
  finding: TypedFinding,
  stepsMax = Infinity,
): readonly TypedStep[] {
  const { mismatch, reduced } = finding
  const all = finding.steps.slice(0, (mismatch.stepIndex ?? Infinity) + 1)
  const { suspectSteps, missedStep } = mismatch.facts
  const missed = all[missedStep ?? -1]
  if (missed) {
    const shown = { ...mismatch, stepIndex: missedStep, facts: {} }
    return selectRelevantSteps({ ...finding, mismatch: shown }, stepsMax)
  }
  // The later a write, the more likely the node had already stopped.
  if (suspectSteps?.length) return suspectSteps.slice(0, stepsMax).flatMap((at) => all[at] ?? [])
  const culprit = all[mismatch.stepIndex ?? -1]
  const written = all[finding.write?.stepIndex ?? -1]
  const tables = listDifferingTables(finding, all)
  const isReduced = reduced?.minimal || (reduced && all.length <= NEARLY_MINIMAL_STEPS)
  // The other combinations of a listed case write other rows.
  const owner = culprit?.combination ?? finding.combinations?.[0]
  const isNarrowed = !isReduced && all.some(({ combination }) => owner && combination === owner)
  const steps = isNarrowed ? all.filter(({ combination = owner }) => combination === owner) : all
  // The first step usually creates the table.
  if (isReduced || (!culprit && tables.own.length === 0))
    return keepFirst(steps, [written, ...steps.slice(0, 1), ...steps.toReversed()], stepsMax)
  // A process may exit shortly after the statement that crashed it.
  const lead =
    mismatch.mismatch === 'crash' || isRejectedStep(steps.at(-2)) ? steps.at(-2) : undefined
  const own = steps.filter(
    ({ text }) => !isRead(text) && listIdentifiers(text).some((name) => tables.own.includes(name)),
  )
  // If the rows of a source differed too, the mismatch would list that table.
  const sources = steps
    .filter((step) => changesTable(step, tables.sources))
    .filter(
      ({ text }) => mismatch.facts.variant !== 'rows' || statementKind(text).startsWith('CREATE'),
    )
  const direct = [culprit, written, own[0], lead, ...rankWrites(own, finding)].flatMap(
    (step) => step ?? [],
  )
  const sessions = new Set([...direct, ...sources].map(({ session }) => session))
  const transactions = findTransactions(steps)
  const addTransaction = (step: TypedStep) => [step, ...(transactions.get(step) ?? [])]
  // A transaction that leaves the table alone cannot explain its final rows.
  const context = steps.filter(
    (step) => isContext(step, sessions) && (culprit || !isBoundary(step)),
  )
  const ranked = [
    ...direct.slice(0, 2),
    ...direct.flatMap(addTransaction),
    ...sources.slice(0, 1),
    ...sources.toReversed().flatMap(addTransaction),
    ...context.toReversed(),
  ]
  return keepFirst(steps, ranked, stepsMax)
}

/** Keeps the first `stepsMax` of the ranked steps, and every fault, without which no excerpt makes sense. */
function keepFirst(
  steps: readonly TypedStep[],
  ranked: readonly (TypedStep | undefined)[],
  stepsMax: number,
): readonly TypedStep[] {
  const isFault = ({ text }: TypedStep): boolean => text.startsWith(FAULT_STEP)
  const chosen = new Set(
    [...new Set(ranked)].filter((one) => one && !isFault(one)).slice(0, stepsMax),
  )
  return steps.filter((step) => chosen.has(step) || isFault(step))
}

/** The writes that name a differing row come first. If an INSERT does, the other INSERTs wrote other rows. */
function rankWrites(own: readonly TypedStep[], finding: TypedFinding): readonly TypedStep[] {
  const { objects, mismatch } = finding
  const rows = [...objects.expected, ...objects.actual].flatMap(({ extraRows }) => extraRows)
  const keys = [...rows.map((row) => row.split(' | ', 1)[0]), mismatch.facts.expectedRow?.[0]]
  const naming = own.filter(({ text, params = '' }) =>
    listLiterals(`${text} ${params}`).some((value) => keys.includes(value)),
  )
  const isInsert = ({ text }: TypedStep): boolean => statementKind(text) === 'INSERT'
  const others = naming.some(isInsert) ? own.filter((step) => !isInsert(step)) : own
  return [...naming.toReversed(), ...others.toReversed()]
}

function changesTable(step: TypedStep, names: readonly string[]): boolean {
  const hasFailed = [...step.expected, ...step.actual].every(({ kind }) => kind === 'error')
  return !hasFailed && readEffects(step.text).writes.some(({ name }) => names.includes(name))
}

/** Maps each step in a transaction to the steps that decide its fate: the first, the first failure, and the last. */
function findTransactions(
  steps: readonly TypedStep[],
): ReadonlyMap<TypedStep, readonly TypedStep[]> {
  const transactions = new Map<TypedStep, readonly TypedStep[]>()
  const open = new Map<string, TypedStep[]>()
  for (const step of steps) {
    const control = listStatementKinds(step.text).findLast(controlsTransaction)
    const deciding = open.get(step.session) ?? (control === 'BEGIN' ? [] : undefined)
    if (!deciding) continue
    const isLast = control ? control !== 'BEGIN' : SESSION_STEP.test(step.text)
    if (control || isLast || (isRejectedStep(step) && deciding.length === 1)) deciding.push(step)
    transactions.set(step, deciding)
    if (isLast) open.delete(step.session)
    else open.set(step.session, deciding)
  }
  return transactions
}

/** Whether a step only begins or ends a transaction or a session. */
function isBoundary({ text }: TypedStep): boolean {
  const kinds = listStatementKinds(text).filter(Boolean)
  return kinds.length > 0 ? kinds.every(controlsTransaction) : SESSION_STEP.test(text)
}

/** The objects that the mismatch names, or that its statement reads and an earlier one changed. */
function listDifferingTables(
  { mismatch, write }: TypedFinding,
  steps: readonly TypedStep[],
): Readonly<Record<'own' | 'sources', readonly string[]>> {
  const name = write?.table ?? (mismatch.facts.nodes && mismatch.facts.name)
  const named = name
    ? [normalizeIdentifier(name.split('.').at(-1))]
    : listIdentifiers(steps[mismatch.stepIndex ?? -1]?.text ?? '')
  const statements = steps.flatMap(({ text }) => splitStatements(text)).map(({ text }) => text)
  const changed = statements
    .filter((sql) => !CONTAINER_KINDS.includes(statementKind(sql)))
    .flatMap((sql) => readTarget(sql)?.name ?? [])
  // A view or an index is only as right as the tables that it is created from.
  const sources = statements
    .filter(
      (sql) =>
        statementKind(sql).startsWith('CREATE') && named.includes(readTarget(sql)?.name ?? ''),
    )
    .flatMap(listIdentifiers)
  const names = [...new Set(changed)]
  return {
    own: names.filter((one) => named.includes(one)),
    sources: names.filter((one) => sources.includes(one) && !named.includes(one)),
  }
}

/** Whether a step may affect any table: a fault, a disconnect, or a statement such as BEGIN, SET or CHECKPOINT. */
function isContext({ text, session }: TypedStep, sessions: ReadonlySet<string>): boolean {
  const kinds = listStatementKinds(text).filter(Boolean)
  if (kinds.every((kind) => CONTAINER_KINDS.includes(kind))) return true
  if (kinds.every((kind) => controlsTransaction(kind) || changesSetting(kind)))
    return sessions.has(session)
  return kinds.length === 1 && !isRead(text) && readTarget(text) === undefined
}
