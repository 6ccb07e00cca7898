import { printParams } from '../../cases/directives.js'
import { type Attempt, attemptsOf } from '../../compare/serial/attempts.js'
import { clipLine } from '../../core/clip.js'
import type { Concurrent, Evidence, StepRecord } from '../../core/history.js'
import { LOCATION } from '../../core/mismatch-location.js'
import { isSuccess } from '../../core/outcome.js'
import { toStatementStep } from '../../core/plan.js'
import { getObjectName } from '../../core/state.js'
import type { Mismatch } from '../../core/verdict.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { isRead } from '../../sql/statement-kind.js'
import { listLiterals } from '../../sql/string-value.js'
import type { FoundMismatch } from '../key/culprit.js'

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
    mismatch:
      stepIndex === undefined
        ? addTouches(mismatch, concurrent)
        : { ...mismatch, stepIndex: first },
  }
}

const TOUCHES_MAX = 12
const TOUCH_LENGTH_MAX = 300

/** Adds the writes that name the table and the first value of a differing row, which is usually its key. */
function addTouches(mismatch: Mismatch, { clients }: Concurrent): Mismatch {
  const { facts } = mismatch
  if (!facts?.effect || facts.detail) return mismatch
  const [key] = mismatch[LOCATION]?.row ?? []
  const table = getObjectName(facts.name ?? '')
  const touches = clients
    .flat()
    .filter((event) => event.kind === 'statement')
    .filter(({ statement: { sql, params } }) => {
      if (isRead(sql) || !listIdentifiers(sql).includes(table)) return false
      const values = [...listLiterals(sql), ...params.map(({ text }) => text)]
      return key === undefined || values.includes(key)
    })
    .sort((one, other) => Number(one.invokedNs - other.invokedNs))
    .slice(-TOUCHES_MAX)
    .map(({ statement: { sql, params }, session, node, outcomes }) => {
      const notes = [
        `session ${session}${node ? ` through ${node}` : ''}`,
        ...(params.length > 0 ? [`parameters: ${printParams(params)}`] : []),
        ...(outcomes.every(isSuccess) ? [] : ['not acknowledged']),
      ]
      return `${clipLine(sql, TOUCH_LENGTH_MAX)};  -- ${notes.join(', ')}`
    })
  return { ...mismatch, facts: { ...facts, touches } }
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
  const steps = said.map(toStatementStep)
  const records = said.map(({ statement: _, ...reply }, stepIndex) => ({ ...reply, stepIndex }))
  return {
    faults,
    plan: { ...plan, steps },
    reference: { ...reference, records: [] },
    subject: { ...subject, records },
  }
}
