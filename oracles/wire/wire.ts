import {
  agree,
  buildGap,
  defineOracle,
  type Evidence,
  type Gap,
  isNotSent,
  listGaps,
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
import {
  findErrorWithoutSqlstate,
  listProtocolViolations,
  listUnreliableSteps,
} from './violations.js'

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
  const { records } = evidence.subject
  const violations = [listProtocolViolations, findErrorWithoutSqlstate].flatMap((find) =>
    records.flatMap((record) => find(record) ?? []),
  )
  const unreliable = listUnreliableSteps(evidence)
  const { mismatches, ignored } = judgeValidTests(evidence)
  for (const group of groupEquivalentStatements(evidence)) {
    for (const other of group.others) {
      if (unreliable.has(group.first.stepIndex) || unreliable.has(other.stepIndex)) continue
      const left = explainSkippedPair(group, other, profile)
      const verdict = left ? agree([left]) : judgePair(evidence, group, other)
      ignored.push(...listGaps(verdict).map((gap) => ({ ...gap, stepIndex: other.stepIndex })))
      if (verdict.kind === 'mismatch') mismatches.push(verdict)
    }
  }
  const inOrder = mismatches.sort((a, b) => (a.stepIndex ?? 0) - (b.stepIndex ?? 0))
  return verdictOf([...violations, ...inOrder], ignored)
}

/** Explains why the results of two protocol modes are not compared. Returns undefined if they are. */
function explainSkippedPair(
  { first, others }: DeliveryGroup,
  other: DeliveredStatement,
  { reads }: Profile,
): Gap | undefined {
  if (reads === 'local' && first.node !== other.node) {
    const because = 'reads are local, so another node may lag'
    return buildGap('tolerated', 'statement', 'results from another node', because)
  }
  if ([first, other].some(({ record }) => record.outcomes.some(isNotSent)))
    return buildGap('not-sent', 'statement', 'a protocol mode', 'the statement was not sent')
  const refused = [first, other].filter(isRefused)
  const [one] = refused
  if (!one || refused.length === 2 || hasAccepted([first, ...others], one)) return undefined
  const because = `the server does not support ${one.statement.delivery} here`
  return buildGap('unsupported', 'statement', 'a protocol mode', because)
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

function judgePair(
  evidence: Evidence,
  { first }: DeliveryGroup,
  other: DeliveredStatement,
): Verdict {
  const { firstDifference, ignored } = compareSent(first, other)
  if (!firstDifference) return agree(ignored)
  const because = explainAllowedDifference(evidence, [first, other])
  if (because) {
    const what = `steps ${first.stepIndex + 1} and ${other.stepIndex + 1}, declared to be the same statement`
    return agree([...ignored, buildGap('tolerated', 'statement', what, because)])
  }
  return buildWireMismatch(firstDifference, first, { other, ignored })
}

function buildWireMismatch(
  { mismatch: kind, summary, facts, first: one, other: another }: FirstDifference,
  first: DeliveredStatement,
  { other, ignored }: { readonly other: DeliveredStatement; readonly ignored: readonly Gap[] },
): Mismatch {
  const sides = facts?.sides?.map((rows, side) => `${(side === 0 ? first : other).label}\n${rows}`)
  return {
    kind: 'mismatch',
    mismatch: kind,
    code: CODES[kind],
    facts: { ...facts, ...(sides && { sides }), modes: [first.form, other.form] },
    stepIndex: other.stepIndex,
    summary: `sent in two ways, ${summary}`,
    reference: `${first.label}\n${one}`,
    subject: `${other.label}\n${another}`,
    ignored,
  }
}
