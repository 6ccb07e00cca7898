import { isUnreadableChange, type SymptomFacts } from '../../core/symptom.js'
import { printReplacement, printWrongOutcome } from '../../core/symptom-text.js'
import type { MismatchKind } from '../../core/verdict.js'

interface KeyedSymptom {
  readonly kind: MismatchKind
  readonly symptom: SymptomFacts
  readonly fault?: string
}

/**
 * The stored symptom with `*` for the expected result. It matches a server that tags every statement as UPDATE, describes every column as
 * text, or closes the connection instead of sending any error. Undefined if the expected result matters.
 */
export function generalizeSymptom({ kind, symptom, fault }: KeyedSymptom): string | undefined {
  const { outcomes, replacement, newError } = symptom
  const always = (actual: string) => printReplacement({ expected: '*', actual })
  if (symptom.omitted) return always(`no ${symptom.omitted}`)
  if (kind === 'value' || kind === 'protocol' || kind === 'affected-rows' || kind === 'error-class')
    return fault && always(fault)
  // Only some statements of a batch got a result.
  if (kind === 'outcome' && outcomes?.actual === 'nothing')
    return printWrongOutcome({ ...outcomes, expected: '*' })
  // An error message without a name in it is the same for every statement.
  if (kind === 'outcome' && newError !== undefined && !newError.includes('...'))
    return always(`an error: ${newError}`)
  if (kind === 'crash' || kind === 'hang')
    return outcomes?.expected.startsWith('error ')
      ? printWrongOutcome({ ...outcomes, expected: 'error *' })
      : undefined
  if (!replacement || (kind !== 'tag' && kind !== 'type')) return undefined
  const { expected, actual } = replacement
  return expected.split(' ', 1)[0] === actual.split(' ', 1)[0] ? undefined : always(actual)
}

/** If goldeneye could not read the reference's result, returns the stored symptom for the rows that it did return. */
export function treatUnreadAsRows({ outcomes }: SymptomFacts): string | undefined {
  return outcomes?.expected === 'error not-sent'
    ? printWrongOutcome({ ...outcomes, expected: 'rows' })
    : undefined
}

/** Returns the part of a symptom that stays when its statement is replaced by a simpler one. Undefined if all of it does. */
export function simplifySymptom(symptom: SymptomFacts): string | undefined {
  const { change, replacement, outcomes } = symptom
  // A nested value is lost or unreadable if any of its parts is.
  if (isUnreadableChange(change)) return 'unreadable'
  if (replacement?.actual === 'NULL' || (change?.code === 'replaced' && change.actual === 'null'))
    return 'NULL'
  if (outcomes?.expected === 'done' && /^(?:error|unknown) /.test(outcomes.actual))
    return printWrongOutcome({ ...outcomes, expected: 'rows' })
  return treatUnreadAsRows(symptom)
}
