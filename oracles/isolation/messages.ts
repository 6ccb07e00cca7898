import type { StatementOf, Transaction } from '../../src/building-blocks.js'
import {
  clip,
  describeOutcome,
  describeRow,
  type Mismatch,
  type MismatchCode,
} from '../../src/building-blocks.js'
import type { ValueAnomaly } from './contents.js'
import type { OrderAnomaly } from './wrong-order.js'

type Anomaly = ValueAnomaly['what'] | OrderAnomaly['what']

interface AnomalyDescription {
  readonly kind: Mismatch['mismatch']
  readonly code: MismatchCode
  readonly summary: string
  readonly right: string
}

/** The descriptions use the anomaly names from Adya, Berenson and others. */
const DESCRIPTIONS: Readonly<Record<Anomaly, AnomalyDescription>> = {
  'rolled-back': {
    kind: 'stray-commit',
    code: 'aborted-read',
    summary: 'a transaction reads a write that was rolled back',
    right: 'writes that were rolled back are never visible (G1a, aborted read)',
  },
  'lost-update': {
    kind: 'lost-commit',
    code: 'lost-update',
    summary: 'a transaction overwrites a concurrent update without seeing it',
    right: 'if two transactions update the same value, one fails or sees the other (lost update)',
  },
  vanished: {
    kind: 'lost-commit',
    code: 'vanished-write',
    summary: 'a committed write was visible and then disappeared',
    right: 'a committed write stays visible',
  },
  lost: {
    kind: 'lost-commit',
    code: 'lost-write',
    summary: 'an acknowledged transaction is never visible',
    right: 'a transaction that begins after an acknowledged COMMIT sees it',
  },
  'never-written': {
    kind: 'stray-commit',
    code: 'unwritten-value',
    summary: 'a transaction reads a value that was never written, or reads it too often',
    right: 'each value was written by a transaction and appears once',
  },
  unfinished: {
    kind: 'state',
    code: 'intermediate-read',
    summary: 'a transaction reads an intermediate value of another transaction',
    right:
      'other transactions see only the last value that a transaction writes (G1b, intermediate read)',
  },
  'changed-meanwhile': {
    kind: 'state',
    code: 'non-repeatable-read',
    summary: 'a transaction reads a value twice and gets different results',
    right: 'a transaction sees one snapshot and its own writes (non-repeatable read)',
  },
  'wrong-sum': {
    kind: 'invariant',
    code: 'wrong-sum',
    summary: 'transfers change the sum of all accounts',
    right: 'a transfer keeps the sum of all accounts',
  },
  stale: {
    kind: 'stale-read',
    code: 'stale-read',
    summary: 'a transaction misses a commit that was acknowledged before it began',
    right: 'a transaction that begins after an acknowledged COMMIT sees it (stale read)',
  },
  'back-in-time': {
    kind: 'stale-read',
    code: 'non-monotonic-read',
    summary: 'a session reads an older state than it read before',
    right: 'a session never reads an older state, on any node (non-monotonic reads)',
  },
  'overwritten-in-circles': {
    kind: 'state',
    code: 'dirty-write',
    summary: 'transactions overwrite each other',
    right: 'all writes of one transaction precede those of the other (G0, dirty write)',
  },
  'read-in-circles': {
    kind: 'state',
    code: 'circular-information-flow',
    summary: 'transactions see each other before they commit',
    right: 'at most one of two transactions sees the other (G1c, circular information flow)',
  },
  'read-in-part': {
    kind: 'state',
    code: 'read-skew',
    summary: 'a transaction sees only part of another committed transaction',
    right: 'a transaction sees all or none of the writes of another (G-single, read skew)',
  },
  'seen-in-two-orders': {
    kind: 'state',
    code: 'long-fork',
    summary: 'transactions see two commits in different orders',
    right: 'all transactions see commits in the same order (long fork)',
  },
  'not-serializable': {
    kind: 'state',
    code: 'write-skew',
    summary: 'serializable transactions have no serial order',
    right: 'the result of some serial order (G2-item, write skew)',
  },
}

const SHOWN_MAX = 4
const ANSWER_LENGTH_MAX = 120

/** `names` lists the keys involved, such as `accounts 3`, or a whole table. */
export function buildAnomalyMismatch(
  what: Anomaly,
  names: readonly string[],
  transactions: readonly Transaction[],
): Mismatch {
  const { kind, code, summary, right } = DESCRIPTIONS[what]
  const shown = transactions.slice(0, SHOWN_MAX)
  const sessions = [...new Set(shown.map(({ session }) => session))].join(' and ')
  return {
    kind: 'mismatch',
    mismatch: kind,
    code,
    stepIndex: undefined,
    summary: `${summary}: ${sessions}, at ${names.slice(0, SHOWN_MAX).join(' and ')}`,
    reference: right,
    subject: formatTimeline(shown, names),
    ignored: [],
  }
}

/** Formats the transactions' statements in the order in which they were sent. */
function formatTimeline(transactions: readonly Transaction[], names: readonly string[]): string {
  return transactions
    .flatMap(({ steps }) =>
      steps.flatMap((step) => (step.said ? [{ ...step, said: step.said }] : [])),
    )
    .sort((a, b) => Number(a.said.invokedNs - b.said.invokedNs))
    .map(({ does, said }) => {
      const sql = said.statement.sql.replaceAll('${schema}.', '')
      return `${said.session}  ${sql}  -- ${clip(formatResult({ does, said }, names), ANSWER_LENGTH_MAX)}`
    })
    .join('\n')
}

/** Formats a statement's result, with only the rows of the keys involved. */
function formatResult({ does, said }: StatementOf, names: readonly string[]): string {
  const last = said?.outcomes.at(-1)
  if (!last) return 'no answer'
  if (last.kind !== 'rows' || does.kind !== 'read') return describeOutcome(last)
  const shown = last.rows.filter(
    ([key]) => names.includes(`${does.table} ${key}`) || names.includes(does.table),
  )
  return shown.map(describeRow).join('; ') || 'other rows'
}
