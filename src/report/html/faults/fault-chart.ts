import { clip } from '../../../core/clip.js'
import { type CaseFaults, formatFault } from '../../faults.js'
import { escapeInvisible } from '../../visible.js'
import { type Html, html } from '../template.js'
import {
  createTimeScale,
  drawLeftAxisLabel,
  drawTimeAxis,
  RIGHT_EDGE,
  renderChartSvg,
  type Scale,
} from '../waits/axes.js'
import { listCheckLabels } from './checks.js'
import { buildNodeLanes, buildSessionLanes, type Lane, type LaneSegment } from './lanes.js'

/** Bar styles in drawing order, so that rare states are on top. They differ in height as well as in color. */
export const BAR_STYLES = {
  up: { name: 'node up', colour: '#98A1AD', height: 3 },
  leads: { name: 'leader', colour: '#1F9E84', height: 9 },
  down: { name: 'node fault', colour: '#DB2F86', height: 2 },
  acknowledged: { name: 'write acknowledged', colour: '#4A9FF0', height: 9 },
  refused: { name: 'write rejected', colour: '#F39A11', height: 4 },
  unknown: { name: 'no response', colour: '#DB2F86', height: 14 },
} as const satisfies Record<LaneSegment['kind'], unknown>

/** A lane of this height has room for labels. With many sessions, lanes shrink to fit on a screen. */
const LANE_HEIGHT = 28
const SESSIONS_HEIGHT_MAX = 600
const LABEL_HEIGHT = 14
const BAR_Y = 0.68
const WORD_Y = 0.36

const ROW_HEIGHT = 16
const LETTER_WIDTH = 6.5
const NAME_LENGTH_MAX = 9

/**
 * Draws a timeline with a lane per node and per writing session. Faults are vertical lines across
 * all lanes.
 */
export function drawFaultChart(one: CaseFaults): Html {
  const { faults, elapsedMs } = one
  const [nodes, sessions] = [buildNodeLanes(one), buildSessionLanes(one)]
  const sessionHeight = Math.min(LANE_HEIGHT, SESSIONS_HEIGHT_MAX / sessions.length)
  const marks = layOutMarks(one)
  const top = (1 + Math.max(0, ...marks.map(({ row }) => row))) * ROW_HEIGHT
  const middle = top + nodes.length * LANE_HEIGHT
  const height = Math.ceil(middle + sessions.length * sessionHeight)
  const x = createTimeScale(elapsedMs)
  const silences = new Map(faults.map(({ silence }) => [silence.atMs, silence.ms]))
  const label = 'Timeline of node states, writes per session and injected faults'
  return renderChartSvg(
    label,
    height,
    html`${[...silences].map(([atMs, ms]) => {
      const [from, to] = [x(atMs), x(ms === undefined ? elapsedMs : atMs + ms)]
      return html`<rect class="silent" x="${from}" y="${middle}" width="${to - from}" height="${height - middle}"/>`
    })}
${drawTimeAxis(elapsedMs, height)}
${drawLanes(nodes, { top, laneHeight: LANE_HEIGHT, x })}
${drawLanes(sessions, { top: middle, laneHeight: sessionHeight, x })}
${marks.map(({ text, at, row, side }) => {
  const y = row * ROW_HEIGHT
  return html`<path class="mark" d="M${at} ${y}V${height}"/>
<text class="said" x="${side === 'start' ? at + 4 : at - 4}" y="${y + 10}" text-anchor="${side}">${text}</text>`
})}`,
  )
}

interface LaneLayout {
  readonly top: number
  readonly laneHeight: number
  readonly x: Scale
}

function drawLanes(lanes: readonly Lane[], { top, laneHeight, x }: LaneLayout): readonly Html[] {
  const labelEvery = Math.ceil(LABEL_HEIGHT / laneHeight)
  return lanes.map(({ name, title, stretches }, at) => {
    const laneTop = Math.round(top + at * laneHeight)
    const y = Math.round(laneTop + laneHeight * BAR_Y)
    const wordY = Math.round(laneTop + laneHeight * WORD_Y)
    const said = laneHeight === LANE_HEIGHT ? placeLabels(stretches, x) : []
    return html`${at % labelEvery === 0 && drawLeftAxisLabel(y, clip(escapeInvisible(name), NAME_LENGTH_MAX))}
${drawBars(stretches, { y, x, laneHeight })}
${said.map((word) => html`<text x="${word.at}" y="${wordY}">${word.text}</text>`)}
<rect class="lane" x="0" y="${laneTop}" width="100%" height="${laneHeight}"><title>${escapeInvisible(title)}</title></rect>
`
  })
}

interface BarLayout extends Omit<LaneLayout, 'top'> {
  readonly y: number
}

/** Draws one path per kind of bar. A `down` bar first erases the `up` bar beneath it. */
function drawBars(
  stretches: readonly LaneSegment[],
  { y, x, laneHeight }: BarLayout,
): readonly Html[] {
  return Object.entries(BAR_STYLES).flatMap(([kind, { colour, height }]) => {
    const own = stretches.filter((one) => one.kind === kind)
    if (own.length === 0) return []
    const line = own
      .map(({ fromMs, toMs }) => `M${x(fromMs)} ${y}h${Math.max(2, x(toMs) - x(fromMs))}`)
      .join('')
    const thickness = Math.max(1, Math.round((height * laneHeight) / LANE_HEIGHT))
    return html`${kind === 'down' && html`<path class="gap" stroke-width="${BAR_STYLES.leads.height}" d="${line}"/>`}
<path class="${kind}" stroke="${colour}" stroke-width="${thickness}" d="${line}"/>`
  })
}

/** Places a label wherever the text changes and there is room. */
function placeLabels(stretches: readonly LaneSegment[], x: Scale) {
  const shown: { readonly text: string; readonly at: number }[] = []
  for (const { word, fromMs } of stretches.toSorted((a, b) => a.fromMs - b.fromMs)) {
    const last = shown.at(-1)
    const text = escapeInvisible(word)
    const at = Math.min(x(fromMs) + 3, RIGHT_EDGE - text.length * LETTER_WIDTH)
    const endOfLast = last ? last.at + (last.text.length + 1) * LETTER_WIDTH : 0
    if (text !== '' && text !== last?.text && at >= endOfLast) shown.push({ text, at })
  }
  return shown
}

/** Assigns the label of each fault and check to a row, so that labels do not overlap. */
function layOutMarks(one: CaseFaults) {
  const faults = one.faults.map((fault) => ({ text: formatFault(fault), atMs: fault.atMs }))
  const labels = [...faults, ...listCheckLabels(one)].sort((a, b) => a.atMs - b.atMs)
  const ends: number[] = []
  return labels.map(({ text, atMs }) => {
    const at = createTimeScale(one.elapsedMs)(atMs)
    const width = (text.length + 1) * LETTER_WIDTH
    const side = at + width > RIGHT_EDGE ? 'end' : 'start'
    const from = side === 'end' ? at - width : at
    const free = ends.findIndex((end) => end <= from)
    const row = free < 0 ? ends.length : free
    ends[row] = from + width
    return { text, at, row, side }
  })
}
