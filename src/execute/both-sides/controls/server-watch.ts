import type { Evidence } from '../../../core/history.js'
import { type Plan, planOfStatements } from '../../../core/plan.js'
import { listReplicas } from '../../../core/replicas.js'
import type { Limits, Scope, ServerHealth, Target } from '../../../core/target.js'
import { listDifferingObjects } from '../../../values/compare/states.js'
import { pickNodeNumber } from '../../turn.js'
import type { Sent } from '../join-executions.js'
import { PlainControl } from './plain-control.js'
import {
  findStoppedNodes,
  isAtLeast,
  listControlWrites,
  type Route,
  readReceipt,
} from './replication-control.js'
import { isOverAt, joinSuspects, listSuspectSteps, type Suspect } from './suspects.js'

/** Nodes that applied writes earlier, and then did not receive the control. */
export interface NodeStop {
  readonly nodes: readonly string[]
  /** The address to which the control was sent. */
  readonly home: string
  /** The statements since the nodes last agreed. */
  readonly sent: Sent
  /** See `MismatchFacts.suspectSteps`. */
  readonly suspectSteps?: readonly number[]
  /** See `MismatchFacts.missedStep`. */
  readonly missedStep?: number
  /** When the control ended. */
  readonly atNs: bigint
}

interface WatchOptions {
  readonly nextScope: () => Scope
  readonly nowNs: () => bigint
}

/** A node counts as stopped after this many times the declared lag, but not sooner than `PATIENCE_MS_MIN`. */
const PATIENCE_LAGS = 3
const PATIENCE_MS_MIN = 6_000

/** If no execution reads the nodes, only the latest ones are kept. */
const SUSPECTS_MAX = 50

/** Remembers what has worked on a server, and sends the controls that show whether it still does. */
export class ServerWatch implements ServerHealth {
  readonly stops: NodeStop[] = []
  /** Called with each new stop. */
  onStop: ((stop: NodeStop) => void) | undefined
  /** Finds the `missedStep` of a new stop, given the executions that it joins. */
  findMissedStep:
    | ((stop: NodeStop, suspects: readonly Suspect[]) => Promise<Partial<NodeStop> | undefined>)
    | undefined
  /** Set while a suite is recorded, which a stop ends with a UsageError. */
  needsAllNodes = false
  private readonly plain = new PlainControl()
  /** By the address that the writes were sent to. */
  private readonly routes = new Map<string, Route>()
  private suspects: Suspect[] = []
  /** The latest time at which the nodes are known to have applied writes. */
  private workedNs = 0n
  private pending: Promise<unknown> = Promise.resolve()

  constructor(readonly options: WatchOptions) {}

  static of({ health }: Target): ServerWatch | undefined {
    return health instanceof ServerWatch ? health : undefined
  }

  get stoppedNodes(): readonly string[] {
    return this.stops.flatMap(({ nodes }) => nodes)
  }

  /** The caller keeps `sent` and `endedNs` of the result up to date. */
  begin(plan: Plan): Suspect {
    const suspect = { sent: { plan, records: [] }, startedNs: this.options.nowNs() }
    const oldest = this.suspects.find(({ isCleared }) => isCleared) ?? this.suspects[0]
    const isFull = this.suspects.length >= SUSPECTS_MAX
    this.suspects = [...this.suspects.filter((one) => !isFull || one !== oldest), suspect]
    return suspect
  }

  learnStatements(evidence: Evidence): void {
    this.plain.learn(evidence)
  }

  /** Learns from a finished execution which nodes apply writes. Returns whether its nodes differ. */
  learnReplication(suspect: Suspect, evidence: Evidence, target: Target): boolean {
    const { plan, subject, concurrent } = evidence
    suspect.sent = { plan, records: subject.records }
    suspect.state = subject.state
    const [home, ...others] = subject.state
    if (!home || others.length === 0) return false
    const turn = pickNodeNumber(concurrent?.plan ?? plan, target)
    const route = this.routes.get(home.node) ?? { turn, receipts: new Map() }
    // Rows that were written through another node say nothing about this one.
    const isOnlyWriter = subject.writes?.size === 1 && subject.writes.has(home.node)
    for (const other of others) {
      const read = readReceipt(other) ?? 'nothing'
      const receipt = read === 'rows' && !isOnlyWriter ? 'objects' : read
      if (isAtLeast(route.receipts.get(other.node) ?? 'nothing', receipt)) continue
      route.receipts.set(other.node, receipt)
      this.routes.set(home.node, route)
    }
    const differs = listDifferingObjects(listReplicas(subject.state)).length > 0
    if (others.every((one) => isAtLeast(readReceipt(one) ?? 'nothing', 'objects')))
      this.clearBefore(suspect.startedNs, suspect)
    return differs
  }

  /** Returns the plain statement that no longer works, with its error. Throws TargetLost and Interrupted. */
  findFailingStatement(target: Target, limits: Limits): Promise<string | undefined> {
    const { nextScope, nowNs } = this.options
    return this.plain.findFailure(target, () => ({
      scope: nextScope(),
      limits,
      nowNs,
      readState: false,
    }))
  }

  /** Sends the replication control, through `home` if that has worked before, and records a stop. Throws TargetLost and Interrupted. */
  checkNodes(target: Target, limits: Limits, home = ''): Promise<void> {
    const known = this.stops.length
    const check = async (): Promise<void> => {
      if (this.stops.length > known) return
      const startedNs = this.options.nowNs()
      const { stoppedNodes } = this
      const other = [...this.routes.keys()].find(
        (one) => one !== home && !stoppedNodes.includes(one),
      )
      const send = (through: string) =>
        this.sendControl(target, { limits, home: through, stoppedNodes })
      // The control says nothing if it is sent through the node that has stopped.
      const control = (await send(home)) ?? (other === undefined ? undefined : await send(other))
      if (control?.nodes.length) return this.addStop(control)
      this.suspects.push(describeControl(startedNs, this.options.nowNs()))
      if (control) this.clearBefore(startedNs)
    }
    // Concurrent cases meet the same stop, so they take turns.
    const checked = this.pending.then(check)
    this.pending = checked.catch(() => undefined)
    return checked
  }

  /** Returns the nodes, apart from `stoppedNodes`, that do not receive the control. Undefined if that is unknown. */
  async sendControl(
    target: Target,
    { limits, home: wanted, stoppedNodes, isQuick }: ControlRequest,
  ): Promise<Pick<NodeStop, 'nodes' | 'home'> | undefined> {
    const routes = [...this.routes].filter(([address]) => !stoppedNodes.includes(address))
    const [home, route] = routes.find(([address]) => address === wanted) ?? routes[0] ?? []
    if (home === undefined || !route) return undefined
    const lagMs = target.facts.topology?.maxLagMs ?? 0
    const patienceMs = isQuick ? 0 : Math.max(PATIENCE_MS_MIN, PATIENCE_LAGS * lagMs)
    const scope = { ...this.options.nextScope(), stoppedNodes }
    const nodes = await findStoppedNodes(target, route, { scope, limits, patienceMs })
    return nodes && { nodes, home }
  }

  /** The nodes were applying writes at this time, so no earlier statement has stopped them. */
  private clearBefore(atNs: bigint, kept?: Suspect): void {
    if (atNs > this.workedNs) this.workedNs = atNs
    for (const one of this.suspects) one.isCleared ||= one !== kept && isOverAt(one, atNs)
    const open = this.suspects.filter(({ isCleared }) => !isCleared)
    this.suspects = this.suspects.filter(
      ({ isCleared, endedNs = atNs }) =>
        !isCleared || open.some(({ startedNs }) => startedNs < endedNs),
    )
  }

  private async addStop(control: Pick<NodeStop, 'nodes' | 'home'>): Promise<void> {
    const sent = joinSuspects(this.suspects)
    const suspectSteps = listSuspectSteps(sent, this.suspects, {
      ...control,
      workedNs: this.workedNs,
    })
    const found = { ...control, sent, suspectSteps, atNs: this.options.nowNs() }
    const stop = { ...found, ...(await this.findMissedStep?.(found, this.suspects)) }
    this.stops.push(stop)
    this.suspects = []
    this.onStop?.(stop)
  }
}

/** The control's own DDL can affect a case that is waiting. */
function describeControl(startedNs: bigint, endedNs: bigint): Suspect {
  const plan = planOfStatements(listControlWrites('control'))
  const sent = { outcomes: [], status: undefined, invokedNs: startedNs, completedNs: startedNs }
  const records = plan.steps.map(({ session }, stepIndex) => ({ ...sent, session, stepIndex }))
  return { sent: { plan, records }, startedNs, endedNs, isCleared: true }
}

interface ControlRequest {
  readonly limits: Limits
  readonly home: string
  readonly stoppedNodes: readonly string[]
  /** Allows only the declared lag. The result must be verified before it is reported. */
  readonly isQuick?: boolean
}
