/** The exact projection of a key: hashes that change with anything that the server did. recurrence.ts compares two executions. */

import { formatStoredSides } from '../../compare/state-mismatch.js'
import type { Evidence, StepRecord } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { type Outcome, showViolation } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { statementsOf } from '../../core/plan.js'
import { shortHash } from '../../core/short-hash.js'
import type { Mismatch } from '../../core/verdict.js'
import { significantTokens } from '../../sql/lexer.js'
import type { DifferenceKey } from './key.js'
import { buildMessageTemplate } from './message-template.js'
import { formatStoredSummary } from './stored-sentences.js'

/** The address of a node started for this run, whose port changes every time. */
const LOCAL_NODE = /\b127\.0\.0\.1:\d+/g

/** Enough hexadecimal digits to avoid collisions within a corpus. */
const DIGITS = 12

/**
 * Hashes a statement together with the results of both sides, or an end-state difference. For a
 * given seed, the id is stable across runs until the endpoint fixes the difference or adds another
 * one to this statement. Returns undefined if the statement was not sent.
 */
export function computeResultsId(evidence: Evidence, mismatch: Mismatch): string | undefined {
  const { plan, reference, subject, concurrent } = evidence
  const { stepIndex } = mismatch
  // The same results can come with different server reports.
  if (concurrent || mismatch.mismatch === 'server-report') return undefined
  if (stepIndex === undefined) {
    // The id covers the whole state, so accepting one part would accept the others.
    if (mismatch[LOCATION]?.part) return undefined
    const texts = [formatStoredSummary(mismatch), ...formatStoredSides(mismatch, evidence)]
    return hashParts([
      mismatch.mismatch,
      ...texts.map((text) => text.replaceAll(LOCAL_NODE, 'a node')),
    ])
  }
  const step = plan.steps[stepIndex]
  const records = [reference.records[stepIndex], subject.records[stepIndex]]
  if (step?.kind !== 'statement' || !records.every((one) => one?.outcomes.every(wasSent)))
    return undefined
  const { sql, params, delivery, wire } = step.statement
  return hashParts([
    sql,
    params,
    delivery,
    wire,
    ...records.map((one) => one && normalizeRecord(one, plan, mismatch)),
  ])
}

function wasSent(outcome: Outcome): boolean {
  return outcome.kind !== 'unknown' || outcome.isSent !== false
}

/**
 * Normalizes a step's results: sorts the rows, whose order may vary between runs, and removes
 * generated names from errors.
 */
function normalizeRecord(record: StepRecord, plan: Plan, { facts }: Mismatch): unknown {
  const outcomes = record.outcomes.map((one) => showViolation(one, facts?.detail))
  const end = outcomes.findIndex((one, at) => isMisplacedMessage(one, record.outcomes[at])) + 1
  const answers = outcomes.slice(0, end || undefined).map((outcome) => {
    if (outcome.kind === 'rows')
      return { ...outcome, rows: outcome.rows.map((row) => JSON.stringify(row)).sort() }
    if (outcome.kind === 'unknown') return outcome.reason
    if (outcome.kind === 'violation') return { ...outcome, facts: undefined }
    if (outcome.kind !== 'error') return outcome
    const { errorClass, sqlstate, message } = outcome
    return { errorClass, sqlstate, message: buildMessageTemplate(message, plan) }
  })
  return [answers, end > 0 ? undefined : record.status]
}

/** Whether the client may read past this message. The id ends there, so that it does not depend on what follows. */
function isMisplacedMessage(shown: Outcome, read: Outcome | undefined): boolean {
  const { code, messageType = '' } = (shown.kind === 'violation' && shown.facts) || {}
  return code === 'unexpected-message' && (shown !== read || /[12tnC]/.test(messageType))
}

function hashParts(parts: readonly unknown[]): string {
  return shortHash(JSON.stringify(parts), DIGITS)
}

/** Computes `KnownMatch.exact`. The text of a final state names its node, so it is left out. */
export function hashExactCase(
  plan: Plan,
  { stepIndex, subject }: { readonly stepIndex?: number; readonly subject: string },
): string {
  const texts = statementsOf(plan).map(({ sql }) => significantTokens(sql).map(({ text }) => text))
  return shortHash(JSON.stringify([texts, stepIndex === undefined || subject]), DIGITS)
}

const STATEMENT_PARTS = [
  ...([
    'oracle',
    'kind',
    'skeleton',
    'types',
    'shows',
    'code',
    'format',
    'limit',
    'missing',
  ] as const),
  ...([
    'edge',
    'effect',
    'lost',
    'running',
    'programs',
    'writes',
    'operations',
    'suspects',
  ] as const),
]

/** Equal for mismatches that differ only in their names and values. */
export function printKey(key: DifferenceKey): string {
  return JSON.stringify([key.symptom, ...STATEMENT_PARTS.map((part) => key[part])])
}
