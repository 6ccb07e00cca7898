import {
  type Damage,
  type FaultState,
  findUndo,
  type NodeAction,
  type NodeControl,
} from '../../core/node-control.js'
import { maskCommandSecrets } from '../../core/secret.js'
import { wrapWithOverrides } from '../../core/wrap.js'
import { createMasker } from '../../report/mask.js'
import { buildNote } from '../../report/note.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { formatRepair, formatUnrepaired, listUnrepaired } from '../../report/unrepaired.js'
import {
  expandNodeCommand,
  mapNodeAddresses,
  type NodeCommands,
} from '../../targets/postgres-protocol/command-control.js'
import type { SideEnvironment, TargetIncident } from './opened-side.js'

interface NodeCall {
  readonly action: NodeAction
  readonly node: string
  readonly damage: Damage | undefined
}

/** Logs each fault before its command runs. On exit, prints the repair commands for unrepaired faults. */
export class FaultJournal {
  private readonly states: FaultState[] = []
  /** Faults whose repair command has succeeded. */
  private readonly undone = new Set<FaultState>()

  constructor(
    commands: NodeCommands,
    private readonly around: Pick<SideEnvironment, 'onIncident' | 'onOpened'>,
  ) {
    const print = () => printRepairCommands(listUnrepaired(this.states), commands)
    // A second Ctrl-C exits without closing the targets.
    process.once('exit', print)
    around.onOpened(async () => {
      process.off('exit', print)
      print()
    })
  }

  watch(control: NodeControl): NodeControl {
    return wrapWithOverrides(control, {
      act: (action, node, damage) => this.act(control, { action, node, damage }),
      isUp: async (node) => {
        const isUp = (await control.isUp?.(node)) === true
        if (isUp) this.logRepaired([node])
        return isUp
      },
      whyUnhealthy: async () => {
        const reason = await control.whyUnhealthy()
        if (reason !== undefined) return reason
        this.logRepaired(control.nodes)
        // A damaged node may look healthy. No further fault may run until it was reseeded.
        const damaged = listUnrepaired(this.states).find(({ action }) => action === 'corrupt')
        return damaged && `${damaged.node} was corrupted and has not been reseeded`
      },
    })
  }

  private async act(control: NodeControl, { action, node, damage }: NodeCall): Promise<void> {
    if (findUndo(action)) this.log({ action, node, isRepaired: false })
    try {
      await control.act(action, node, damage)
    } catch (error) {
      const detail = `${action}: ${(error as Error).message}`
      this.around.onIncident(buildNote(node, detail))
      throw error
    }
    for (const fault of listUnrepaired(this.states))
      if (fault.node === node && findUndo(fault.action) === action) this.undone.add(fault)
    // The cluster's health says nothing about the restored server, so the command's success has to do.
    if (action === 'discard-restore') this.logRepaired([node])
  }

  /**
   * A node that responds is running, whoever started it. A response does not prove that a firewall
   * rule was removed.
   */
  private logRepaired(nodes: readonly string[]): void {
    for (const fault of listUnrepaired(this.states).filter(({ node }) => nodes.includes(node)))
      if (this.undone.has(fault) || findUndo(fault.action) === 'start')
        this.log({ ...fault, isRepaired: true })
  }

  private log(fault: FaultState): void {
    // If the log cannot be written, this throws and the fault is not injected.
    this.around.onIncident(describeFault(fault))
    this.states.push(fault)
  }
}

export function describeFault(fault: FaultState): TargetIncident & { readonly fault: FaultState } {
  const detail = `${fault.isRepaired ? 'repaired' : 'injecting'} fault: ${fault.action}`
  return { ...buildNote(fault.node, detail), fault }
}

/** The command always comes from the config file. An event log only selects among its nodes and repair commands. */
export function findRepairCommand(
  { action, node }: FaultState,
  commands: NodeCommands | undefined,
): string | undefined {
  const undo = findUndo(action)
  const command = undo && commands?.[undo]
  const address = commands && mapNodeAddresses(commands).get(node)
  return command && address && expandNodeCommand(command, node, address)
}

export function printRepairCommands(
  faults: readonly FaultState[],
  commands: NodeCommands | undefined,
): void {
  const mask = createMasker([process.env.PGPASSWORD ?? ''])
  for (const fault of faults) {
    const command = findRepairCommand(fault, commands) ?? formatRepair(fault)
    printStderrLine(
      mask(`! ${formatUnrepaired(fault)}\n  to repair it: ${maskCommandSecrets(command)}`),
    )
  }
}
