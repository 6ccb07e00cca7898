import type { Evidence } from '../../core/history.js'
import { isSuccess } from '../../core/outcome.js'
import { listStepEffects, type StatementEffects } from '../../sql/dependence.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'

/** The tokens around a name that stands for an object of this type, and not for a column of the same name. */
const PLACES: Readonly<Record<string, RegExp>> = {
  TABLE: /^(?:FROM|JOIN|INTO|UPDATE) /i,
  VIEW: /^(?:FROM|JOIN) /i,
  MACRO: /^(?!INTO |TABLE |ON )\S+ \($/i,
  TYPE: /^(?:AS \)|:: .*)$/i,
}

/**
 * Lists the types of the objects that existed before the step `from`, and that a statement used successfully on the
 * subject between that step and `to`.
 */
export function listUsedObjectTypes(
  { plan, subject }: Pick<Evidence, 'plan' | 'subject'>,
  from: number,
  to: number,
): readonly string[] {
  const earlier = new Map<string, { readonly name: string; readonly type: string }>()
  const used = new Set<string>()
  for (const { stepIndex, outcomes } of subject.records) {
    if (stepIndex >= to || !outcomes.every(isSuccess)) continue
    for (const one of listStepEffects(plan.steps[stepIndex])) {
      for (const { action, name, type: written } of one.writes) {
        const type = written === 'FUNCTION' ? 'MACRO' : written
        if (action === 'create' && stepIndex < from) earlier.set(`${type} ${name}`, { name, type })
        else if (action === 'create' || action === 'drop') earlier.delete(`${type} ${name}`)
      }
      if (stepIndex < from) continue
      for (const { name, type } of earlier.values())
        if (!used.has(type) && one.names.has(name) && uses(one, name, type)) used.add(type)
    }
  }
  return [...used].map((type) => type.toLowerCase()).sort()
}

function uses({ text, writes }: StatementEffects, name: string, type: string): boolean {
  if (writes.some((one) => one.name === name && one.type === type)) return true
  const tokens = significantTokens(text).filter(
    (token, at, all) => token.text !== '.' && all[at + 1]?.text !== '.',
  )
  return tokens.some(
    (token, at) =>
      normalizeIdentifier(token.text) === name &&
      PLACES[type]?.test(`${tokens[at - 1]?.text} ${tokens[at + 1]?.text}`),
  )
}
