import { covers } from '../../core/excuse.js'
import type { Ledger } from '../../execute/both-sides/ledger.js'
import type { LoggedObservation } from '../../report/event-schemas/ledger.js'

/**
 * A killed process may leave mismatches whose triage would have excused them, so their cases run again.
 * Such a mismatch follows from an excused one of its case only if that has the same place and the same
 * wrong result. Where the reference varies, the place is enough.
 */
export function excuseEarlierRecurrences(
  ledger: Ledger,
  earlier: readonly LoggedObservation[],
): void {
  const open = new Set(earlier)
  ledger.onExcuse = (cause) => {
    const { workload, index } = cause.execution.from
    const { place, digest } = cause.result
    const varies = cause.excuse?.reason === 'reference-varies'
    const excuse = {
      reason: 'follows',
      evidence: 'it recurred after the run was resumed',
      predicts: { kind: 'result', place, digest: varies ? undefined : digest },
      cause: cause.id,
    } as const
    for (const one of open) {
      if (one.workload !== workload || one.index !== index || !covers(excuse, one, cause)) continue
      open.delete(one)
      ledger.emit({ type: 'mismatch-excused', observation: one.id, ...excuse })
    }
  }
}
