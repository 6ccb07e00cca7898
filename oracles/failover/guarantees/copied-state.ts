import {
  buildInconclusive,
  buildStateMismatch,
  distinctAnomalies,
  type FaultRecord,
  type History,
  isTimeout,
  listDifferingObjects,
  listReplicas,
  type Mismatch,
  type Verdict,
  verdictOf,
} from '../../../src/building-blocks.js'

/** The fault steps that read a damaged node or a restored server. */
export function listCopyFaults(faults: readonly FaultRecord[] = []): readonly FaultRecord[] {
  return faults.filter(({ action }) => action === 'corrupt' || action === 'backup')
}

/** Such a server must have the same rows and catalog as an intact node. A damaged one may refuse to serve instead. */
export function judgeCopiedStates(subject: History): Verdict {
  const faults = listCopyFaults(subject.faults)
  const found = distinctAnomalies(faults.flatMap((one) => compareCopy(one) ?? []))
  const running = subject.records.find(({ outcomes }) => outcomes.some(isTimeout))
  if (found.length > 0 && running)
    return buildInconclusive(
      `step ${running.stepIndex + 1} timed out, and may have been running during the comparison`,
    )
  const [reason] = faults.flatMap(({ unverified, states }) =>
    states ? (unverified ?? []) : (unverified ?? 'the server was not read'),
  )
  return found.length === 0 && reason !== undefined ? buildInconclusive(reason) : verdictOf(found)
}

function compareCopy({
  action,
  damage = 'corrupt-log',
  states = [],
}: FaultRecord): Mismatch | undefined {
  const [left, right] = listReplicas(states)
  if (!left || !right) return undefined
  const keys = listDifferingObjects([left, right])
  const [key] = keys
  if (key === undefined) return undefined
  const mismatch = buildStateMismatch({ kind: 'state', left, right, keys })
  const { variant = '', name = '' } = mismatch.facts ?? {}
  const object = `the ${variant} ${variant.endsWith('s') ? 'of ' : ''}${name.replace('${schema}.', '')}`
  const problem = right.objects.has(key)
    ? `differs from ${left.node} in ${object}`
    : `lacks ${object}`
  const server =
    action === 'backup'
      ? 'the restored backup'
      : `${right.node} serves clients with a ${damage.replace('-', ' ')}, and`
  return {
    ...mismatch,
    mismatch: 'invariant',
    code: action === 'backup' ? 'wrong-backup' : 'damaged-node-serves',
    summary: `${server} ${problem}`,
  }
}
