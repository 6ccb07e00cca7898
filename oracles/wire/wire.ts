import {
  agree,
  defineOracle,
  describeOutcome,
  distinctIgnored,
  type Evidence,
  type Ignored,
  type Mismatch,
  type Profile,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { CODES, type FirstDifference } from './first-difference.js'
import { type DeliveredStatement, type DeliveryGroup, groupEquivalentStatements } from './groups.js'
import { compareSent, isRefused } from './same-answer.js'
import { explainAllowedDifference } from './same-state.js'
import { judgeValidTests } from './valid-tests.js'

export const wire = defineOracle({
  name: 'wire',
  summary:
    'The subject follows the protocol, and returns the same columns, types, rows, counts, tags, errors and status in every protocol mode.',
  judgesSubjectAlone: true,
  // It notices a lost row only if the statement was sent in two protocol modes.
  mayMissCanary: true,
  judge: (evidence, profile) => judgeWire(evidence, profile),
})

/** Protocol violations come first, because responses after one are unreliable. */
function judgeWire(evidence: Evidence, profile: Profile): Verdict {
  const violation = findProtocolViolation(evidence) ?? findErrorWithoutSqlstate(evidence)
  if (violation) return violation
  const { mismatches, ignored } = judgeValidTests(evidence)
  for (const group of groupEquivalentStatements(evidence)) {
    for (const other of group.others) {
      const left = explainSkippedPair(group, other, profile)
      const verdict = left ? agree([left]) : judgePair(evidence, group, other)
      ignored.push(...verdict.ignored)
      if (verdict.kind === 'mismatch') mismatches.push(verdict)
    }
  }
  const inOrder = mismatches.sort((a, b) => (a.stepIndex ?? 0) - (b.stepIndex ?? 0))
  return verdictOf(inOrder, distinctIgnored(ignored))
}

/** Explains why the results of two protocol modes are not compared. Returns undefined if they are. */
function explainSkippedPair(
  { first, others }: DeliveryGroup,
  other: DeliveredStatement,
  { reads }: Profile,
): Ignored | undefined {
  if (reads === 'local' && first.node !== other.node) {
    const because = 'reads are local, so another node may lag'
    return { what: 'results from another node', because }
  }
  const refused = [first, other].filter(isRefused)
  const [one] = refused
  if (!one || refused.length === 2 || hasAccepted([first, ...others], one)) return undefined
  const { delivery } = one.statement
  return { what: 'a protocol mode', because: `the server does not support ${delivery} here` }
}

/**
 * Only an earlier success counts: after DDL, a stale prepared statement may be rejected until it is
 * parsed again.
 */
function hasAccepted(all: readonly DeliveredStatement[], refused: DeliveredStatement): boolean {
  const parameters = refused.statement.params.length
  return all.some(
    (sent) =>
      sent.stepIndex < refused.stepIndex &&
      sent.record.session === refused.record.session &&
      sent.form === refused.form &&
      sent.statement.params.length === parameters &&
      !isRefused(sent),
  )
}

function findProtocolViolation({ subject }: Evidence): Mismatch | undefined {
  for (const { stepIndex, outcomes } of subject.records) {
    const violation = outcomes.find((outcome) => outcome.kind === 'violation')
    if (violation?.kind !== 'violation') continue
    const { what, hex } = violation
    const reference = 'a message that keeps to the protocol'
    return buildProtocolMismatch({
      code: 'protocol-violation',
      facts: { detail: what, postgresRule: 'message-flow' },
      stepIndex,
      summary: what,
      reference,
      subject: `${what}\nbytes ${hex}`,
    })
  }
  return undefined
}

/** An error without SQLSTATE is a violation, because clients use it to distinguish errors. */
function findErrorWithoutSqlstate({ subject }: Evidence): Mismatch | undefined {
  for (const { stepIndex, outcomes } of subject.records) {
    const failure = outcomes.find((outcome) => outcome.kind === 'error' && outcome.lacksSqlstate)
    if (failure?.kind !== 'error') continue
    const summary = 'an error has no SQLSTATE, so clients cannot classify it'
    const subject = describeOutcome(failure)
    const reference = 'an error with five characters of SQLSTATE'
    return buildProtocolMismatch({
      code: 'sqlstate-missing',
      facts: { postgresRule: 'sqlstate' },
      stepIndex,
      summary,
      reference,
      subject,
    })
  }
  return undefined
}

function buildProtocolMismatch(what: Omit<Mismatch, 'kind' | 'mismatch' | 'ignored'>): Mismatch {
  return { kind: 'mismatch', mismatch: 'protocol', ...what, ignored: [] }
}

function judgePair(
  evidence: Evidence,
  { first }: DeliveryGroup,
  other: DeliveredStatement,
): Verdict {
  const { firstDifference, ignored } = compareSent(first, other)
  if (!firstDifference) return agree(ignored)
  const because = explainAllowedDifference(evidence, [first, other])
  if (because) {
    const pair = `steps ${first.stepIndex + 1} and ${other.stepIndex + 1}`
    return agree([...ignored, { what: `${pair}, declared to be the same statement`, because }])
  }
  return buildWireMismatch(firstDifference, first, { other, ignored })
}

function buildWireMismatch(
  { mismatch: kind, summary, facts, first: one, other: another }: FirstDifference,
  first: DeliveredStatement,
  { other, ignored }: { readonly other: DeliveredStatement; readonly ignored: readonly Ignored[] },
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: kind,
    code: CODES[kind],
    facts: { ...facts, modes: [first.form, other.form] },
    stepIndex: other.stepIndex,
    summary: `sent in two ways, ${summary}`,
    reference: `${first.label}\n${one}`,
    subject: `${other.label}\n${another}`,
    ignored,
  }
}
