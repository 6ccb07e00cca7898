import type { Fault } from '../../core/fault-kinds.js'
import { FAULT_SESSION } from '../../core/fault-step.js'
import type { Plan, Step } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'

const COMMIT_TABLES = ['kept_debit', 'kept_credit', 'kept_audit']

/** What is sent before a fault, while the node is away, and after its return. */
export type AroundFault<T = Statement> = Readonly<
  Record<'before' | 'during' | 'after', readonly T[]>
>

/** Where a scenario goes, as the number of the plan's steps that come before each part. */
export interface FaultPositions {
  /** Where the statements before the fault go. Default: first. */
  readonly setup?: number
  /** One for each fault. */
  readonly starts: readonly number[]
  /** Where the case moves to the recovered node. */
  readonly end: number
}

/** Adds a scenario's steps to a plan, in a session of their own. */
export function insertFaults(
  plan: Plan,
  faults: readonly Fault[],
  { setup = 0, starts, end }: FaultPositions,
  {
    before = [],
    during = [],
    after = [],
    schema,
  }: Partial<AroundFault> & { readonly schema?: string } = {},
): Plan {
  const listAddedSteps = (position: number): readonly Step[] => [
    ...(position === setup ? before.map(toStep) : []),
    ...faults.flatMap((fault, index) =>
      starts[index] === position
        ? [...buildFaultSteps(fault, schema), ...(index === 0 ? during.map(toStep) : [])]
        : [],
    ),
    ...(position === end
      ? [...buildFaultSteps({ action: 'use-recovered' }), ...after.map(toStep)]
      : []),
  ]
  return {
    ...plan,
    sessions: [
      ...plan.sessions.filter(({ name }) => name !== FAULT_SESSION),
      { name: FAULT_SESSION, node: 'any' },
    ],
    steps: [
      ...plan.steps.flatMap((step, position) => [...listAddedSteps(position), step]),
      ...listAddedSteps(plan.steps.length),
    ],
  }
}

export function buildFaultSteps(fault: Fault, schema?: string): readonly Step[] {
  const step: Step = { kind: 'fault', session: FAULT_SESSION, fault }
  if (fault.action !== 'kill-in-commit') return [step]
  const prefix = schema === undefined ? '' : `${schema}.`
  const counts = COMMIT_TABLES.map((name) => `(SELECT count(*) FROM ${prefix}${name}) AS ${name}`)
  const setup = [
    ...COMMIT_TABLES.map((name) => `CREATE TABLE ${prefix}${name} (id INTEGER)`),
    'BEGIN',
    ...COMMIT_TABLES.map((name) => `INSERT INTO ${prefix}${name} VALUES (1)`),
  ]
  return [
    ...setup.map((sql) => toStep(statement(sql))),
    step,
    toStep(statement(`SELECT ${counts.join(', ')}`)),
  ]
}

function toStep(one: Statement): Step {
  return { kind: 'statement', session: FAULT_SESSION, statement: one }
}
