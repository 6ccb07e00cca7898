import { AffectedObjects, findLastWriteKind } from '../../../compare/affected-objects.js'
import { hasConsequences } from '../../../compare/consequences.js'
import { compareWithReference } from '../../../compare/state-mismatch.js'
import { getShownSql } from '../../../core/catalog-query.js'
import type { Evidence } from '../../../core/history.js'
import type { Profile } from '../../../core/profile.js'
import { type Mismatch, NODE_ORACLE } from '../../../core/verdict.js'
import { getDisplayGroup } from '../../../report/display-group.js'
import { buildCheckMismatch, isAnomaly, isFatal, parseStepIndex } from './check-result.js'
import { type Change, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { describeLostCheck } from './held-answers.js'

export interface Regression {
  readonly oracle: string
  readonly mismatch: Mismatch
  /** Regressions with the same group are reported as one. They have the same statement kind. */
  readonly group: string
  /** A recorded check is missing, and nothing has failed in its place. */
  readonly isMissing: boolean
}

/** Lists the regressions of a case that cannot be consequences of another. The verdict does not depend on this. */
export function listRegressions(
  {
    run: {
      trial: { evidence },
    },
    changes,
  }: Pick<CaseVerdict, 'run' | 'changes'>,
  profile: Profile,
): Regression[] {
  const regressed = changes.filter(isRegression)
  const failed = regressed.filter(({ result }) => result?.failure)
  const shown =
    failed.length > 0 ? dropConsequences(failed, evidence, profile) : regressed.slice(0, 1)
  return shown.map((change) => {
    const mismatch = change.result?.failure?.mismatch ?? buildMissingCheck(change)
    const group = getDisplayGroup(mismatch, getShownSql(evidence.plan, mismatch.stepIndex), {
      isRegression: true,
    })
    const write = findLastWriteKind(evidence.plan, getObjectName(mismatch))
    return {
      oracle: change.result?.oracle ?? 'differential',
      mismatch,
      group: `${group} ${write}`,
      isMissing: !change.result?.failure,
    }
  })
}

function dropConsequences(
  failed: readonly Change[],
  evidence: Evidence,
  profile: Profile,
): Change[] {
  const affected = new AffectedObjects(evidence.plan, profile)
  const ofSteps = failed
    .filter((one) => parseStepIndex(one) !== undefined)
    .sort((one, other) => (parseStepIndex(one) ?? 0) - (parseStepIndex(other) ?? 0))
  const explained = new Set(
    ofSteps.filter(({ result }) => !result?.failure?.isSecondary).map(({ section }) => section),
  )
  const kept: Change[] = []
  for (const change of ofSteps) {
    const { failure, stepIndex = 0 } = change.result ?? {}
    const follows =
      affected.isEverything ||
      affected.causeOf(stepIndex) !== undefined ||
      (failure?.isSecondary && explained.has(change.section))
    if (!follows || isFatal(failure)) kept.push(change)
    if (failure && hasConsequences(failure.mismatch, evidence, profile))
      affected.add(evidence, stepIndex, stepIndex)
  }
  // No wrong outcome explains a table that differs from what the subject's own answers promised.
  const promised = evidence.reference.asAnswered && compareWithReference(evidence)
  const contradicted = promised?.keys.map((key) => key.split('.').at(-1)) ?? []
  const isIndependent = ({ result }: Change): boolean => {
    const mismatch = result?.failure?.mismatch
    if (
      !mismatch ||
      ofSteps.length === 0 ||
      result.oracle === NODE_ORACLE ||
      isFatal(result.failure)
    )
      return true
    if (mismatch.code === 'wrong-final-state' && contradicted.includes(getObjectName(mismatch)))
      return true
    if (affected.isEverything || mismatch.facts?.modes) return false
    if (!isAnomaly(result)) return !affected.has(getObjectName(mismatch))
    return (
      !ofSteps.some((one) => parseStepIndex(one) === mismatch.stepIndex) &&
      affected.causeOf(mismatch.stepIndex ?? -1) === undefined
    )
  }
  return [
    ...kept,
    ...failed.filter((one) => parseStepIndex(one) === undefined && isIndependent(one)),
  ]
}

/** The unqualified name of the object whose final state is wrong, or an empty string. */
function getObjectName({ facts }: Mismatch): string {
  return (facts?.nodes && facts.name?.split('.').at(-1)) ?? ''
}

/** No oracle reports it, so it cannot be reduced. */
function buildMissingCheck(change: Change): Mismatch {
  const sides = ['as recorded', change.result ? 'another answer' : 'missing'] as const
  return buildCheckMismatch(
    change.result ? 'value' : 'outcome',
    describeLostCheck(change),
    sides,
    parseStepIndex(change),
  )
}
