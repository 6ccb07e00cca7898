import { printDelivery } from '../../cases/wire-form.js'
import { listStepIdentifiers } from '../../compare/affected-objects.js'
import { findUnansweredWrite } from '../../compare/consequences.js'
import { compareWithReference } from '../../compare/state-mismatch.js'
import { firstLine } from '../../core/clip.js'
import type { Evidence } from '../../core/history.js'
import type { RequestFailure } from '../../core/known.js'
import type { Outcome } from '../../core/outcome.js'
import { type Step, statementAt } from '../../core/plan.js'
import { getObjectName } from '../../core/state.js'
import type { Statement } from '../../core/statement.js'
import type { Mismatch } from '../../core/verdict.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { significantTokens, wordOf } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { isRead } from '../../sql/statement-kind.js'
import { buildMessageTemplate } from './message-template.js'
import { describeOutcomeKind } from './symptom.js'

/** The words of a form that describe its SQL. All others are those of a `@delivery` line. */
const SHAPES = ['parameters', 'batch', 'later-write', 'RETURNING'] as const
export type Shape = (typeof SHAPES)[number]

export function isShape(word: string): word is Shape {
  return SHAPES.some((shape) => shape === word)
}

/** Undefined unless a request lacks its response or a part of it, or has an unexpected error. */
export function findRequestFailure(
  mismatch: Mismatch,
  evidence: Evidence,
  { hasKeptWrites = false } = {},
): RequestFailure | undefined {
  if (!hasKeptWrites && mayHaveLostWrite(mismatch, evidence)) return undefined
  const sent = evidence.concurrent ? undefined : statementAt(evidence.plan, mismatch.stepIndex)
  const response = sent && describeResponse(mismatch, evidence)
  const form = response && printForm(sent)
  return form ? { form, response } : undefined
}

function describeResponse(mismatch: Mismatch, evidence: Evidence): string | undefined {
  const { reference, subject } = evidence
  const { code, stepIndex = -1 } = mismatch
  const [ours = [], theirs = []] = [reference, subject].map(
    ({ records }) => records[stepIndex]?.outcomes,
  )
  const last = theirs.at(-1)
  if (last?.kind === 'unknown') return isUnanswered(mismatch) ? describeFailure(last) : undefined
  if (code === 'missing-results' || code === 'missing-result-set') return code
  if (code !== 'unexpected-error') return undefined
  // Only the same message shows that the error is right, and that just the results before it are missing.
  const right = ours.length > theirs.length ? ours.at(-1) : undefined
  const isEarly =
    right?.kind === 'error' &&
    last?.kind === 'error' &&
    last.message.includes(firstLine(right.message))
  return isEarly ? 'missing-results' : describeFailure(last)
}

/** A lost write is more than a missing response. Only the final state of its tables shows that a write took effect. */
function mayHaveLostWrite(mismatch: Mismatch, evidence: Evidence): boolean {
  const step = evidence.plan.steps[mismatch.stepIndex ?? -1]
  if (!step || findUnansweredWrite(evidence, mismatch) === undefined) return false
  return listWrongKeys(step, evidence)?.length !== 0
}

/** Lists the objects that a step names and that differ from the reference's. Undefined if they were not read. */
export function listWrongKeys(step: Step, evidence: Evidence): readonly string[] | undefined {
  const reference = { ...evidence.reference, asAnswered: undefined }
  const names = listStepIdentifiers(step)
  const { keys } = compareWithReference({ ...evidence, reference }) ?? {}
  return keys?.filter((key) => names.includes(getObjectName(key)))
}

/** The response of a request that has ended with this outcome. Undefined if it has succeeded or was not sent. */
function describeFailure(last: Outcome | undefined): string | undefined {
  if (last?.kind === 'error')
    return `${describeOutcomeKind(last)}: ${buildMessageTemplate(last.message)}`
  return last?.kind === 'unknown' && last.isSent !== false ? describeOutcomeKind(last) : undefined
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
  const { formats, bound, declared, fetchRows, ...options } = wire
  if (copyData || protocolTest) return undefined
  if (wire.cancelAfterMs !== undefined || wire.idleMs !== undefined) return undefined
  const general: Statement['wire'] = {
    ...options,
    ...(formats?.includes('1') && { results: 'binary' }),
    ...(bound?.includes('1') && { parameters: 'binary' }),
    ...(declared?.includes('0') && { declared: '0' }),
    ...(fetchRows && { fetchRows: 1 }),
  }
  const [, ...later] =
    delivery === 'simple' ? splitStatements(sql).map(({ text }) => isRead(text)) : []
  const has: Record<Shape, boolean> = {
    parameters: params.length > 0,
    batch: later.length > 0,
    'later-write': later.includes(false),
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
