import {
  type AnyMismatch,
  isMismatchCode,
  type MismatchCode,
  type MismatchFacts,
} from '../../core/mismatch-code.js'
import type { ObjectSummary, OutcomeSummary } from '../../core/symptom.js'

export interface CompleteMismatch {
  /** Undefined for a custom oracle, or a code of a later version. */
  readonly code: MismatchCode | undefined
  readonly facts: MismatchFacts
  /** What to show if the facts do not describe the mismatch. */
  readonly summary: string
}

/** Adds the facts that follow from a mismatch's other facts and its sides. For display only. */
export function completeMismatch(mismatch: AnyMismatch): CompleteMismatch {
  const { facts = {} } = mismatch
  return {
    code: isMismatchCode(mismatch.code) ? mismatch.code : undefined,
    // The sides of a comparison between protocol modes start with a label.
    facts: facts.modes ? facts : { ...deriveFacts(mismatch), ...facts },
    summary: facts.divergence?.summary ?? mismatch.summary,
  }
}

function deriveFacts({
  code,
  facts = {},
  reference = '',
  subject = '',
}: AnyMismatch): MismatchFacts {
  const { expected, actual } = facts.outcomes ?? {}
  switch (code) {
    case 'wrong-tag':
    case 'wrong-column-name':
    case 'wrong-column-type':
    case 'lost-precision':
      return { expected: reference, actual: subject }
    case 'unexpected-error':
      return actual?.kind === 'error' ? { detail: actual.message } : {}
    case 'missing-error':
      return expected?.kind === 'error' ? { detail: expected.message } : {}
    case 'wrong-error-class':
    case 'unexpected-internal-error':
      return { detail: describeWrongError(actual, facts) }
    case 'wrong-final-state':
    case 'nodes-diverge':
      return {
        expected: describeNamedObject(facts.objects?.expected, facts),
        actual: describeNamedObject(facts.objects?.actual, facts),
      }
    default:
      return {}
  }
}

/** If the message has the expected class, only the SQLSTATE is wrong, so the class that it stands for is shown. */
function describeWrongError(
  outcome: OutcomeSummary | undefined,
  { expected, actual }: MismatchFacts,
): string | undefined {
  if (outcome?.kind !== 'error') return undefined
  const { errorClass, sqlstate, message } = outcome
  const shown = actual && errorClass === expected ? actual : errorClass
  return `${shown}${sqlstate ? ` ${sqlstate}` : ''}: ${message}`
}

/** Returns the definition or the row count of the object that names a mismatch. */
function describeNamedObject(
  objects: readonly ObjectSummary[] = [],
  { variant, name }: MismatchFacts,
): string {
  const { description = '' } =
    objects.find((one) => one.kind === variant && one.name === name) ?? {}
  const rowCount = Number.parseInt(description, 10)
  return variant === 'rows' && rowCount >= 0
    ? `${rowCount} row${rowCount === 1 ? '' : 's'}`
    : (description.split('\n', 1)[0] ?? '')
}
