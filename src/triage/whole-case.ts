import type { CaseId } from '../core/plan.js'
import { isCutShort } from '../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../execute/both-sides/trial.js'
import { Findings } from './findings.js'
import type { FindingsOptions, FindingsRecord, LearningSides } from './findings-options.js'
import { type CaseInParts, runCaseInParts } from './rest-of-case.js'

/** The maximum number of reruns of a case. Each rerun skips one difference that masks later steps. */
const PARTS_MAX = 24

/**
 * Triages every difference of one case, including those masked by others, and returns the trial
 * with its final verdicts. Throws TargetLost and Interrupted, after logging everything known so
 * far.
 */
export async function triageCase(
  trial: Trial,
  from: CaseId,
  on: {
    readonly sides: LearningSides
    readonly options: FindingsOptions
    readonly record: FindingsRecord
  },
): Promise<{ readonly trial: Trial; readonly whole: CaseInParts }> {
  const { sides, options } = on
  const findings = new Findings(sides, options, on.record)
  findings.begin(from)
  const triagePart = async (part: Trial) => {
    const seen = await findings.consider(part, from)
    while (await findings.next());
    return findings.blockedEarlier(seen)
  }
  try {
    const first = await triagePart(trial)
    const whole = await runCaseInParts(first, async (rest, parts) =>
      parts > PARTS_MAX
        ? undefined
        : triagePart(await tryPlan(rest, sides, options.oracles, findings.settings)),
    )
    await findings.end()
    // A missing response makes a verdict inconclusive. Count it as agreement if the rest of the case agrees.
    const verdicts = first.trial.verdicts.map((one) => {
      const later = whole.trial.verdicts.find(({ oracle }) => oracle === one.oracle)
      return one.verdict.kind === 'inconclusive' && later?.verdict.kind === 'agree' ? later : one
    })
    return { trial: { ...first.trial, verdicts }, whole }
  } catch (error) {
    if (isCutShort(error)) await findings.end(error)
    throw error
  }
}
