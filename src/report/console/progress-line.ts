import { clip } from '../../core/clip.js'
import { formatCount, formatDuration, formatPercent, pluralize } from '../numbers.js'
import { formatOnBothSuffix } from '../on-both.js'
import { collapseToOneLine } from '../visible.js'
import type { LiveState } from './state.js'

const ACTIVITY_LENGTH_MAX = 120
/** A higher share of executed statements is not worth its room on the line. */
const USUAL_EXECUTED_SHARE = 0.9

/** Example: `[30 s] 12 cases, 1,200 statements, 3 findings; queries #4: running`. */
export function formatProgressLine(state: LiveState, elapsedMs: number): string {
  const { cases, smokeChecks, statements, clientStatements, findings, lastActivity } = state
  const unconfirmed = [...findings.values()].filter((one) => one === 'unconfirmed').length
  const executed =
    state.executedOnBoth < USUAL_EXECUTED_SHARE * statements
      ? ` (${formatPercent(state.executedOnBoth, statements)} executed${formatOnBothSuffix(state)})`
      : ''
  const counts = [
    pluralize(cases, 'case'),
    smokeChecks > 0 && pluralize(smokeChecks, 'smoke check'),
    pluralize(statements, 'statement') + executed,
    clientStatements > statements && pluralize(clientStatements, 'concurrent statement'),
    // A check has findings only after its last case.
    !state.checkMode && pluralize(findings.size - unconfirmed, 'finding'),
    state.seen.size > findings.size && `${formatCount(state.seen.size - findings.size)} to triage`,
    unconfirmed > 0 && `${formatCount(unconfirmed)} not reproduced`,
  ].filter(Boolean)
  const activity = lastActivity ? [clip(collapseToOneLine(lastActivity), ACTIVITY_LENGTH_MAX)] : []
  // The end of the line may be cut off, and a suite's position says more than its counts.
  const parts = state.checkMode
    ? [...activity, counts.join(', ')]
    : [counts.join(', '), ...activity]
  return `[${formatDuration(elapsedMs)}] ${parts.join('; ')}`
}
