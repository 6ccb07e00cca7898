import { storedSummary } from '../../compat/mismatches.js'
import type { Evidence, StepRecord } from '../../model/history.js'
import type { Outcome } from '../../model/outcome.js'
import type { Plan } from '../../model/plan.js'
import { shortHash } from '../../model/short-hash.js'
import type { Mismatch } from '../../model/verdict.js'
import { messageTemplate } from './message-template.js'

/** A node that was started for the run, which has another port each time. */
const LOCAL_NODE = /\b127\.0\.0\.1:\d+/g

/** Hexadecimal digits: enough that two answers of one corpus never share a name. */
const DIGITS = 12

/**
 * Names a statement together with the answers of both sides, or the difference of an end state. With the same seed it is the same
 * in every run, as long as the endpoint neither mends the difference nor adds another one to this statement. Undefined where a
 * statement was not sent, because then nothing is known about it.
 */
export function answersId(evidence: Evidence, mismatch: Mismatch): string | undefined {
  const { plan, reference, subject, concurrent } = evidence
  const { stepIndex } = mismatch
  // A server may report something else of itself with the same answers.
  if (concurrent || mismatch.mismatch === 'server-report') return undefined
  if (stepIndex === undefined) {
    const texts = [storedSummary(mismatch), mismatch.reference, mismatch.subject]
    return named([mismatch.mismatch, ...texts.map((text) => text.replaceAll(LOCAL_NODE, 'a node'))])
  }
  const step = plan.steps[stepIndex]
  const records = [reference.records[stepIndex], subject.records[stepIndex]]
  if (step?.kind !== 'statement' || !records.every((one) => one?.outcomes.every(wasSent)))
    return undefined
  const { sql, params, delivery, wire } = step.statement
  return named([sql, params, delivery, wire, ...records.map((one) => one && said(one, plan))])
}

function wasSent(outcome: Outcome): boolean {
  return outcome.kind !== 'unknown' || outcome.isSent !== false
}

/** Without the order of rows, which may change from run to run, and without names that goldeneye made. */
function said({ outcomes, status }: StepRecord, plan: Plan): unknown {
  const answers = outcomes.map((outcome) => {
    if (outcome.kind === 'rows')
      return { ...outcome, rows: outcome.rows.map((row) => JSON.stringify(row)).sort() }
    if (outcome.kind === 'unknown') return outcome.reason
    if (outcome.kind !== 'error') return outcome
    const { errorClass, sqlstate, message } = outcome
    return { errorClass, sqlstate, message: messageTemplate(message, plan) }
  })
  return [answers, status]
}

function named(parts: readonly unknown[]): string {
  return shortHash(JSON.stringify(parts), DIGITS)
}
