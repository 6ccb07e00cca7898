import type { Fault } from '../../core/fault-kinds.js'
import { isRepeatable, resolveScenario } from '../../core/fault-scenarios.js'
import { FAULT_SESSION } from '../../core/fault-step.js'
import type { Plan, Step } from '../../core/plan.js'
import type { WorkloadContext } from '../../core/workload.js'
import { VOLATILE_COLUMN } from '../combinations/combination.js'
import { LISTED, NAMES_VOLATILE_COLUMN, recountCombinations } from '../combinations/listed-plan.js'
import { Cargo, type Carried } from './cargo.js'
import { buildFaultSteps } from './insert-faults.js'
import {
  hasLongTransaction,
  joinWork,
  type OpenWork,
  openTemporaryObjects,
  openTransactions,
} from './open-across.js'
import { readSql } from './split-script.js'

/** After each fault, every shared table gets this many of its combinations again. The first are the most common writes. */
const SHARED_WRITES = 3

const RECOVER = buildFaultSteps({ action: 'recover' })
const USE_RECOVERED = buildFaultSteps({ action: 'use-recovered' })
const FILL_LOG = buildFaultSteps({ action: 'fill-log' })

export interface Load {
  readonly carried: readonly Carried[]
  /** Supplies the transactions and temporary objects that are open at each fault. */
  readonly open: readonly Carried[]
}

/** Builds a case that carries these combinations through some repeatable scenarios, or through one of the others. */
export function buildListedFaultPlan(
  load: Load,
  scenarios: readonly string[],
  context: WorkloadContext,
): Plan {
  const route = new Route(load, context)
  const [first = ''] = scenarios
  const steps = isRepeatable(first) ? route.crossSeries(scenarios) : route.crossOne(first)
  const { setup, reads } = route.cargo.shareTables()
  return toPlan([...setup, ...steps, ...reads])
}

/** Places the combinations of one case around its faults. */
class Route {
  readonly cargo = new Cargo()
  private readonly sharedWrites: readonly Carried[]
  private readonly transactions: readonly Carried[]
  private turn = 0

  constructor(
    private readonly load: Load,
    private readonly context: WorkloadContext,
  ) {
    const byTable = Map.groupBy(load.carried, ({ write }) => write(0)?.shared?.table.name)
    this.sharedWrites = [...byTable].flatMap(([table, same]) =>
      table === undefined ? [] : same.slice(0, SHARED_WRITES),
    )
    // The locks of a schema change could block goldeneye's own reads.
    const mayAlter = context.supports('optimistic-writes')
    this.transactions = load.open.filter(
      (one) => hasLongTransaction(one) && (mayAlter || one.write(0)?.shared),
    )
  }

  /** The first fault splits the combinations, and outlasts the compaction of the log. The others are short, and strike what has recovered. */
  crossSeries([first = '', ...later]: readonly string[]): readonly Step[] {
    const name = later.length > 0 ? `${first} as fault 1` : first
    const { before, during, after, writes, checks } = this.cargo.split(
      this.load.carried,
      `across ${name}`,
    )
    const strikeAgain = (scenario: string, at: number): readonly Step[] => {
      const own = `${scenario} as fault ${at + 2}`
      return [
        // A rebuild would erase a difference.
        ...RECOVER,
        ...this.strike(scenario, own, this.writeShared(`during ${own}`)),
        ...this.useNodes(own, { peer: writes, recovered: checks }),
      ]
    }
    return [
      ...before,
      ...this.strike(first, name, [...during, ...FILL_LOG]),
      ...this.useNodes(name, { peer: writes, recovered: after }),
      ...later.flatMap(strikeAgain),
      ...writes,
    ]
  }

  /** Such a scenario keeps no node away, so all changes precede it. */
  crossOne(name: string): readonly Step[] {
    const { before, during, after, writes } = this.cargo.split(this.load.carried, `across ${name}`)
    return [
      ...before,
      ...during,
      ...this.listFaults(name).flatMap((fault) => buildFaultSteps(fault)),
      ...RECOVER,
      ...this.useNodes(name, { peer: writes, recovered: [...after, ...writes] }),
    ]
  }

  /** Some servers compact their log only while no session has work open, so none stays open throughout. */
  private strike(scenario: string, name: string, during: readonly Step[]): readonly Step[] {
    const [first = [], ...later] = this.listFaults(scenario).map((one) => buildFaultSteps(one))
    const leaving = this.openWork(`open at the start of ${name}`)
    const returning = this.openWork(`open at the end of ${name}`)
    return [
      ...leaving.begin,
      ...first,
      ...leaving.end,
      ...during,
      ...later.flat(),
      ...returning.begin,
      ...RECOVER,
      ...returning.end,
      // The state cannot be read while a transaction is open.
      ...(returning.begin.length > 0 ? RECOVER : []),
    ]
  }

  private openWork(place: string): OpenWork {
    return joinWork([
      openTemporaryObjects(this.cargo, this.load.open, place),
      openTransactions(this.cargo, this.transactions, { turn: this.turn++, place }),
    ])
  }

  /** The sessions are still on a node that survived, so the recovered node first applies a peer's writes. */
  private useNodes(
    name: string,
    { peer, recovered }: Readonly<Record<'peer' | 'recovered', readonly Step[]>>,
  ): readonly Step[] {
    return [
      ...peer,
      ...this.writeShared(`through a peer after ${name}`),
      ...USE_RECOVERED,
      ...recovered,
      ...this.writeShared(`through the recovered node after ${name}`),
    ]
  }

  private writeShared(place: string): readonly Step[] {
    return this.sharedWrites.flatMap((one) => this.cargo.write(one, place))
  }

  private listFaults(scenario: string): readonly Fault[] {
    return resolveScenario(scenario, this.context)
  }
}

function toPlan(steps: readonly Step[]): Plan {
  const names = new Set(steps.map(({ session }) => session))
  const isVolatile = steps.some((step) => NAMES_VOLATILE_COLUMN.test(readSql(step)))
  return recountCombinations({
    sessions: [...names].map((name) => ({ name, node: name === FAULT_SESSION ? 'any' : 'leader' })),
    steps,
    // A fault of a follower strikes the last node, and so spares the sessions on the first.
    via: 0,
    ...(isVolatile && { volatileColumns: [VOLATILE_COLUMN] }),
    features: [LISTED],
  })
}
