import {
  buildGap,
  clip,
  describeProtocolResponse,
  type Evidence,
  type Gap,
  type Mismatch,
  statementAt,
  type ValidTestName,
  type ValidTestResult,
} from '../../src/building-blocks.js'

type Anomaly = Pick<Mismatch, 'code' | 'summary' | 'reference' | 'subject'> & {
  readonly variant?: string
}

/** Judges the valid protocol tests of a case: Close, the severity of an error, BackendKeyData and the rare requests. */
export function judgeValidTests({ plan, subject }: Evidence) {
  const mismatches: Mismatch[] = []
  const ignored: Gap[] = []
  for (const { stepIndex, protocolTest: result } of subject.records) {
    const test = statementAt(plan, stepIndex)?.protocolTest
    if (test?.kind !== 'valid' || !result || result.kind === 'invalid') continue
    const found = result.kind === 'skipped' ? result : CHECKS[test.name](result)
    if (!found) continue
    if ('because' in found)
      ignored.push(
        buildGap('unsupported', 'statement', `the protocol test ${test.name}`, found.because),
      )
    else {
      const { variant, ...anomaly } = found
      const facts = { variant, operations: [], postgresRule: 'message-flow' } as const
      const rest = { kind: 'mismatch', mismatch: 'protocol', ignored: [] } as const
      mismatches.push({ ...rest, ...anomaly, facts, stepIndex })
    }
  }
  return { mismatches, ignored }
}

type Check = (result: ValidTestResult) => Anomaly | Pick<Gap, 'because'> | undefined

const CHECKS: Readonly<Record<ValidTestName, Check>> = {
  'close-statement': (result) => checkClose(result, 'statement'),
  'close-portal': (result) => checkClose(result, 'portal'),
  'error-severity': checkSeverity,
  'backend-key': checkBackendKey,
  'gss-request': checkGssRequest,
  'function-call': checkFunctionCall,
  'login-settings': checkLoginSettings,
  'newer-protocol': checkNewerProtocol,
}

/** Both targets of Close give the same finding, because one missing handler is the likely cause. */
function checkClose({ response }: ValidTestResult, target: string): Anomaly | undefined {
  const count = response.types.split('3').length - 1
  if (count === 1 && /^[^E]*C3Z$/.test(response.types)) return undefined
  const isUnconfirmed = count === 0
  return {
    code: 'close-unconfirmed',
    variant: isUnconfirmed ? 'missing' : 'misplaced',
    summary: isUnconfirmed
      ? `no CloseComplete after the Close of a ${target}, so drivers that wait for it hang or lose sync`
      : `wrong response to the Close of a ${target}: expected one CloseComplete between CommandComplete and ReadyForQuery`,
    reference:
      'ParseComplete, BindComplete, RowDescription, DataRow, CommandComplete, CloseComplete, ReadyForQuery',
    subject: describeProtocolResponse(response),
  }
}

const SEVERITY_LENGTH_MAX = 20
const OTHER_SEVERITIES = /^(?:FATAL|PANIC|WARNING|NOTICE|DEBUG|INFO|LOG|error)$/

/** Field S may be translated. Field V never is, and PostgreSQL has sent it since version 9.6. */
function checkSeverity({ response, version }: ValidTestResult): ReturnType<Check> {
  if (!response.severity || response.end !== 'complete')
    return { because: 'the failing query got no readable error, or lost its connection' }
  const { localized, fixed } = response.severity
  const show = (text?: string) => (text ? clip(text, SEVERITY_LENGTH_MAX) : 'missing')
  const wrong = (variant: string, summary: string): Anomaly => ({
    code: 'wrong-error-severity',
    variant,
    summary,
    reference: 'S: ERROR, V: ERROR',
    subject: `S: ${show(localized)}, V: ${show(fixed)}`,
  })
  if (!localized)
    return wrong('missing', 'an error has no severity (field S), which the protocol requires')
  const other = fixed !== undefined && fixed !== 'ERROR' ? fixed : undefined
  const actual = other ?? (OTHER_SEVERITIES.test(localized) ? localized : undefined)
  if (actual !== undefined)
    return wrong('wrong', `wrong error severity: expected ERROR, got ${show(actual)}`)
  if (fixed !== undefined || !(Number.parseFloat(version ?? '') >= 9.6)) return undefined
  return wrong(
    'missing-nonlocalized',
    'an error has no nonlocalized severity (field V), although the server reports version 9.6 or later',
  )
}

function checkBackendKey({ hasCancelKey }: ValidTestResult): Anomaly | undefined {
  if (hasCancelKey) return undefined
  return {
    code: 'backend-key-missing',
    summary: 'no valid BackendKeyData at login, so clients cannot cancel statements',
    reference: 'BackendKeyData with a process id and a secret key of 4 bytes each',
    subject: 'no such message before the first ReadyForQuery',
  }
}

/** Only servers older than PostgreSQL 12 may answer with an error. */
function checkGssRequest({ response, version }: ValidTestResult): ReturnType<Check> {
  const { types, end } = response
  if (end === 'complete' && types !== 'E') return undefined
  if (types === 'E' && !(Number.parseFloat(version ?? '') >= 12))
    return { because: 'the server rejects GSSENCRequest, as PostgreSQL did before version 12' }
  const isDeclined = types === 'N'
  return {
    code: 'gss-request-mishandled',
    summary: isDeclined
      ? 'the login fails after a declined GSSENCRequest, which libpq sends first if it has a Kerberos ticket'
      : 'wrong response to a GSSENCRequest, which libpq sends first if it has a Kerberos ticket',
    reference: 'the byte G, or the byte N and then a normal login on the same connection',
    subject: isDeclined ? 'the byte N, then a failed login' : describeProtocolResponse(response),
  }
}

/** A server without PostgreSQL's functions may send an error, and may then close the connection. */
function checkFunctionCall({ response }: ValidTestResult): Anomaly | undefined {
  const { types, end } = response
  if (end === 'complete' ? /^[VE]Z$/.test(types) : end === 'closed' && types === 'E')
    return undefined
  return {
    code: 'function-call-mishandled',
    summary:
      'a FunctionCall gets neither its result nor a complete error, so clients that send one hang or lose sync',
    reference: 'FunctionCallResponse or ErrorResponse, then ReadyForQuery',
    subject: describeProtocolResponse(response),
  }
}

function hasAnswered({ types, end }: ValidTestResult['response']): boolean {
  return end === 'complete' && !types.includes('E')
}

/** A server may reject a setting, or report its own value. A client relies on the value that is reported. */
function checkLoginSettings({ response, zone }: ValidTestResult): ReturnType<Check> {
  if (!zone && response.types === 'E')
    return { because: 'the server rejects these settings at login' }
  if (hasAnswered(response) && !zone?.isApplied && zone?.isReported === undefined)
    return {
      because: 'the server neither uses the TimeZone of the startup message nor reports its own',
    }
  if (hasAnswered(response) && (zone?.isApplied || !zone?.isReported)) return undefined
  const isIgnored = hasAnswered(response)
  return {
    code: 'login-settings-mishandled',
    variant: isIgnored ? 'ignored' : 'failed',
    summary: isIgnored
      ? 'the login reports the TimeZone of the startup message, but the session has another one'
      : 'a client that sends settings in its startup message, as pgjdbc does, cannot run a query',
    reference: 'a session with the settings that the login reports, or an error',
    subject: isIgnored ? 'another time zone' : describeProtocolResponse(response),
  }
}

/** Every PostgreSQL since version 11 offers its own minor version instead. */
function checkNewerProtocol({ response, version }: ValidTestResult): ReturnType<Check> {
  if (hasAnswered(response)) return undefined
  if (response.types === 'E' && !(Number.parseFloat(version ?? '') >= 11))
    return { because: 'the server rejects protocol 3.2, as PostgreSQL did before version 11' }
  return {
    code: 'newer-protocol-mishandled',
    summary: 'a client that asks for protocol 3.2, as libpq 18 can, cannot log in and run a query',
    reference: 'a normal login, after NegotiateProtocolVersion if the server has only 3.0',
    subject: describeProtocolResponse(response),
  }
}
