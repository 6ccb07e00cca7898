import { ROBUSTNESS_ORACLE, ROBUSTNESS_WORKLOAD } from '../core/protocol-test.js'
import type { Claim, EventOf } from './events.js'

/** The statements of these cases succeed on any subject, so only the robustness oracle is evidence. */
export function buildRobustnessClaims(
  finished: readonly EventOf<'case-finished'>[],
): readonly Claim[] {
  const cases = finished.filter(({ workload }) => workload === ROBUSTNESS_WORKLOAD)
  if (cases.length === 0) return []
  const verdicts = cases.flatMap((one) =>
    one.verdicts.filter(({ oracle }) => oracle === ROBUSTNESS_ORACLE),
  )
  return [
    {
      what: 'the server rejects invalid messages',
      unit: 'case',
      asked: cases.length,
      verified: verdicts.filter(({ verdict }) => verdict !== 'inconclusive').length,
      because: verdicts.find(({ verdict }) => verdict === 'inconclusive')?.because,
      next: `run ${ROBUSTNESS_WORKLOAD} on a server that speaks the PostgreSQL protocol, with the ${ROBUSTNESS_ORACLE} oracle`,
    },
  ]
}
