import type { Fault, FaultStep, SessionEffect } from '../../core/fault-kinds.js'
import { chooseNodes, getEffect, listNeededActions } from '../../core/fault-step.js'
import type { FaultRecord } from '../../core/history.js'
import { type NodeControl, STORAGE_NODE } from '../../core/node-control.js'
import type { Plan } from '../../core/plan.js'
import type { Relocation } from '../../core/target.js'
import type { EarlierStates } from '../earlier-states.js'
import { ActiveFault } from './active-fault.js'
import { countNodes, explainImpossibleFault, getClusterFacts } from './choose-nodes.js'
import { corruptNode } from './corrupt-node.js'
import type { SessionContext } from './lost-sessions.js'
import { LostSessions } from './lost-sessions.js'
import { prolongOutage } from './prolong-outage.js'
import { RepeatedTransaction } from './repeated-transaction.js'
import { restoreBackup } from './restore-backup.js'

/** A kill that falls between two commits is repeated, up to this many kills in all. */
const COMMIT_KILLS_MAX = 5

const CONTINUING: readonly Fault['action'][] = ['fill-log', 'drop-sessions', 'start-recovery']

/**
 * For each node of a cluster, whether every return so far has left the leader and the sessions alone.
 * Otherwise a statement that overlaps its return could fail, or have an unknown outcome, on a healthy cluster.
 */
const quietReturns = new WeakMap<NodeControl, Map<string, boolean>>()

interface FaultContext extends SessionContext {
  readonly earlier?: EarlierStates
  /** Otherwise the target is a reference, and only repeats the step's `effect`. */
  readonly injectsFaults?: boolean
}

/** The step that is running. */
interface Running {
  readonly stepIndex: number
  readonly fault: Fault
  readonly lost: LostSessions
}

/**
 * Executes the fault steps of one plan. At most one fault is active, so that no plan, however it is
 * edited or reduced, can combine faults that a cluster need not survive.
 */
export class FaultSteps {
  private readonly all: ActiveFault[] = []
  private active: ActiveFault | undefined
  private leaderInOutage: string | undefined
  /** Whether the last step was `recover`. Even a reference then knows that the next one ends no fault. */
  private isRecovered = false

  constructor(
    private readonly plan: Plan,
    private readonly context: FaultContext,
  ) {}

  private get mayOverlap(): boolean {
    return this.plan.steps.some(
      (step) => step.kind === 'fault' && step.fault.action === 'start-recovery',
    )
  }

  get records(): readonly FaultRecord[] {
    return this.all.map(({ record }) => record)
  }

  /** Ends the active fault, and executes the step. The state is read after each recovery. */
  async execute(step: FaultStep, stepIndex: number): Promise<SessionEffect> {
    const lost = new LostSessions(this.context.sessions, this.context.limits)
    const running = { stepIndex, fault: step.fault, lost }
    if (CONTINUING.includes(step.fault.action)) return this.continueFault(step, lost)
    await this.recover(lost)
    if (listNeededActions(step.fault).length > 0) await this.readRecoveredState(stepIndex)
    const effect = await (this.context.injectsFaults
      ? this.perform(step, running)
      : this.repeatEffect(getEffect(step), running))
    const { action } = step.fault
    if (action !== 'use-recovered' || !this.isRecovered)
      await this.readRecoveredState(stepIndex + 1, action === 'recover')
    this.isRecovered = action === 'recover'
    return effect
  }

  private async continueFault(
    { fault, session }: FaultStep,
    lost: LostSessions,
  ): Promise<SessionEffect> {
    if (fault.action === 'drop-sessions') await lost.drop((name) => name !== session)
    else if (fault.action === 'start-recovery') this.startRecovery()
    else if (this.active) await prolongOutage(this.active, this.context)
    return { lost: await lost.reconnect() }
  }

  /** Does nothing until the nodes have been seen to return quietly, so that the next step waits for them as usual. */
  private startRecovery(): void {
    const { control } = this.context.sessions.target
    const known = control && quietReturns.get(control)
    if (this.active?.record.nodes.every(({ name }) => known?.get(name))) this.active.startRepair()
  }

  isReadDue(point: number): boolean {
    return this.context.earlier?.isDue(point) === true
  }

  /** Reads the state on the nodes that no fault holds down. */
  async readDue(point: number): Promise<void> {
    await this.context.earlier?.readDue(point, this.context.sessions, this.active?.addresses)
  }

  /** A reference cannot know when the subject recovers, so it reads around every fault step. */
  private async readRecoveredState(point: number, isAsked = false): Promise<void> {
    const ended = this.all.filter((one) => one !== this.active && !('recoveredAt' in one.record))
    for (const one of ended) one.record = { ...one.record, recoveredAt: point }
    const isDue = this.context.injectsFaults ? (isAsked || ended.length > 0) && !this.active : true
    if (isDue && point < this.plan.steps.length)
      await this.context.earlier?.readWhole(point, this.context.sessions, this.active?.addresses)
  }

  private async perform({ fault, session }: FaultStep, running: Running): Promise<SessionEffect> {
    const { lost } = running
    if ('node' in fault) await this.inject(fault.node, running)
    if (fault.action === 'storage-outage')
      await this.begin([STORAGE_NODE], running)?.inject(listNeededActions(fault))
    if (fault.action === 'use-recovered') await this.moveToRecovered(lost)
    const commits = fault.action === 'kill-in-commit' && (await this.killInCommit(session, running))
    return { lost: await lost.reconnect(), ...commits }
  }

  /** Ends the last fault, so that every node can be read. */
  async finish(): Promise<void> {
    await this.active?.recover()
    this.active = undefined
    await this.completeRollout()
  }

  /** Repairs the nodes of a case that was cut short. */
  async abort(): Promise<void> {
    await this.active?.repair()
  }

  /** Keeps the lab's next case from starting on mixed versions. A user's node is upgraded only if a step names it. */
  private async completeRollout(): Promise<void> {
    const { sessions, limits } = this.context
    const upgrades = this.records.filter(({ action }) => action === 'upgrade')
    const done = upgrades.flatMap(({ nodes }) => nodes.map(({ name }) => name))
    if (done.length === 0 || !sessions.target.control?.ownsNodes) return
    const lost = new LostSessions(sessions, limits)
    const stepIndex = this.plan.steps.length
    for (const node of sessions.target.control.nodes.filter((one) => !done.includes(one)))
      await this.inject(node, { stepIndex, fault: { action: 'upgrade', node }, lost })
  }

  private async repeatEffect(
    effect: SessionEffect,
    { stepIndex, lost }: Running,
  ): Promise<SessionEffect> {
    const transaction = RepeatedTransaction.find(this.plan, stepIndex, this.context)
    await transaction?.commitUntil(() => transaction.commits >= (effect.commits ?? 0))
    await lost.dropNamed(effect.lost)
    await lost.dropUnresponsive()
    await lost.reconnect()
    return effect
  }

  private async inject(choice: string, running: Running): Promise<void> {
    const { sessions } = this.context
    const { control, facts } = sessions.target
    const { fault, lost } = running
    // After a stall, every further fault would wait for its time limit too.
    if (this.records.some(({ failure }) => failure)) return
    // A bad upgrade must not reach every node.
    if (fault.action === 'upgrade' && this.records.some(isFailedUpgrade)) return
    const leader = await control?.leader()
    const nodes = chooseNodes(choice, control?.nodes ?? [], leader)
    const active = this.begin(nodes, running)
    if (!active) return
    const context = { ...this.context, plan: this.plan }
    if (fault.action === 'backup') {
      await restoreBackup(active, context)
      return this.recover(lost)
    }
    // Behind a load balancer or a DuckLake client, any session may be on the node.
    const isIndirect =
      facts.topology?.hasEntry || active.addresses.some((one) => !facts.nodes.includes(one))
    const isAffected = (name: string, address: string): boolean =>
      isIndirect ||
      active.addresses.includes(address) ||
      // A cluster may abort the transactions that other nodes forward to its leader.
      (nodes.includes(leader ?? '') && !sessions.get(name)?.isIdle)
    // Only a crash ends a transaction at a known time. Any other would keep its locks, or delay a shutdown.
    const actions = listNeededActions(fault)
    if (!actions.includes('kill')) await lost.drop(isAffected)
    const isInjected = await (fault.action === 'corrupt'
      ? corruptNode(active, context)
      : active.inject(actions))
    await lost.drop(isAffected)
    if (fault.action === 'upgrade') return this.recover(lost)
    // A load balancer may keep sending clients to a node that still accepts connections.
    const mayBeReached = isIndirect && (fault.action === 'pause' || fault.action === 'isolate')
    // A DuckLake client would wait on its pooled connections, but its catalog can fail over first.
    const catalog = sessions.target.lake?.catalog
    if (isInjected && mayBeReached && catalog && !catalog.topology?.hasEntry)
      await this.continueWithout(active, lost)
    await (isInjected && !mayBeReached ? this.continueWithout(active, lost) : this.recover(lost))
  }

  private async killInCommit(session: string, running: Running): Promise<Partial<SessionEffect>> {
    const { sessions } = this.context
    const { lost, stepIndex } = running
    const transaction = RepeatedTransaction.find(this.plan, stepIndex, this.context)
    if (!transaction) {
      this.begin([], running, 'its session has no open transaction')
      return {}
    }
    for (let kills = 1; ; kills += 1) {
      const { control, lake } = sessions.target
      const node = lake ? control?.nameAt((await lake.findNode()) ?? '') : sessions.nodeOf(session)
      const nodes = control?.nodes.filter((one) => one === node) ?? []
      const active = this.begin(nodes, running)
      if (!active) break
      const isInjected = await killWhileCommitting(active, transaction)
      await lost.dropNamed([session])
      await lost.drop((name) => !sessions.get(name)?.isIdle)
      // Until the node is back, the others may be unable to decide its transaction.
      await this.recover(lost)
      if (!isInjected || transaction.hasUnknownCommit) break
      active.markUnverified('the node died between two commits')
      await lost.reconnect()
      if (kills === COMMIT_KILLS_MAX || !(await transaction.begin())) break
    }
    await lost.dropNamed([session])
    return { commits: transaction.commits, hasUnknownCommit: transaction.hasUnknownCommit }
  }

  /** Records a fault. Returns undefined if it cannot be injected. */
  private begin(
    names: readonly string[],
    { stepIndex, fault }: Running,
    withoutNode = 'its node is not one of those in the target\'s "faults"',
  ): ActiveFault | undefined {
    const { sessions, limits } = this.context
    const nodes = names.map((name) => ({ name, address: sessions.target.control?.addressOf(name) }))
    const damage = 'damage' in fault && { damage: fault.damage }
    const one = new ActiveFault(
      { stepIndex, action: fault.action, nodes, ...damage },
      sessions,
      limits,
    )
    this.all.push(one)
    const reason =
      explainImpossibleFault(fault, sessions.target) ?? (names.length > 0 ? undefined : withoutNode)
    if (reason === undefined) this.active = one
    else one.markUnverified(reason)
    return this.active
  }

  /** If the other nodes cannot serve the case, the fault ends at once. */
  private async continueWithout(active: ActiveFault, lost: LostSessions): Promise<void> {
    const { target } = this.context.sessions
    const { tables, writes = 'all' } = getClusterFacts(target).topology ?? {}
    const mayContinue =
      active.record.nodes.length * 2 < countNodes(target) &&
      target.lake?.failsOver !== false &&
      tables === 'replicated' &&
      (typeof writes === 'string' || writes.some((one) => !active.addresses.includes(one)))
    const relocation = mayContinue ? await active.awaitTakeover() : undefined
    if (relocation && this.mayOverlap) this.leaderInOutage = await target.control?.leader()
    await (relocation ? dropUnusable(relocation, lost) : this.recover(lost))
  }

  private async recover(lost: LostSessions): Promise<void> {
    const { active, leaderInOutage } = this
    if (!active) return
    const relocation = await active.recover()
    this.active = undefined
    this.leaderInOutage = undefined
    const lostBefore = lost.count
    await dropUnusable(relocation, lost)
    const { control } = this.context.sessions.target
    if (!control || leaderInOutage === undefined) return
    const isQuiet = lost.count === lostBefore && (await control.leader()) === leaderInOutage
    const known = quietReturns.getOrInsert(control, new Map())
    for (const { name } of active.record.nodes)
      known.set(name, isQuiet && known.get(name) !== false)
  }

  private async moveToRecovered(lost: LostSessions): Promise<void> {
    const last = this.all.at(-1)
    if (!last || last.record.unverified !== undefined) return
    const relocation = await last.recover(last.addresses[0])
    if (relocation) await lost.drop((_, address) => address !== relocation.home)
  }
}

function isFailedUpgrade({ action, unverified }: FaultRecord): boolean {
  return action === 'upgrade' && unverified !== undefined
}

async function dropUnusable(relocation: Relocation | undefined, lost: LostSessions): Promise<void> {
  await lost.drop((_, address) => !relocation?.usable.includes(address))
  await lost.dropUnresponsive()
}

/** Returns whether the kill was verified. */
async function killWhileCommitting(
  active: ActiveFault,
  transaction: RepeatedTransaction,
): Promise<boolean> {
  let committing: Promise<unknown> | undefined
  let isOver = false
  await transaction.addConnections()
  const isInjected = await active.inject(['kill'], () => {
    committing = transaction.commitUntil(() => isOver)
    committing.catch(() => undefined) // It is awaited below.
  })
  isOver = true
  await committing
  await transaction.closeAddedConnections()
  return isInjected
}
