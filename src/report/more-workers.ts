import { formatPercent } from './numbers.js'
import type { RunSummary } from './summary.js'

/**
 * With DuckDB on both sides on one machine, each worker keeps this process busy about a third of
 * the time.
 */
const BUSY_PER_WORKER = 0.35
/** Below this CPU share per worker, the process is mostly waiting for the endpoint. */
const BUSY_MAX = 0.15
/** In a shorter run, startup dominates. */
const ELAPSED_MS_MIN = 10_000
const WORKERS_MAX = 8
/**
 * If the workers ran cases for less of the time, for example because of triage, more workers would
 * be idle.
 */
const USED_MIN = 0.5

/** Suggests more workers for a run that mostly waited for the endpoint. Undefined if they would not help. */
export function suggestMoreWorkers(
  run: Pick<RunSummary, 'busy' | 'idle' | 'shareableMs' | 'elapsedMs' | 'started'>,
): string | undefined {
  const { busy, idle = 1, shareableMs, elapsedMs, started } = run
  const { subject, workers = 1 } = started.config as {
    readonly subject?: { readonly kind?: string }
    readonly workers?: number
  }
  if (busy === undefined || subject?.kind !== 'pg' || elapsedMs < ELAPSED_MS_MIN) return undefined
  if (shareableMs < USED_MIN * workers * elapsedMs) return undefined
  const perWorker = busy / workers
  if (perWorker >= BUSY_MAX) return undefined
  // A local endpoint or other processes may already be using this machine's cores.
  const roomFor = Math.floor(workers / Math.max(1 - idle, 0.01))
  const filling = Math.round(BUSY_PER_WORKER / Math.max(perWorker, 0.01))
  const useful = Math.min(WORKERS_MAX, filling, roomFor)
  if (useful <= workers) return undefined
  const waited = formatPercent(Math.round((1 - busy) * 100), 100)
  return `goldeneye spent ${waited} of the time waiting for the server: --workers ${useful} runs up to ${useful} cases concurrently, with the same verdicts`
}
