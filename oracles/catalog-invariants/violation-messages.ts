import type {
  CheckRecord,
  Evidence,
  Ignored,
  Inconclusive,
  Mismatch,
  Plan,
} from '../../src/building-blocks.js'
import { findEmbeddedCheckAt } from './in-plan.js'
import type { Invariant } from './invariant.js'
import { INVARIANTS } from './invariants/all.js'
import type { InvariantViolation } from './violations.js'

/**
 * Rules that a single catalog state cannot violate, because they compare the results of the same
 * query over time.
 */
export const BEHAVIOR: readonly Omit<Invariant, 'sql'>[] = [
  {
    id: 'B1',
    severity: 'hard',
    says: 'a snapshot keeps the same tables and rows until it expires',
    why: 'time travel would return data that never existed',
  },
  {
    id: 'B2',
    severity: 'hard',
    says: 'the counters of a snapshot never change',
    why: 'a commit that lost a race or was rolled back has left changes behind',
  },
]

/** All invariants by id, including those that are not queries. */
export const BY_ID: ReadonlyMap<string, Omit<Invariant, 'sql'>> = new Map(
  [...INVARIANTS, ...BEHAVIOR].map((one) => [one.id, one]),
)

/** The maximum number of violating rows shown in a finding. */
const SHOWN_MAX = 10

export function buildViolationMismatch(
  { plan }: Evidence,
  first: InvariantViolation,
  violations: readonly InvariantViolation[],
): Mismatch {
  const { invariant, after } = first
  const alike = violations.filter((one) => one.invariant === invariant && one.after === after)
  const rows = [...new Set(alike.map(formatViolationDetail))]
  const { says = 'a sound catalog', why = 'nobody knows' } = BY_ID.get(invariant) ?? {}
  const more = rows.length > SHOWN_MAX ? [`and ${rows.length - SHOWN_MAX} rows more`] : []
  const detail = `${says}; seen ${describePosition(plan, first)}`
  return {
    kind: 'mismatch',
    mismatch: 'invariant',
    stepIndex: findEmbeddedCheckIndex(plan, after),
    code: 'catalog-invariant',
    facts: { variant: invariant, detail },
    summary: `${invariant} does not hold: ${detail}`,
    reference: `${invariant} holds: no row\n${why}`,
    subject: [`${invariant} does not hold`, ...rows.slice(0, SHOWN_MAX), ...more].join('\n'),
    ignored: [],
  }
}

export function buildMissingTableMismatch(
  { plan }: Evidence,
  { check, outcome }: CheckRecord,
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: 'invariant',
    stepIndex: findEmbeddedCheckIndex(plan, check.after),
    code: 'catalog-table-missing',
    facts: { detail: describePosition(plan, check) },
    summary: `a table of the catalog is missing: seen ${describePosition(plan, check)}`,
    reference: 'every table of the catalog is there',
    subject: outcome?.kind === 'error' ? outcome.message : 'no answer',
    ignored: [],
  }
}

/** A violation on both sides comes from the plan and says nothing about the subject. */
export function buildSharedViolationVerdict(
  { plan }: Evidence,
  first: InvariantViolation,
  ignored: readonly Ignored[],
): Inconclusive {
  const where = describePosition(plan, first)
  const because = `the case itself makes the catalog inconsistent: both sides violate ${first.invariant} ${where}: ${formatViolationDetail(first)}`
  return { kind: 'inconclusive', because, isOutOfScope: true, ignored }
}

function formatViolationDetail({ snapshot, detail }: InvariantViolation): string {
  const isTold = snapshot === undefined || detail.startsWith(`snapshot ${snapshot}`)
  return isTold ? detail : `snapshot ${snapshot}: ${detail}`
}

function findEmbeddedCheckIndex(plan: Plan, after: number): number | undefined {
  return findEmbeddedCheckAt(plan, after) === undefined ? undefined : after
}

function describePosition(
  plan: Plan,
  { after, session }: { readonly after: number; readonly session: string },
): string {
  const afterStep = after === plan.steps.length ? 'at the end' : `after step ${after + 1}`
  const where =
    findEmbeddedCheckIndex(plan, after) === undefined ? afterStep : `by step ${after + 1}`
  return `${where} in session ${session}`
}
