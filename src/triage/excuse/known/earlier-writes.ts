import { compareWithReference } from '../../../compare/state-mismatch.js'
import type { Evidence } from '../../../core/history.js'
import type { Step } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import type { Mismatch } from '../../../core/verdict.js'
import {
  linkObjects,
  listStepEffects,
  listWrittenNames,
  Sources,
  type StatementEffects,
} from '../../../sql/dependence.js'

/** The forms of the writes that may have caused a statement's wrong rows. Absent if its tables are known to be right. */
export function findEarlierWrites(
  { mismatch, stepIndex }: Mismatch,
  evidence: Evidence,
): { readonly writes?: readonly string[] } {
  if (stepIndex === undefined || !isDataMismatch(mismatch) || evidence.concurrent) return {}
  const { steps } = evidence.plan
  const earlier = steps.slice(0, stepIndex).flatMap(listStepEffects)
  const sources = new Sources(linkObjects(earlier, listWrittenNames))
  for (const { names } of listStepEffects(steps[stepIndex])) sources.add(names)
  const isSource = (one: StatementEffects) => one.writes.some(({ name }) => sources.names.has(name))
  const writes = nameForms(earlier.filter((one) => isSource(one) || one.kind === 'ROLLBACK'))
  if (writes.length === 0) return {}
  const isFinal = !steps.slice(stepIndex).flatMap(listStepEffects).some(isSource)
  return isFinal && compareWithReference(evidence)?.keys.length === 0 ? {} : { writes }
}

/** Whether a case has each of these forms of write. One that writes nothing says nothing about them. */
export function hasWrites(steps: readonly Step[], writes: readonly string[] = []): boolean {
  const all = steps.flatMap(listStepEffects)
  const own = nameForms(all)
  return all.every((one) => one.writes.length === 0) || writes.every((one) => own.includes(one))
}

/** Definitions and plain INSERTs are left out, because nearly every case needs them. */
function nameForms(statements: readonly StatementEffects[]): readonly string[] {
  const forms = statements.flatMap(({ kind, text }) => {
    if (kind === 'INSERT' && /\bON\s+CONFLICT\b|^\s*INSERT\s+OR\b/i.test(text)) return 'upsert'
    return /^(?:INSERT|CREATE|ATTACH)/.test(kind) ? [] : kind
  })
  return [...new Set(forms)].sort()
}
