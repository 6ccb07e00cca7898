import { parseCase } from '../cases/case-file.js'
import { FAULTS } from '../core/compat/symptoms.js'
import type { Plan } from '../core/plan.js'
import type { MismatchKind } from '../core/verdict.js'
import type { RunEvent } from '../report/events.js'
import { describeExternalBlame } from '../report/findings.js'
import type { CaseDifference } from './case-difference.js'
import { collectCaseFeatures, listDistinctiveFeatures } from './identity/case-features.js'
import {
  buildBaseSymptomKey,
  type DifferenceKey,
  isSystematicMismatch,
} from './identity/difference-key.js'
import { moveToBlamedStep } from './identity/signature.js'

/** Identifies how two results differ, whatever the statement. Unexpected errors also differ by their message. */
export function buildSymptomKey(key: DifferenceKey): string {
  const message = key.kind === 'outcome' && !isSystematicMismatch(key) ? key.change : undefined
  // Other values of `fault` are shapes of the wrong text, which vary with the value.
  const fault = Object.values(FAULTS).find((one) => one === key.fault)
  return JSON.stringify([buildBaseSymptomKey(key), key.limit, message, fault])
}

/** The fingerprint of an unreduced mismatch: its symptom, and the statement's skeleton if the symptom depends on the statement. */
export function buildMismatchFingerprint({
  key,
  mismatch,
  evidence,
  regressionGroup,
  verifiedWrite,
}: CaseDifference): string {
  if (regressionGroup !== undefined) return regressionGroup
  const hasNoStatement = evidence.concurrent !== undefined && mismatch.stepIndex === undefined
  if (hasNoStatement) return JSON.stringify([buildSymptomKey(key), key.oracle])
  if (key.operations) return JSON.stringify([buildSymptomKey(key), key.operations])
  if (isSystematicMismatch(key) || key.kind === 'invariant') return buildSymptomKey(key)
  return JSON.stringify([buildSymptomKey(key), key.skeleton, key.format, key.edge, verifiedWrite])
}

/** Whether a mismatch came after all the operations that a finding with the same symptom needs. */
function hasOperationsOf(key: DifferenceKey, finding: DifferenceKey): boolean {
  return finding.operations?.every((operation) => key.operations?.includes(operation)) ?? true
}

interface ReducedFinding {
  readonly id: string
  readonly key: DifferenceKey
  readonly plan: Plan
  readonly isMinimal: boolean
  /** Set if the finding does not fail the run. */
  readonly elsewhere?: string
}

/** Recognizes further occurrences of a finding, so that triage does not reduce the same mismatch again. */
export class Repeats {
  private readonly byKey = new Map<string, string>()
  /** The findings that were reduced to a single statement, by symptom. */
  private readonly bySymptom = new Map<string, (ReducedFinding & { needs: readonly string[] })[]>()
  /** The findings whose oracle lists operations. Their symptom alone does not identify them. */
  private readonly withOperations: ReducedFinding[] = []

  addMismatch(id: string, difference: CaseDifference): void {
    this.byKey.set(buildMismatchFingerprint(difference), id)
  }

  /** Adds a finding that cannot be reduced. Its symptom is all that identifies it. */
  addSymptom(id: string, key: DifferenceKey): void {
    this.byKey.set(buildSymptomKey(key), id)
  }

  addReduced(member: ReducedFinding): void {
    const { key, plan, isMinimal, elsewhere } = member
    if (key.operations) this.withOperations.push(member)
    // A finding that does not fail the run must not excuse other statements.
    if (!isMinimal || plan.steps.length > 1 || elsewhere !== undefined) return
    const others = this.bySymptom.get(buildSymptomKey(key)) ?? []
    this.bySymptom.set(buildSymptomKey(key), [
      ...others,
      { ...member, needs: listNeededFeatures(plan) },
    ])
  }

  /** Adds the findings that an earlier process of the run reproduced. */
  addLogged(events: readonly RunEvent[]): void {
    const minimal = new Set<string>()
    for (const event of events) {
      if (event.type === 'finding-reduced' && event.minimal) minimal.add(event.finding)
      if (event.type !== 'finding-closed') continue
      const { id, sighting, mismatch, status } = event
      const isMinimal = minimal.delete(event.finding)
      if (!sighting || status === 'unconfirmed') continue
      const { header, plan } = parseCase(event.case, id)
      const kind = mismatch.mismatch as MismatchKind
      const key = { ...sighting, oracle: header.oracle ?? '', kind }
      this.addReduced({ id, key, plan, isMinimal, elsewhere: describeExternalBlame(event) })
    }
  }

  /**
   * Returns the id of the finding with this fingerprint, or of one with this symptom whose features
   * the statement all has.
   */
  find(difference: CaseDifference): string | undefined {
    const { key } = difference
    const same =
      this.byKey.get(buildMismatchFingerprint(difference)) ??
      this.byKey.get(buildSymptomKey(key)) ??
      this.withOperations.find(
        (one) => buildSymptomKey(one.key) === buildSymptomKey(key) && hasOperationsOf(key, one.key),
      )?.id
    const candidates = this.bySymptom.get(buildSymptomKey(key))
    if (same !== undefined || !candidates) return same
    const features = readStatementFeatures(difference)
    return candidates.find(
      ({ needs, key: { edge = key.edge } }) =>
        edge === key.edge && needs.every((feature) => features.has(feature)),
    )?.id
  }
}

/** Lists the features of a minimal case. Features that only produce rows count if there are no others. */
function listNeededFeatures(plan: Plan): readonly string[] {
  const all = collectCaseFeatures(plan)
  const distinctive = listDistinctiveFeatures(all)
  return distinctive.length > 0 ? distinctive : [...all]
}

const statementFeatures = new WeakMap<CaseDifference, ReadonlySet<string>>()

function readStatementFeatures(difference: CaseDifference): ReadonlySet<string> {
  const { plan, reference } = difference.evidence
  const { stepIndex = -1 } = moveToBlamedStep(difference.mismatch, plan)
  const only = <T>(all: readonly T[]) => all.slice(stepIndex, stepIndex + 1)
  const features =
    statementFeatures.get(difference) ??
    collectCaseFeatures({ ...plan, steps: only(plan.steps) }, only(reference.records))
  statementFeatures.set(difference, features)
  return features
}
