import {
  type Dice,
  drawEnabled,
  type Operation,
  FAMILIES as WALK,
} from '../../src/building-blocks.js'
import { REATTACH } from './attach.js'
import { LAKE_LANGUAGE } from './language.js'
import { LAYOUTS } from './layouts.js'
import { CLEANUP, COMPACTION } from './maintenance.js'
import type { Actions, LakeState } from './state.js'

interface Family {
  readonly actions: Actions
  /** The share of cases that enable the family. Such a case enables a random subset of its actions. */
  readonly percent: number
  readonly weight: number
  /** Without this feature, the family runs only while no transaction is open. */
  readonly inTransaction: string | undefined
}

const SHARED = [WALK.writes, WALK.alters, WALK.tables, WALK.objects]
  .flatMap(({ operations }): readonly Operation[] => operations)
  .filter(({ needs = [] }) => needs.every(LAKE_LANGUAGE.has))

/** Selects operations of the walk. */
function inherit(fits: (operation: Operation) => boolean): Actions {
  return Object.fromEntries(
    SHARED.filter(fits).map((one): [string, Actions[string]] => [
      one.name,
      (turn) => turn.world.walker.run(one, turn.session, turn),
    ]),
  )
}

const INSERTS = inherit(({ kind, name }) => kind === 'insert' && name !== 'use-object')
const PLAIN_CHANGES = inherit(({ name }) => name === 'update' || name === 'delete')
const OTHER_CHANGES = inherit(({ kind, name }) => kind === 'change' && !(name in PLAIN_CHANGES))
export const ROW_CHANGES: Actions = { ...PLAIN_CHANGES, ...OTHER_CHANGES }
const COLUMN_DDL = inherit(({ name }) => /^alter-|-(?:column|null)$/.test(name))
const TABLE_DDL = inherit(({ name }) => name.includes('table') && name !== 'table-macro')
const OBJECTS = inherit((one) => WALK.objects.operations.includes(one))
const OTHER_DDL = inherit(
  ({ kind, name }) =>
    kind === 'ddl' && !(name in COLUMN_DDL || name in TABLE_DDL || name in OBJECTS),
)

const FAMILIES: readonly Family[] = [
  { actions: INSERTS, percent: 100, weight: 3, inTransaction: 'transaction' },
  { actions: PLAIN_CHANGES, percent: 80, weight: 5, inTransaction: 'transaction' },
  { actions: OTHER_CHANGES, percent: 40, weight: 3, inTransaction: 'transaction' },
  { actions: COLUMN_DDL, percent: 50, weight: 7, inTransaction: 'transaction' },
  { actions: LAYOUTS, percent: 35, weight: 2, inTransaction: 'transaction' },
  { actions: TABLE_DDL, percent: 25, weight: 6, inTransaction: 'transaction' },
  { actions: OTHER_DDL, percent: 15, weight: 2, inTransaction: 'transaction' },
  { actions: OBJECTS, percent: 25, weight: 6, inTransaction: 'transaction' },
  { actions: COMPACTION, percent: 65, weight: 4, inTransaction: 'compaction-in-transaction' },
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
  'initial-option': 60,
  'read-as-text': 80,
  'generated-query': 35,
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

export function drawFeatures(dice: Dice): ReadonlySet<string> {
  const families = [...drawEnabled(dice, FAMILIES, ({ percent }) => percent)]
  const actions = families.flatMap((family) => {
    const names = Object.keys(family.actions)
    return [dice.pick(names), ...drawEnabled(dice, names, 60)]
  })
  const options = drawEnabled(dice, Object.keys(OPTIONS), (name) => OPTIONS[name] ?? 0)
  return new Set([...actions, ...options])
}

export function listEnabled({ enabled }: LakeState, actions: Actions): readonly string[] {
  return Object.keys(actions).filter((name) => enabled.has(name))
}

/** Draws the name of a change that can run now. */
export function drawChange(world: LakeState, dice: Dice): string {
  const weighted = FAMILIES.flatMap(({ actions, weight, inTransaction = '' }) => {
    const names = listEnabled(world, actions).filter((name) => !world.maintained.has(name))
    const canRun = world.walker.episode.open.size === 0 || world.enabled.has(inTransaction)
    return canRun && names.length > 0 ? Array.from({ length: weight }, () => names) : []
  })
  // Applications work in phases, such as a migration or a compaction, so a change tends to follow one of its family.
  const previous = weighted.find((names) => names.includes(world.lastChange ?? ''))
  world.lastChange = dice.pick(previous && dice.chance(1, 4) ? previous : dice.pick(weighted))
  if (world.lastChange in COMPACTION || world.lastChange in CLEANUP)
    world.maintained.add(world.lastChange)
  else world.maintained.clear()
  return world.lastChange
}
