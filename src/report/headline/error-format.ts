import { LIVENESS_CHECK } from '../../core/liveness-check.js'
import { FAULTS } from '../../core/symptom.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { findPartialRows } from './behavior.js'
import { findErrorRow } from './error-row.js'
import { isRejectedStep, type TypedFinding } from './headline-input.js'
import { listAffectedTypes, nameTypes } from './scope.js'
import {
  addArticle,
  describeStatement,
  getMismatchSql,
  getMismatchStep,
  isAftermath,
  nameStatement,
  type Sentences,
} from './statement-format.js'

export function describeCrashOrHang(finding: TypedFinding): Sentences {
  const { mismatch: kind, code, expected, actual } = finding.mismatch
  const isCancelled = expected.kind === 'error' && expected.errorClass === 'interrupt'
  if (code === 'truncated-by-cancel') return ['a cancelled query returns partial rows as success']
  if (isCancelled && (kind === 'hang' || (kind === 'outcome' && actual.kind !== 'error')))
    return ['a cancel request does not stop a statement']
  if (kind === 'hang' && [undefined, 'no-response', 'endless-response'].includes(code))
    return describeHang(finding)
  if (code === 'connect-failed') return ['the server accepts no new session']
  // The database may have crashed while the connection stays open.
  if (code === 'database-invalidated')
    return describeStatement(finding, (name, after) => `${name} invalidates the database${after}`)
  const isLost = [undefined, 'connection-closed', 'process-died'].includes(code)
  return kind === 'crash' && isLost ? describeLostConnection(finding) : []
}

function describeLostConnection(finding: TypedFinding): Sentences {
  const { mismatch, steps, hasDied, sighting, observed, reduced } = finding
  // The client closes the connection itself if it cannot follow the responses.
  if (!hasDied && mismatch.actual.kind === 'unknown' && isBrokenProtocol(mismatch.actual.message))
    return describeStatement(finding, (name) => `the response to ${name} violates the protocol`)
  const isCrash =
    hasDied || (mismatch.actual.kind === 'unknown' && mismatch.actual.reason === 'crash')
  const lost = isCrash ? 'the server crashes' : 'the server closes the connection'
  if (finding.request) return describeStatement(finding, (name) => `${lost} at ${name}`)
  if (mismatch.facts.inFlight)
    return [`${lost} with ${mismatch.facts.inFlight.length} statements in flight`]
  if (steps.length === 1 && steps[0]?.text === LIVENESS_CHECK)
    return ['a server is down after the last case']
  const before = steps[(mismatch.stepIndex ?? 0) - 1]
  const earlier = before ? nameStatement(before) : []
  // A process may exit shortly after the statement that crashed it.
  if (isAftermath(getMismatchStep(finding), finding))
    return earlier.map((name) => `${lost} after ${name}`)
  if (hasDied && before?.actual[0]?.kind === 'error' && !isRejectedStep(before))
    return earlier.map((name) => `${lost} soon after it fails on ${name}`)
  if (mismatch.expected.kind === 'error')
    return [
      ...describeStatement(finding, (name) => `${lost} instead of rejecting ${name}`),
      `${lost} instead of sending an error`,
    ]
  const types = listAffectedTypes(finding)
  const isOfValue = sighting !== undefined && isSingleValueSelect(sighting)
  const what = sighting?.skeleton === 'SELECT ?' ? 'parameters' : 'values'
  const byType = isOfValue ? nameTypes(types).map((all) => `${lost} on ${what} of type ${all}`) : []
  // Without a rerun, the statement before may have crashed the process.
  const isOpen = hasDied && observed !== undefined && !reduced
  const [sql, general] = nameStatement(
    getMismatchStep(finding) ?? { text: getMismatchSql(finding) },
  )
  return [
    ...(types.length > 1 || what === 'parameters' ? byType : []),
    ...(isOpen ? [sql, general] : []).flatMap((name) =>
      earlier.map((last) => `${lost} at ${name} after ${last}`),
    ),
    ...describeStatement(finding, (name, after) =>
      name === sql || !isOfValue
        ? `${lost} at ${name}${after}`
        : `${lost} on a value of type ${types[0]}`,
    ),
    lost,
  ]
}

function isBrokenProtocol(message: string): boolean {
  return message.includes('broke the protocol')
}

function describeHang(finding: TypedFinding): Sentences {
  const { expected, actual } = finding.mismatch
  if (finding.sighting?.fault === FAULTS.missingReadyForQuery)
    return expected.kind === 'error'
      ? ['no ReadyForQuery follows an error, so the client hangs']
      : describeStatement(
          finding,
          (name) => `no ReadyForQuery follows ${name}, so the client hangs`,
        )
  if (expected.kind === 'error' && /messages=\w*H/.test(getMismatchStep(finding)?.delivery ?? ''))
    return ['an error is not sent after a Flush, so the client hangs']
  // The response may only lack a message, which other clients do not wait for.
  if (/messages=\w*H\w/.test(getMismatchStep(finding)?.delivery ?? ''))
    return describeStatement(finding, (name) => `a client that waits after Flush hangs at ${name}`)
  const isUnfinished = actual.kind === 'unknown' && actual.isUnfinished
  const verb = isUnfinished ? 'never finishes its response to' : 'does not answer'
  const what = (name: string) =>
    expected.kind === 'error' ? `hangs instead of rejecting ${name}` : `${verb} ${name}`
  return describeStatement(finding, (name, after) => `the server ${what(name)}${after}`)
}

export function describeError(finding: TypedFinding): Sentences {
  const { code, facts, actual } = finding.mismatch
  const say = (text: string) =>
    describeStatement(finding, (name, after) => `${name} ${text}${after}`)
  if (findErrorRow(finding) !== undefined) return say('fails, and returns the error as a row')
  const sqlstate = actual.kind === 'error' && actual.sqlstate
  switch (code) {
    case 'unexpected-error':
      return facts.detail === undefined ? [] : describeFailure(finding, facts.detail)
    case 'missing-error':
      return facts.actual ? ['errors arrive as result rows'] : describeSuccess(finding)
    case 'wrong-error-class':
    case 'unexpected-internal-error': {
      // The message names the right class, so only the SQLSTATE is wrong.
      if (sqlstate && actual.errorClass === facts.expected)
        return [`${addArticle(`${facts.expected} error`)} has the wrong SQLSTATE, ${sqlstate}`]
      const other = code === 'wrong-error-class' ? facts.actual : 'internal'
      const classes = [other, facts.expected].map((name) => name && addArticle(`${name} error`))
      return [
        ...(classes.every(Boolean) ? say(`gives ${classes.join(' instead of ')}`) : []),
        ...say('fails with the wrong error'),
      ]
    }
    case 'sqlstate-internal':
      return [
        sqlstate && `an ordinary error has SQLSTATE ${sqlstate}, which means an internal error`,
      ]
    case 'sqlstate-unsupported':
      return ['an ordinary error has SQLSTATE 0A000, which means an unsupported feature']
    default:
      return []
  }
}

function describeFailure(finding: TypedFinding, message: string): Sentences {
  const [, label, text] = /^([A-Z][\w ]* Error): (.*)$/s.exec(message) ?? []
  const say = (ending: string) =>
    describeStatement(finding, (name, after) => `${name} fails${after}${ending}`)
  return [
    ...(message ? say(`: ${message}`) : []),
    ...(label ? [...say(`: ${text}`), ...say(` with ${addArticle(label)}`)] : []),
    ...say(', although it is valid'),
  ]
}

function describeSuccess(finding: TypedFinding): Sentences {
  const label = /^[A-Z][\w ]* Error(?=: )/.exec(finding.mismatch.facts.detail ?? '')?.[0]
  const answer = getMismatchStep(finding)?.actual.at(-1)
  const rows = answer?.kind === 'other' && findPartialRows(answer.text)
  const error = label ? addArticle(label) : 'an error'
  return describeStatement(finding, (name, after) =>
    rows
      ? `${name} returns ${rows}${after} instead of ${error}`
      : `${name} succeeds${after} instead of failing`,
  )
}
