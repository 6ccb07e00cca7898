import type { CaseId } from '../core/plan.js'
import { isCutShort } from '../execute/both-sides/cut-short.js'
import { type Trial, tryPlan } from '../execute/both-sides/trial.js'
import { buildInternalLoss } from './confirm/lost-connection.js'
import { type CaseInParts, FILE_PARTS_MAX, runCaseInParts } from './confirm/rest-of-case.js'
import { Findings } from './findings.js'
import type { FindingsOptions, FindingsRecord, LearningSides } from './findings-options.js'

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
  const observer = options.ledger && { ledger: options.ledger, from }
  const triagePart = async (part: Trial) => {
    const seen = await findings.consider(part, from)
    while (await findings.next());
    return findings.blockedEarlier(seen)
  }
  try {
    const { plan, subject } = trial.evidence
    if (subject.internalLoss) {
      // The steps that ran before a lost internal statement are rerun with it.
      findings.settings.onStep?.({ plan, records: subject.records })
      findings.lost(
        buildInternalLoss(subject.internalLoss.statements, subject.internalLoss.outcome),
      )
    }

    const first = await triagePart(trial)
    const whole = await runCaseInParts(first, async (rest, parts) =>
      parts > FILE_PARTS_MAX
        ? undefined
        : triagePart(
            await tryPlan(rest, sides, options.oracles, { ...findings.settings, observer }),
          ),
    )
    await findings.drain()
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
