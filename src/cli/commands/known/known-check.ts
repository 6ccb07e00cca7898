import { type Checked, reviewKnownDifferences } from '../../../api/known/review-known.js'
import { EXIT } from '../../../model/exit-codes.js'
import type { KnownUse } from '../../../report/known.js'
import { pluralize } from '../../../report/numbers.js'
import { escapeInvisible } from '../../../report/visible.js'
import { requireEvidence } from '../../../terminal/summary.js'
import type { ReviewReason } from '../../../triage/accepted/health.js'
import type { GivenFlags } from '../flags.js'

/**
 * `goldeneye known check`: replays each known difference and reports those that need review. With
 * --strict, returns 3 if any do.
 */
export async function runKnownCheckCommand(flags: GivenFlags): Promise<number> {
  const { checked, replayedCount: verified } = await reviewKnownDifferences(flags)
  process.stdout.write(
    flags.json ? `${JSON.stringify(checked, null, 2)}\n` : formatKnownCheckReport(checked),
  )
  const isClean = checked.every(({ complaints }) => complaints.length === 0)
  const exitCode = flags.strict && !isClean ? EXIT.inconclusive : EXIT.agree
  if (checked.length === 0) return exitCode
  const what = 'the known differences still reproduce'
  // Known differences of other servers may share the folder, so one replay is enough.
  return requireEvidence(exitCode, [
    { what, unit: 'known difference', asked: checked.length, verified, shareMin: 0 },
  ])
}

const REVIEW_MESSAGES: Readonly<Record<ReviewReason, string>> = {
  stale: 'stale: it no longer reproduces, so you can delete the file',
  changed: 'changed: the case now produces a mismatch that the file does not match',
  expired: 'expired: review its issue, then extend the date or delete the file',
  unused: 'unused: it matched nothing in the latest runs',
  'too-broad': 'too broad: it matches many different symptoms',
}

function formatKnownCheckReport(checked: readonly Checked[]): string {
  const lines = checked.flatMap(({ name, detail, complaints, issue, use }) => [
    `${complaints.length > 0 ? '!' : ' '} ${[name, detail, issue].map((text) => escapeInvisible(text)).join('  ')}`,
    ...complaints.map(
      (complaint) => `    ${REVIEW_MESSAGES[complaint]}${formatComplaintDetail(complaint, use)}`,
    ),
  ])
  return `${[...lines, formatReviewTotals(checked)].join('\n')}\n`
}

function formatComplaintDetail(complaint: ReviewReason, { counted, shows }: KnownUse): string {
  if (complaint === 'unused') return ` (${pluralize(counted, 'run')})`
  return complaint === 'too-broad' ? ` (${pluralize(shows.length, 'symptom')})` : ''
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
