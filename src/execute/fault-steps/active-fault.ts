import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted } from '../../core/errors.js'
import type { FaultRecord } from '../../core/history.js'
import type { NodeAction } from '../../core/node-control.js'
import type { Outcome } from '../../core/outcome.js'
import type { Limits, Relocation, RelocationRequest } from '../../core/target.js'
import { describeFailure, describeNewConnections } from '../cluster/probe-connection.js'
import { NodeFaults } from '../node-faults.js'
import type { OpenSessions } from '../open-sessions.js'
import { getClusterFacts } from './choose-nodes.js'

/** How long a case waits for a node that accepts writes, unless `takeoverWithin` or `resumeWithin` allows more. */
const WRITES_WITHIN_MS = 120_000
const POLL_INTERVAL_MS = 200

/** One fault on the subject. The caller must call `repair`, however the case ends. */
export class ActiveFault {
  /** Runs once before the recovery, unless the case is cut short. */
  beforeRecovery: (() => Promise<void>) | undefined
  private readonly faults: NodeFaults
  private readonly earlierAutocommits: number
  private repairing: Promise<Outcome> | undefined

  constructor(
    public record: FaultRecord,
    private readonly sessions: OpenSessions,
    private readonly limits: Limits,
  ) {
    const { control, lake } = sessions.target
    this.earlierAutocommits = sessions.autocommits
    this.faults = new NodeFaults(record.action === 'storage-outage' ? lake?.storage : control)
  }

  get addresses(): readonly string[] {
    return this.record.nodes.flatMap(({ address }) => address ?? [])
  }

  /** How many of the case's own writes the node has missed, at least. */
  get missedWrites(): number {
    return this.sessions.autocommits - this.earlierAutocommits
  }

  /** Returns whether every command had its effect. It stops at the first that did not, so a running node is never wiped. */
  async inject(actions: readonly NodeAction[], onStart?: () => void): Promise<boolean> {
    for (const { name } of this.record.nodes)
      for (const action of actions) if (!(await this.perform(action, name, onStart))) return false
    return true
  }

  /** Runs one command and records its details. Returns whether it had its effect. */
  async perform(action: NodeAction, node: string, onStart?: () => void): Promise<boolean> {
    const options = { signal: this.limits.signal, damage: this.record.damage, onStart }
    const { outcome, ...details } = await this.faults.perform(action, node, options)
    this.record = { ...this.record, ...details }
    if (outcome.kind === 'error') this.markUnverified(outcome.message)
    else if (details.versions && details.versions.after === undefined)
      this.markUnverified('the node did not report its new version within "restartWithin"')
    return outcome.kind !== 'error'
  }

  markUnverified(reason: string): void {
    this.record = { unverified: reason, ...this.record }
  }

  /** Waits until the other nodes accept writes. */
  awaitTakeover(): Promise<Relocation | undefined> {
    return this.awaitWrites({ away: this.addresses }, 'no-takeover')
  }

  /** Repairs the nodes, and waits until the cluster accepts writes. */
  async recover(preferred?: string): Promise<Relocation | undefined> {
    const { beforeRecovery } = this
    this.beforeRecovery = undefined
    await beforeRecovery?.()
    await this.repair()
    const away = this.record.failure?.code === 'no-recovery' ? this.addresses : []
    const { nodes } = getClusterFacts(this.sessions.target)
    if (away.length > 0 && nodes.every((address) => away.includes(address))) return undefined
    return this.awaitWrites({ away, preferred }, 'writes-not-resumed')
  }

  /** Starts the repair, which `recover` then waits for. */
  startRepair(): void {
    if (this.repairing || this.beforeRecovery) return
    const { sessions } = this
    const before = sessions.writeCount
    this.repairing = this.faults.repair(this.limits.signal).finally(() => {
      this.record = { ...this.record, writesInRecovery: sessions.writeCount - before }
    })
    this.repairing.catch(() => undefined) // `repair` awaits it.
  }

  async repair(): Promise<void> {
    const { repairing = this.faults.repair(this.limits.signal) } = this
    this.repairing = undefined
    const outcome = await repairing
    if (outcome.kind === 'error') await this.fail('no-recovery', outcome.message)
  }

  private async awaitWrites(
    request: RelocationRequest,
    code: 'no-takeover' | 'writes-not-resumed',
  ): Promise<Relocation | undefined> {
    const { target, scope } = this.sessions
    const limitMs = Math.max(
      WRITES_WITHIN_MS,
      this.faults.getWaitLimitMs('takeover'),
      this.faults.resumeWithinMs ?? 0,
    )
    const untilMs = performance.now() + limitMs
    let lastError = ''
    const onRejected: RelocationRequest['onRejected'] = (address, outcome) => {
      lastError = `, last by ${address}: ${describeFailure(outcome)}`
    }
    while (performance.now() < untilMs) {
      if (this.limits.signal?.aborted) throw new Interrupted()
      const found = await target.relocate?.(scope, { ...request, onRejected })
      if (found) return found
      await pause(POLL_INTERVAL_MS)
    }
    await this.fail(code, `writes were rejected for ${limitMs / 1000} s${lastError}`)
    return undefined
  }

  private async fail(
    code: NonNullable<FaultRecord['failure']>['code'],
    reason: string,
  ): Promise<void> {
    const detail = [reason, ...(await describeNewConnections(this.sessions, this.limits))].join(
      '\n',
    )
    this.record = { ...this.record, failure: { code, detail } }
  }
}
