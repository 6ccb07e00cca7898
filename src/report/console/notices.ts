import { stripVTControlCharacters } from 'node:util'
import { clip } from '../../core/clip.js'
import { isAboutSkipping } from '../../core/compat/findings.js'
import { formatActivityText } from '../case-tables.js'
import { formatFailure } from '../checks/check-format.js'
import { getDisplayGroup } from '../display-group.js'
import type { EventOf, RunEvent } from '../events.js'
import { getGroupKey, groupFindings, NOT_TRIAGED } from '../findings.js'
import { formatOccurrence } from '../format.js'
import { buildHeadline } from '../headline/headline.js'
import { escapeInvisible } from '../visible.js'
import { formatFindingLine } from './final.js'
import { createPainter } from './paint.js'
import type { LiveState } from './state.js'
import type { Terminal } from './terminal.js'

/** The most lines of each topic in one period. A default run fits into one period. */
const LINES_MAX = { mismatches: 16, incidents: 4 } as const
const MARK_LEGEND = '(? marks a mismatch that is not confirmed as a finding)'
const PERIOD_MS = 120_000
const INCIDENT_LENGTH_MAX = 300

/** Chooses the lines that stay on the screen during a run: each new group and each new incident, once. */
export class Notices {
  readonly #printed = new Set<string>()
  readonly #lineCounts = new Map<string, number>()
  /** The events of each finding that is not closed yet. */
  readonly #open = new Map<string, readonly RunEvent[]>()

  constructor(private readonly state: LiveState) {}

  describe(event: RunEvent, { live, color, columns }: Terminal): string | undefined {
    const paint = createPainter(color)
    if (event.type === 'target-lost')
      return paint('info', escapeInvisible(`! ${event.target} is unreachable: ${event.reason}`))
    if (event.type === 'regression-confirmed')
      return paint('fail', `✗ regression in ${formatFailure(event)}`)
    if (event.type === 'incident') {
      const line = this.#describeIncident(event)
      return line && paint('info', clip(line, live ? columns - 1 : INCIDENT_LENGTH_MAX))
    }
    // A terminal's status block shows triage, and `check` expects most of its mismatches.
    if (event.type === 'mismatch-seen')
      return live || this.state.checkMode ? undefined : this.#describeMismatch(event)
    if (!('finding' in event) || this.state.checkMode) return undefined
    const events = [...(this.#open.get(event.finding) ?? []), event]
    this.#open.set(event.finding, events)
    if (event.type !== 'finding-closed') return undefined
    this.#open.delete(event.finding)
    const [finding] = groupFindings(events).findings
    if (!finding || finding.observed === NOT_TRIAGED) return undefined
    const key = getGroupKey(finding, this.state.grouping)
    return this.#admit('mismatches', { key, t: event.t }, formatFindingLine(finding, paint))
  }

  #describeMismatch(event: EventOf<'mismatch-seen'>): string | undefined {
    const key = getDisplayGroup(event.mismatch, event.statement ?? '')
    const line = `? ${buildHeadline(event)}  ${formatOccurrence(event)}`
    return this.#admit('mismatches', { key, t: event.t }, line)
  }

  /** Skipped work is left to the summary. */
  #describeIncident({ kind, target, detail, t }: EventOf<'incident'>): string | undefined {
    if (kind === 'other' && isAboutSkipping(detail)) return undefined
    const what = kind === 'other' ? '' : `${kind.replace('-', ' ')}: `
    const line = escapeInvisible(`! ${what}${target}, ${formatActivityText(detail)}`)
    return this.#admit('incidents', { key: line, t }, line)
  }

  #admit(
    topic: keyof typeof LINES_MAX,
    { key, t }: { readonly key: string; readonly t: number },
    line: string,
  ): string | undefined {
    if (this.#printed.has(key)) return undefined
    const period = `${topic} ${Math.floor(t / PERIOD_MS)}`
    const count = this.#lineCounts.get(period) ?? 0
    this.#lineCounts.set(period, count + 1)
    if (count >= LINES_MAX[topic])
      return count === LINES_MAX[topic] ? `… more ${topic} will be in the report` : undefined
    this.#printed.add(key)
    const isMarked = stripVTControlCharacters(line).startsWith('? ')
    if (!isMarked || this.#printed.has(MARK_LEGEND)) return line
    this.#printed.add(MARK_LEGEND)
    return `${MARK_LEGEND}\n${line}`
  }
}
