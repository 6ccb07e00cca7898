/**
 * Maps mismatch codes to the sentences that finding ids and known differences are computed from, and back. These sentences are a
 * stored format and must never change. The summaries that oracles print are independent of them.
 */
import {
  type Anomaly,
  MISMATCH_CODES,
  type MismatchCode,
  type MismatchFacts,
} from '../mismatch-code.js'

/** A mismatch from an oracle or an event log. Custom oracles and older logs have no code; newer logs may have an unknown one. */
export interface AnyMismatch {
  readonly mismatch?: string
  readonly summary: string
  readonly reference?: string
  readonly subject?: string
  readonly code?: string
  readonly facts?: MismatchFacts
}

export interface DecodedMismatch {
  readonly code: MismatchCode | undefined
  readonly facts: MismatchFacts
}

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
  const stored = isCode(code) ? formatStoredSentence({ code, facts }) : undefined
  if (stored === undefined || !facts.divergence) return stored ?? summary
  const { snapshot, writer } = facts.divergence
  return `at snapshot ${snapshot}${writer ? ` (${writer})` : ''} it parts from its serial replay: ${stored}`
}

/** Undefined if no id depends on a sentence for this code. */
export function formatStoredSentence({ code, facts = {} }: Anomaly): string | undefined {
  const stored = (STORED as StoredSentences)[code]
  return typeof stored === 'function' ? stored(facts) : stored
}

/**
 * A stable name for the type of anomaly, without values, names or wording of the case: `lost-update`, `catalog-invariant:S1`. A
 * mismatch without a code is named by its kind.
 */
export function getAnomalyName({
  mismatch,
  code,
  facts,
}: AnyMismatch & { readonly mismatch: string }): string {
  if (!isCode(code)) return mismatch
  return facts?.variant === undefined ? code : `${code}:${facts.variant}`
}

/** The code and facts of a mismatch. If it has no code, those that reports and triage need are recovered from its summary. */
export function decodeMismatch(mismatch: AnyMismatch): DecodedMismatch {
  const { code, facts = {} } = mismatch
  if (isCode(code)) return { code, facts }
  const [, snapshot, summary = mismatch.summary] = DIVERGENCE.exec(mismatch.summary) ?? []
  const found = decodeSummary({ ...mismatch, summary })
  const divergence = snapshot && { divergence: { snapshot: Number(snapshot), summary } }
  return { code: found?.code, facts: { ...found?.facts, ...divergence } }
}

const CODES: ReadonlySet<unknown> = new Set(MISMATCH_CODES)

function isCode(code: unknown): code is MismatchCode {
  return CODES.has(code)
}

const DIVERGENCE = /^at snapshot (\d+).*? it parts from its serial replay: (.*)$/s

/** Summaries of releases without codes, by kind of mismatch. Each named group is a fact. The first match wins. */
const SUMMARIES: readonly (readonly [kind: string, code: MismatchCode, pattern: RegExp])[] = [
  ['outcome', 'truncated-by-cancel', /^a cancelled query ends as if /],
  ['error-class', 'sqlstate-unsupported', new RegExp(`^${STORED['sqlstate-unsupported']}`)],
  ['error-class', 'sqlstate-shared', new RegExp(`^${STORED['sqlstate-shared']}`)],
  ['error-class', 'sqlstate-internal', /^SQLSTATE /],
  ['error-class', 'race-sqlstate', /has SQLSTATE (?<actual>\w+)/],
  ['error-class', 'race-sqlstate', /SQLSTATE /],
  ['error-class', 'unexpected-internal-error', /^(?<expected>\S+) became an internal error/],
  ['error-class', 'wrong-error-class', /^(?<expected>\S+) became \S+(?: or \S+)*$/],
  ['column-names', 'wrong-column-name', /^column /],
  ['type', 'lost-precision', /lost its precision$/],
  [
    'row-count',
    'wrong-row-count',
    /^the reference has (?<expected>\S+) rows?, the subject (?<actual>\S+)$/,
  ],
  [
    'status',
    'wrong-status',
    /^the transaction is (?<actual>\w+)(?:, where it should be (?<expected>\w+))?$/,
  ],
  ['lost-commit', 'lost-update', /^one of two transactions is overwritten /],
  ['crash', 'connect-failed', /^no session /],
  ['crash', 'outage-exit', new RegExp(`^${STORED['outage-exit']}`)],
  ['crash', 'outage-disconnect', new RegExp(`^${STORED['outage-disconnect']}`)],
  [
    'crash',
    'outage-invalidated',
    /^an internal error invalidates the database under concurrent clients/,
  ],
  ['hang', 'outage-freeze', new RegExp(`^${STORED['outage-freeze']}`)],
]

function decodeSummary(mismatch: AnyMismatch): Anomaly | undefined {
  const { mismatch: kind, summary } = mismatch
  if (kind === 'value') return decodeValue(mismatch)
  if (kind === 'protocol') return decodeProtocol(mismatch)
  if (kind === 'state' || kind === 'nodes') return decodeState(mismatch)
  for (const [ofKind, code, pattern] of SUMMARIES) {
    const match = ofKind === (kind ?? ofKind) && pattern.exec(summary)
    if (match) return { code, facts: { ...match.groups } }
  }
  return undefined
}

function decodeValue({ summary, reference = '', subject = '' }: AnyMismatch): Anomaly | undefined {
  if (subject.startsWith('no result set')) return { code: 'missing-result-set' }
  const [, twoWays, expected, actual] =
    /^(sent in two ways, )?\((.*)\) became \((.*)\)$/s.exec(summary) ?? []
  if (expected === undefined || actual === undefined) return undefined
  const modes = [reference, subject].map((side) => /^(.+?), step \d/.exec(side)?.[1] ?? 'simple')
  const rows = { expectedRow: expected.split(' | '), actualRow: actual.split(' | ') }
  return { code: 'wrong-value', facts: { ...rows, ...(twoWays && { modes }) } }
}

function decodeProtocol({ summary, subject = '' }: AnyMismatch): Anomaly | undefined {
  if (subject === 'text' || subject === 'binary') {
    const isUnrequested = summary === STORED['unrequested-binary']
    return {
      code: isUnrequested ? 'unrequested-binary' : 'misdescribed-format',
      facts: { actual: subject },
    }
  }
  if (!subject.includes('bytes ')) return undefined
  const detail = summary.replace(/^the endpoint broke the protocol: /, '')
  const [, name] = /; (\w+) is not answered$/.exec(subject) ?? []
  return { code: 'protocol-violation', facts: { detail, name } }
}

function decodeState({ mismatch, summary }: AnyMismatch): Anomaly | undefined {
  const [, variant, name, ...nodes] =
    /^([a-z ]+):(.*) differs between (\S+) and (\S+)$/s.exec(summary) ?? []
  if (variant === undefined) return undefined
  return {
    code: mismatch === 'nodes' ? 'nodes-diverge' : 'wrong-final-state',
    facts: { variant, name, nodes },
  }
}
