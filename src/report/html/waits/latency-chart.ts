import { formatDuration } from '../../numbers.js'
import type { Wait } from '../../waited.js'
import { type Html, html } from '../template.js'
import {
  createTimeScale,
  drawHorizontalGridLine,
  drawLeftAxisLabel,
  drawTimeAxis,
  renderChartSvg,
  type Scale,
} from './axes.js'
import type { WaitKind } from './wait-kind.js'

const HEIGHT = 240
/** Shorter waits are drawn at the bottom of the logarithmic scale. */
const MS_MIN = 1

/** The percentiles that are drawn as lines, computed per time window. */
const PERCENTILES = [0.5, 0.9] as const
const WINDOWS_MAX = 40
/** A percentile of fewer waits is meaningless. An average window has several times as many. */
const WINDOW_WAITS_MIN = 5
const WINDOW_WAITS = 4 * WINDOW_WAITS_MIN

export function drawLatencyChart(kinds: readonly WaitKind[], elapsedMs: number): Html {
  const waits = kinds.flatMap((kind) => kind.waits)
  const longestMs = waits.reduce((most, { ms }) => Math.max(most, ms), 10 * MS_MIN)
  const decades = Math.ceil(Math.log10(longestMs / MS_MIN))
  const y: Scale = (ms) => {
    const share = Math.log10(Math.max(ms, MS_MIN) / MS_MIN) / decades
    return Math.round(HEIGHT - share * HEIGHT)
  }
  const levels = Array.from({ length: decades + 1 }, (_, at) => MS_MIN * 10 ** at)
  return renderChartSvg(
    'Latency of each connection and statement, by start time',
    HEIGHT,
    html`${drawTimeAxis(elapsedMs, HEIGHT)}
${levels.map((ms) => html`${drawHorizontalGridLine(y(ms))}${drawLeftAxisLabel(y(ms), formatDuration(ms))}`)}
${kinds.map((kind) => drawLatencyDots(kind, createTimeScale(elapsedMs), y))}
${PERCENTILES.map((share) => drawPercentileLine(share, { waits, elapsedMs, y }))}`,
  )
}

/** Draws one path for all dots of a kind. Dots at the same position are drawn once. */
function drawLatencyDots({ waits, colour }: WaitKind, x: Scale, y: Scale): Html {
  const places = new Set(waits.map(({ atMs, ms }) => `M${x(atMs)} ${y(ms)}h0`))
  return html`<path class="dots" stroke="${colour}" d="${[...places].join('')}"/>\n`
}

interface Plotted {
  readonly waits: readonly Wait[]
  readonly elapsedMs: number
  readonly y: Scale
}

/** Draws a percentile line, with gaps at windows that have too few waits. */
function drawPercentileLine(share: number, { waits, elapsedMs, y }: Plotted): Html {
  const x = createTimeScale(elapsedMs)
  const count = Math.min(WINDOWS_MAX, Math.ceil(waits.length / WINDOW_WAITS))
  const windowMs = Math.max(elapsedMs, 1) / count
  const windows = Array.from({ length: count }, (): number[] => [])
  for (const { atMs, ms } of waits)
    windows[Math.min(count - 1, Math.floor(atMs / windowMs))]?.push(ms)
  let isDrawing = false
  const points = windows.map((own, at) => {
    const isDrawn = own.length >= WINDOW_WAITS_MIN
    const ms = own.sort((a, b) => a - b)[Math.floor(share * own.length)] ?? 0
    const point = `${isDrawing ? 'L' : 'M'}${x((at + 0.5) * windowMs)} ${y(ms)}`
    isDrawing = isDrawn
    return isDrawn ? point : ''
  })
  return html`<path class="share${share === PERCENTILES[0] && ' half'}" d="${points.join('')}"/>\n`
}
