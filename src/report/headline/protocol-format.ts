import { FAULTS } from '../../core/symptom.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { statementKind } from '../../sql/statement-kind.js'
import { expandMessageTypeBytes } from '../message-names.js'
import type { TypedFinding } from './headline-input.js'
import { nameTypes } from './scope.js'
import {
  describeStatement,
  getMismatchSql,
  getMismatchStep,
  type Sentences,
} from './statement-format.js'

/** Describes a wrong message, command tag, transaction status or kind of response. */
export function describeProtocol(finding: TypedFinding): Sentences {
  const { code, facts } = finding.mismatch
  const { expected, actual } = facts
  const say = (text: string) =>
    describeStatement(finding, (name, after) => `${name} ${text}${after}`)
  switch (code) {
    case 'protocol-violation':
      return describeViolation(finding)
    case 'unrequested-binary':
      return nameValues(finding).map((values) => `${values} arrive in binary instead of text`)
    case 'misdescribed-format':
      return nameValues(finding).map(
        (values) =>
          actual && expected && `${values} are described as ${expected}, but sent as ${actual}`,
      )
    case 'wrong-tag':
      return actual === undefined || !expected ? [] : describeTag(finding, expected, actual)
    case 'wrong-status': {
      const hasFailed = getMismatchStep(finding)?.actual[0]?.kind === 'error'
      const status = `the transaction status is ${actual}${expected ? ` instead of ${expected}` : ''}`
      if (!actual) return []
      return hasFailed
        ? [`${status} after an error`]
        : [...describeStatement(finding, (name) => `${status} after ${name}`), status]
    }
    case 'missing-result-set':
      return significantTokens(getMismatchSql(finding)).map(wordOf).includes('RETURNING')
        ? ['RETURNING sends no rows']
        : say('sends no result set')
    case 'unexpected-result-set':
      return say('sends an unexpected result set')
    case 'missing-results':
      return ['some statements of a batch get no response']
    default:
      return []
  }
}

/** A format may be wrong for one type only. */
function nameValues({ sighting }: TypedFinding): readonly string[] {
  // Before triage, nothing shows that all results are affected.
  if (!sighting) return ['some values']
  const types = sighting.types.length === 1 ? nameTypes(sighting.types) : []
  return [...types.map((type) => `${type} values`), 'results']
}

function describeTag(finding: TypedFinding, expected: string, actual: string): Sentences {
  if (expected.startsWith('ROLLBACK') && statementKind(getMismatchSql(finding)) === 'COMMIT')
    return ['COMMIT reports success for a transaction that has failed']
  const tag = actual ? `the command tag ${actual}` : 'an empty command tag'
  return describeStatement(finding, (name) => `${name} gets ${tag} instead of ${expected}`)
}

function describeViolation(finding: TypedFinding): Sentences {
  const { name: unanswered, detail = '', violation = {} } = finding.mismatch.facts
  const { code, messageType } = violation
  if (finding.sighting?.fault === FAULTS.continuesAfterError)
    return ['the server keeps answering after an error, so drivers lose sync']
  if (statementKind(getMismatchSql(finding)) === 'COPY' && messageType === 'Z')
    return [`COPY FROM STDIN in the ${readCopyFormat(finding)} format ends before any row is sent`]
  if (code === 'copy-not-started') return ['COPY TO STDOUT sends no data']
  if (code === 'unknown-message' || (code === 'wrong-length' && messageType))
    return describeStatement(finding, (name) => `the response to ${name} is malformed`)
  const text = expandMessageTypeBytes(violation.text ?? detail).replace(/^the message /, '')
  if (code === 'endless-paging')
    return ['a portal is still suspended after its last row, so paging never ends']
  if (code === 'row-limit-exceeded') return ['Execute sends more rows than its limit']
  if (code !== 'unexpected-message')
    return [
      text,
      code === 'wrong-length' && 'a message has the wrong length',
      ...describeStatement(finding, (name) => `the response to ${name} violates the protocol`),
    ]
  // A ParameterDescription answers no later request, so it is a surplus message.
  if (unanswered && messageType !== 't') return [`the server does not answer ${unanswered}`]
  const before = finding.steps[(finding.mismatch.stepIndex ?? 0) - 1]
  if (messageType === 'Z' && before?.delivery?.includes('fetch='))
    return ['an extra ReadyForQuery follows a query with a row limit']
  // ParseComplete and BindComplete begin the response to the next statement.
  const isNext = messageType === '1' || messageType === '2'
  if (isNext && getMismatchStep(finding)?.delivery?.startsWith('pipeline'))
    return ['a statement in a pipeline gets no response to its Execute']
  const message = /^[A-Z]\w+/.exec(text)?.[0] ?? 'message'
  return describeStatement(
    finding,
    (name) => `the server sends an unexpected ${message} for ${name}`,
  )
}

/** A server may support only some of the formats. */
function readCopyFormat(finding: TypedFinding): string {
  return (
    /\bSTDIN\b.{0,1000}\b(CSV|BINARY)\b/is.exec(getMismatchSql(finding))?.[1]?.toLowerCase() ??
    'text'
  )
}
