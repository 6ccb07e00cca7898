import type { MismatchCode } from '../../core/mismatch-code.js'
import type { MismatchKind } from '../../core/verdict.js'
import { createLookupTable } from '../../core/word-table.js'
import { expandMessageTypeBytes } from '../message-names.js'
import type { Sentences } from './statement-format.js'

interface Classified {
  readonly mismatch: string
  readonly code: MismatchCode | undefined
  readonly summary: string
}

/** The headline of last resort. It has no variable part, so it always fits. */
export function getGeneralSentence({ mismatch, code }: Classified): string {
  return (code && BY_CODE[code]) ?? BY_KIND[mismatch] ?? 'the server fails a check'
}

/** Returns the oracle's summary in the words of the reports. */
export function readSummary({ mismatch, summary }: Classified): string {
  return mismatch === 'protocol' ? expandMessageTypeBytes(summary) : summary
}

/** A shorter text before a colon is a label, and not a sentence. */
const CLAUSE_LENGTH_MIN = 25

/** Returns the oracle's summary, and its main clause: a built-in oracle puts the particulars after a colon or a comma. */
export function describeFromSummary(mismatch: Classified): Sentences {
  const summary = readSummary(mismatch)
  if (!mismatch.code) return [summary]
  if (PARTICULAR.includes(mismatch.code)) return []
  const [clause = ''] = summary.split(/: |, (?=although|so )/, 1)
  return [!/: session /.test(summary) && summary, clause.length >= CLAUSE_LENGTH_MIN && clause]
}

/** The summaries of these codes name a node, a session or a fault. */
const PARTICULAR: readonly MismatchCode[] = [
  'damaged-node-serves',
  'minority-write',
  'no-recovery',
  'no-takeover',
  'ready-node-unavailable',
  'ready-node-wrong',
  'stall',
  'writes-not-resumed',
  'writes-resume-late',
]

/** For custom oracles, and logs of other releases. */
const BY_KIND = createLookupTable<string>({
  outcome: 'a statement has the wrong outcome',
  'error-class': 'a statement fails with the wrong error',
  'column-names': 'a column has the wrong name',
  type: 'a column has the wrong type',
  'row-count': 'a query returns the wrong number of rows',
  value: 'a query returns a wrong value',
  order: 'a query returns its rows in the wrong order',
  'affected-rows': 'a write reports the wrong number of changed rows',
  status: 'the transaction status is wrong',
  tag: 'a statement gets the wrong command tag',
  protocol: 'a response violates the protocol',
  crash: 'the server crashes or closes the connection',
  'server-report': 'the server logs a failure',
  state: 'the server ends with wrong data',
  nodes: 'the nodes have different data',
  'lost-commit': 'an acknowledged write is lost',
  'double-commit': 'a write is applied twice',
  'stray-commit': 'a write that was never committed is visible',
  'stale-read': 'a read misses an acknowledged write',
  invariant: 'the data violates an invariant',
  hang: 'the server does not answer',
  leak: 'the server leaks a resource or state',
  stall: 'statements stall under concurrent clients',
  'tenant-leak': "one tenant sees another tenant's state",
} satisfies Record<MismatchKind, string>)

const BY_CODE: Readonly<Partial<Record<MismatchCode, string>>> = {
  'unexpected-error': 'a valid statement fails',
  'missing-error': 'an invalid statement succeeds',
  'unexpected-result-set': 'a statement sends an unexpected result set',
  'missing-result-set': 'a statement sends no result set',
  'missing-results': 'some statements of a batch get no response',
  'unexpected-internal-error': 'an ordinary error becomes an internal error',
  'sqlstate-internal': 'an ordinary error has the SQLSTATE of an internal error',
  'sqlstate-shared': 'errors of different classes share one SQLSTATE',
  'sqlstate-missing': 'an error has no SQLSTATE',
  'sqlstate-inconsistent': 'the same error has different SQLSTATEs',
  'wrong-column-count': 'a query returns the wrong number of columns',
  'wrong-type-modifier': 'a column has the wrong type modifier',
  'wrong-type-size': 'a column is described with the wrong size of its type',
  'lost-precision': 'a column is described without its precision',
  'unrequested-binary': 'results arrive in binary instead of text',
  'misdescribed-format': 'results are not sent in the format that describes them',
  'late-responses': 'each response belongs to the statement before',
  'invalid-message-accepted': 'the server accepts an invalid message',
  'invalid-message-unanswered': 'the server does not answer an invalid message',
  'invalid-message-breaks-sessions': 'an invalid message breaks other sessions',
  'invalid-message-crashes-server': 'an invalid message crashes the server',
  'close-unconfirmed': 'Close gets no CloseComplete in time, so drivers hang or lose sync',
  'wrong-error-severity': 'an error has a missing or wrong severity',
  'backend-key-missing': 'the login has no valid BackendKeyData, so clients cannot cancel',
  'gss-request-mishandled': 'a client that first sends GSSENCRequest cannot log in',
  'login-settings-mishandled': 'settings in the startup message are mishandled',
  'newer-protocol-mishandled': 'a client that asks for protocol 3.2 cannot log in',
  'function-call-mishandled': 'FunctionCall gets neither a result nor a complete error',
  'endless-response': 'the server never finishes a response',
  'outage-exit': 'the server crashes under concurrent clients',
  'outage-disconnect': 'the server closes every connection under concurrent clients',
  'outage-freeze': 'the server stops answering under concurrent clients',
  'outage-invalidated': 'an internal error invalidates the database under concurrent clients',
  'internal-error': 'a statement fails with an internal error',
  'node-stopped': 'a node stopped applying writes',
  'node-unreadable': 'a node cannot read what the other nodes can',
  'database-missing': 'an attached database is missing',
  'database-unexpected': 'a database exists that should not',
  'database-lists-diverge': 'the nodes list different databases',
  'pooled-statements-race': 'identical concurrent statements have results that no order explains',
  'catalog-invariant': 'the DuckLake catalog is inconsistent',
  'catalog-table-missing': 'a table of the DuckLake catalog is missing',
  'lake-model': 'a DuckLake does not have the data that its commits wrote',
  'wrong-introspection': "a driver's catalog query gets a wrong answer",
  'filter-count': 'a filter keeps other rows than those for which it is true',
  'where-partition': 'the true, false and NULL parts of a WHERE do not add up to all rows',
  'having-partition': 'the true, false and NULL parts of a HAVING do not add up to all groups',
  'distinct-partition': 'the distinct rows of a query differ from those of its parts',
  'aggregate-partition': 'an aggregate of all rows differs from that of its parts',
  'constant-folding': 'a query returns different rows if its constants are columns',
  'constraint-violated': 'committed rows violate a constraint',
  'index-differs-from-scan': 'an index lookup and a scan find different rows',
  'pruned-differs-from-scan': 'a query and a full scan of its table give different results',
  'setting-changes-result': 'a query returns a different result under other settings',
  'setting-causes-error': 'a query fails with an internal error under other settings',
  'lost-write': 'an acknowledged write is lost',
  'duplicate-write': 'a write is applied twice',
  'rejected-write-visible': 'a write that was reported as failed is stored',
  'unwritten-value': 'a read returns a value that nobody wrote',
  'unwritten-state': 'a read returns a state that never existed',
  'own-write-invisible': 'a session does not see its own write',
  'stale-read': 'a read misses an acknowledged write',
  'duplicate-counter-value': 'two increments of a counter return the same value',
  'real-time-order': 'a write takes effect before one that was acknowledged earlier',
  'invalid-write-response': 'a concurrent write gets an invalid response',
  'aborted-read': 'a transaction reads a write that was rolled back',
  'lost-update': 'a transaction overwrites a concurrent update without seeing it',
  'vanished-write': 'a committed write is visible and then disappears',
  'intermediate-read': 'a transaction reads an intermediate value of another',
  'non-repeatable-read': 'a transaction reads a value twice and gets different results',
  'wrong-sum': 'transfers change the sum of all accounts',
  'non-monotonic-read': 'a session reads an older state than it read before',
  'dirty-write': 'transactions overwrite each other',
  'circular-information-flow': 'transactions see each other before they commit',
  'read-skew': 'a transaction sees only part of another committed transaction',
  'long-fork': 'transactions see two commits in different orders',
  'write-skew': 'serializable transactions have no serial order',
  'reopen-failed': 'a database file cannot be reopened',
  'stored-table-unreadable': 'a stored table cannot be read',
  'stored-rows-changed': 'a table has different rows after a checkpoint or reopening',
  'moved-commit': 'a DuckLake commit is stored under a different snapshot',
  'duplicate-snapshot': 'two commits of the same DuckLake snapshot both succeed',
  'broken-commit-order': 'DuckLake snapshots are not in the order of their commits',
  'uncommitted-read': 'a session reads a DuckLake snapshot that was not committed',
  'failed-commit-acknowledged': 'COMMIT reports success for a transaction that has failed',
  'race-without-winner': 'every commit of a contested DuckLake snapshot fails',
  'race-error-not-retryable': 'a commit conflict gives an error that DuckLake does not retry',
  'race-sqlstate': 'a commit conflict has the wrong SQLSTATE',
  'copy-rejected': 'the server rejects COPY, so a DuckLake client cannot attach',
  'session-state-inherited': 'a new session inherits the state of another session',
  'session-state-not-discarded': 'session state survives DISCARD ALL',
  'session-state-lost': 'a session loses its own state',
  'session-object-exists': "a session's temporary object already exists when it is created",
  'tenant-state-visible': "one tenant sees another tenant's state",
  'tenants-share-database': 'tenants with separate logins share a database',
  'resource-leak': 'the server leaks a resource with each round of connections',
  stall: 'statements stall under concurrent clients',
  'no-recovery': 'the cluster does not recover after a fault',
  'no-takeover': 'no node takes over the writes after a fault',
  'writes-not-resumed': 'writes never resume after a fault',
  'writes-resume-late': 'writes resume too late after a fault',
  'minority-write': 'a node without a majority acknowledges writes',
  'ready-node-unavailable': 'a node reports ready but does not serve clients',
  'ready-node-wrong': 'a node reports ready but serves wrong data',
  'damaged-node-serves': 'a node with a damaged file serves wrong data',
  'wrong-backup': 'a restored backup has wrong data',
}
