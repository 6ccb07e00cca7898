import { createHmac } from 'node:crypto'
import { anonymizeCase } from '../../cases/anonymize/case.js'
import { createNumberReplacer, type NumberReplacer } from '../../cases/anonymize/swap.js'
import { parseCase, printCase } from '../../cases/case-file.js'
import { formatRowCount } from '../../compare/describe.js'
import type { Case } from '../../core/case.js'
import type { Evidence } from '../../core/history.js'
import type { Column, Outcome, Row, Rows } from '../../core/outcome.js'
import type { OutcomeSummary } from '../../core/symptom.js'
import type { EventBody } from '../../report/events.js'
import { formatStepText } from '../../triage/explain/steps-shown.js'
import { columnReader } from '../../values/postgres/column-reader.js'
import { parseDuckType } from '../../values/types/duck-type.js'

type EventOfType<T extends EventBody['type']> = Extract<EventBody, { readonly type: T }>
type ReportedMismatch = EventOfType<'finding-opened'>['mismatch']

const DIGEST_LENGTH = 16

const WITHHELD = 'withheld'

/**
 * Removes all data values from a run's events before they are written. All digests in a run share
 * one key that is never stored, so they can be compared within a report but not reversed by
 * guessing.
 */
export class Redactor {
  private readonly swap: NumberReplacer

  constructor(private readonly key: Uint8Array) {
    this.swap = createNumberReplacer(key)
  }

  event(event: EventBody): EventBody {
    switch (event.type) {
      case 'mismatch-seen':
        return { ...event, mismatch: this.mismatch(event.mismatch), statement: undefined }
      case 'finding-opened':
        return { ...event, mismatch: this.mismatch(event.mismatch) }
      case 'execution-judged':
        // An unkeyed hash would confirm a correct guess of the statement or its result.
        return {
          ...event,
          observations: event.observations.map(({ place: _, digest: __, ...one }) => one),
        }
      case 'finding-reduced':
        return { ...event, mattered: [] }
      case 'finding-closed':
        return this.closed(event)
      case 'case-finished':
        return {
          ...event,
          // These hashes have no key, so they would confirm a correct guess of a case's values.
          hashes: undefined,
          verdicts: event.verdicts.map(redactVerdictReason),
          skipped: event.skipped?.map((one) => ({
            ...one,
            because: redactQuotedText(one.because),
          })),
          faultSteps: event.faultSteps?.map(redactVerdictReason),
          clients: event.clients?.map((one) => ({
            ...one,
            because: redactQuotedText(one.because),
          })),
        }
      case 'input-accounted':
        return {
          ...event,
          groups: event.groups.map((group) => ({
            ...group,
            reason:
              group.status === 'failed'
                ? WITHHELD
                : redactQuotedText(redactErrorMessage(group.reason)),
          })),
          firstFailure: event.firstFailure && { ...event.firstFailure, sql: '', error: WITHHELD },
          gaps: event.gaps?.map((gap) => ({ ...gap, sql: '', error: WITHHELD })),
          contradictions: event.contradictions?.map((one) => ({
            ...one,
            sql: '',
            error: WITHHELD,
          })),
        }
      case 'corpus-exercised':
        return { ...event, errors: event.errors.map((one) => ({ ...one, message: WITHHELD })) }
      case 'basics-updated':
        return {
          ...event,
          basics: event.basics.map((one) => ({ ...one, sql: WITHHELD, difference: undefined })),
        }
      case 'claim':
        return redactVerdictReason(event)
      case 'clients-waited':
        return { ...event, waits: event.waits.map(redactVerdictReason) }
      case 'faults-caused':
        return { ...event, faults: event.faults.map(redactVerdictReason) }
      case 'case-not-run':
        return { ...event, because: redactQuotedText(redactErrorMessage(event.because)) }
      case 'incident':
        return {
          ...event,
          detail: event.kind === 'other' ? redactQuotedText(event.detail) : WITHHELD,
        }
      case 'version-change':
        return { ...event, because: redactQuotedText(event.because) }
      case 'finding-seen':
        // The type in `shows` may be an ENUM with its labels.
        return { type: event.type, id: event.id, workload: event.workload, index: event.index }
      case 'known-listed':
        return { ...event, known: event.known.map((one) => ({ ...one, case: undefined })) }
      case 'mismatch-excused':
        return { ...event, evidence: WITHHELD }
      case 'target-lost':
        return { ...event, reason: WITHHELD }
      default:
        return event
    }
  }

  /**
   * Describes a result without its values, as in `3 rows, sha256:ab12...`. The digest does not
   * depend on row order.
   */
  answer(outcome: Outcome | undefined, columns: readonly Column[]): string {
    if (!outcome) return 'not reached'
    switch (outcome.kind) {
      case 'rows':
        return `${formatRowCount(outcome.rows.length)}, ${this.rowsDigest(outcome, columns)}`
      case 'done':
        return outcome.affected === undefined
          ? 'done'
          : `${formatRowCount(outcome.affected)} changed`
      case 'error':
        return `error ${outcome.errorClass}${outcome.sqlstate ? ` ${outcome.sqlstate}` : ''}`
      case 'violation':
        return 'protocol violation'
      case 'unknown':
        return `unknown (${outcome.reason})`
    }
  }

  /** Adds a digest of each result of the reduced case to a finding's events. */
  finding(events: readonly EventBody[], evidence: Evidence): readonly EventBody[] {
    return events.map((event) =>
      event.type === 'finding-closed' ? { ...event, steps: this.steps(event, evidence) } : event,
    )
  }

  private steps(event: EventOfType<'finding-closed'>, { reference, subject }: Evidence) {
    return (event.steps ?? []).map((step, index) => {
      const [right, other] = [reference.records[index], subject.records[index]]
      const columns = (at: number) => {
        const outcome = right?.outcomes[at]
        return outcome?.kind === 'rows' ? outcome.columns : []
      }
      const describeRecord = (record: typeof right) =>
        record?.outcomes.map((outcome, at) => this.answer(outcome, columns(at))).join('; ') ??
        'not reached'
      return { ...step, reference: describeRecord(right), subject: describeRecord(other) }
    })
  }

  private rowsDigest({ columns, rows }: Rows, types: readonly Column[]): string {
    const readers = columns.map(({ type }, at) => {
      const like = types[at]?.type
      return like?.kind === 'duckdb' ? columnReader(parseDuckType(like.name), type) : undefined
    })
    const canonical = (row: Row) => row.map((cell, at) => readers[at]?.(cell) ?? cell)
    return this.digest(
      rows
        .map((row) => JSON.stringify(canonical(row)))
        .toSorted()
        .join('\n'),
    )
  }

  private digest(text: string): string {
    const hex = createHmac('sha256', this.key).update(text).digest('hex')
    return `sha256:${hex.slice(0, DIGEST_LENGTH)}`
  }

  private mismatch(mismatch: ReportedMismatch): ReportedMismatch {
    return {
      kind: 'mismatch',
      mismatch: mismatch.mismatch,
      stepIndex: mismatch.stepIndex,
      summary: 'the results differ; their values are withheld',
      reference: this.digest(mismatch.reference),
      subject: this.digest(mismatch.subject),
      ignored: [],
    }
  }

  /** Copies field by field, so that a field that is added to these events later does not leak values. */
  private closed(event: EventOfType<'finding-closed'>): EventBody {
    const smallest = this.withoutValues(event.case)
    const texts = smallest.plan.steps.map(formatStepText)
    return {
      type: 'finding-closed',
      finding: event.finding,
      id: event.id,
      cause: event.cause,
      status: event.status,
      ...(event.observed !== undefined && { observed: WITHHELD }),
      case: printCase(smallest),
      originalCase: printCase(this.withoutValues(event.originalCase)),
      mismatch: this.mismatch(event.mismatch),
      steps: (event.steps ?? []).map((step, index) => ({
        session: step.session,
        text: texts[index] ?? '',
        reference: keepValueFreeParts(step.reference),
        subject: keepValueFreeParts(step.subject),
        outcomes: step.outcomes && {
          expected: step.outcomes.expected.map(withholdOutcome),
          actual: step.outcomes.actual.map(withholdOutcome),
        },
      })),
      blame: event.blame,
      votes: (event.votes ?? []).map(({ voter, says }) => ({ voter, says, detail: WITHHELD })),
    }
  }

  private withoutValues(text: string): Case {
    return anonymizeCase(parseCase(text, 'a case of this run'), this.swap).case
  }
}

/** Keeps only whether a statement failed, and how. */
function withholdOutcome(outcome: OutcomeSummary): OutcomeSummary {
  if (outcome.kind !== 'error') return { kind: 'other', text: WITHHELD }
  const { kind, errorClass, sqlstate = '' } = outcome
  return {
    kind,
    errorClass,
    message: `${errorClass} ${/^[0-9A-Z]{5}$/.exec(sqlstate) ?? ''}`.trim(),
  }
}

function redactVerdictReason<T extends { readonly because?: string }>(verdict: T): T {
  return verdict.because === undefined ? verdict : { ...verdict, because: WITHHELD }
}

/** Reduces an error to its class, because its message may quote a value. */
function redactErrorMessage(text: string): string {
  return text.replace(/(\berror [a-z-]+(?: [0-9A-Z]{5})?): .*$/s, '$1')
}

/** Masks the quoted parts of a reason, because an error message or statement may contain a value. */
function redactQuotedText(text: string): string {
  return text.replaceAll(/'[^']*(?:''[^']*)*'|"[^"]*(?:""[^"]*)*"/g, "'...'")
}

const VALUE_FREE_RESULT =
  /^(?:not reached|done|\d+ rows?(?: changed|, sha256:[0-9a-f]+)?|error [a-z-]+(?: [0-9A-Z]{5})?|protocol violation|unknown \([a-z-]+\))$/

/** Keeps only the parts of a result description that contain no values. */
function keepValueFreeParts(answer: string): string {
  return answer
    .split('; ')
    .map((part) =>
      VALUE_FREE_RESULT.test(part) ? part : (/^error [a-z-]+/.exec(part)?.[0] ?? WITHHELD),
    )
    .join('; ')
}
