import { clip } from '../../core/clip.js'
import { formatActivityText } from '../case-tables.js'
import { formatFailure } from '../checks/check-format.js'
import { getDisplayGroup } from '../display-group.js'
import type { EventOf, RunEvent } from '../events.js'
import { getGroupKey, groupFindings, isCounted, NOT_TRIAGED } from '../findings.js'
import { buildTitle } from '../headline/headline.js'
import { isSkipNote } from '../note.js'
import { getIncidentKey } from '../remarks.js'
import { escapeInvisible } from '../visible.js'
import { wrapText } from '../wrap-text.js'
import { NOTICE_LINES } from './line-budget.js'
import { createPainter } from './paint.js'
import type { LiveState } from './state.js'
import type { Terminal } from './terminal.js'

/** A default run fits into one period, even if it overruns its duration. */
const PERIOD_MS = 120_000

/** Chooses the lines that stay on the screen during a run: the first new groups and incidents. The final output has the rest. */
export class Notices {
  readonly #printed = new Set<string>()
  readonly #lineCounts = new Map<string, number>()
  /** The events of each finding that is not closed yet. */
  readonly #open = new Map<string, readonly RunEvent[]>()

  constructor(private readonly state: LiveState) {}

  describe(event: RunEvent, { live, color, columns }: Terminal): string | undefined {
    const text = this.#describe(event, live)
    const tone = text?.startsWith('✗') ? 'fail' : 'info'
    if (!text) return undefined
    // A headline is never clipped, so a narrow terminal wraps it.
    const hasHeadline = event.type === 'mismatch-seen' || event.type === 'finding-closed'
    const shown = hasHeadline ? wrapText(text, columns - 1).join('\n') : clip(text, columns - 1)
    return createPainter(color)(tone, shown)
  }

  #describe(event: RunEvent, live: boolean): string | undefined {
    if (event.type === 'target-lost') {
      const line = escapeInvisible(`! ${event.target} is unreachable: ${event.reason}`)
      return this.#admit('incidents', { key: line, t: event.t }, line)
    }
    if (event.type === 'regression-confirmed')
      return this.#admit(
        'mismatches',
        { key: event.name, t: event.t },
        `✗ regression in ${formatFailure(event)}`,
      )
    if (event.type === 'incident') return this.#describeIncident(event)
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
    return this.#admit(
      'mismatches',
      { key, t: event.t },
      `${isCounted(finding) ? '✗' : '?'} ${finding.id}  ${buildTitle(finding)}`,
    )
  }

  #describeMismatch(event: EventOf<'mismatch-seen'>): string | undefined {
    const key = getDisplayGroup(event.mismatch, event.statement ?? '')
    const line = `checking: ${buildTitle(event)}`
    return this.#admit('mismatches', { key, t: event.t }, line)
  }

  /** Skipped work is left to the summary. */
  #describeIncident(event: EventOf<'incident'>): string | undefined {
    if (isSkipNote(event)) return undefined
    const { kind, target, detail, t } = event
    const what = kind === 'other' ? '' : `${kind.replace('-', ' ')}: `
    // The line is clipped, so a URL must not take the room if the text starts with its address.
    const [first = ''] = detail.split(' ', 1)
    const who = target.includes(`@${first}/`) ? '' : `${target}, `
    const line = escapeInvisible(`! ${what}${who}${formatActivityText(detail)}`)
    return this.#admit('incidents', { key: getIncidentKey({ kind, target, detail }), t }, line)
  }

  #admit(
    topic: keyof typeof NOTICE_LINES,
    { key, t }: { readonly key: string; readonly t: number },
    line: string,
  ): string | undefined {
    if (this.#printed.has(key) || this.#printed.has(line)) return undefined
    const { durationMs = Infinity } = this.state.started?.budget ?? {}
    const period = `${topic} ${Math.floor(Math.min(t, durationMs) / PERIOD_MS)}`
    const count = this.#lineCounts.get(period) ?? 0
    this.#lineCounts.set(period, count + 1)
    if (count >= NOTICE_LINES[topic]) return undefined
    this.#printed.add(key).add(line)
    return line
  }
}
