import { buildGap } from '../core/gap.js'
import type { Evidence, History } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import type { Evaluate, Prediction } from '../core/prediction.js'
import type { Profile } from '../core/profile.js'
import type { Ignored, Oracle, Verdict } from '../core/verdict.js'
import { buildInconclusive } from '../core/verdict.js'

/**
 * Wraps an oracle so that its own bugs never count as agreement: if it throws, the verdict is
 * inconclusive.
 */
export function defineOracle(oracle: Oracle): Oracle {
  const judge = (evidence: Evidence, profile: Profile): Verdict => {
    try {
      return oracle.judge(evidence, profile)
    } catch (error) {
      const because = describeOracleFailure(oracle, error)
      return buildInconclusive(because, [buildGap('unchecked', 'case', 'a case', because)])
    }
  }
  const appliesTo = (evidence: Evidence, profile: Profile): boolean => {
    try {
      return oracle.appliesTo?.(evidence, profile) ?? true
    } catch {
      return true // Run the oracle, so that its bug is reported.
    }
  }
  if (!oracle.predict) return { ...oracle, judge, appliesTo }
  const predict = async (
    plan: Plan,
    history: History,
    evaluate: Evaluate,
  ): Promise<readonly Prediction[]> => {
    try {
      return (await oracle.predict?.(plan, history, evaluate)) ?? []
    } catch (error) {
      const because = describeOracleFailure(oracle, error)
      return [{ kind: 'unpredicted', stepIndex: 0, isWrite: true, because }]
    }
  }
  return { ...oracle, judge, appliesTo, predict }
}

function describeOracleFailure({ name }: Oracle, error: unknown): string {
  return `the oracle ${name} failed: ${error instanceof Error ? error.message : String(error)}`
}

export function distinctIgnored(ignored: readonly Ignored[]): readonly Ignored[] {
  return [...new Map(ignored.map((entry) => [`${entry.what}\n${entry.because}`, entry])).values()]
}
