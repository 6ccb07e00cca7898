import { printDelivery } from '../../../cases/wire-form.js'
import { findUnansweredWrite } from '../../../compare/consequences.js'
import type { Evidence } from '../../../core/history.js'
import type { RequestFailure } from '../../../core/known.js'
import { statementAt } from '../../../core/plan.js'
import type { Statement } from '../../../core/statement.js'
import type { Mismatch } from '../../../core/verdict.js'
import { isUnanswered } from '../../../execute/both-sides/unanswered.js'
import { significantTokens, wordOf } from '../../../sql/lexer.js'
import { splitStatements } from '../../../sql/split.js'
import { describeOutcomeKind } from './difference-pattern.js'
import { buildMessageTemplate } from './message-template.js'

/** The words of a form that describe its SQL. All others are those of a `@delivery` line. */
const SHAPES = ['parameters', 'batch', 'RETURNING'] as const
export type Shape = (typeof SHAPES)[number]

export function isShape(word: string): word is Shape {
  return SHAPES.some((shape) => shape === word)
}

/** Undefined unless a request lacks its response or a part of it, or has an unexpected error. A plain query has no form. */
export function findRequestFailure(
  mismatch: Mismatch,
  evidence: Evidence,
): RequestFailure | undefined {
  const sent = evidence.concurrent ? undefined : statementAt(evidence.plan, mismatch.stepIndex)
  const response = sent && describeResponse(mismatch, evidence)
  const form = response && printForm(sent)
  return form && form !== 'simple' ? { form, response } : undefined
}

function describeResponse(mismatch: Mismatch, evidence: Evidence): string | undefined {
  const { code, stepIndex = -1 } = mismatch
  const last = evidence.subject.records[stepIndex]?.outcomes.at(-1)
  if (last?.kind === 'unknown')
    return last.isSent !== false && isUnanswered(mismatch) ? describeOutcomeKind(last) : undefined
  // A lost write is more than a missing response.
  if (code === 'missing-results' || code === 'missing-result-set')
    return findUnansweredWrite(evidence, mismatch) === undefined ? code : undefined
  if (last?.kind !== 'error' || code !== 'unexpected-error') return undefined
  const message = buildMessageTemplate(last.message, { ...evidence.plan, steps: [] })
  return `${describeOutcomeKind(last)}: ${message}`
}

/** Omits what depends on the statement, such as the format of each column. */
function printForm({
  sql,
  delivery,
  wire = {},
  params,
  copyData,
  protocolTest,
}: Statement): string | undefined {
  const { formats, bound, declared: _, fetchRows, ...options } = wire
  if (copyData || protocolTest) return undefined
  if (wire.cancelAfterMs !== undefined || wire.idleMs !== undefined) return undefined
  const general: Statement['wire'] = {
    ...options,
    ...(formats?.includes('1') && { results: 'binary' }),
    ...(bound?.includes('1') && { parameters: 'binary' }),
    ...(fetchRows && { fetchRows: 1 }),
  }
  const has: Record<Shape, boolean> = {
    parameters: params.length > 0,
    batch: delivery === 'simple' && splitStatements(sql).length > 1,
    RETURNING: significantTokens(sql).some((token) => wordOf(token) === 'RETURNING'),
  }
  return [
    printDelivery({ delivery, wire: general }) ?? 'simple',
    ...SHAPES.filter((one) => has[one]),
  ].join(' ')
}

/** Whether a request has everything that another one needs to fail, and has failed in the same way. */
export function hasRequestFailure(
  actual: RequestFailure | undefined,
  needed: RequestFailure,
): boolean {
  if (actual?.response !== needed.response) return false
  const [mode, ...options] = actual.form.split(' ')
  const [neededMode, ...neededOptions] = needed.form.split(' ')
  const hasOption = (option: string): boolean =>
    options.some((own) =>
      option.startsWith('messages=') ? isSubsequence(option, own) : own === option,
    )
  const isExtended = mode === 'prepared' || mode === 'pipeline'
  const hasMode = [mode, 'simple', isExtended && 'extended'].includes(neededMode)
  return hasMode && neededOptions.every(hasOption)
}

function isSubsequence(part: string, whole: string): boolean {
  let at = 0
  for (const char of whole) if (char === part[at]) at += 1
  return at === part.length
}

/** Lists the forms with one thing less. */
export function listSimplerForms(form: string): readonly string[] {
  const [mode = '', ...options] = form.split(' ')
  const others = [
    ...options.map((_, at) => [mode, ...options.toSpliced(at, 1)].join(' ')),
    form.replace(/^(?:prepared|pipeline)/, 'extended'),
    ...[/(?<=messages=\w*)H/, /(?<=messages=\w*)S/, /(?<=messages=\w*D\w*)D/].map((letter) =>
      form.replace(letter, ''),
    ),
    ...(options.every((one) => one === 'RETURNING') ? [form.replace(mode, 'simple')] : []),
  ]
  return others.filter((one) => one !== form)
}
