import { EXIT } from '../../core/exit-codes.js'
import { type CommandResult, requireEvidence } from '../../report/command-result.js'
import { pluralize } from '../../report/numbers.js'
import type { ReviewReason } from '../../triage/excuse/known/health.js'
import type { CommandOptions } from '../shared/options.js'
import { type Checked, reviewKnownDifferences } from './review-known.js'

export interface KnownCheckOutcome extends CommandResult {
  readonly checked: readonly Checked[]
}

/**
 * `goldeneye known check`: replays each known difference and finds those that need review. With
 * --strict, the exit code is 3 if any do.
 */
export async function checkKnownDifferences(
  flags: CommandOptions<'known check'>,
): Promise<KnownCheckOutcome> {
  const { checked, replayedCount: verified } = await reviewKnownDifferences(flags)
  const isClean = checked.every(({ complaints }) => complaints.length === 0)
  const what = 'the known differences still reproduce'
  // Known differences of other servers may share the folder, so one replay is enough.
  const claim = {
    what,
    verb: 'replayed',
    unit: 'known difference',
    asked: checked.length,
    verified,
  }
  const result = requireEvidence({
    exitCode: flags.strict && !isClean ? EXIT.inconclusive : EXIT.agree,
    conclusion: formatReviewTotals(checked),
    claims: checked.length > 0 ? [claim] : [],
  })
  return { ...result, checked }
}

export const REVIEW_MESSAGES: Readonly<Record<ReviewReason, string>> = {
  stale: 'stale: it no longer reproduces, so you can delete the file',
  changed: 'changed: the case now produces a mismatch that the file does not match',
  expired: 'expired: review its issue, then extend the date or delete the file',
  unused: 'unused: it matched nothing in the latest runs',
  'too-broad': 'too broad: it matches many different symptoms',
}

/** Formats a line such as `3 known differences: 1 stale, 1 expired`. */
function formatReviewTotals(checked: readonly Checked[]): string {
  const kinds = Object.keys(REVIEW_MESSAGES) as ReviewReason[]
  const parts = kinds.flatMap((kind) => {
    const number = checked.filter(({ complaints }) => complaints.includes(kind)).length
    return number > 0 ? [`${number} ${kind.replace('-', ' ')}`] : []
  })
  const all = pluralize(checked.length, 'known difference')
  return `${all}: ${parts.length > 0 ? parts.join(', ') : 'nothing to do'}`
}
