import { differential } from '../../../oracles/differential/differential.js'
import { internalErrors } from '../../../oracles/internal-errors/internal-errors.js'
import { nodeAgreement } from '../../../oracles/node-agreement/node-agreement.js'
import { state } from '../../../oracles/state/state.js'
import { wire } from '../../../oracles/wire/wire.js'
import type { Evidence } from '../../../src/core/history.js'
import type { Cell, Failure, Outcome } from '../../../src/core/outcome.js'
import type { Mismatch, Oracle } from '../../../src/core/verdict.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { computeResultsId } from '../../../src/triage/key/exact.js'
import { collectFindingFacts } from '../../../src/triage/key/finding-facts.js'
import { computeFindingId } from '../../../src/triage/key/id.js'
import { buildDifferenceKey } from '../../../src/triage/key/key.js'
import { DONE, evidenceOf, integers, stateOf } from '../oracles/evidence.js'

export interface Example {
  readonly oracle: Oracle
  readonly evidence: Evidence
  readonly mismatch: Mismatch
}

function judge(oracle: Oracle, evidence: Evidence): Example {
  const mismatch = oracle.judge(evidence, lab)
  if (mismatch.kind !== 'mismatch') throw new Error(`expected a mismatch, got ${mismatch.kind}`)
  return { oracle, evidence, mismatch }
}

function compare(expected: Outcome, actual: Outcome, oracle = differential): Example {
  return judge(
    oracle,
    evidenceOf({ answers: [{ outcomes: [expected] }] }, { answers: [{ outcomes: [actual] }] }),
  )
}

function compareStates(...counts: readonly string[]): Example {
  const all = counts.map((count, at) => stateOf(`node${at}`, { 'rows:t': count }))
  return judge(
    all.length > 2 ? nodeAgreement : state,
    evidenceOf({ answers: [], state: all.slice(0, 1) }, { answers: [], state: all.slice(1) }),
  )
}

function dates(...cells: readonly Cell[]): Outcome {
  return {
    kind: 'rows',
    columns: [{ name: 'd', type: { kind: 'duckdb', name: 'DATE' } }],
    rows: cells.map((cell) => [cell]),
  }
}

const ERROR: Failure = { kind: 'error', errorClass: 'catalog', message: 'Catalog Error: no t' }
const INTERNAL: Failure = {
  kind: 'error',
  errorClass: 'internal',
  sqlstate: 'XX000',
  message: 'INTERNAL Error: index 3',
}
const VIOLATION: Outcome = {
  kind: 'violation',
  what: "a message of type 'Z' has no place here",
  facts: {
    code: 'unexpected-message',
    messageType: 'Z',
    text: "a message of type 'Z' is not allowed here",
  },
  hex: '5a',
}
const BINARY: Outcome = {
  kind: 'rows',
  columns: [
    { name: 'i', type: { kind: 'pg', oid: 23, modifier: -1, format: 'binary', isUnasked: true } },
  ],
  rows: [['\0\0\0\x01']],
}

export const EXAMPLES = {
  value: compare(integers('1'), integers('2')),
  'values with one symptom': compare(dates('0044-03-15 BC', '2024-01-01'), dates(null, null)),
  'values with two symptoms': compare(
    dates('0044-03-15 BC', '2024-01-01'),
    dates(null, '2024-01-02'),
  ),
  'row count': compare(integers('1'), integers()),
  tag: compare(
    { kind: 'done', affected: 1, tag: 'INSERT' },
    { kind: 'done', affected: 1, tag: 'UPDATE' },
  ),
  error: compare(DONE, ERROR),
  'internal SQLSTATE': compare(ERROR, { ...ERROR, sqlstate: 'XX000' }),
  'internal class': compare(ERROR, { ...INTERNAL, message: 'no' }),
  'missing SQLSTATE': compare(ERROR, { ...ERROR, lacksSqlstate: true }),
  'missing SQLSTATE without a reference': compare(ERROR, { ...ERROR, lacksSqlstate: true }, wire),
  violation: compare(DONE, VIOLATION),
  'violation without a reference': compare(DONE, VIOLATION, wire),
  binary: compare(integers('1'), BINARY),
  'failed login': compare(DONE, {
    kind: 'unknown',
    reason: 'connection-lost',
    detail: 'full',
    isOpened: false,
  }),
  'internal error': compare(DONE, INTERNAL, internalErrors),
  'final state': compareStates('2 rows', '1 rows'),
  nodes: compareStates('2 rows', '2 rows', '1 rows'),
} satisfies Record<string, Example>

/** Everything by which stored findings and known differences recognize a mismatch. */
export function identify({ oracle, evidence, mismatch }: Example): string {
  const { shows, fault, change } = buildDifferenceKey(oracle.name, mismatch, {
    evidence,
    types: lab.types,
  })
  const id = computeFindingId(collectFindingFacts(oracle, mismatch, { evidence }))
  return [id, computeResultsId(evidence, mismatch), shows, fault, change].join(' | ')
}
