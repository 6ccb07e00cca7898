import {
  findLostTransactions,
  listWrites,
  type Mismatch,
  type MismatchCode,
  type Transaction,
} from '../../src/building-blocks.js'

/**
 * Reports acknowledged transactions that were lost in an injected fault. They would otherwise look
 * like an isolation anomaly.
 */
export function findDataLoss(transactions: readonly Transaction[]): Mismatch | undefined {
  const lost = findLostTransactions(transactions) ?? []
  const [first] = lost
  if (!first) return undefined
  const acknowledged = transactions.filter(
    (one) => one.end === 'committed' && listWrites(one).length > 0,
  )
  const statements = first.steps.flatMap(
    ({ said }) => said?.statement.sql.replaceAll('${schema}.', '') ?? [],
  )
  return {
    kind: 'mismatch',
    mismatch: 'lost-commit',
    code: 'lost-write',
    stepIndex: undefined,
    summary: `an acknowledged write is lost: ${lost.length} of ${acknowledged.length} transactions, the first from ${first.session}`,
    reference: `all ${acknowledged.length} acknowledged transactions`,
    subject: [`${lost.length} missing, such as:`, ...statements].join('\n'),
    ignored: [],
  }
}

/** The anomalies that do not depend on the version order, which lost transactions split in two. */
const UNRELATED_TO_LOSS: ReadonlySet<MismatchCode | undefined> = new Set<MismatchCode>([
  'aborted-read',
  'unwritten-value',
  'intermediate-read',
  'non-repeatable-read',
  'wrong-sum',
])

export function mayFollowFromLoss({ code }: Mismatch): boolean {
  return !UNRELATED_TO_LOSS.has(code)
}
