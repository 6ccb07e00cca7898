import { formatDuration } from '../../numbers.js'
import { type Html, html } from '../template.js'

/** All charts of a case share a width and a time axis, so that they line up when stacked. */
const WIDTH = 1000
const LEFT = 62
const RIGHT = 20
export const RIGHT_EDGE = WIDTH - RIGHT
/** Room for the upper half of a label at the top, and for the numbers of the time axis. */
const ABOVE = 8
const BELOW = 20

/**
 * Maps a value to a coordinate. It rounds to integers, so that a chart with thousands of waits
 * stays small.
 */
export type Scale = (value: number) => number

export function createTimeScale(elapsedMs: number): Scale {
  const width = WIDTH - LEFT - RIGHT
  return (ms) => Math.round(LEFT + (width * ms) / Math.max(elapsedMs, 1))
}

const STEPS_MS = [
  100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000, 120_000, 300_000, 600_000,
]
const TICKS_MAX = 12

/** Draws labeled vertical grid lines at round times. */
export function drawTimeAxis(elapsedMs: number, height: number): Html {
  const x = createTimeScale(elapsedMs)
  const step = STEPS_MS.find((ms) => elapsedMs / ms <= TICKS_MAX) ?? elapsedMs / TICKS_MAX
  const ticks = Array.from({ length: Math.floor(elapsedMs / step) + 1 }, (_, at) => at * step)
  return html`${ticks.map(
    (ms) => html`<path class="grid" d="M${x(ms)} 0v${height}"/>
<text x="${x(ms)}" y="${height + 15}" text-anchor="middle">${ms === 0 ? '0' : formatDuration(ms)}</text>`,
  )}`
}

export function drawLeftAxisLabel(y: number, text: string): Html {
  return html`<text x="${LEFT - 8}" y="${y + 4}" text-anchor="end">${text}</text>`
}

export function drawHorizontalGridLine(y: number): Html {
  return html`<path class="grid" d="M${LEFT} ${y}H${RIGHT_EDGE}"/>`
}

/** Wraps a chart as one image for screen readers. On a narrow page it scrolls in its own box. */
export function renderChartSvg(label: string, height: number, content: Html): Html {
  const box = `0 ${-ABOVE} ${WIDTH} ${ABOVE + height + BELOW}`
  return html`<div class="scroll"><svg class="chart" viewBox="${box}"
 role="img" aria-label="${label}">${content}</svg></div>`
}
