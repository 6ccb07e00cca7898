import type { Step } from '../../model/plan.js'
import { type Statement, statement } from '../../model/statement.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { PlanTracker } from '../storage/plan-tracker.js'

export type Steps = readonly Step[]

export const ROW_WRITE = /^(?:INSERT|UPDATE|DELETE|MERGE|TRUNCATE|COPY)$/
export const QUERY_OR_WRITE = /^(?:SELECT|INSERT|UPDATE|DELETE|MERGE)$/

export function toStep(session: string, sent: string | Statement): Step {
  return {
    kind: 'statement',
    session,
    statement: typeof sent === 'string' ? statement(sent) : sent,
  }
}

export function getSql(step: Step): string {
  return step.kind === 'statement' ? step.statement.sql : ''
}

/** A step can hold several statements. */
export function listKinds(step: Step): readonly string[] {
  return splitStatements(getSql(step)).map(({ text }) => statementKind(text))
}

export function hasKind(step: Step, kinds: RegExp): boolean {
  return listKinds(step).some((kind) => kinds.test(kind))
}

export function hasOnlyKind(step: Step, kinds: RegExp): boolean {
  return step.kind === 'statement' && listKinds(step).every((kind) => kinds.test(kind))
}

export function isExpectedToFail(step: Step): boolean {
  return step.kind === 'statement' && (step.statement.expect ?? 'ok') !== 'ok'
}

/** The guard does not confine a lake's metadata database, so such a statement must stay as it is. */
export function usesLakeMetadata(step: Step): boolean {
  return /__ducklake_metadata_/i.test(getSql(step)) && !hasOnlyKind(step, /^SELECT$/)
}

/** The positions with no open transaction. A step that is inserted there cannot wait for a lock. */
export function listIdlePositions(steps: Steps): readonly number[] {
  const tracker = new PlanTracker()
  return steps.flatMap((step, at) => {
    tracker.follow(step)
    return tracker.busy.size === 0 && step.kind === 'statement' ? [at + 1] : []
  })
}
