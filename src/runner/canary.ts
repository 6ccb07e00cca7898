import type { CheckRecord } from '../core/check.js'
import type { Evidence, StepRecord } from '../core/history.js'
import type { Outcome } from '../core/outcome.js'
import type { Plan } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import type { StateReport, StateUnavailable } from '../core/state.js'
import { usesSecondLogin } from '../core/tenants.js'
import type { Oracle } from '../core/verdict.js'

/**
 * The canary check: corrupts a subject result in a copy of real evidence, and returns whether an
 * oracle reports it. If none does, the run proves nothing. Returns undefined if the evidence has
 * nothing to corrupt that these oracles judge.
 */
export function isCanaryCaught(
  evidence: Evidence,
  oracles: readonly Oracle[],
  profile: Profile,
): boolean | undefined {
  if (usesSecondLogin(evidence.plan)) return undefined
  const corrupted = corruptEvidence(evidence)
  const hasChecks = evidence.subject.checks !== undefined
  if (!corrupted || (!hasChecks && oracles.every(({ checks }) => checks))) return undefined
  const applicable = oracles.filter((oracle) => oracle.appliesTo?.(corrupted, profile) ?? true)
  const isCaught = applicable.some((oracle) => oracle.judge(corrupted, profile).kind === 'mismatch')
  return isCaught || applicable.some(({ mayMissCanary }) => !mayMissCanary) ? isCaught : undefined
}

/**
 * Corrupts the evidence in three ways, so that every kind of oracle can notice: one subject result
 * loses its last row, the final state gains an object, and each check gains a row. Prefers a
 * statement that was sent in several protocol modes, for the oracle that compares them.
 */
function corruptEvidence(evidence: Evidence): Evidence | undefined {
  const full = evidence.subject.records.filter(({ outcomes }) => outcomes.some(hasRows))
  const shared = findMultiModeSteps(evidence.plan)
  const at = (full.find(({ stepIndex }) => shared.has(stepIndex)) ?? full[0])?.stepIndex ?? -1
  const record = evidence.subject.records[at]
  if (!record) return undefined
  const outcomes = record.outcomes.map((outcome) =>
    hasRows(outcome) ? dropLastRow(outcome) : outcome,
  )
  const changed: StepRecord = { ...record, outcomes }
  const records = evidence.subject.records.with(at, changed)
  const state = evidence.subject.state.map(addCanaryObject)
  const checks = evidence.subject.checks?.map(addCanaryRow)
  return { ...evidence, subject: { ...evidence.subject, records, state, checks } }
}

/** A check returns one row per violation, so an extra row is an extra violation. */
function addCanaryRow(record: CheckRecord): CheckRecord {
  const { outcome } = record
  if (outcome?.kind !== 'rows') return record
  const canary = outcome.columns.map(() => 'canary')
  return { ...record, outcome: { ...outcome, rows: [...outcome.rows, canary] } }
}

/** Finds the steps whose statement was also sent in another protocol mode. */
function findMultiModeSteps({ steps }: Plan): ReadonlySet<number> {
  const byName = new Map<string, number[]>()
  for (const [index, step] of steps.entries()) {
    const name = step.kind === 'statement' ? step.statement.same : undefined
    if (name) byName.getOrInsert(name, []).push(index)
  }
  return new Set([...byName.values()].filter(({ length }) => length > 1).flat())
}

function addCanaryObject(report: StateReport | StateUnavailable) {
  if (report.kind !== 'state') return report
  return { ...report, objects: new Map([...report.objects, ['table:canary', 'sings']]) }
}

function hasRows(outcome: Outcome): outcome is Extract<Outcome, { kind: 'rows' }> {
  return outcome.kind === 'rows' && outcome.rows.length > 0
}

function dropLastRow(outcome: Extract<Outcome, { kind: 'rows' }>): Outcome {
  return { ...outcome, rows: outcome.rows.slice(0, -1) }
}
