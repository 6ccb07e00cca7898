import { listStepIdentifiers } from '../../../compare/affected-objects.js'
import { appendAll } from '../../../core/long-lists.js'
import { type Step, statementAt } from '../../../core/plan.js'
import { listReplicas } from '../../../core/replicas.js'
import { getObjectName, type NodeState } from '../../../core/state.js'
import { splitStatements } from '../../../sql/split.js'
import { changesSchema } from '../../../sql/statement-classes.js'
import {
  controlsTransaction,
  isRead,
  listStatementKinds,
  statementKind,
} from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { joinExecutions, type Sent } from '../join-executions.js'

/** An execution whose statements may have stopped a node. */
export interface Suspect {
  sent: Sent
  readonly startedNs: bigint
  /** Set once the execution and its cleanup are over. */
  endedNs?: bigint
  state?: readonly NodeState[]
  /** Set if the nodes still applied writes after it. It is kept while it may have affected a suspect that ran at the same time. */
  isCleared?: boolean
}

/** Whether the execution had sent all its statements by this time. */
export function isOverAt({ sent: { plan, records }, endedNs }: Suspect, atNs: bigint): boolean {
  const isSent = !plan.clients && records.length === plan.steps.length
  const lastNs = endedNs ?? (isSent ? records.at(-1)?.completedNs : undefined)
  return lastNs !== undefined && lastNs <= atNs
}

/**
 * Lists the steps of the joined case that may have stopped these nodes. A node applies writes in order, so it
 * was still working when the latest object that it has was first named.
 */
export function listSuspectSteps(
  { plan, records }: Sent,
  suspects: readonly Suspect[],
  { nodes, workedNs }: { readonly nodes: readonly string[]; readonly workedNs: bigint },
): readonly number[] {
  const [sinceNs = 0n] = [
    workedNs,
    ...suspects.flatMap((one) => listArrivals(one, nodes)),
  ].toSorted((one, other) => Number(other - one))
  // A transaction reaches the other nodes when it ends.
  const endsNs = new Map<string, bigint | undefined>()
  const isLate = records.toReversed().map(({ session, status, completedNs }) => {
    if (status !== 'T' && completedNs > 0n) endsNs.set(session, completedNs)
    return completedNs > 0n && (endsNs.get(session) ?? sinceNs) >= sinceNs
  })
  const writes = listWrites({ plan, records })
  const late = new Set(writes.filter((at) => isLate.at(-1 - at)))
  const lateNs = new Set([...late].map((at) => records[at]?.invokedNs))
  const creationsNs = new Set(suspects.map(({ sent }) => findCreationNs(sent, lateNs)))
  return writes.filter((at) => late.has(at) || creationsNs.has(records[at]?.invokedNs ?? 0n))
}

/**
 * Returns when an execution first defined a table that one of its suspected writes changes. A node that has
 * skipped this statement stops only at such a write.
 */
function findCreationNs(
  { plan, records }: Sent,
  lateNs: ReadonlySet<bigint | undefined>,
): bigint | undefined {
  const statements = records.flatMap(({ invokedNs }, at) =>
    splitStatements(statementAt(plan, at)?.sql ?? '').map(({ text }) => ({
      invokedNs,
      kind: statementKind(text),
      table: readTarget(text)?.name,
    })),
  )
  const written = new Set(
    statements.flatMap(({ invokedNs, table }) => (lateNs.has(invokedNs) && table) || []),
  )
  return statements.find(({ kind, table = '' }) => changesSchema(kind) && written.has(table))
    ?.invokedNs
}

/** The steps that may change something, with the BEGIN and the end of their transactions. */
export function listWrites({ plan, records }: Sent): readonly number[] {
  const writes: number[] = []
  const open = new Map<string, { readonly steps: number[]; hasWrite: boolean }>()
  for (const [at, step] of plan.steps.entries()) {
    if (step.kind !== 'statement') continue
    const { sql } = step.statement
    const own = open.get(step.session) ?? { steps: [], hasWrite: false }
    if (!isRead(sql)) own.steps.push(at)
    own.hasWrite ||= !isRead(sql) && !listStatementKinds(sql).every(controlsTransaction)
    if (own.hasWrite) appendAll(writes, own.steps.splice(0))
    if ((records[at]?.status ?? 'I') === 'I') open.delete(step.session)
    else open.set(step.session, own)
  }
  return writes.sort((one, other) => one - other)
}

/** When each object that these nodes have was first named. */
export function listArrivals(
  { sent, state = [] }: Suspect,
  nodes: readonly string[],
): readonly bigint[] {
  const [first, ...others] = listReplicas(state).filter(({ node }) => nodes.includes(node))
  const keys = [...(first?.objects.keys() ?? [])]
  const unseen = new Set(
    keys.filter((key) => others.every(({ objects }) => objects.has(key))).map(getObjectName),
  )
  return sent.plan.steps.flatMap((step, at) => {
    const created = listStepIdentifiers(step).filter((name) => unseen.delete(name))
    return created.length > 0 ? (sent.records[at]?.invokedNs ?? []) : []
  })
}

/** Joins executions into one case, in the order in which their steps were sent. */
export function joinSuspects(suspects: readonly Suspect[]): Sent {
  const parts = suspects
    .toSorted((one, other) => Number(one.isCleared ?? false) - Number(other.isCleared ?? false))
    .map(selectSteps)
    .filter(({ records }) => records.length > 0)
  return joinExecutions(parts, 'as-sent')
}

/** The steps that were sent. Of a cleared execution, only DDL can have had an effect outside its schema. */
function selectSteps({ sent: { plan, records }, isCleared }: Suspect): Sent {
  const isKept = (_: unknown, at: number): boolean => {
    const step = plan.steps[at]
    if (!step || at >= records.length) return false
    if (!isCleared) return true
    return step.kind === 'statement' && listStatementKinds(step.statement.sql).some(changesSchema)
  }
  const steps = plan.steps.filter(isKept).map(unlabel)
  const sessions = plan.sessions.filter(({ name }) => steps.some((one) => one.session === name))
  return { plan: { ...plan, clients: undefined, sessions, steps }, records: records.filter(isKept) }
}

/** No combination is to blame until an experiment shows it. */
function unlabel(step: Step): Step {
  if (step.kind !== 'statement') return step
  const { combination: _, ...statement } = step.statement
  return { ...step, statement }
}
