import { type Attempt, attemptsOf } from '../../compare/serial/attempts.js'
import type { Concurrent, Evidence, StepRecord } from '../../core/history.js'
import type { Mismatch } from '../../core/verdict.js'
import type { FoundMismatch } from '../identity/signature.js'

const STEPS_MAX = 60

/**
 * Extracts the last steps of a concurrent run, up to the mismatch. For a mismatch without a step,
 * extracts the transactions whose keys it names, with the subject's results.
 */
export function extractConcurrentExcerpt(
  { trial, oracle, mismatch }: FoundMismatch,
  concurrent: Concurrent,
): FoundMismatch {
  const { stepIndex } = mismatch
  const evidence =
    stepIndex === undefined
      ? buildTransactionEvidence(trial.evidence, findNamedAttempts(mismatch, concurrent))
      : takeLastSteps(trial.evidence, stepIndex)
  const first = evidence.plan.steps.length - 1
  return {
    trial: { ...trial, evidence },
    oracle,
    mismatch: stepIndex === undefined ? mismatch : { ...mismatch, stepIndex: first },
  }
}

function takeLastSteps(evidence: Evidence, last: number): Evidence {
  const first = Math.max(0, last + 1 - STEPS_MAX)
  const cut = (records: readonly StepRecord[]) =>
    records
      .slice(first, last + 1)
      .map((record) => ({ ...record, stepIndex: record.stepIndex - first }))
  const { plan, reference, subject, faults } = evidence
  return {
    faults,
    plan: { ...plan, steps: plan.steps.slice(first, last + 1) },
    reference: { ...reference, records: cut(reference.records) },
    subject: { ...subject, records: cut(subject.records) },
  }
}

function findNamedAttempts({ summary }: Mismatch, { clients }: Concurrent): readonly Attempt[] {
  return clients
    .flatMap(attemptsOf)
    .filter(({ write }) => write?.key && summary.includes(write.key))
    .slice(0, STEPS_MAX)
}

function buildTransactionEvidence(evidence: Evidence, attempts: readonly Attempt[]): Evidence {
  const said = attempts.flatMap(({ statements }) => statements).slice(0, STEPS_MAX)
  const { plan, reference, subject, faults } = evidence
  const steps = said.map(({ session, statement }) => ({
    kind: 'statement' as const,
    session,
    statement,
  }))
  const records = said.map(({ statement: _, ...reply }, stepIndex) => ({ ...reply, stepIndex }))
  return {
    faults,
    plan: { ...plan, steps },
    reference: { ...reference, records: [] },
    subject: { ...subject, records },
  }
}
