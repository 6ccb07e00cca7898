import {
  describeOutcome,
  type Mismatch,
  type Profile,
  summarizeSides,
} from '../../src/building-blocks.js'
import type { CommitProtocolTrace } from './attempts.js'

/**
 * Checks the other behavior that a DuckLake client relies on: how failed transactions end, probes
 * for tables, and COPY.
 */
export function checkClientAssumptions(
  protocol: CommitProtocolTrace,
  profile: Profile,
): readonly Mismatch[] {
  return [
    ...checkFailedCommits(protocol),
    ...checkStatusAfterProbes(protocol, profile),
    ...checkRejectedCopies(protocol),
  ]
}

function checkFailedCommits({ hollow }: CommitProtocolTrace): readonly Mismatch[] {
  return hollow.map(({ stepIndex, because, tag }) => ({
    kind: 'mismatch',
    mismatch: 'tag',
    code: 'failed-commit-acknowledged',
    facts: {
      postgresRule: 'command-tag',
      sides: [
        `ROLLBACK, because the transaction failed with ${describeOutcome(because)}`,
        tag ?? '',
      ],
    },
    stepIndex,
    summary:
      'COMMIT of a failed transaction reports success, so the client believes that it committed',
    reference: `ROLLBACK, behind ${describeOutcome(because)}`,
    subject: tag ?? '',
    ignored: [],
  }))
}

/**
 * After a failed probe, DuckDB keeps the transaction open while PostgreSQL aborts it. The profile
 * says which is expected.
 */
function checkStatusAfterProbes(
  { probes: failed }: CommitProtocolTrace,
  { statusAfterError }: Profile,
): readonly Mismatch[] {
  const isDue = statusAfterError === 'duckdb'
  const [first] = failed.filter(({ isTransactionAlive }) => isTransactionAlive !== isDue)
  if (!first) return []
  const contract = isDue
    ? 'a DuckLake client that treats it as a DuckDB catalog continues in the same transaction, where every statement now fails'
    : 'a DuckLake client that treats it as a PostgreSQL catalog restarts its transaction needlessly'
  return [
    {
      kind: 'mismatch',
      mismatch: 'status',
      code: 'wrong-status',
      facts: summarizeSides(undefined, first.failure),
      stepIndex: first.stepIndex,
      summary: `the probe of a missing table ${isDue ? 'fails its' : 'leaves its'} transaction${isDue ? '' : ' alive'}: ${contract}`,
      reference: isDue ? 'the transaction is still open' : 'the transaction has failed',
      subject: describeOutcome(first.failure),
      ignored: [],
    },
  ]
}

function checkRejectedCopies({ copies: refused }: CommitProtocolTrace): readonly Mismatch[] {
  const [first] = refused
  if (!first) return []
  return [
    {
      kind: 'mismatch',
      mismatch: 'outcome',
      code: 'copy-rejected',
      facts: summarizeSides(undefined, first.failure),
      stepIndex: first.stepIndex,
      summary:
        'the server rejects COPY: a DuckLake client reads every metadata table by COPY ... TO STDOUT and cannot attach, ' +
        'unless its user sets pg_use_text_protocol',
      reference: 'the rows of the table',
      subject: describeOutcome(first.failure),
      ignored: [],
    },
  ]
}
