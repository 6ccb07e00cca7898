import { resolveSearch } from '../../config/search-settings.js'
import { resolveSides } from '../../config/settings.js'
import type { Case } from '../../core/case.js'
import { withBothSides } from '../../runner/lifecycle/both-sides.js'
import { getAgreementMessage } from '../../targets/absent.js'
import type { KnownCase } from '../../triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import type { RunOptions } from '../shared/options.js'
import { isUpgrade, type ObservedDifference } from './known-case.js'

/**
 * Runs a case and returns its first difference that is not yet known, or a message that says why
 * there is none.
 */
export async function observeNewDifference(
  loaded: Case,
  flags: RunOptions,
  accepted: readonly KnownCase[],
): Promise<ObservedDifference | string> {
  const { config, ...specs } = resolveSides(flags)
  const { timeoutMs } = resolveSearch({ ...flags, seed: '0' }, config)
  return withBothSides({ ...specs, timeoutMs, isQuiet: flags.quiet }, async (both) => {
    const { reference, subject, profile } = both.opened.sides
    const trial = await both.tryCase(loaded)
    const { all } = listCaseDifferences(trial, profile, new KnownDifferences(accepted))
    const open = all.find(({ known }) => !known)
    if (open) {
      const { key: sighting, mismatch } = open
      const { stepIndex } = mismatch
      const about = {
        profile: subject.facts.profile,
        isUpgrade: isUpgrade(reference.facts, subject.facts),
      }
      return { case: loaded, sighting, stepIndex, answers: [], ...about }
    }
    const known = all[0]?.known
    return known
      ? `every difference is already known: ${known.file}`
      : `${getAgreementMessage(reference.facts)} with --subject ${subject.facts.name}, so there is no difference to accept`
  })
}
