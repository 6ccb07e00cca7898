import { type Plan, statementAt } from '../core/plan.js'
import { CASE_SCHEMA, listReplicas } from '../core/replicas.js'
import { type NodeState, qualifyKey, type StateContents, type StateOptions } from '../core/state.js'
import { splitStatements } from '../sql/split.js'
import { changesSchema, mayChangeRows } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import type { OpenSessions } from './open-sessions.js'

/** Finds the first DROP or DETACH after the plan's last write, or the BEGIN directly before it. */
export function findFinalDrops(plan: Plan): number | undefined {
  // Workloads detach and attach all the time, and check their databases themselves.
  const drops = plan.features.length > 0 ? /^DROP / : /^(?:DROP |DETACH$)/
  let found: number | undefined
  for (let at = plan.steps.length - 1; at >= 0; at -= 1) {
    const texts = splitStatements(statementAt(plan, at)?.sql ?? '')
    const kinds = texts.map(({ text }) => statementKind(text))
    if (kinds.some((kind) => mayChangeRows(kind) || (changesSchema(kind) && !drops.test(kind))))
      return found
    if (kinds.some((kind) => drops.test(kind)) || (found === at + 1 && kinds[0] === 'BEGIN'))
      found = at
  }
  return undefined
}

/**
 * Reads the state within a case, where the final state would say too little: after a recovery, and
 * before the final DROPs. The objects join the final state under the keys of `qualifyKey`.
 */
export class EarlierStates {
  /** The states by the number of steps that were executed before they were read. */
  readonly byPoint = new Map<number, readonly NodeState[]>()

  constructor(
    private readonly options: StateOptions,
    /** The points at which the reference read its state, if it ran first. */
    private readonly allowed: readonly number[] | undefined,
  ) {}

  /** Reads nothing while a transaction is open, because its locks could block the queries. */
  async read(point: number, sessions: OpenSessions, away: readonly string[] = []): Promise<void> {
    if (this.byPoint.has(point) || this.allowed?.includes(point) === false) return
    if (!sessions.areIdle) return
    const { target, scope } = sessions
    const addresses = target.facts.nodes.filter((address) => !away.includes(address))
    const states = await target.state(scope, {
      ...this.options,
      ...(this.options.expected?.length && { expected: 'unknown' }),
      ...(away.length > 0 && { servers: { addresses, mayLag: true } }),
    })
    if (states.length > 0 && listReplicas(states).length === states.length)
      this.byPoint.set(point, states)
  }

  addTo(final: NodeState): NodeState {
    let merged = final
    for (const [point, states] of this.byPoint) {
      // A node that was down has nothing to compare, so another node stands in for it.
      const earlier = states.find(({ node }) => node === final.node) ?? (states[0] as NodeState)
      const [whole, before] = [merged, earlier].map((one) => listReplicas([one])[0])
      const replica =
        (merged.replica ?? earlier.replica) && whole && merge(whole, before ?? whole, point)
      if (merged.kind === 'state' && earlier.kind === 'state')
        merged = { ...merged, ...merge(merged, earlier, point) }
      if (replica) merged = { ...merged, replica }
    }
    return merged
  }
}

function merge(later: StateContents, earlier: StateContents, point: number): StateContents {
  const join = <T>(own: Iterable<[string, T]> = [], other: Iterable<[string, T]> = []) =>
    new Map([
      ...own,
      ...[...other]
        .filter(([key]) => key !== CASE_SCHEMA)
        .map(([key, value]) => [qualifyKey(key, point), value] as const),
    ])
  return {
    objects: join(later.objects, earlier.objects),
    tables: join(later.tables, earlier.tables),
    columnSums: join(later.columnSums, earlier.columnSums),
  }
}
