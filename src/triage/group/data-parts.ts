import { listStepIdentifiers } from '../../compare/affected-objects.js'
import { hasConsequences } from '../../compare/consequences.js'
import { hideObjects } from '../../compare/excuse.js'
import { listWrongData, type WrongData } from '../../compare/wrong-data.js'
import { isSuccess } from '../../core/outcome.js'
import { listOwnSteps } from '../../core/plan.js'
import { getObjectName, ROWS_KEY } from '../../core/state.js'
import type { Oracle } from '../../core/verdict.js'
import { isRead, listStatementKinds } from '../../sql/statement-kind.js'
import type { KnownDifferences } from '../excuse/known/known-differences.js'
import { mayFollowWrite } from '../explain/symptoms.js'
import { collectCaseFeatures, listNonTypeFeatures } from '../key/case-features.js'
import { buildDifferencePattern, toSymptom } from '../key/symptom.js'
import type { CaseDifference } from './case-difference.js'

/** Replaces the mismatches of a final state by their parts, each of which may show another bug. */
export function splitFinalStates(
  all: readonly CaseDifference[],
  known: KnownDifferences,
): readonly CaseDifference[] {
  const isDone = new Set<string>()
  return all.flatMap((whole) => {
    const { mismatch, evidence, key } = whole
    const { code, facts } = mismatch
    const kind = code === 'nodes-diverge' ? 'nodes' : code === 'wrong-final-state' && 'state'
    // Older known differences accept a whole state.
    const isAccepted = whole.known && whole.known.known.match.effect === undefined
    if (!kind || evidence.concurrent || facts?.detail !== undefined || isAccepted) return whole
    // Each pair of nodes has a mismatch, and the parts cover them all.
    if (isDone.has(kind)) return []
    isDone.add(kind)
    const parts = listWrongData(evidence, kind).filter(({ keys }) =>
      // The oracle leaves out the objects that it excuses.
      kind === 'nodes' ? true : keys.some((one) => mismatch.reference.includes(`\n${one}: `)),
    )
    if (parts.length === 0) return whole
    const allNames = parts.map(
      ({ object, owner, mismatch: one }) => `${object} ${owner?.number} ${one.facts?.effect}`,
    )
    const wholes = all
      .map((one) => one.mismatch)
      .filter((one) => one.code === code && one.facts?.detail === undefined)
    return parts.map((data, at): CaseDifference => {
      const part = { name: allNames[at] ?? '', allNames, wholes }
      const pattern = buildDifferencePattern(evidence, data.mismatch)
      const own = {
        ...key,
        symptom: toSymptom(pattern),
        shows: pattern.how,
        effect: data.mismatch.facts?.effect,
        suspects: describeSuspects(data, whole),
        part: JSON.stringify([data.object, data.owner?.number]),
      }
      if (parts.length === 1)
        return { ...whole, key: own, data, part, known: whole.known ?? known.find(own) }
      return { ...whole, mismatch: data.mismatch, key: own, data, part, known: known.find(own) }
    })
  })
}

/** Many bugs can leave wrong rows behind one query, so what wrote them is part of its fingerprint. */
export function markReadsOfWrongData(all: readonly CaseDifference[]): readonly CaseDifference[] {
  let parts: readonly WrongData[] | undefined
  return all.map((one) => {
    const { evidence, mismatch, key } = one
    const step = evidence.plan.steps[mismatch.stepIndex ?? -1]
    if (!step || one.known || evidence.concurrent || !mayFollowWrite(key)) return one
    parts ??= [...listWrongData(evidence, 'state'), ...listWrongData(evidence, 'nodes')]
    const read = parts.filter(({ object }) => listStepIdentifiers(step).includes(object))
    const suspects = [...new Set(read.map((data) => describeSuspects(data, one)))].join()
    return suspects && key.kind !== 'affected-rows' ? { ...one, key: { ...key, suspects } } : one
  })
}

/** A response that only seems incomplete may belong to a lost write, which the final state of its case shows. */
export function markWrongWrites(all: readonly CaseDifference[]): readonly CaseDifference[] {
  let parts: readonly WrongData[] | undefined
  return all.map((one) => {
    const { evidence, mismatch, key } = one
    const step = evidence.plan.steps[mismatch.stepIndex ?? -1]
    if (step?.kind !== 'statement' || one.known || evidence.concurrent || key.kind !== 'outcome')
      return one
    if (isRead(step.statement.sql) || !hasConsequences(mismatch, evidence)) return one
    parts ??= listWrongData(evidence, 'state')
    const isOwn = ({ object, owner, keys }: WrongData): boolean =>
      keys.some((name) => name.startsWith(ROWS_KEY)) &&
      listStepIdentifiers(step).includes(object) &&
      (!owner || owner.number === step.statement.combination?.number)
    const hasFailed = evidence.subject.records[mismatch.stepIndex ?? -1]?.outcomes.some(
      (outcome) => !isSuccess(outcome),
    )
    return !hasFailed && parts.some(isOwn) ? { ...one, leavesWrongRows: true } : one
  })
}

/** The features of the owner's statements, or else the object and all statements that name it. */
function describeSuspects({ owner, object, mismatch }: WrongData, { evidence }: CaseDifference) {
  const { plan } = evidence
  const steps = owner
    ? listOwnSteps(plan, owner)
    : plan.steps.filter((step) => listStepIdentifiers(step).includes(object))
  const kinds = steps.flatMap((step) =>
    step.kind === 'statement' ? listStatementKinds(step.statement.sql) : [],
  )
  const features = listNonTypeFeatures(collectCaseFeatures({ ...plan, steps }))
  const names = [...new Set([...kinds, ...features])].sort()
  return [mismatch.facts?.effect, ...(owner ? [] : [object]), ...names].join(' ')
}

/** A node that has lost all tables explains whatever else went wrong there, so the case has one finding. */
export function dropEffectsOfEmptiedNode(
  all: readonly CaseDifference[],
): readonly CaseDifference[] {
  const cause = all.find(
    ({ mismatch, known }) => mismatch.code === 'nodes-diverge' && mismatch.facts?.detail && !known,
  )
  if (!cause) return all
  const { plan, subject, concurrent } = cause.evidence
  const isEffect = ({ mismatch: { stepIndex }, key }: CaseDifference): boolean => {
    const node = subject.sessionNodes?.get(plan.steps[stepIndex ?? -1]?.session ?? '')
    const isThere = stepIndex === undefined || node === cause.mismatch.facts?.detail
    const isOfData = mayFollowWrite(key) || key.missing !== undefined
    return isOfData && (concurrent !== undefined || (isThere && key.kind !== 'state'))
  }
  return all.filter((one) => one === cause || one.known || !isEffect(one))
}

/** Makes the oracle ignore the other wrong objects, so that reduction keeps the one that was reported. */
export function focusOnPart({ oracle, data, evidence, key }: CaseDifference): Oracle {
  if (!data) return oracle
  const others = new Set(
    listWrongData(evidence, key.kind === 'nodes' ? 'nodes' : 'state').flatMap(({ keys }) =>
      keys.map(getObjectName),
    ),
  )
  for (const own of data.keys) others.delete(getObjectName(own))
  if (others.size === 0) return oracle
  const isOther = (name: string): boolean => others.has(getObjectName(name))
  return { ...oracle, judge: (all, profile) => oracle.judge(hideObjects(all, isOther), profile) }
}
