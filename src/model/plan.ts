import { type Statement, statement } from './statement.js'

/**
 * The node of a cluster on which a session runs. `leader`: the node that takes writes. `follower`: another node; where
 * followers refuse writes, the leader. `reader`: a follower there too, because the session writes nothing. A number:
 * the endpoint with this index, from 0.
 */
export type NodeChoice = 'leader' | 'follower' | 'reader' | 'any' | number

/** One logical connection with its own transaction state, named a, b, c. */
export interface SessionSpec {
  readonly name: string
  readonly node: NodeChoice
  readonly driver?: Driver
}

/** Whose messages a session sends to an endpoint, in PostgreSQL's words where a statement has them. */
export interface Driver {
  /** With its version: `pgjdbc 42.7.15`. */
  readonly name: string
  /** What it sends at start-up beside user and database. */
  readonly startup: Readonly<Record<string, string>>
}

/** Every session is open at first. A `cancel` comes while its session runs nothing, and must have no effect. */
export type Step =
  | { readonly kind: 'statement'; readonly session: string; readonly statement: Statement }
  | { readonly kind: 'open'; readonly session: string }
  | { readonly kind: 'close'; readonly session: string }
  | { readonly kind: 'cancel'; readonly session: string }

export interface ClientSpec {
  readonly session: string
  readonly program: string
  /** A JSON value. */
  readonly args: unknown
  /** The number of steps before it starts. Clients with the same number run at once, and end before the next step. */
  readonly at: number
}

/**
 * Steps that do not depend on a target. They run in lockstep: a step is sent once the step before it is answered. Only
 * a statement that `waits` is sent one step earlier, on targets where writers wait for each other. Each target executes
 * the whole plan by itself, and the histories are compared afterwards. Clients run concurrently, in no fixed order: a
 * plan with clients runs on the subject first, and then on the reference in the order that the subject's run had.
 */
export interface Plan {
  readonly sessions: readonly SessionSpec[]
  readonly steps: readonly Step[]
  /** Sorted by `at`. */
  readonly clients?: readonly ClientSpec[]
  /** The situations that this plan tests, by the names that its workload declares. */
  readonly features: readonly string[]
}

/** The feature of a plan whose sessions work in a database that it attaches. */
export const SCRATCH_DATABASE = 'scratch-database'

/** The origin of a case: enough to generate the same plan again, byte for byte. */
export interface CaseId {
  readonly workload: string
  readonly seed: string
  readonly index: number
}

/** A plan in which one session on any node sends these statements. */
export function planOfStatements(statements: readonly Statement[]): Plan {
  const steps = statements.map(
    (statement): Step => ({ kind: 'statement', session: 'a', statement }),
  )
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

/** A plan in which sessions take turns on the node that takes writes, where each sees at once what another has committed. */
export function planOfSessions(turns: readonly (readonly [session: string, sql: string])[]): Plan {
  const names = [...new Set(turns.map(([session]) => session))]
  return {
    sessions: names.map((name) => ({ name, node: 'leader' })),
    steps: turns.map(([session, sql]) => ({
      kind: 'statement',
      session,
      statement: statement(sql),
    })),
    features: [],
  }
}

export function statementsOf(plan: Plan): readonly Statement[] {
  return plan.steps.flatMap((step) => (step.kind === 'statement' ? [step.statement] : []))
}

/** Undefined if there is no such step, or if it only opens, closes or cancels. */
export function statementAt({ steps }: Plan, stepIndex = -1): Statement | undefined {
  const step = steps[stepIndex]
  return step?.kind === 'statement' ? step.statement : undefined
}

/** Changes the statements of a plan. Each step keeps its index, and one for which `change` returns no statement is left as it is. */
export function mapStatements(
  plan: Plan,
  change: (statement: Statement, stepIndex: number) => Statement | false | undefined,
): Plan {
  const steps = plan.steps.map((step, at) => {
    const statement = step.kind === 'statement' && change(step.statement, at)
    return statement ? { ...step, statement } : step
  })
  return { ...plan, steps }
}

export function aloneIn({ sessions }: Plan, session: string, statement: Statement): Plan {
  return {
    sessions: sessions.filter(({ name }) => name === session),
    steps: [{ kind: 'statement', session, statement }],
    features: [],
  }
}
