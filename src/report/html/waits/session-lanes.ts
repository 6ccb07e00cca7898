import { formatDuration, pluralize, roundToTenths } from '../../numbers.js'
import { escapeInvisible } from '../../visible.js'
import type { Wait } from '../../waited.js'
import { type Html, html } from '../template.js'
import {
  createTimeScale,
  drawLeftAxisLabel,
  drawTimeAxis,
  renderChartSvg,
  type Scale,
} from './axes.js'
import type { WaitKind } from './wait-kind.js'

/** Lanes shrink to share this height, so that all sessions fit on a screen. */
const HEIGHT_MAX = 600
const LANE_HEIGHT_MAX = 18
const LABEL_HEIGHT = 14
/** The fraction of a lane that its bars fill, if lanes are tall enough for a gap. */
const FILLED = 0.7

/** Draws a lane per session, in order of arrival, with a bar for each wait. */
export function drawSessionLanes(kinds: readonly WaitKind[], elapsedMs: number): Html {
  const sessions = groupWaitsBySession(kinds.flatMap((kind) => kind.waits))
  const names = [...sessions.keys()]
  const laneHeight = Math.min(LANE_HEIGHT_MAX, HEIGHT_MAX / names.length)
  const height = Math.ceil(names.length * laneHeight)
  const x = createTimeScale(elapsedMs)
  const lanes = new Map(names.map((name, at) => [name, roundToTenths((at + 0.5) * laneHeight)]))
  const labelEvery = Math.ceil(LABEL_HEIGHT / laneHeight)
  const labels = names.filter((_, at) => at % labelEvery === 0)
  const thickness = roundToTenths(laneHeight > 3 ? laneHeight * FILLED : laneHeight)
  return renderChartSvg(
    'When each session waited for the server',
    height,
    html`${drawTimeAxis(elapsedMs, height)}
${labels.map((name) => drawLeftAxisLabel(lanes.get(name) ?? 0, escapeInvisible(name)))}
${kinds.map((kind) => drawWaitBars(kind, { lanes, x, thickness }))}
${[...sessions].map(([name, waits], at) => {
  const y = roundToTenths(at * laneHeight)
  return html`<rect class="lane" x="0" y="${y}" width="100%" height="${roundToTenths(laneHeight)}">
<title>${summarizeSessionWaits(name, waits)}</title></rect>`
})}`,
  )
}

function groupWaitsBySession(waits: readonly Wait[]): ReadonlyMap<string, readonly Wait[]> {
  const sorted = waits.toSorted((a, b) => a.atMs - b.atMs)
  return Map.groupBy(sorted, ({ session }) => session)
}

interface Drawn {
  readonly lanes: ReadonlyMap<string, number>
  readonly x: Scale
  readonly thickness: number
}

/**
 * Draws one path for all bars of a kind. Each bar is at least one unit wide, and touching bars are
 * merged.
 */
function drawWaitBars({ waits, colour }: WaitKind, { lanes, x, thickness }: Drawn): Html {
  const drawn = [...groupWaitsBySession(waits)].map(([session, own]) => {
    const spans: { from: number; to: number }[] = []
    for (const { atMs, ms } of own) {
      const [from, to] = [x(atMs), Math.max(x(atMs) + 1, x(atMs + ms))]
      const last = spans.at(-1)
      if (last && from <= last.to) last.to = Math.max(last.to, to)
      else spans.push({ from, to })
    }
    const y = lanes.get(session)
    return spans.map(({ from, to }) => `M${from} ${y}h${to - from}`).join('')
  })
  return html`<path stroke="${colour}" stroke-width="${thickness}" d="${drawn.join('')}"/>\n`
}

/** Example: `s17: 24 waits, 3.4 s in total, longest 1.2 s (ATTACH)`. */
function summarizeSessionWaits(session: string, waits: readonly Wait[]): string {
  const [longest] = waits.toSorted((a, b) => b.ms - a.ms)
  const total = formatDuration(waits.reduce((sum, { ms }) => sum + ms, 0))
  const most = longest ? `, longest ${formatDuration(longest.ms)} (${longest.what})` : ''
  return escapeInvisible(`${session}: ${pluralize(waits.length, 'wait')}, ${total} in total${most}`)
}
