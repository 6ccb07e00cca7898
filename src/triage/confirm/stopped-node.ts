import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted } from '../../core/errors.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import {
  explainForbiddenAction,
  type NodeAction,
  type NodeControl,
  WAIT_LIMITS_MS,
} from '../../core/node-control.js'
import type { CaseId, Plan } from '../../core/plan.js'
import type { Limits, Target } from '../../core/target.js'
import { type NodeStop, ServerWatch } from '../../execute/both-sides/controls/server-watch.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import type { Sent } from '../../execute/both-sides/join-executions.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import { buildStopTrial } from '../../execute/both-sides/stopped-nodes.js'
import { findFirstMismatch } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { buildFinding, type Finding } from '../group/finding.js'
import type { FoundMismatch } from '../key/culprit.js'
import { reduceCase } from '../reduce/plans/reduce.js'
import type { Investigation } from './investigation.js'
import { appendWrite } from './only-lag.js'

const NOT_REPAIRED =
  'its case has the statements since the nodes last agreed; to narrow them down, configure fault commands that repair the node, and request them with --faults'
const NOT_REPEATED =
  'its case has the statements since the nodes last agreed; they did not stop the repaired node again'
const NOT_NARROWED = 'its case has the statements since the nodes last agreed'

/** Reports a node that has stopped. If it can be repaired, the statements are sent again, and narrowed down. */
export async function investigateStop(
  found: FoundMismatch,
  { from, sides }: { readonly from: CaseId | undefined; readonly sides: Sides },
  investigation: Investigation,
): Promise<Finding> {
  const { subject } = sides
  const { plan } = found.trial.evidence
  const watch = ServerWatch.of(subject)
  const stop = watch?.stops.find(({ sent }) => sent.plan === plan)
  const report = (observed: string) => buildFinding(found, { sides, from, observed })
  if (!watch || !stop || hasFaultSteps(plan) || investigation.reduceBudgetMs === 0)
    return report(NOT_NARROWED)
  const experiment = new StopExperiment(stop, { subject, watch, investigation })
  const finding = await ignoreLossOrInterrupt(async () => {
    if (!(await experiment.repair())) return report(NOT_REPAIRED)
    const whole = await experiment.run(plan)
    if (!whole) return report(NOT_REPEATED)
    const { sent, reduction } = investigation.skipsReduction
      ? { sent: whole, reduction: undefined }
      : await narrowDown(whole, experiment, investigation)
    const places = reduction && { suspectSteps: undefined, missedStep: undefined }
    const trial = buildStopTrial({ ...stop, sent, ...places }, subject, reduction?.minimal)
    const shown = { ...found, ...findFirstMismatch(trial), trial }
    const runs = { seen: 1, of: 1, instead: [] }
    return {
      ...buildFinding(shown, { sides, from, runs, reduction }),
      original: { header: { from }, plan },
    }
  })
  await ignoreLossOrInterrupt(() => experiment.repair())
  return finding ?? report(NOT_NARROWED)
}

async function narrowDown(
  whole: Sent,
  experiment: StopExperiment,
  { nowMs, reduceBudgetMs, signal, tell, grammar }: Investigation,
) {
  const deadlineMs = nowMs() + reduceBudgetMs
  const narrowed = await ignoreLossOrInterrupt(async () => {
    tell?.('narrowing down the statements that stop a node')
    const reduction = await reduceCase(
      { header: {}, plan: whole.plan },
      async ({ plan }) => ({
        fails: (await experiment.run(plan, { isQuick: true })) !== undefined,
        instead: 'the node keeps applying writes',
      }),
      {
        maxExecutions: Number.POSITIVE_INFINITY,
        shouldStop: () => signal.aborted || nowMs() > deadlineMs,
        grammar: await grammar?.(),
      },
    )
    // Without a later write, a replay of the case would not notice the stop.
    const sent = await experiment.run(appendWrite(reduction.case.plan))
    return sent && { sent, reduction }
  })
  return narrowed ?? { sent: whole, reduction: undefined }
}

const RESTART: readonly NodeAction[] = ['kill', 'start']
const REBUILD: readonly NodeAction[] = ['kill', 'wipe', 'start']

/**
 * Lists the allowed fault commands that may bring nodes back, the least destructive first. If several
 * nodes have stopped, their data may be the majority's.
 */
export function listRepairs(
  control: Pick<NodeControl, 'actions' | 'allowed'>,
  stoppedCount: number,
): readonly (readonly NodeAction[])[] {
  return [RESTART, ...(stoppedCount === 1 ? [REBUILD] : [])].filter((all) =>
    all.every((one) => control.actions.has(one) && !explainForbiddenAction(one, control)),
  )
}

const PAUSE_MS = 200

interface Setting {
  readonly subject: Target
  readonly watch: ServerWatch
  readonly investigation: Investigation
}

/** Sends plans to a cluster that passes the control, and says whether it still does afterward. */
class StopExperiment {
  private isBroken = true
  /** Those that have not failed yet. */
  private readonly repairs: (() => Promise<void>)[]
  private readonly limits: Limits

  constructor(
    private readonly stop: NodeStop,
    private readonly on: Setting,
  ) {
    const { timeoutMs, signal } = on.investigation.settings
    this.limits = { timeoutMs, signal }
    const { control } = on.subject
    const isNamed = stop.nodes.every((address) => control?.nameAt(address) !== undefined)
    const commands = control && isNamed ? listRepairs(control, stop.nodes.length) : []
    this.repairs = commands.map((actions) => () => this.act(actions))
  }

  /** Returns whether the control passes. */
  async repair(): Promise<boolean> {
    for (let next = this.repairs[0]; this.isBroken && next; next = this.repairs[0]) {
      if (this.limits.signal?.aborted) throw new Interrupted()
      await next()
      this.isBroken = (await this.sendControl())?.nodes.length !== 0
      if (this.isBroken) this.repairs.shift()
    }
    return !this.isBroken
  }

  /** Returns what was sent if it stops a node. Throws Interrupted if the cluster cannot be repaired first. */
  async run(plan: Plan, { isQuick = false } = {}): Promise<Sent | undefined> {
    if (!(await this.repair())) throw new Interrupted()
    const { subject, watch } = this.on
    const { nowNs } = watch.options
    const nextScope = () => ({ ...watch.options.nextScope(), stoppedNodes: this.otherStopped })
    const settings = { ...this.limits, nowNs, nextScope }
    this.isBroken = true
    const side = { settings, oracles: [], profile: undefined }
    const { records } = await executeOnTarget(plan, subject, side)
    const control = await this.sendControl(isQuick)
    this.isBroken = control?.nodes.length !== 0
    return control?.nodes.length ? { plan, records } : undefined
  }

  private get otherStopped(): readonly string[] {
    return this.on.watch.stoppedNodes.filter((node) => !this.stop.nodes.includes(node))
  }

  private sendControl(isQuick = false) {
    const { limits, stop, otherStopped: stoppedNodes } = this
    const request = { limits, home: stop.home, stoppedNodes, isQuick }
    return this.on.watch.sendControl(this.on.subject, request)
  }

  /** The control shows whether the commands have worked, and the fault journal reports one that fails. */
  private async act(actions: readonly NodeAction[]): Promise<void> {
    const { control } = this.on.subject
    for (const address of this.stop.nodes) {
      const node = control?.nameAt(address)
      if (!control || node === undefined || node === (await control.leader())) return
      for (const action of actions)
        if ((await control.whyUnsafe?.(action)) === undefined)
          await control.act(action, node).catch(() => undefined)
      const untilMs = performance.now() + (control.waitLimitsMs?.restart ?? WAIT_LIMITS_MS.restart)
      const isBack = async () =>
        control.isUp?.(node) ?? (await control.whyUnhealthy()) === undefined
      while (!(await isBack()) && performance.now() < untilMs && !this.limits.signal?.aborted)
        await pause(PAUSE_MS)
    }
  }
}
