import {
  agree,
  assertNodes,
  buildStateMismatch,
  buildUndecidedState,
  compareNodes,
  defineOracle,
  type Evidence,
  explainUnreadState,
  findUnreadNode,
  hasInjectedFault,
  isDiskFull,
  isTimeout,
  listReadings,
  listReplicas,
  type Mismatch,
  NODE_ORACLE,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { addRound, describeRound, listNotes } from '../failover/history.js'

export const nodeAgreement = defineOracle({
  name: NODE_ORACLE,
  summary:
    'After a case, all nodes have the same rows and catalog objects, even if the statements are nondeterministic.',
  requires: ['replicas'],
  readsState: true,
  judgesSubjectAlone: true,
  // A case that leaves no object behind is no evidence of replication.
  appliesTo: ({ subject }) => {
    const { state } = subject
    const replicas = listReplicas(state)
    return (
      state.length > 1 &&
      (listReadings(subject).some(findUnreadNode) ||
        replicas.some(({ objects }) => objects.size > 0))
    )
  },
  judge: (evidence) => {
    const verdicts = [...judgeRecoveries(evidence), judgeNodes(evidence)]
    const find = (kind: Verdict['kind']) => verdicts.find((verdict) => verdict.kind === kind)
    return find('mismatch') ?? find('inconclusive') ?? agree()
  },
  listAssertions: (evidence) => [
    ...assertNodes(evidence),
    ...listUnreadableNodes(evidence).map((one) => ({ name: 'unreadable', failures: [one] })),
  ],
})

/** A series of faults also reads the nodes after each recovery. */
function judgeRecoveries(evidence: Evidence): readonly Verdict[] {
  const events = evidence.concurrent?.clients.flat() ?? []
  return listNotes(events, 'states').map(({ states: state, atNs }) =>
    state.length > 0
      ? addRound(
          judgeNodes({ ...evidence, subject: { ...evidence.subject, state } }),
          describeRound(events, atNs),
        )
      : buildUndecidedState({
          reason: 'unobservable',
          because: 'a transaction stayed open after a recovery, so the nodes could not be compared',
        }),
  )
}

function judgeNodes(evidence: Evidence): Verdict {
  const { records, state } = evidence.subject
  const mismatches = [
    ...compareNodes(evidence).map(buildStateMismatch),
    ...listUnreadableNodes(evidence),
  ]
  const running = records.find(({ outcomes }) => outcomes.some(isTimeout))
  if (mismatches.length > 0 && running) {
    const because = `step ${running.stepIndex + 1} timed out, and may still be running on some nodes`
    return buildUndecidedState({ reason: 'masked', because })
  }
  if (mismatches.length > 0 || !findUnreadNode(state)) return verdictOf(mismatches)
  return buildUndecidedState(explainUnreadState(state, evidence.subject, evidence))
}

/** Outside a fault, a node must be able to read what another one can. The reader has retried it for the whole lag. */
function listUnreadableNodes(evidence: Evidence): readonly Mismatch[] {
  if (hasInjectedFault(evidence)) return []
  const found = listReadings(evidence.subject).flatMap((states): Mismatch[] => {
    const [[intact], broken] = [listReplicas(states), findUnreadNode(states)]
    if (!intact || broken?.outcome?.kind !== 'error' || isDiskFull(broken.outcome)) return []
    return [
      {
        kind: 'mismatch',
        mismatch: 'nodes',
        code: 'node-unreadable',
        facts: { nodes: [intact.node, broken.node] },
        stepIndex: undefined,
        summary: 'a node cannot read what the other nodes can',
        reference: `${intact.node} reads it`,
        subject: `${broken.node}: ${broken.reason}`,
        ignored: [],
      },
    ]
  })
  return found.slice(0, 1)
}
