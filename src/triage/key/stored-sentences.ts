/** The sentences from which finding ids and the symptoms of known differences are computed. They must not change, unlike the summaries of oracles. */
import {
  type Anomaly,
  type AnyMismatch,
  isMismatchCode,
  type MismatchCode,
  type MismatchFacts,
} from '../../core/mismatch-code.js'

const stateText = ({ variant, name, nodes = [] }: MismatchFacts): string =>
  `${[variant, name].filter((part) => part !== undefined).join(':')} differs between ${nodes.join(' and ')}`

/** The ids of the other codes are computed from the recorded results alone. */
const STORED = {
  'sqlstate-unsupported':
    'SQLSTATE 0A000 says that a feature is not supported, and the text of the error does not',
  'sqlstate-shared': 'one SQLSTATE stands for errors of different classes',
  'sqlstate-missing':
    'an error of the endpoint has no SQLSTATE, by which clients tell errors apart',
  'protocol-violation': ({ detail }) => `the endpoint broke the protocol: ${detail}`,
  'invalid-write-response': ({ detail = '' }) => detail,
  'unrequested-binary': 'results come in binary where the client has asked for text',
  'misdescribed-format': ({ expected, actual }) =>
    `results are described as ${expected} and come as ${actual}`,
  'late-responses':
    'from here on each answer is that of the statement before: the endpoint answers late',
  'invalid-message-accepted': ({ variant }) => `the invalid message ${variant} is accepted`,
  'invalid-message-unanswered': ({ variant }) => `the invalid message ${variant} gets no response`,
  'invalid-message-breaks-sessions': ({ variant }) =>
    `the invalid message ${variant} breaks other sessions`,
  'invalid-message-crashes-server': ({ variant }) =>
    `the invalid message ${variant} crashes the server`,
  'close-unconfirmed': ({ variant }) => `CloseComplete is ${variant}`,
  'wrong-error-severity': ({ variant }) => `the severity of an error is ${variant}`,
  'backend-key-missing': 'BackendKeyData is missing',
  'gss-request-mishandled': 'GSSENCRequest is mishandled',
  'function-call-mishandled': 'FunctionCall is mishandled',
  'outage-exit': 'the server ends under concurrent clients',
  'outage-disconnect': 'the server closes every connection under concurrent clients',
  'outage-freeze': 'the server stops answering anybody under concurrent clients',
  'outage-invalidated': ({ detail }) =>
    `an internal error invalidates the database under concurrent clients: ${detail}`,
  'internal-error': ({ detail }) => `an internal error, ${detail}`,
  'server-report': ({ variant = '' }) => variant,
  'wrong-final-state': stateText,
  'nodes-diverge': stateText,
  'node-stopped': 'a node stopped applying writes',
  'node-unreadable': 'a node cannot read what the other nodes can',
  'database-missing': 'an acknowledged database is not there',
  'database-unexpected': 'a database is there that must not be',
  'database-lists-diverge': 'nodes list different databases',
  'pooled-statements-race': 'identical concurrent statements have results that no order explains',
  'catalog-invariant': ({ variant, detail }) => `${variant} does not hold: ${detail}`,
  'catalog-table-missing': ({ detail }) => `a table of the catalog is missing: seen ${detail}`,
  'lake-model': ({ variant, detail }) => `DuckLake ${variant}${detail ? ` (${detail})` : ''}`,
  'wrong-introspection': ({ variant = '' }) => variant,
  'filter-count': ({ expected, actual }) =>
    `a filter keeps ${actual} rows, and its condition is true for ${expected}`,
  'where-partition': ({ counts: [whenTrue, whenFalse, whenNull, all] = [] }) =>
    `the condition of a query is true for ${whenTrue}, false for ${whenFalse} and NULL for ${whenNull} of ${all} rows`,
  'having-partition': 'the groups that HAVING keeps and leaves out are not all groups',
  'distinct-partition': 'the different rows of a query are not those of its parts',
  'aggregate-partition': 'an aggregate of all rows is not that of its parts',
  'constant-folding': 'a query has other rows when its constants are columns',
  'constraint-violated': ({ variant }) => `committed rows violate a ${variant} constraint`,
  'index-differs-from-scan': 'an index lookup and a scan find different rows',
  'pruned-differs-from-scan': 'a query and a full scan of its table give different results',
  'setting-changes-result': ({ variant, detail }) =>
    `a query has ${detail === 'value' ? 'other values' : `another ${detail}`} under other settings (${variant})`,
  'setting-causes-error': ({ variant }) =>
    `a query ends with an internal error under other settings (${variant})`,
  'unwritten-state': 'a read shows what was never there',
  'intermediate-read': 'a transaction reads what another one replaces before it commits',
  'non-repeatable-read': 'a transaction reads a value again and finds another one',
  'wrong-sum': 'transfers change the sum of all accounts',
  'dirty-write': 'transactions overwrite each other',
  'circular-information-flow': 'transactions see each other before they commit',
  'read-skew': 'a transaction sees a part of what others have committed',
  'long-fork': 'transactions see two commits in different orders',
  'write-skew': 'serializable transactions have no serial order',
  'session-state-inherited': 'a new session has what another has set',
  'session-state-not-discarded': 'a session still has after DISCARD ALL what was set before',
  'session-state-lost': ({ variant }) => `a session does not see its ${variant}`,
  'session-object-exists': 'what a session makes for itself is there already',
  'reopen-failed': ({ variant }) => `a database file cannot be reopened (${variant})`,
  'stored-table-unreadable': ({ variant }) => `a stored table cannot be read (${variant})`,
  'stored-rows-changed': 'a stored table has different rows',
  'resource-leak': ({ variant }) => `${variant} grow each time that sessions come and leave`,
  stall: ({ name }) => `${name} stalls`,
  'no-recovery': ({ name }) => `the cluster does not recover after ${name}`,
  'no-takeover': ({ name }) => `nobody can write after ${name}`,
  'writes-not-resumed': ({ name }) => `clients cannot write any more after ${name}`,
  'writes-resume-late': ({ name }) => `writes resume late after ${name}`,
  'minority-write': ({ variant }) => `a minority acknowledges writes after ${variant}`,
  'ready-node-unavailable': ({ variant }) => `a ready node does not serve after ${variant}`,
  'ready-node-wrong': ({ variant }) => `a ready node serves wrong rows (${variant})`,
  'damaged-node-serves': ({ variant }) => `a damaged node serves wrong rows (${variant})`,
  'wrong-backup': ({ variant }) => `a restored backup has wrong rows (${variant})`,
} satisfies StoredSentences

type StoredSentences = Readonly<
  Partial<Record<MismatchCode, string | ((facts: MismatchFacts) => string)>>
>

/** The sentence that stands for a mismatch in ids and known differences. A mismatch without a code is identified by its summary. */
export function formatStoredSummary(mismatch: AnyMismatch): string {
  const { code, facts = {}, summary } = mismatch
  const stored = isMismatchCode(code) ? formatStoredSentence({ code, facts }) : undefined
  if (stored === undefined || !facts.divergence) return stored ?? summary
  const { snapshot, writer } = facts.divergence
  return `at snapshot ${snapshot}${writer ? ` (${writer})` : ''} it parts from its serial replay: ${stored}`
}

/** Undefined if no id depends on a sentence for this code. */
export function formatStoredSentence({ code, facts = {} }: Anomaly): string | undefined {
  const stored = (STORED as StoredSentences)[code]
  return typeof stored === 'function' ? stored(facts) : stored
}
