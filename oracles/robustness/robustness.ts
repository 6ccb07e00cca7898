import {
  defineOracle,
  describeInvalidMessage,
  describeProtocolResponse,
  distinctIgnored,
  type Evidence,
  type Gap,
  type InvalidTest,
  type InvalidTestResult,
  type Mismatch,
  ROBUSTNESS_ORACLE,
  statementAt,
  statementsOf,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'

export const robustness = defineOracle({
  name: ROBUSTNESS_ORACLE,
  summary:
    'The subject answers an invalid message with an error or closes that connection, and its other sessions keep working.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ plan }) =>
    statementsOf(plan).some(({ protocolTest }) => protocolTest?.kind === 'invalid'),
  judge: (evidence) => judgeInvalidMessages(evidence),
})

const NOT_SENT = 'the subject is not reached through the PostgreSQL protocol'
const UNSUPPORTED = 'the server does not handle the valid form of the request either'

function judgeInvalidMessages({ plan, subject }: Evidence): Verdict {
  const mismatches: Mismatch[] = []
  const ignored: Gap[] = []
  let judgedCount = 0
  for (const { stepIndex, protocolTest: result } of subject.records) {
    const test = statementAt(plan, stepIndex)?.protocolTest
    if (test?.kind !== 'invalid') continue
    const anomaly = result?.kind === 'invalid' && findAnomaly(test, result)
    if (anomaly) mismatches.push(buildMismatch(anomaly, test, { stepIndex, hex: result.hex }))
    if (anomaly || (result?.kind === 'invalid' && result.handling === 'rejected')) judgedCount += 1
    else {
      const skipped = result?.kind === 'skipped' ? result.because : NOT_SENT
      const because = result?.kind === 'invalid' ? UNSUPPORTED : skipped
      const what = 'the response to an invalid message'
      ignored.push({ reason: 'unsupported', extent: 'statement', what, because, stepIndex })
    }
  }
  if (judgedCount > 0) return verdictOf(mismatches, distinctIgnored(ignored))
  const because = ignored[0]?.because ?? 'the case ended before its first invalid message'
  return { kind: 'inconclusive', because, ignored: [] }
}

type Anomaly = Pick<Mismatch, 'mismatch' | 'code' | 'summary' | 'subject'>

/** Returns the most severe anomaly. */
function findAnomaly(
  test: InvalidTest,
  { handling, response, others }: InvalidTestResult,
): Anomaly | undefined {
  const what = describeInvalidMessage(test)
  const { openFailure, newFailure, isDown } = others
  const subject = [
    describeProtocolResponse(response),
    ...(openFailure === undefined ? [] : [`open session: ${openFailure}`]),
    ...(newFailure === undefined ? [] : [`new session: ${newFailure}`]),
  ].join('\n')
  if (isDown && openFailure !== undefined) {
    const summary = `server crash after an invalid message: ${what}`
    return { mismatch: 'crash', code: 'invalid-message-crashes-server', summary, subject }
  }
  if (openFailure !== undefined || newFailure !== undefined) {
    const who = openFailure === undefined ? 'new sessions' : 'other sessions'
    const summary = `${who} broken by an invalid message: ${what}`
    return { mismatch: 'crash', code: 'invalid-message-breaks-sessions', summary, subject }
  }
  if (handling === 'unanswered') {
    const how = response.end === 'unreadable' ? 'no readable response' : 'no response'
    const summary = `${how} to an invalid message: ${what}`
    return { mismatch: 'hang', code: 'invalid-message-unanswered', summary, subject }
  }
  if (handling !== 'accepted') return undefined
  const summary = `invalid message accepted as valid: ${what}`
  return { mismatch: 'protocol', code: 'invalid-message-accepted', summary, subject }
}

function buildMismatch(
  anomaly: Anomaly,
  { name }: InvalidTest,
  { stepIndex, hex }: { readonly stepIndex: number; readonly hex: string },
): Mismatch {
  return {
    kind: 'mismatch',
    ...anomaly,
    facts: { variant: name, operations: [name], postgresRule: 'message-flow' },
    stepIndex,
    reference: 'an error or a closed connection, while other sessions keep working',
    subject: `${anomaly.subject}\nsent after the login: ${hex}`,
    ignored: [],
  }
}
