import { parseCase } from '../../cases/case-file.js'
import type { RequestFailure } from '../../core/known.js'
import type { DataEffect } from '../../core/mismatch-code.js'
import { listOwnSteps, type Plan } from '../../core/plan.js'
import type { MismatchKind } from '../../core/verdict.js'
import { hashMismatch } from '../../execute/both-sides/recurrence.js'
import type { RunEvent } from '../../report/events.js'
import { describeExternalBlame } from '../../report/findings.js'
import { collectCaseFeatures, listDistinctiveFeatures } from '../key/case-features.js'
import { buildSymptomKey, type DifferenceKey, isSystematicMismatch } from '../key/key.js'
import { hasNeeds, type Needs } from '../key/needs.js'
import type { CaseDifference } from './case-difference.js'
import { listWriteNames, WriteKind } from './write-kind.js'

/** The fingerprint of an unreduced mismatch: its symptom, and the statement's skeleton if the symptom depends on the statement. */
export function buildMismatchFingerprint({
  key,
  mismatch,
  evidence,
  regressionGroup,
  verifiedWrite,
  data,
  leavesWrongRows,
}: CaseDifference): string {
  if (regressionGroup !== undefined) return regressionGroup
  const hasNoStatement = evidence.concurrent !== undefined && mismatch.stepIndex === undefined
  const table = key.effect && [key.effect, mismatch.facts?.name]
  // A node that lacks every table does so in every case.
  if (key.kind === 'nodes' && mismatch.facts?.detail) return `${buildSymptomKey(key)} emptied`
  // So does a wrong digest, which must not stand for wrong rows.
  if (mismatch.facts?.isQueryOnly) return `${buildSymptomKey(key)} query`
  if (hasNoStatement) return JSON.stringify([buildSymptomKey(key), key.oracle, table])
  if (data?.owner) return JSON.stringify([buildSymptomKey(key), key.suspects])
  if (leavesWrongRows) return JSON.stringify([buildSymptomKey(key), key.skeleton, 'wrong rows'])
  if (key.operations) return JSON.stringify([buildSymptomKey(key), key.operations])
  if (isSystematicMismatch(key) || key.kind === 'invariant') return buildSymptomKey(key)
  const { skeleton, format, edge, suspects } = key
  return JSON.stringify([buildSymptomKey(key), skeleton, format, edge, verifiedWrite, suspects])
}

function buildReadFingerprint(difference: CaseDifference): string {
  const key = { ...difference.key, suspects: undefined }
  return buildMismatchFingerprint({ ...difference, key })
}

interface ReducedFinding {
  readonly id: string
  readonly key: DifferenceKey
  readonly plan: Plan
  readonly isMinimal: boolean
  /** Set if the finding does not fail the run. */
  readonly elsewhere?: string
  readonly request?: RequestFailure
}

/** A finding whose wrong write an experiment has confirmed. */
export interface ReportedWrite {
  readonly cause: string
  readonly kind: WriteKind
  readonly isMinimal: boolean
}

/** Recognizes further occurrences of a finding, so that triage does not reduce the same mismatch again. */
export class Repeats {
  private readonly byKey = new Map<string, string>()
  /** The findings that stand for every mismatch with their needs. */
  private readonly causes: { readonly id: string; readonly needs: Needs }[] = []
  readonly writes: ReportedWrite[] = []
  /** The fingerprints of reads of wrong data, without what may have written it. */
  private readonly reads = new Set<string>()

  /** For each finding of the baseline or of a version, the hashes of the mismatches that belong to it. */
  private readonly excused = new Map<string, Set<string>>()

  /**
   * Whether a mismatch with the fingerprint of a finding counts as its repeat. A finding of the baseline or of a version
   * stands only for the mismatches that an experiment has shown to be theirs.
   */
  covers(id: string, difference: CaseDifference): boolean {
    return this.excused.get(id)?.has(hashDifference(difference)) ?? true
  }

  markExcused(id: string, isExcused: boolean): void {
    if (isExcused) this.excused.set(id, this.excused.get(id) ?? new Set())
    else this.excused.delete(id)
  }

  addMembers(id: string, members: readonly CaseDifference[]): void {
    for (const one of members) this.excused.get(id)?.add(hashDifference(one))
  }

  /** The id of a finding that does not fail the run and has this fingerprint, but does not cover the mismatch. */
  findExcusedLike(difference: CaseDifference): string | undefined {
    const id = this.findLike(difference)
    return id === undefined || this.covers(id, difference) ? undefined : id
  }

  addMismatch(id: string, difference: CaseDifference): void {
    this.byKey.set(buildMismatchFingerprint(difference), id)
    if (!difference.data) this.reads.add(buildReadFingerprint(difference))
  }

  addWrite(
    { id, plan, isMinimal }: Pick<ReducedFinding, 'id' | 'plan' | 'isMinimal'>,
    { stepIndex, effect }: { readonly stepIndex: number; readonly effect?: DataEffect },
  ): void {
    this.writes.push({
      cause: id,
      kind: new WriteKind(plan, stepIndex, isMinimal, effect),
      isMinimal,
    })
  }

  /** Whether a finding may explain wrong data. Only an experiment could show that it does. */
  mayRepeat(difference: CaseDifference): boolean {
    const { key, data, evidence } = difference
    if (data?.owner || (!key.suspects && !key.effect)) return false
    if (this.reads.has(buildReadFingerprint(difference))) return true
    return this.writes.some(
      ({ kind }) =>
        kind.effect === (key.effect ?? kind.effect) &&
        kind.allIn(evidence.plan, Infinity).length > 0,
    )
  }

  /** A combination owns its rows, so one of its own writes has left them. */
  private findByOwner({ data, evidence, key, mismatch }: CaseDifference): string | undefined {
    if (!data?.owner || mismatch.facts?.isQueryOnly) return undefined
    const plan = { ...evidence.plan, steps: listOwnSteps(evidence.plan, data.owner) }
    // The other features of a write that has not been reduced may be incidental.
    const isLike = ({ kind, isMinimal }: ReportedWrite): boolean =>
      kind.allIn(plan, Infinity).length > 0 ||
      (!isMinimal && listWriteNames(plan, key.effect).includes(kind.name))
    return this.writes.find((one) => one.kind.effect === key.effect && isLike(one))?.cause
  }

  /** Adds a finding that cannot be reduced. Its symptom is all that identifies it. */
  addSymptom(id: string, key: DifferenceKey): void {
    this.byKey.set(buildSymptomKey(key), id)
  }

  addReduced({ id, key, plan, isMinimal, elsewhere, request }: ReducedFinding): void {
    const { operations, edge, lost } = key
    const fullSymptom = buildSymptomKey(key)
    const add = (needs: Needs) => this.causes.push({ id, needs })
    if (operations) add({ fullSymptom, operations })
    if (request) {
      const notLost = lost === 'server' ? 'connection' : 'server'
      add({ request: request.form, shows: request.response, notLost })
    }
    // A finding that does not fail the run must not excuse other statements.
    if (isMinimal && plan.steps.length <= 1 && elsewhere === undefined)
      add({ fullSymptom, edge, features: listNeededFeatures(plan) })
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
      const elsewhere = describeExternalBlame(event)
      this.addReduced({ id, key, plan, isMinimal, elsewhere, request: event.request })
      if (event.write?.effect && !elsewhere) this.addWrite({ id, plan, isMinimal }, event.write)
    }
  }

  /**
   * Returns the id of the finding with this fingerprint, or of one with this symptom whose features
   * the statement all has.
   */
  find(difference: CaseDifference): string | undefined {
    const id = this.findLike(difference)
    return id !== undefined && this.covers(id, difference) ? id : undefined
  }

  private findLike(difference: CaseDifference): string | undefined {
    const { key } = difference
    if (key.effect && !difference.mismatch.facts?.detail && !difference.regressionGroup)
      return this.byKey.get(buildMismatchFingerprint(difference)) ?? this.findByOwner(difference)
    // A finding with the same response and right rows must not hide a lost write.
    if (difference.leavesWrongRows) return this.byKey.get(buildMismatchFingerprint(difference))
    return (
      this.byKey.get(buildMismatchFingerprint(difference)) ??
      this.byKey.get(buildSymptomKey(key)) ??
      this.causes.find(({ needs }) => hasNeeds(needs, key))?.id
    )
  }
}

function hashDifference({ evidence, oracle, mismatch }: CaseDifference): string {
  return Object.values(hashMismatch({ trial: { evidence }, oracle, mismatch })).join()
}

/** Lists the features of a minimal case. Features that only produce rows count if there are no others. */
function listNeededFeatures(plan: Plan): readonly string[] {
  const all = collectCaseFeatures(plan)
  const distinctive = listDistinctiveFeatures(all)
  return distinctive.length > 0 ? distinctive : [...all]
}
