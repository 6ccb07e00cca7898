import type { ErrorClass } from '../core/error-class.js'
import type { Evidence } from '../core/history.js'
import type { Failure } from '../core/outcome.js'
import type { Mismatch } from '../core/verdict.js'
import { isUnsupportedError } from '../sql/unsupported.js'
import { describeOutcome, summarizeSides } from './describe.js'

/** Groups of errors that every client handles differently. Within a group, servers disagree on SQLSTATEs. */
const GROUPS: Readonly<Partial<Record<ErrorClass, string>>> = {
  parser: 'statement',
  binder: 'statement',
  catalog: 'statement',
  conversion: 'value',
  'out-of-range': 'value',
  'invalid-input': 'value',
  constraint: 'constraint',
}

/** SQLSTATEs about the transaction or the session, with which any statement can fail. */
const SESSION_SQLSTATE = /^(?:08|25|40|57)/

interface Failed {
  readonly stepIndex: number
  readonly reference: Failure
  readonly subject: Failure
}

/**
 * Detects one SQLSTATE being used for errors from different groups, which no single error can reveal.
 * `steps` selects the steps at which both sides had the same reason to fail. Default: all.
 */
export function oneSqlstate(evidence: Evidence, steps?: ReadonlySet<number>): Mismatch | undefined {
  const first = new Map<string, Failed>()
  for (const failed of listSharedFailures(evidence)) {
    if (steps?.has(failed.stepIndex) === false) continue
    const { sqlstate = '' } = failed.subject
    if (sqlstate === '' || SESSION_SQLSTATE.test(sqlstate)) continue
    const before = first.get(sqlstate)
    if (before && groupOf(before) !== groupOf(failed)) return buildSqlstateMismatch(before, failed)
    if (!before) first.set(sqlstate, failed)
  }
  return undefined
}

function groupOf({ reference }: Failed): string | undefined {
  return GROUPS[reference.errorClass]
}

function listSharedFailures({ reference, subject }: Evidence): readonly Failed[] {
  return reference.records.flatMap(({ stepIndex, outcomes }, at) =>
    outcomes.flatMap((ours, answer) => {
      const theirs = subject.records[at]?.outcomes[answer]
      if (ours.kind !== 'error' || theirs?.kind !== 'error' || isUnsupportedError(theirs)) return []
      return GROUPS[ours.errorClass] ? [{ stepIndex, reference: ours, subject: theirs }] : []
    }),
  )
}

function buildSqlstateMismatch(before: Failed, failed: Failed): Mismatch {
  const classes = [before, failed].map(({ reference }) => reference.errorClass)
  const shown = (side: 'reference' | 'subject') =>
    [before, failed].map((one) => describeOutcome(one[side])).join('\n')
  return {
    kind: 'mismatch',
    mismatch: 'error-class',
    code: 'sqlstate-shared',
    facts: summarizeSides(failed.reference, failed.subject),
    stepIndex: failed.stepIndex,
    summary: `errors of different classes share one SQLSTATE: ${failed.subject.sqlstate} for ${classes.join(' and ')}`,
    reference: shown('reference'),
    subject: shown('subject'),
    ignored: [],
  }
}
