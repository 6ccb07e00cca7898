import { printDelivery } from '../../../cases/wire-form.js'
import type { Evidence } from '../../../core/history.js'
import type { RequestFailure } from '../../../core/known.js'
import { statementAt } from '../../../core/plan.js'
import type { Statement } from '../../../core/statement.js'
import type { Mismatch } from '../../../core/verdict.js'
import { isUnanswered } from '../../../execute/both-sides/unanswered.js'
import { describeOutcomeKind } from './difference-pattern.js'
import { buildMessageTemplate } from './message-template.js'

/** The word of a form for a statement that has parameters. */
export const PARAMETERS = 'parameters'

/** Undefined unless a request other than a simple query got no response, or an unexpected error. */
export function findRequestFailure(
  mismatch: Mismatch,
  { plan, subject, concurrent }: Evidence,
): RequestFailure | undefined {
  const sent = concurrent ? undefined : statementAt(plan, mismatch.stepIndex)
  const form = sent && printForm(sent)
  const last = subject.records[mismatch.stepIndex ?? -1]?.outcomes.at(-1)
  if (!form || !last) return undefined
  if (last.kind === 'unknown' && last.isSent !== false && isUnanswered(mismatch))
    return { form, response: describeOutcomeKind(last) }
  if (last.kind !== 'error' || mismatch.code !== 'unexpected-error') return undefined
  const message = buildMessageTemplate(last.message, { ...plan, steps: [] })
  return { form, response: `${describeOutcomeKind(last)}: ${message}` }
}

/** Omits what depends on the statement, such as the format of each column. */
function printForm({
  delivery,
  wire = {},
  params,
  copyData,
  protocolTest,
}: Statement): string | undefined {
  const { formats, bound, declared: _, fetchRows, ...options } = wire
  if (delivery === 'simple' || copyData || protocolTest) return undefined
  if (wire.cancelAfterMs !== undefined || wire.idleMs !== undefined) return undefined
  const general: Statement['wire'] = {
    ...options,
    ...(formats?.includes('1') && { results: 'binary' }),
    ...(bound?.includes('1') && { parameters: 'binary' }),
    ...(fetchRows && { fetchRows: 1 }),
  }
  return `${printDelivery({ delivery, wire: general })}${params.length > 0 ? ` ${PARAMETERS}` : ''}`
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
  const hasMode = mode === neededMode || (neededMode === 'extended' && mode !== 'copy')
  return hasMode && neededOptions.every(hasOption)
}

function isSubsequence(part: string, whole: string): boolean {
  let at = 0
  for (const char of whole) if (char === part[at]) at += 1
  return at === part.length
}

/** Lists the forms with one thing less. The last one of a plain mode is a simple query. */
export function listSimplerForms(form: string): readonly string[] {
  const [mode = '', ...options] = form.split(' ')
  const others = [
    ...options.map((_, at) => [mode, ...options.toSpliced(at, 1)].join(' ')),
    form.replace(/^(?:prepared|pipeline)/, 'extended'),
    ...[/(?<=messages=\w*)H/, /(?<=messages=\w*)S/, /(?<=messages=\w*D\w*)D/].map((letter) =>
      form.replace(letter, ''),
    ),
    ...(options.length === 0 ? ['simple'] : []),
  ]
  return others.filter((one) => one !== form)
}
