import {
  buildGap,
  defineOracle,
  distinctBy,
  type Evidence,
  LOCATION,
  type Mismatch,
  type Plan,
  statement,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import {
  listConstraintChecks,
  listResults,
  type Result,
  type Violation,
} from './constraint-checks.js'
import { endWithCheck, INTEGRITY_FEATURE, listInPlan } from './in-plan.js'
import { buildCaseQuery, ORACLE } from './violations.js'

/** It cannot ask the subject first, because the subject's queries come from the reference's catalog. */
export const constraints = defineOracle({
  name: ORACLE,
  summary:
    'No committed row violates a key, NOT NULL, CHECK or foreign key that the subject accepted.',
  judgesSubjectAlone: true,
  reportsUpstream: true,
  mayMissCanary: true,
  checksFollowPlan: true,
  checks: (plan, _, isAlone) =>
    !plan.clients && (isAlone || isWanted(plan)) ? listConstraintChecks(plan) : [],
  askInPlan,
  appliesTo: (evidence) => hasChecks(evidence) && listResults(evidence).length > 0,
  judge,
})

const VOLATILE = buildGap(
  'nondeterministic',
  'cell',
  'a CHECK constraint',
  'it calls a volatile function',
)

/** A user's own SQL has no features. */
function isWanted(plan: Plan): boolean {
  return plan.features.length === 0 || plan.features.includes(INTEGRITY_FEATURE) || isShown(plan)
}

function isShown(plan: Plan): boolean {
  return listInPlan(ORACLE, plan).length > 0
}

function hasChecks({ reference, subject, concurrent }: Evidence): boolean {
  const records = [reference, subject].flatMap(({ checks = [] }) => checks)
  return !concurrent && records.some(({ check }) => check.oracle === ORACLE)
}

function judge(evidence: Evidence): Verdict {
  const results = listResults(evidence)
  const ignored = results.some(({ kind }) => kind === 'volatile') ? [VOLATILE] : []
  const found = listViolations(results, evidence.plan).map((one) => toMismatch(one, evidence.plan))
  const unchecked = results.find((one) => one.kind === 'unchecked')
  const isPartial = results.some(({ kind }) => kind === 'holds')
  if (found.length > 0 || (isPartial && !unchecked)) return verdictOf(found, ignored)
  const because = unchecked?.because ?? 'no constraint could be checked'
  return { kind: 'inconclusive', because, isPartial, ignored }
}

/** One violation per table and kind. The kind that a reduced case shows comes first. */
function listViolations(results: readonly Result[], plan: Plan): readonly Violation[] {
  const shown = listInPlan(ORACLE, plan).map(({ label }) => label)
  const rank = ({ constraint }: Violation): number => (shown.includes(constraint.kind) ? 0 : 1)
  const all = results
    .filter((one) => one.kind === 'violated')
    .sort((a, b) => rank(a) - rank(b) || Number(b.isRead) - Number(a.isRead))
  return distinctBy(all, ({ constraint }) => `${constraint.kind} ${constraint.table}`)
}

function toMismatch(
  { constraint: { kind, table }, after, count, isRead }: Violation,
  plan: Plan,
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: 'invariant',
    code: 'constraint-violated',
    facts: { variant: kind, ...(!isRead && { isQueryOnly: true }) },
    [LOCATION]: { table },
    // The step before a check is not the one at fault.
    stepIndex: isShown(plan) ? after : undefined,
    summary: isRead
      ? `committed rows violate a ${kind} constraint`
      : `a query for ${kind} violations returns a row, but a plain read shows none`,
    reference: 'no rows',
    subject: `violations: ${count}`,
    ignored: [],
  }
}

function askInPlan(evidence: Evidence): readonly Plan[] {
  const { plan } = evidence
  const [first] = listViolations(listResults(evidence), plan)
  if (!first || isShown(plan)) return []
  return [endWithCheck(plan, { ...first, statement: statement(buildCaseQuery(first.constraint)) })]
}
