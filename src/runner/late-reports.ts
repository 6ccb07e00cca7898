import type { Target } from '../core/target.js'
import type { EventBody } from '../report/events.js'

/**
 * Reports the problems that the server logged after the last case. Their cause is unknown, so the
 * run cannot count as a pass.
 */
export async function emitLateServerReports(
  { log }: Pick<Target, 'log'>,
  emit: (event: EventBody) => void,
): Promise<void> {
  for (const { name, text } of (await log?.read(true)) ?? []) {
    const sideTexts = { reference: 'nothing in the log', subject: text, ignored: [] }
    const mismatch = {
      kind: 'mismatch',
      mismatch: 'server-report',
      code: 'server-report',
      facts: { variant: name },
      summary: name,
      ...sideTexts,
    } as const
    const where = { workload: 'after the last case', index: 0 }
    emit({ type: 'mismatch-seen', ...where, oracle: 'server-log', mismatch })
  }
}
