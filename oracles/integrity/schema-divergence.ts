import {
  changesSchema,
  type Evidence,
  isSuccess,
  type StepRecord,
} from '../../src/building-blocks.js'
import { listKinds } from './checkpoints.js'

/**
 * The first step after which the reference's catalog may not apply to the subject, or Infinity. It
 * succeeded on only one side, and is DDL or shares a transaction with DDL.
 */
export function findSchemaDivergence({ plan, reference, subject }: Evidence): number {
  const [hasDdl, differs] = [new Set<string>(), new Set<string>()]
  for (const [at, step] of plan.steps.entries()) {
    const { session } = step
    const [expected, actual] = [reference.records[at], subject.records[at]]
    if (listKinds(step).some(affectsCatalog)) hasDdl.add(session)
    if (hasSucceeded(expected) !== hasSucceeded(actual)) differs.add(session)
    if (hasDdl.has(session) && differs.has(session)) return at
    if (expected?.status === 'I') for (const set of [hasDdl, differs]) set.delete(session)
  }
  return Infinity
}

function affectsCatalog(kind: string): boolean {
  return changesSchema(kind) || /^(?:ATTACH|DETACH|USE)$/.test(kind)
}

function hasSucceeded(record: StepRecord | undefined): boolean {
  return record?.outcomes.every(isSuccess) ?? false
}
