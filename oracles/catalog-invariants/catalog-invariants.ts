import {
  agree,
  type CheckRecord,
  defineOracle,
  distinctBy,
  distinctIgnored,
  type Evidence,
  type Gap,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { askInPlan, type InvariantFailure } from './ask-in-plan.js'
import { findCatalogCheckpoints } from './catalogs.js'
import { buildCatalogChecks } from './checks.js'
import { findEmbeddedCheckAt, hasEmbeddedCheck, listCheckRecords, ORACLE } from './in-plan.js'
import {
  BY_ID,
  buildMissingTableMismatch,
  buildSharedViolationVerdict,
  buildViolationMismatch,
} from './violation-messages.js'
import { type CheckResults, type InvariantViolation, readChecks } from './violations.js'

export const catalogInvariants = defineOracle({
  name: ORACLE,
  summary:
    'A DuckLake catalog is consistent on every node after commits (snapshots, ids, versions, references, files and rows), and old snapshots do not change.',
  judgesSubjectAlone: true,
  checks: buildCatalogChecks,
  asksSubjectFirst: true,
  hasFixedChecks: true,
  // Only the reference can show that a table should exist, or that the client did not cause a violation.
  needsReferenceChecks: ({ plan, subject }) => {
    const records = listCheckRecords(plan, subject)
    return records.some(lacksTable) || listHardViolations(readChecks(records)).length > 0
  },
  askInPlan: (evidence, mismatch) => {
    const violations = listSubjectOnlyViolations(evidence, readChecksOfBothSides(evidence))
    const own = violations.filter(
      ({ invariant }) => !mismatch || invariant === mismatch.facts?.variant,
    )
    const [shown] = listSubjectFailures(evidence, own)
    return shown ? askInPlan(evidence, shown) : []
  },
  appliesTo: ({ plan, reference, subject }) =>
    [reference, subject].some((history) => listCheckRecords(plan, history).length > 0),
  judge: (evidence) => judgeCatalogs(evidence),
})

interface CheckResultsOfSides {
  readonly reference: CheckResults
  readonly subject: CheckResults
}

function readChecksOfBothSides({ plan, reference, subject }: Evidence): CheckResultsOfSides {
  return {
    reference: readChecks(listCheckRecords(plan, reference)),
    subject: readChecks(listCheckRecords(plan, subject)),
  }
}

function judgeCatalogs(evidence: Evidence): Verdict {
  const sides = readChecksOfBothSides(evidence)
  const { subject } = sides
  const ignored = distinctIgnored(listIgnoredChecks(evidence, subject))
  const violations = listSubjectOnlyViolations(evidence, sides)
  const failures = listSubjectFailures(evidence, violations)
  const found = failures
    .filter((one) => findEarlierDivergence(evidence, one) === undefined)
    .map((one) =>
      one.kind === 'violation'
        ? buildViolationMismatch(evidence, one.violation, violations)
        : buildMissingTableMismatch(evidence, one.record),
    )
  if (found.length > 0) return verdictOf(found, ignored)
  const apart = failures[0] && findEarlierDivergence(evidence, failures[0])
  if (apart !== undefined) {
    const because = `step ${apart + 1} failed only on the subject, which may have left the catalog inconsistent`
    return { kind: 'inconclusive', because, ignored }
  }
  const both = listHardViolations(subject)
  const unexplained = both.find((one) => findKnownClientCause(one) === undefined)
  if (unexplained) return buildSharedViolationVerdict(evidence, unexplained, ignored)
  const [silent] = subject.unanswered
  if (subject.answered > 0 || !silent) {
    return agree(distinctIgnored([...ignored, ...both.map(ignoreClientViolation)]))
  }
  const because = `the subject returned a result for no check: ${silent.because}`
  return { kind: 'inconclusive', because, ignored }
}

function findKnownClientCause({ invariant }: InvariantViolation): string | undefined {
  return BY_ID.get(invariant)?.clientBreaks
}

function ignoreClientViolation(one: InvariantViolation): Gap {
  const because = `the DuckLake client causes this violation: ${findKnownClientCause(one)}`
  return { reason: 'known', extent: 'cell', what: `a violation of ${one.invariant}`, because }
}

/** Lists the first violation of each invariant, then a table that only the subject lacks. */
function listSubjectFailures(
  evidence: Evidence,
  violations: readonly InvariantViolation[],
): readonly InvariantFailure[] {
  const failures = distinctBy(violations, ({ invariant }) => invariant).map(
    (violation): InvariantFailure => ({ kind: 'violation', violation }),
  )
  const record = findTableMissingOnSubject(evidence)
  return record ? [...failures, { kind: 'missing', record }] : failures
}

function listSubjectOnlyViolations(
  { plan }: Evidence,
  { reference, subject }: CheckResultsOfSides,
): readonly InvariantViolation[] {
  const known = new Set(listHardViolations(reference).map(buildViolationKey))
  const asked = listHardViolations(reference).filter(
    ({ after }) => findEmbeddedCheckAt(plan, after) !== undefined,
  )
  // If the reference also fails a check embedded in the plan, the plan's own statements are the cause.
  const unsound = new Set(asked.map(({ after }) => after))
  const found = listHardViolations(subject).filter(
    (one) => !known.has(buildViolationKey(one)) && !unsound.has(one.after),
  )
  // Without results from the reference, violations that the client is known to cause are not
  // evidence against the subject.
  return reference.answered > 0
    ? found
    : found.filter((one) => findKnownClientCause(one) === undefined)
}

function listHardViolations({ violations }: CheckResults): readonly InvariantViolation[] {
  return violations.filter(({ invariant }) => BY_ID.get(invariant)?.severity !== 'soft')
}

function buildViolationKey({ invariant, snapshot, detail, about }: InvariantViolation): string {
  return JSON.stringify([invariant, snapshot, detail, about])
}

/**
 * Returns the first check that succeeds on the reference but fails on the subject because a table
 * does not exist.
 */
function findTableMissingOnSubject({
  plan,
  reference,
  subject,
}: Evidence): CheckRecord | undefined {
  const answered = new Set(
    listCheckRecords(plan, reference).flatMap((record) =>
      record.outcome?.kind === 'rows' ? [checkKeyOf(record)] : [],
    ),
  )
  return listCheckRecords(plan, subject).find(
    (record) => lacksTable(record) && answered.has(checkKeyOf(record)),
  )
}

function lacksTable({ outcome }: CheckRecord): boolean {
  return outcome?.kind === 'error' && outcome.errorClass === 'catalog'
}

function checkKeyOf({ check: { oracle, after, about, label } }: CheckRecord): string {
  return JSON.stringify([oracle, after, about, label])
}

/**
 * Returns an earlier step that failed only on the subject. It leaves the client's change
 * incomplete, which may explain the violation.
 */
function findEarlierDivergence(
  { plan, reference, subject }: Evidence,
  shown: InvariantFailure,
): number | undefined {
  const { after } = shown.kind === 'violation' ? shown.violation : shown.record.check
  const last = hasEmbeddedCheck(plan) ? after - 1 : after
  const found = subject.records.find(({ stepIndex, outcomes }) => {
    const other = reference.records[stepIndex]
    return other && hasFailed(outcomes) && other.outcomes.length > 0 && !hasFailed(other.outcomes)
  })
  return found && found.stepIndex <= last ? found.stepIndex : undefined
}

function hasFailed(outcomes: Evidence['subject']['records'][number]['outcomes']): boolean {
  return outcomes.some(({ kind }) => kind === 'error')
}

/**
 * Lists the checks that were skipped or unanswered, and the violations that are reported without
 * being findings.
 */
function listIgnoredChecks({ plan, subject }: Evidence, judged: CheckResults): readonly Gap[] {
  if (hasEmbeddedCheck(plan)) return [BY_ITSELF]
  const { between, atEnd } = findCatalogCheckpoints(plan)
  const sent = (subject.checks ?? []).filter(({ check }) => check.oracle === ORACLE)
  const asked = new Set(sent.map(({ check }) => check.after))
  const skipped = between.some(({ after }) => !asked.has(after))
  return [
    ...(skipped ? [SKIPPED] : []),
    ...(atEnd.some(({ hasExpired }) => hasExpired) ? [EXPIRED] : []),
    ...judged.unanswered.map(
      ({ record, because }): Gap => ({
        reason: 'unsupported',
        extent: 'statement',
        what: `the catalog check "${record.check.label}"`,
        because,
      }),
    ),
    ...listSoftViolations(judged),
  ]
}

const BY_ITSELF: Gap = {
  reason: 'not-sent',
  extent: 'statement',
  what: 'the other catalog invariants',
  because: 'the case checks one invariant itself',
}
const SKIPPED: Gap = {
  reason: 'not-sent',
  extent: 'statement',
  what: 'the catalog after some commits',
  because: 'the catalog is checked at a few points of each case and at its end',
}
const EXPIRED: Gap = {
  reason: 'tolerated',
  extent: 'cell',
  what: 'S2, consecutive snapshot ids',
  because: 'snapshots may have expired',
}

function listSoftViolations({ violations }: CheckResults): readonly Gap[] {
  return violations.flatMap(({ invariant }) => {
    const known = BY_ID.get(invariant)
    if (known?.severity !== 'soft') return []
    return [
      {
        reason: 'tolerated',
        extent: 'cell',
        what: `a violation of ${invariant}`,
        because: known.why,
      },
    ]
  })
}
