import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { DIAGNOSES } from '../../../src/core/diagnosis.js'
import { getAnomalyName, MISMATCH_CODES } from '../../../src/core/mismatch-code.js'
import { FAULTS } from '../../../src/core/symptom.js'
import { SYMPTOMS } from '../../../src/core/symptom-text.js'
import { MISMATCH_KINDS } from '../../../src/core/verdict.js'
import { mismatchSchema } from '../../../src/report/event-schemas/common.js'
import { buildTitle } from '../../../src/report/headline/headline.js'
import { listCurrentSpellings } from '../../../src/stored/known.js'
import { migrateMismatch } from '../../../src/stored/log-mismatches.js'
import {
  formatStoredSentence,
  formatStoredSummary,
} from '../../../src/triage/key/stored-sentences.js'
import { EXAMPLES, identify } from './released-examples.js'

/** Computed by release 286617f5, which had no codes. Users have stored such strings, so never update them. */
const RELEASED: Readonly<Record<string, string>> = {
  value: 'GE-d787a9db | 7c050df2d768 | INTEGER: another number |  | other values',
  'values with one symptom':
    'GE-fe5d9954 | 958e2572f171 | DATE: a value became NULL |  | other values',
  'values with two symptoms':
    'GE-fe5d9954 | e0c0ab65c0a0 | DATE: a value became NULL |  | other values',
  'row count': 'GE-22f153d7 | 37ab63442225 | fewer rows |  | another number of rows',
  tag: 'GE-387fc1fb | 3d51e18f06d4 | INSERT became UPDATE |  | another tag',
  error:
    'GE-5eb41167 | 3e057d8fa256 | error catalog where done was right |  | an error: Catalog Error: no t',
  'internal SQLSTATE':
    'GE-08899591 | 04b37c6d7923 | error-class | SQLSTATE XX000 | another error: Catalog Error: no t',
  'internal class':
    'GE-dc23fda7 | 23a21d2d2ca2 | error internal where error catalog was right | SQLSTATE XX000 | another error: no',
  'missing SQLSTATE':
    'GE-ada8c625 | 0ed9f1e9ff7e | an error of the endpoint has no SQLSTATE, by which clients tell errors apart |  | another error: Catalog Error: no t',
  'missing SQLSTATE without a reference':
    'GE-f0c0eee7 | 0ed9f1e9ff7e | an error of the endpoint has no SQLSTATE, by which clients tell errors apart |  | another error: Catalog Error: no t',
  violation:
    "GE-f0d20c0e | 50b662884980 | a message of type 'Z' has no place here |  | another protocol",
  'violation without a reference':
    "GE-18050aaa | 50b662884980 | a message of type 'Z' has no place here |  | another protocol",
  binary:
    'GE-4a7c698e | c76c946b144f | results come in binary where the client has asked for text | binary | another protocol',
  'failed login':
    'GE-fb73ab44 | 812549b1ddfc | unknown connection-lost where done was right |  | a crash',
  'internal error':
    'GE-01229975 | b6d8686a9877 | an internal error, index n |  | an error: INTERNAL Error: index 3',
  'final state': 'GE-9b2c9291 | 07d1ff303995 | rows |  | ',
  nodes: 'GE-039b512a | eb1e2a035771 | rows |  | ',
}

/** The summaries in event logs of that release, if they have been reworded since. */
const RELEASED_SUMMARIES: Readonly<Record<string, string>> = {
  value: '(1) became (2)',
  'values with one symptom': '(2024-01-01) became (NULL)',
  'values with two symptoms': '(0044-03-15 BC) became (NULL)',
  violation: "the endpoint broke the protocol: a message of type 'Z' has no place here",
  'violation without a reference': "a message of type 'Z' has no place here",
  error: 'the subject refuses what the reference answers',
  'internal SQLSTATE':
    'SQLSTATE XX000, by which clients tell errors apart, says that this is an internal error',
  'missing SQLSTATE':
    'an error of the endpoint has no SQLSTATE, by which clients tell errors apart',
  'missing SQLSTATE without a reference':
    'an error of the endpoint has no SQLSTATE, by which clients tell errors apart',
  binary: 'results come in binary where the client has asked for text',
}

/** The last part is a `change`, whose spelling is migrated when a known difference is read. */
function readReleased(name: string): string {
  const parts = RELEASED[name]?.split(' | ') ?? []
  const stored = { kinds: 'any', skeleton: 'any', change: parts.pop() } as const
  return [...parts, (listCurrentSpellings(stored).at(-1) ?? stored).change].join(' | ')
}

describe.each(Object.entries(EXAMPLES))('%s', (name, example) => {
  const released = {
    ...example.mismatch,
    summary: RELEASED_SUMMARIES[name] ?? example.mismatch.summary,
  }
  const { code, facts, ...uncoded } = released

  test('keeps its released ids, however its summary is worded', () => {
    const mismatch = { ...example.mismatch, summary: 'SQLSTATE reworded' }
    expect(identify(example)).toBe(readReleased(name))
    expect(identify({ ...example, mismatch })).toBe(readReleased(name))
  })

  test('has the same ids and headline without a code, once its log is migrated', () => {
    expect(code).toBeDefined()
    const migrated = migrateMismatch(uncoded)
    expect(identify({ ...example, mismatch: migrated })).toBe(readReleased(name))
    expect(buildTitle({ mismatch: mismatchSchema.parse(migrated) })).toBe(
      buildTitle({ mismatch: released }),
    )
  })
})

test('an anomaly has no names or values, and falls back to the kind of mismatch', () => {
  const { mismatch } = EXAMPLES['final state']
  expect(getAnomalyName(EXAMPLES.value.mismatch)).toBe('wrong-value')
  expect(getAnomalyName(mismatch)).toBe('wrong-final-state:rows')
  expect(getAnomalyName({ ...mismatch, code: undefined })).toBe('state')
  expect(getAnomalyName({ ...mismatch, code: 'constructor' })).toBe('state')
})

test('a custom oracle may have its own properties named code and facts', () => {
  const logged = mismatchSchema.parse({ ...EXAMPLES.value.mismatch, code: 42, facts: ['mine'] })
  expect(getAnomalyName(logged)).toBe('value')
})

test('any summary without a known code can be decoded, and identifies its mismatch', async () => {
  const part = fc.oneof(
    fc.string(),
    fc.constantFrom(...Object.values(EXAMPLES).map(({ mismatch }) => mismatch.summary)),
  )
  const text = fc.array(part, { maxLength: 3 }).map((parts) => parts.join(''))
  const any = fc.record({
    mismatch: fc.constantFrom(...MISMATCH_KINDS),
    summary: text,
    reference: text,
    subject: text,
    code: fc.constantFrom(undefined, 'newer'),
  })
  await fc.assert(
    fc.property(any, (mismatch) => {
      expect([mismatch.code, ...MISMATCH_CODES]).toContain(migrateMismatch(mismatch).code)
      expect(formatStoredSummary(mismatch)).toBe(mismatch.summary)
    }),
  )
})

test('the stored strings do not change', () => {
  const facts = {
    variant: 'VARIANT',
    name: 'NAME',
    detail: 'DETAIL',
    expected: 'EXPECTED',
    actual: 'ACTUAL',
    counts: ['1', '2', '3', '4'],
    nodes: ['A', 'B'],
  }
  const sentences = MISMATCH_CODES.map((code) => [code, formatStoredSentence({ code, facts })])
  const all = [
    ...sentences,
    ...[FAULTS, SYMPTOMS, DIAGNOSES].flatMap((table) => Object.entries(table)),
  ]
  expect(
    all.flatMap(([code, text]) => (text ? `${code}: ${text}` : [])).join('\n'),
  ).toMatchInlineSnapshot(`
    "sqlstate-unsupported: SQLSTATE 0A000 says that a feature is not supported, and the text of the error does not
    sqlstate-shared: one SQLSTATE stands for errors of different classes
    sqlstate-missing: an error of the endpoint has no SQLSTATE, by which clients tell errors apart
    protocol-violation: the endpoint broke the protocol: DETAIL
    unrequested-binary: results come in binary where the client has asked for text
    misdescribed-format: results are described as EXPECTED and come as ACTUAL
    late-responses: from here on each answer is that of the statement before: the endpoint answers late
    invalid-message-accepted: the invalid message VARIANT is accepted
    invalid-message-unanswered: the invalid message VARIANT gets no response
    invalid-message-breaks-sessions: the invalid message VARIANT breaks other sessions
    invalid-message-crashes-server: the invalid message VARIANT crashes the server
    close-unconfirmed: CloseComplete is VARIANT
    wrong-error-severity: the severity of an error is VARIANT
    backend-key-missing: BackendKeyData is missing
    gss-request-mishandled: GSSENCRequest is mishandled
    function-call-mishandled: FunctionCall is mishandled
    outage-exit: the server ends under concurrent clients
    outage-disconnect: the server closes every connection under concurrent clients
    outage-freeze: the server stops answering anybody under concurrent clients
    outage-invalidated: an internal error invalidates the database under concurrent clients: DETAIL
    internal-error: an internal error, DETAIL
    server-report: VARIANT
    wrong-final-state: VARIANT:NAME differs between A and B
    nodes-diverge: VARIANT:NAME differs between A and B
    node-unreadable: a node cannot read what the other nodes can
    node-stopped: a node stopped applying writes
    database-missing: an acknowledged database is not there
    database-unexpected: a database is there that must not be
    database-lists-diverge: nodes list different databases
    pooled-statements-race: identical concurrent statements have results that no order explains
    catalog-invariant: VARIANT does not hold: DETAIL
    catalog-table-missing: a table of the catalog is missing: seen DETAIL
    lake-model: DuckLake VARIANT (DETAIL)
    wrong-introspection: VARIANT
    filter-count: a filter keeps ACTUAL rows, and its condition is true for EXPECTED
    where-partition: the condition of a query is true for 1, false for 2 and NULL for 3 of 4 rows
    having-partition: the groups that HAVING keeps and leaves out are not all groups
    distinct-partition: the different rows of a query are not those of its parts
    aggregate-partition: an aggregate of all rows is not that of its parts
    constant-folding: a query has other rows when its constants are columns
    constraint-violated: committed rows violate a VARIANT constraint
    index-differs-from-scan: an index lookup and a scan find different rows
    pruned-differs-from-scan: a query and a full scan of its table give different results
    setting-changes-result: a query has another DETAIL under other settings (VARIANT)
    setting-causes-error: a query ends with an internal error under other settings (VARIANT)
    unwritten-state: a read shows what was never there
    invalid-write-response: DETAIL
    intermediate-read: a transaction reads what another one replaces before it commits
    non-repeatable-read: a transaction reads a value again and finds another one
    wrong-sum: transfers change the sum of all accounts
    dirty-write: transactions overwrite each other
    circular-information-flow: transactions see each other before they commit
    read-skew: a transaction sees a part of what others have committed
    long-fork: transactions see two commits in different orders
    write-skew: serializable transactions have no serial order
    reopen-failed: a database file cannot be reopened (VARIANT)
    stored-table-unreadable: a stored table cannot be read (VARIANT)
    stored-rows-changed: a stored table has different rows
    session-state-inherited: a new session has what another has set
    session-state-not-discarded: a session still has after DISCARD ALL what was set before
    session-state-lost: a session does not see its VARIANT
    session-object-exists: what a session makes for itself is there already
    resource-leak: VARIANT grow each time that sessions come and leave
    stall: NAME stalls
    no-recovery: the cluster does not recover after NAME
    no-takeover: nobody can write after NAME
    writes-not-resumed: clients cannot write any more after NAME
    writes-resume-late: writes resume late after NAME
    minority-write: a minority acknowledges writes after VARIANT
    ready-node-unavailable: a ready node does not serve after VARIANT
    ready-node-wrong: a ready node serves wrong rows (VARIANT)
    damaged-node-serves: a damaged node serves wrong rows (VARIANT)
    wrong-backup: a restored backup has wrong rows (VARIANT)
    rawBytes: raw bytes as text
    unquotedElements: elements without quotes
    finiteInfinity: infinity became a moment
    nestedText: JSON
    reorderedFields: fields in another order
    lostPrecision: no precision
    missingResultSet: no result set
    continuesAfterError: answers after an error
    missingReadyForQuery: no ReadyForQuery
    exitsAfterResponse: the connection is lost after the answer
    unexpectedResultSet: rows where done was right
    lostNullElements: NULL elements lost
    emptyAsNull: empty became NULL
    idleInTransaction: T (open) became I (idle)
    node: a node gives stale reads
    repeated: a prepared statement repeats its first answer
    overwritten: sessions overwrite each other's prepared statements
    sharedConnection: all sessions share one connection
    newConnection: each statement runs on a new connection
    onlyFirst: only the first statement of a text is executed
    onlyLast: only the last statement of a text is executed
    keyword: a keyword inside a statement is taken for its command
    inherited: a new session inherits the temporary tables of a closed one
    searchPath: the search path of one session reaches another
    olderTransaction: as in DuckDB while another client's transaction is open
    earlySnapshot: BEGIN takes the snapshot, before the first read
    commitsAtEnd: a transaction that is open when its client disconnects is committed
    executedTwice: a prepared statement is executed twice
    nullParameter: a NULL parameter is taken for an empty text
    parameterType: the declared type of a parameter is ignored
    parameterText: the text of a parameter is changed
    binaryParameter: a binary parameter is read as another value"
  `)
})
