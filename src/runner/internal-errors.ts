import { clipLine } from '../model/clip.js'
import type { Evidence } from '../model/history.js'
import { skeleton } from '../sql/skeleton.js'
import { stepText } from '../triage/steps-shown.js'

/** The most characters of a message and of a statement in a report. */
const SHOWN_MAX = 200

export interface InternalError {
  readonly key: string
  readonly detail: string
}

export function shortText(text: string): string {
  return clipLine(text, SHOWN_MAX)
}

/** The internal errors of the reference. They are bugs of DuckDB and no findings about the subject. */
export function internalErrorsOf({ plan, reference, subject }: Evidence): readonly InternalError[] {
  return reference.records.flatMap(({ stepIndex, outcomes }, at) => {
    const error = outcomes.find((one) => one.kind === 'error' && one.errorClass === 'internal')
    const step = plan.steps[stepIndex]
    if (error?.kind !== 'error' || step?.kind !== 'statement') return []
    const isShared = subject.records[at]?.outcomes.some(
      (one) => one.kind === 'error' && one.errorClass === 'internal',
    )
    const whose = isShared ? 'the reference and the subject fail' : 'the reference fails'
    // Behind the first line comes a stack trace.
    const [message, text] = [error.message.split('\n', 1)[0] ?? '', stepText(step)].map(shortText)
    const detail = `${whose} with an internal error, which is DuckDB's own: ${message}; it was sent ${text}`
    return [{ key: skeleton(step.statement.sql), detail }]
  })
}
