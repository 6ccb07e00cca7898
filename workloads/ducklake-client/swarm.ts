import type { Dice } from '../../src/building-blocks.js'
import { ALTERS, LAYOUTS } from './alters.js'
import { REATTACH } from './attach.js'
import { CLEANUP, COMPACTION } from './maintenance.js'
import { INSERTS, MODIFICATIONS, RARE_WRITES } from './rows.js'
import type { Actions, LakeState } from './state.js'
import { OTHER_DDL, TABLE_DDL } from './tables.js'

interface Family {
  readonly actions: Actions
  /** The share of cases that enable the family. Such a case enables a random subset of its actions. */
  readonly percent: number
  readonly weight: number
  /** Without this feature, the family runs only while no transaction is open. */
  readonly inTransaction: string | undefined
}

const FAMILIES: readonly Family[] = [
  { actions: INSERTS, percent: 100, weight: 3, inTransaction: 'transaction' },
  { actions: MODIFICATIONS, percent: 80, weight: 5, inTransaction: 'transaction' },
  { actions: RARE_WRITES, percent: 25, weight: 2, inTransaction: 'transaction' },
  { actions: ALTERS, percent: 40, weight: 7, inTransaction: 'transaction' },
  { actions: LAYOUTS, percent: 35, weight: 2, inTransaction: 'transaction' },
  { actions: TABLE_DDL, percent: 25, weight: 6, inTransaction: 'transaction' },
  { actions: OTHER_DDL, percent: 15, weight: 2, inTransaction: 'transaction' },
  { actions: COMPACTION, percent: 55, weight: 4, inTransaction: 'compaction-in-transaction' },
  { actions: CLEANUP, percent: 30, weight: 3, inTransaction: undefined },
  { actions: REATTACH, percent: 20, weight: 1, inTransaction: undefined },
]

export const CHANGES: Actions = Object.assign({}, ...FAMILIES.map(({ actions }) => actions))

/** The other features, with the percentage of cases that enable each. */
const OPTIONS: Readonly<Record<string, number>> = {
  transaction: 55,
  conflict: 50,
  rollback: 20,
  'commit-message': 15,
  'compaction-in-transaction': 30,
  'attach-inlining': 80,
  'read-as-text': 80,
  'nested-types': 30,
  'boundary-values': 25,
  'quoted-names': 10,
  'not-null': 25,
  defaults: 40,
  'insert-large': 15,
  read: 100,
  filter: 70,
  count: 40,
  'order-by': 50,
  'time-travel': 50,
  'time-travel-by-time': 20,
  'table-changes': 35,
  'history-in-transaction': 40,
  snapshots: 40,
}

/** Swarm testing: a case with few features combines them densely, and one bug cannot mask the others. */
export function drawFeatures(dice: Dice): ReadonlySet<string> {
  const families = FAMILIES.filter(({ percent }) => dice.chance(percent, 100))
  const actions = families.flatMap((family) => {
    const names = Object.keys(family.actions)
    return [dice.pick(names), ...names.filter(() => dice.chance(3, 5))]
  })
  const options = Object.entries(OPTIONS).filter(([, percent]) => dice.chance(percent, 100))
  return new Set([...actions, ...options.map(([name]) => name)])
}

export function listEnabled({ enabled }: LakeState, actions: Actions): readonly string[] {
  return Object.keys(actions).filter((name) => enabled.has(name))
}

/** Draws the name of a change that can run now. */
export function drawChange(state: LakeState, dice: Dice): string {
  const weighted = FAMILIES.flatMap(({ actions, weight, inTransaction = '' }) => {
    const names = listEnabled(state, actions)
    const canRun = state.transactions.size === 0 || state.enabled.has(inTransaction)
    return canRun && names.length > 0 ? Array.from({ length: weight }, () => names) : []
  })
  // Applications work in phases, such as a migration or a compaction, so a change tends to follow one of its family.
  const previous = weighted.find((names) => names.includes(state.lastChange ?? ''))
  state.lastChange = dice.pick(previous && dice.chance(1, 4) ? previous : dice.pick(weighted))
  return state.lastChange
}
