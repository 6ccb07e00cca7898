import type { TrialSettings } from '../execute/both-sides/trial-settings.js'
import type { ExecutionObserver } from '../execute/execute.js'
import { formatCount } from '../report/numbers.js'

/** Cases with fewer statements finish too quickly for progress to be useful. */
const SHOWN_FROM = 500

/** Shows the progress of long cases, such as `subject: 4,012 concurrent statements`. */
export function watchLongCases(within: (text: string) => void): TrialSettings['watches'] {
  return {
    reference: createProgressObserver('reference', within),
    subject: createProgressObserver('subject', within),
  }
}

function createProgressObserver(side: string, within: (text: string) => void): ExecutionObserver {
  let sent = 0
  const tell = (count: number, what: string) => {
    if (count >= SHOWN_FROM) within(`${side}: ${formatCount(count)} ${what}`)
  }
  return {
    isPassive: true,
    before: ({ records }) => tell(records.length, 'statements'),
    sends: () => {
      sent += 1
      tell(sent, 'concurrent statements')
    },
    ended: () => {
      sent = 0
    },
  }
}
