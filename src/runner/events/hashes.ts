import { canonicalizeRows } from '../../compare/rows/cells.js'
import { comparisonAt } from '../../compare/unrepeated.js'
import type { Evidence, History, StepRecord } from '../../core/history.js'
import type { Outcome } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isInAttachedDatabase, listReplicas } from '../../core/replicas.js'
import { shortHash } from '../../core/short-hash.js'
import type { EventOf } from '../../report/events.js'

export interface HashOptions {
  readonly profile: Profile
  /** The plan as generated, including parts that the endpoint rejects. Default: the plan as executed. */
  readonly plan?: Plan
}

/** The hash length in hexadecimal digits, enough to distinguish the cases of all releases. */
const DIGITS = 16

/**
 * Hashes the parts of a case that a seed reproduces exactly: the plan, the subject's results in
 * lockstep, and the final state of its nodes (one hash if they agree). Nondeterministic data, which
 * the oracles do not compare either, is excluded.
 */
export function computeCaseHashes(
  evidence: Evidence,
  { profile, plan = evidence.concurrent?.plan ?? evidence.plan }: HashOptions,
): EventOf<'case-finished'>['hashes'] {
  const { concurrent, subject, unrepeated } = evidence
  const { sessions, steps, clients } = plan
  const planned = hashAsJson([sessions, steps, clients])
  // Concurrent clients interleave differently in each run.
  if (concurrent) return { plan: planned, states: [] }
  const answers = subject.records.map((record) => toStableResults(record, evidence, profile))
  const states = subject.state.flatMap((node) => {
    if (node.kind !== 'state') return []
    return hashAsJson([...node.objects].filter(([name]) => !unrepeated?.objects.includes(name)))
  })
  return { plan: planned, answers: hashAsJson(answers), states: [...new Set(states)].sort() }
}

/** Each node's writes and final state. Undefined for a single server. */
export function describeNodes({
  target,
  state,
  writes,
}: History): EventOf<'case-finished'>['nodes'] {
  if (!target.topology) return undefined
  const replicas = listReplicas(state)
  return target.nodes.map((node) => {
    const objects = replicas.find((one) => one.node === node)?.objects
    return {
      node,
      writes: writes?.get(node) ?? 0,
      stateHash: objects && hashAsJson([...objects]),
      hasObjects: objects && [...objects.keys()].some((key) => !isInAttachedDatabase(key)),
    }
  })
}

function hashAsJson(value: unknown): string {
  return shortHash(JSON.stringify(value), DIGITS)
}

function toStableResults(
  { stepIndex, outcomes }: StepRecord,
  evidence: Evidence,
  profile: Profile,
) {
  return outcomes.map((outcome, answer) => {
    const place = { stepIndex, answer, answers: outcomes.length }
    const { rows, columns = [], ties, allowed } = comparisonAt(evidence, place, profile)
    if (rows === 'none') return []
    if (outcome.kind === 'error') return [outcome.errorClass]
    if (outcome.kind === 'done') return rows === 'columns' ? ['done'] : ['done', outcome.affected]
    if (outcome.kind !== 'rows') return [outcome.kind]
    const names = outcome.columns.map(({ name }) => name)
    if (rows === 'columns') return names
    const isAnyOf = rows === 'count' || allowed !== undefined || ties?.cut.first || ties?.cut.last
    if (isAnyOf) return [names, outcome.rows.length]
    const loose = new Set(columns.map(({ index }) => index))
    const right = evidence.reference.records[stepIndex]?.outcomes[answer]
    const texts = canonicalizeResultRows(outcome, right).map((row) =>
      JSON.stringify(row.filter((_, index) => !loose.has(index))),
    )
    return [names, rows === 'ordered' ? texts : texts.sort()]
  })
}

function canonicalizeResultRows(
  outcome: Extract<Outcome, { kind: 'rows' }>,
  right: Outcome | undefined,
) {
  return right?.kind === 'rows' ? canonicalizeRows(outcome, right.columns) : outcome.rows
}
