import { clipLine } from '../../../core/clip.js'

const SAMPLES_KEPT = 1_000
const FORMS_MAX = 2_000
/** The number of executions needed to report a latency change. */
const SAMPLES_MIN = 20
/** Both the median and the 95th percentile must change by at least this factor and this difference. */
const FACTOR_MIN = 1.5
const DIFFERENCE_US_MIN = 2_000
const SHOWN_MAX = 160

interface Times {
  count: number
  readonly today: number[]
  readonly candidate: number[]
}

/** Tracks the latency of each statement template on both servers, in microseconds. */
export class Latencies {
  private readonly byForm = new Map<string, Times>()

  add(sql: string, todayUs: number, candidateUs: number): void {
    const form = buildStatementTemplate(sql)
    const times = this.byForm.get(form) ?? { count: 0, today: [], candidate: [] }
    if (times.count === 0 && this.byForm.size >= FORMS_MAX) return
    this.byForm.set(form, times)
    // Overwrite the oldest samples, so that a long run is not judged by its start.
    const at = times.count % SAMPLES_KEPT
    times.today[at] = todayUs
    times.candidate[at] = candidateUs
    times.count += 1
  }

  /** Lists the templates that are clearly slower or faster on the candidate. */
  changes(): readonly {
    readonly what: string
    readonly because: string
    readonly count: number
  }[] {
    return [...this.byForm].flatMap(([form, { count, today, candidate }]) => {
      const [left, right] = [today, candidate].map((all) => all.toSorted((a, b) => a - b)) as [
        number[],
        number[],
      ]
      const pairs = [0.5, 0.95].map(
        (share) => [getQuantile(left, share), getQuantile(right, share)] as const,
      )
      const isSlower = pairs.every(([before, after]) => isMuchMore(after, before))
      const isFaster = pairs.every(([before, after]) => isMuchMore(before, after))
      if (count < SAMPLES_MIN || !(isSlower || isFaster)) return []
      const [median, most] = pairs.map(
        ([before, after]) => `from ${formatMicrosAsMs(before)} to ${formatMicrosAsMs(after)}`,
      )
      const because = `executed; the median latency ${isSlower ? 'rose' : 'fell'} ${median}, the 95th percentile ${most}`
      return [{ what: clipLine(form, SHOWN_MAX), because, count }]
    })
  }
}

/**
 * Replaces literals with `?` to form a template. Names are kept, so that the user recognizes the
 * statement.
 */
export function buildStatementTemplate(sql: string): string {
  return sql
    .replaceAll(/'[^']*(?:''[^']*)*'|(?<![\w$."])-?\d+(?:\.\d+)?(?![\w"])/g, '?')
    .replaceAll(/\?(?:\s*,\s*\?)+/g, '?, ...')
    .replaceAll(/(\(\?(?:, \.\.\.)?\))(?:\s*,\s*\1)+/g, '$1, ...')
    .replaceAll(/\s+/g, ' ')
    .trim()
}

function isMuchMore(one: number, other: number): boolean {
  return one >= FACTOR_MIN * other && one - other >= DIFFERENCE_US_MIN
}

function getQuantile(sorted: readonly number[], share: number): number {
  return sorted[Math.floor((sorted.length - 1) * share)] ?? 0
}

function formatMicrosAsMs(us: number): string {
  return `${(us / 1000).toFixed(1)} ms`
}
