import type { GapReason } from '../core/gap.js'
import type { History, RequiredRead, TableRead } from '../core/history.js'
import { CASE_SCHEMA, listReplicas } from '../core/replicas.js'
import {
  getObjectName,
  type NodeState,
  parseKey,
  qualifyKey,
  type StateContents,
  type StateOptions,
} from '../core/state.js'
import { listDifferingObjects } from '../values/compare/states.js'
import type { OpenSessions } from './open-sessions.js'

/** Each read that finds the nodes different has waited for their whole lag. */
const DIVERGED_READS_MAX = 2

export interface EarlierReads {
  readonly tables: readonly RequiredRead[]
  /** The point at which the whole state is read, because only DROPs follow. */
  readonly finalDrops: number | undefined
  /** The reference's history, if it ran first. The subject then reads only what can be compared with it. */
  readonly reference?: History
}

/** One read within a case, after `point` steps. Without `tables`, it has the whole state. */
export interface Reading {
  readonly point: number
  readonly tables?: readonly string[]
  readonly states: readonly NodeState[]
}

/**
 * Reads the state within a case, where the final state would say too little: all of it after a recovery and
 * before the final DROPs, and single tables before they are erased. The objects join the final state under
 * the keys of `qualifyKey`.
 */
export class EarlierStates {
  /** The states by the number of steps that were executed before they were read. */
  private readonly byPoint = new Map<number, readonly NodeState[]>()
  private readonly wholePoints: number[] = []
  private readonly tableReads: TableRead[] = []
  private readonly due: ReadonlyMap<number, readonly RequiredRead[]>
  private readonly diverged = new Set<string>()
  private divergedReads = 0
  /** Every read so far, so that a case which is cut off can still be judged by them. */
  readonly readings: Reading[] = []
  /** See `StateOptions.differedEarlier`. */
  readonly differedEarlier = new Set<string>()
  private expectedByPoint: ReadonlyMap<number | undefined, readonly [string, string][]> | undefined

  constructor(
    private readonly options: StateOptions,
    private readonly reads: EarlierReads,
  ) {
    this.due = Map.groupBy(
      reads.tables.filter(({ isImpossible }) => !isImpossible),
      ({ point }) => point,
    )
  }

  get hasDiverged(): boolean {
    return this.diverged.size > 0
  }

  isDue(point: number): boolean {
    return point === this.reads.finalDrops || this.due.has(point)
  }

  /** `away` has the nodes that an active fault holds down. */
  async readDue(point: number, sessions: OpenSessions, away?: readonly string[]): Promise<void> {
    if (point === this.reads.finalDrops) await this.readWhole(point, sessions, away)
    const due = [...new Set(this.due.get(point)?.map(({ table }) => table))]
    if (due.length === 0 || this.byPoint.has(point)) return
    const skip = (reason: GapReason, because: string, tables = due): void => {
      if (tables.length > 0) this.tableReads.push({ point, tables, skipped: { reason, because } })
    }
    if (away) return skip('unobservable', 'a fault was active')
    if (!sessions.areIdle) return skip('unobservable', 'a transaction was open')
    const ofReference = this.reads.reference?.tableReads?.find((one) => one.point === point)
    if (ofReference?.skipped) return skip(ofReference.skipped.reason, ofReference.skipped.because)
    if (ofReference?.failed) return skip('reference-failed', 'the reference could not read it')
    const isMasked = (table: string): boolean =>
      this.divergedReads >= DIVERGED_READS_MAX || this.diverged.has(table)
    skip('masked', 'the nodes differed earlier in the case', due.filter(isMasked))
    const tables = due.filter((table) => !isMasked(table))
    if (tables.length === 0) return
    const options = { ...this.options, tables, expected: this.getExpected(point) }
    const states = await sessions.target.state(sessions.scope, options)
    if (states.length === 0) skip('unobservable', 'the server allows too few connections', tables)
    else this.addTableRead({ point, tables }, states)
  }

  /** Reads nothing while a transaction is open, because its locks could block the queries. */
  async readWhole(
    point: number,
    sessions: OpenSessions,
    away: readonly string[] = [],
  ): Promise<void> {
    const { reference } = this.reads
    if (this.wholePoints.includes(point) || !sessions.areIdle) return
    if (reference && !reference.statePoints?.includes(point)) return
    const { target, scope } = sessions
    const addresses = target.facts.nodes.filter((address) => !away.includes(address))
    const states = await target.state(scope, {
      ...this.options,
      differedEarlier: this.differedEarlier,
      expected: this.getExpected(point),
      ...(away.length > 0 && { servers: { addresses, mayLag: true } }),
    })
    if (states.length > 0) this.readings.push({ point, states })
    if (listReplicas(states).length < states.length)
      this.tableReads.push({ point, tables: [], failed: states })
    else if (states.length > 0) {
      this.byPoint.set(point, states)
      this.wholePoints.push(point)
      for (const key of listDifferingObjects(listReplicas(states))) this.differedEarlier.add(key)
    }
  }

  /** Returns what the history stores. */
  finish(final: readonly NodeState[]): Pick<History, 'state' | 'statePoints' | 'tableReads'> {
    return {
      state: this.byPoint.size > 0 ? final.map((one) => this.addTo(one)) : final,
      ...(this.wholePoints.length > 0 && { statePoints: this.wholePoints }),
      ...(this.tableReads.length > 0 && { tableReads: this.tableReads }),
    }
  }

  private addTableRead(read: TableRead, states: readonly NodeState[]): void {
    this.readings.push({ ...read, states })
    const replicas = listReplicas(states)
    const isComplete = replicas.length === states.length
    this.tableReads.push(isComplete ? read : { ...read, failed: states })
    if (isComplete) this.byPoint.set(read.point, states)
    const differing = listDifferingObjects(replicas)
    if (differing.length > 0 || (!isComplete && replicas.length > 0)) this.divergedReads += 1
    for (const key of differing) {
      this.diverged.add(getObjectName(key))
      this.differedEarlier.add(key)
    }
  }

  /** The reference's digests at a point, so that a server sends only the rows of the tables that differ. */
  private getExpected(point: number): StateOptions['expected'] {
    const { expected } = this.options
    const first = expected === 'unknown' ? undefined : expected?.[0]
    if (first?.kind !== 'state') return expected
    this.expectedByPoint ??= Map.groupBy([...first.objects], ([key]) => parseKey(key).point)
    const own = this.expectedByPoint.get(point) ?? []
    return [{ ...first, objects: new Map(own.map(([key, value]) => [parseKey(key).key, value])) }]
  }

  private addTo(final: NodeState): NodeState {
    const all = [
      { point: undefined, state: final },
      ...[...this.byPoint].map(([point, states]) => ({
        point,
        // A node that was down has nothing to compare, so another node stands in for it.
        state: states.find(({ node }) => node === final.node) ?? (states[0] as NodeState),
      })),
    ]
    const merge = (pick: (state: NodeState) => StateContents | undefined): StateContents =>
      mergeContents(all.map(({ point, state }) => [point, pick(state)]))
    const hasReplica = listReplicas([final]).length > 0 && all.some(({ state }) => state.replica)
    return {
      ...final,
      ...(final.kind === 'state' && merge((one) => (one.kind === 'state' ? one : undefined))),
      ...(hasReplica && { replica: merge((one) => listReplicas([one])[0]) }),
    }
  }
}

function mergeContents(
  parts: readonly (readonly [point: number | undefined, StateContents | undefined])[],
): StateContents {
  const join = <T>(pick: (contents: StateContents) => ReadonlyMap<string, T> | undefined) => {
    const all = new Map<string, T>()
    for (const [point, contents] of parts)
      for (const [key, value] of (contents && pick(contents)) ?? [])
        if (point === undefined) all.set(key, value)
        else if (key !== CASE_SCHEMA) all.set(qualifyKey(key, point), value)
    return all
  }
  return {
    objects: join(({ objects }) => objects),
    tables: join(({ tables }) => tables),
    columnSums: join(({ columnSums }) => columnSums),
    columnBounds: join(({ columnBounds }) => columnBounds),
    volatileTables: join(({ volatileTables }) => volatileTables),
  }
}
