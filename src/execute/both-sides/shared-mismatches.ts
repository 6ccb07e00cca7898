import { Excuse } from '../../compare/excuse.js'
import { buildGap } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import type { Profile } from '../../core/profile.js'
import { isFatalMismatch } from '../../core/severity.js'
import {
  type Mismatch,
  type MismatchKind,
  mismatchesIn,
  NODE_ORACLE,
  type Oracle,
  STATE_ORACLE,
  type Verdict,
  verdictOf,
} from '../../core/verdict.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { absentTarget } from '../../targets/absent.js'
import { isStandalone } from './reference-crash.js'

/** Returns the evidence that a run with the reference as its subject, and no reference, would have. */
export function isolateReference({ plan, reference }: Omit<Evidence, 'subject'>): Evidence {
  const records = reference.records.map((one) => ({ ...one, outcomes: [], status: undefined }))
  return { plan, reference: { target: absentTarget.facts, records, state: [] }, subject: reference }
}

/** Lists the mismatches that a reference-free oracle finds in the reference itself. */
export function judgeReference(
  oracle: Oracle,
  evidence: Evidence,
  profile: Profile,
): readonly Mismatch[] {
  if (!oracle.reportsUpstream || evidence.concurrent || !isStandalone(evidence.reference)) return []
  const alone = isolateReference(evidence)
  return oracle.appliesTo?.(alone, profile) === false
    ? []
    : mismatchesIn(oracle.judge(alone, profile))
}

/** Records the first step at which the reference itself is wrong, and the tables that it has damaged. */
export function markUpstreamBug(
  evidence: Evidence,
  oracles: readonly Oracle[],
  profile: Profile,
): Evidence {
  const bugs = oracles
    .flatMap((oracle) => judgeReference(oracle, evidence, profile))
    // Wrong pruning leaves the rows intact, so it excuses no other mismatch.
    .filter(({ code }) => code !== 'pruned-differs-from-scan')
  if (bugs.length === 0)
    return evidence.upstreamFrom === undefined ? evidence : { ...evidence, upstreamFrom: undefined }
  const upstreamFrom = Math.min(
    ...bugs.map(({ stepIndex }) => stepIndex ?? evidence.plan.steps.length),
  )
  // A broken database file or lake catalog can affect every table in it.
  const tables = bugs.flatMap((one) => findTable(one) ?? [])
  return {
    ...evidence,
    upstreamFrom,
    upstreamTables: tables.length === bugs.length ? tables : undefined,
    isUpstreamByModel:
      bugs.every(({ code }) => code === 'lake-model') &&
      contradictsSubject(oracles, { ...evidence, upstreamFrom }, profile),
  }
}

/** If the subject agrees with the model where the reference first does not, the model is not the one that is wrong. */
function contradictsSubject(
  oracles: readonly Oracle[],
  evidence: Evidence,
  profile: Profile,
): boolean {
  const { upstreamFrom, plan } = evidence
  return oracles
    .filter((oracle) => oracle.reportsUpstream && oracle.appliesTo?.(evidence, profile) !== false)
    .flatMap((oracle) => mismatchesIn(oracle.judge(evidence, profile)))
    .some(
      ({ code, stepIndex = plan.steps.length }) =>
        code === 'lake-model' && stepIndex === upstreamFrom,
    )
}

function findTable(mismatch: Mismatch): string | undefined {
  return listIdentifiers(mismatch[LOCATION]?.table ?? '').at(-1)
}

/** Mismatch kinds that are reported even if the reference returned a wrong result. */
const NEVER_EXCUSED: ReadonlySet<MismatchKind> = new Set([
  'crash',
  'hang',
  'protocol',
  'server-report',
])

export function isExcusable({ mismatch }: Mismatch): boolean {
  return !NEVER_EXCUSED.has(mismatch)
}

/** No earlier bug explains an internal error, but the reference may have the same one at the same step. */
function isSameFailure(one: Mismatch, other: Mismatch): boolean {
  return (
    one.stepIndex === other.stepIndex &&
    one.code === other.code &&
    one.facts?.detail === other.facts?.detail
  )
}

const UPSTREAM = 'the case hits an upstream bug'

/** Judges the subject, without the steps and objects that a bug in the reference can have affected. */
export function judgeSubject(oracle: Oracle, evidence: Evidence, profile: Profile): Verdict {
  const { upstreamFrom, upstreamTables, plan } = evidence
  const comparesSides = oracle.judgeEachStep !== undefined || oracle.name === STATE_ORACLE
  if (upstreamFrom === undefined || (evidence.isUpstreamByModel && comparesSides))
    return oracle.judge(evidence, profile)
  const excuse = new Excuse(evidence, profile, {
    objects: upstreamTables,
    isEverything: !upstreamTables,
  })
  if (oracle.name === STATE_ORACLE || oracle.name === NODE_ORACLE) {
    const verdict = oracle.judge(excuse.hideObjects(evidence), profile)
    return {
      ...verdict,
      ignored: [...verdict.ignored, ...excuse.listGaps(evidence, 'known', UPSTREAM)],
    }
  }
  const isExcused = (one: Mismatch): boolean => {
    const { stepIndex = plan.steps.length } = one
    if (stepIndex < upstreamFrom || !isExcusable(one)) return false
    if (isFatalMismatch(one))
      return judgeReference(oracle, evidence, profile).some((own) => isSameFailure(own, one))
    const table = findTable(one)
    if (table !== undefined) return excuse.coversObject(table)
    return !oracle.judgeEachStep || excuse.coversStep(stepIndex)
  }
  const verdict = oracle.judge(evidence, profile)
  const all = mismatchesIn(verdict)
  const gaps = all.filter(isExcused).map(({ stepIndex }) => ({
    ...buildGap('known', 'statement', `a mismatch of ${oracle.name}`, UPSTREAM),
    stepIndex,
  }))
  if (gaps.length === 0) return verdict
  return verdictOf(
    all.filter((one) => !isExcused(one)),
    [...verdict.ignored, ...gaps],
  )
}
