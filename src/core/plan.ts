import type { CombinationLabel } from './combination.js'
import type { FaultStep } from './fault-kinds.js'
import { type Statement, statement } from './statement.js'

/**
 * Selects the cluster node on which a session runs.
 *
 * - `leader`: the node that accepts writes.
 * - `follower`: any other node, or the leader if followers are read-only.
 * - `reader`: a follower even if it is read-only, because the session never writes.
 * - `writer`: for a concurrent client that tolerates stale reads, each node that accepts writes in turn.
 *   Detecting a conflict between writes needs no fresh reads.
 * - `peer`: another node that accepts writes, even if reads are not linearizable. The case then waits for
 *   the nodes to agree whenever it changes nodes, so no transaction may be open at that point.
 * - A number: the endpoint with this zero-based index.
 */
export type NodeChoice = 'leader' | 'follower' | 'reader' | 'writer' | 'peer' | 'any' | number

/** One logical connection with its own transaction state, named a, b, c. */
export interface SessionSpec {
  readonly name: string
  readonly node: NodeChoice
  readonly driver?: Driver
  /** Set if the session uses the target's second login. */
  readonly tenant?: 2
}

/**
 * A client driver that a session imitates. The session sends a statement's PostgreSQL dialect text
 * if it has one.
 */
export interface Driver {
  /** Includes the version, as in `pgjdbc 42.7.15`. */
  readonly name: string
  /** The startup parameters that the driver sends in addition to user and database. */
  readonly startup: Readonly<Record<string, string>>
}

/** Every session starts open. A `cancel` is sent while its session is idle, and must have no effect. */
export type Step =
  | { readonly kind: 'statement'; readonly session: string; readonly statement: Statement }
  | { readonly kind: 'open'; readonly session: string }
  | { readonly kind: 'close'; readonly session: string }
  | { readonly kind: 'cancel'; readonly session: string }
  | FaultStep

export interface ClientSpec {
  readonly session: string
  readonly program: string
  /** A JSON value. */
  readonly args: unknown
  /**
   * The number of steps that run before the client starts. Clients with the same `at` run
   * concurrently and finish before the next step.
   */
  readonly at: number
}

/**
 * A target-independent list of steps. Each target executes the whole plan separately, and the
 * histories are compared afterwards.
 *
 * Steps run in lockstep: each is sent after the previous one has returned. The exception is a
 * statement marked `waits`, which is sent one step earlier on targets where writers block each
 * other.
 *
 * Clients run concurrently, in no fixed order. A plan with clients therefore runs on the
 * subject first, and then on the reference in the order observed on the subject.
 */
export interface Plan {
  readonly sessions: readonly SessionSpec[]
  readonly steps: readonly Step[]
  /** Sorted by `at`. */
  readonly clients?: readonly ClientSpec[]
  /** Keeps the case on one node of a cluster while it is reduced and replayed (`Scope.turn`). */
  readonly via?: number
  /**
   * The lowercase names of the columns whose final values are compared between nodes, but not with
   * the reference. `*` means that nothing but the agreement of the nodes is checked.
   */
  readonly volatileColumns?: readonly string[]
  /** The situations that this plan tests, using the names that its workload declares. */
  readonly features: readonly string[]
  /** The corpus file of which this plan is a mutation. */
  readonly source?: string
}

/** The feature that marks a plan whose sessions work in a database that the plan attaches. */
export const SCRATCH_DATABASE = 'scratch-database'

/** The feature of generated plans that treat the server's own database like a scratch database. */
export const DISPOSABLE_DATABASE = 'disposable-database'

/** The feature of generated plans that overwrite the same few rows again and again. */
export const WALK = 'walk'

/** The feature of generated plans whose nodes a variation has chosen. */
export const ROUTED = 'routed'

/** The origin of a case: enough to generate the same plan again, byte for byte. */
export interface CaseId {
  readonly workload: string
  readonly seed: string
  readonly index: number
  /** The corpus file of which the case is a mutation. */
  readonly source?: string
}

/** Builds a plan that sends these statements in one session, on any node. */
export function planOfStatements(statements: readonly Statement[]): Plan {
  const steps = statements.map(
    (statement): Step => ({ kind: 'statement', session: 'a', statement }),
  )
  return { sessions: [{ name: 'a', node: 'any' }], steps, features: [] }
}

/**
 * Builds a plan in which several sessions take turns. All run on the leader, so each immediately
 * sees the others' commits.
 */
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

/** Whether a plan runs on a single connection: it has one session, and never reconnects. */
export function usesOneConnection({
  sessions,
  steps,
  clients,
}: Pick<Plan, 'sessions' | 'steps' | 'clients'>): boolean {
  const closedAt = steps.findIndex(({ kind }) => kind === 'close')
  const reconnects = closedAt >= 0 && steps.slice(closedAt).some(({ kind }) => kind === 'open')
  const hasFaults = steps.some(({ kind }) => kind === 'fault')
  return sessions.length <= 1 && !clients && !reconnects && !hasFaults
}

export function statementsOf(plan: Plan): readonly Statement[] {
  return plan.steps.flatMap((step) => (step.kind === 'statement' ? [step.statement] : []))
}

/** Undefined if there is no such step, or if it sends no statement. */
export function statementAt({ steps }: Plan, stepIndex = -1): Statement | undefined {
  const step = steps[stepIndex]
  return step?.kind === 'statement' ? step.statement : undefined
}

/**
 * Maps the statements of a plan, keeping all step indexes. A step is unchanged if `change` returns
 * no statement for it.
 */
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

/** Maps each combination of a plan to the indexes of its steps. */
export function listCombinations(plan: Plan): ReadonlyMap<CombinationLabel, readonly number[]> {
  const byNumber = new Map<number, [CombinationLabel, number[]]>()
  for (const at of plan.steps.keys()) {
    const label = statementAt(plan, at)?.combination
    if (!label) continue
    const entry = byNumber.getOrInsertComputed(label.number, () => [label, []])
    entry[1].push(at)
  }
  return new Map(byNumber.values())
}

export function unlabelCombinations(plan: Plan): Plan {
  return mapStatements(plan, ({ combination, ...rest }) => combination && rest)
}

export function aloneIn({ sessions }: Plan, session: string, statement: Statement): Plan {
  return {
    sessions: sessions.filter(({ name }) => name === session),
    steps: [{ kind: 'statement', session, statement }],
    features: [],
  }
}

/** The feature of generated plans whose query results a model predicts, even without a reference. */
export const MODELLED_READS = 'modelled-reads'

/** The feature of generated plans whose tables are small enough to be scanned after every write. */
export const CHECKED_WRITES = 'checked-writes'

export function listOwnSteps({ steps }: Plan, { number }: CombinationLabel): readonly Step[] {
  return steps.filter(
    (step) => step.kind === 'statement' && step.statement.combination?.number === number,
  )
}

/** Turns a client's request or an oracle's check into a step. */
export function toStatementStep({
  session,
  statement,
}: {
  readonly session: string
  readonly statement: Statement
}): Extract<Step, { kind: 'statement' }> {
  return { kind: 'statement', session, statement }
}
