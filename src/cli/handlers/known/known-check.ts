import { checkKnownDifferences, REVIEW_MESSAGES } from '../../../commands/known/known-check.js'
import type { Checked } from '../../../commands/known/review-known.js'
import type { CommandOptions } from '../../../commands/shared/options.js'
import type { KnownUse } from '../../../report/known.js'
import { pluralize } from '../../../report/numbers.js'
import { printSummary } from '../../../report/terminal/summary.js'
import { escapeInvisible } from '../../../report/visible.js'
import type { ReviewReason } from '../../../triage/excuse/known/health.js'

/** `goldeneye known check`. Returns the exit code. */
export async function runKnownCheckCommand(flags: CommandOptions<'known check'>): Promise<number> {
  const { checked, ...result } = await checkKnownDifferences(flags)
  process.stdout.write(
    flags.json ? `${JSON.stringify(checked, null, 2)}\n` : formatKnownCheckReport(checked),
  )
  return printSummary(result, flags.json ? 'stderr' : 'stdout')
}

function formatKnownCheckReport(checked: readonly Checked[]): string {
  const lines = checked.flatMap(({ name, detail, complaints, issue, use }) => [
    `${complaints.length > 0 ? '!' : ' '} ${[name, detail, issue].map((text) => escapeInvisible(text)).join('  ')}`,
    ...complaints.map(
      (complaint) => `    ${REVIEW_MESSAGES[complaint]}${formatComplaintDetail(complaint, use)}`,
    ),
  ])
  return lines.map((line) => `${line}\n`).join('')
}

function formatComplaintDetail(complaint: ReviewReason, { counted, shows }: KnownUse): string {
  if (complaint === 'unused') return ` (${pluralize(counted, 'run')})`
  return complaint === 'too-broad' ? ` (${pluralize(shows.length, 'symptom')})` : ''
}
