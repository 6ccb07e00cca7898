import {
  type CaseList,
  type CombinationLabel,
  cross,
  diceOf,
  labelSteps,
  PART_SEPARATOR,
  type Plan,
  recountCombinations,
  shuffle,
  splitEvenly,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import {
  type PlannedAction,
  type PlannedOperation,
  planOperationAction,
  planRaceAction,
  planSceneInSession,
} from './actions.js'
import type { Catalog } from './catalog/catalog.js'
import { NEWEST, type OperationChoices, type OperationMaker } from './operation.js'
import { OPERATIONS } from './operations/all.js'
import { planOf } from './plan.js'
import { adaptPlanToEndpoint } from './postgres/in-postgres.js'
import { buildSetOptionScene, commitScene } from './scenes.js'
import { buildFileCleanupScene } from './upkeep/cleanup.js'
import { buildExpireSnapshotsScene } from './upkeep/expire.js'

type ListedOperation = (typeof OPERATIONS)[number]

const SESSIONS: Plan['sessions'] = [
  { name: 'a', node: 'leader' },
  { name: 'b', node: 'follower' },
  { name: 'c', node: 'peer' },
]
const PEER = 2
export const ONE_SESSION = SESSIONS.slice(0, 1)

/** An operation that commits no snapshot, and what it owns instead. */
interface Maintenance extends Pick<Naming, 'owns'> {
  readonly name: string
  readonly scene: typeof buildExpireSnapshotsScene
}

const CLOSING_MAINTENANCE: readonly Maintenance[] = [
  { name: 'set-option', scene: buildSetOptionScene, owns: () => ({ table: 'ducklake_metadata' }) },
  {
    name: 'clean-up-files',
    scene: buildFileCleanupScene,
    owns: () => ({ table: 'ducklake_files_scheduled_for_deletion' }),
  },
]

/** It precedes the other combinations of its case, because it would delete their evidence. */
const EXPIRY: Maintenance = {
  name: 'expire-snapshots',
  scene: buildExpireSnapshotsScene,
  owns: ({ snapshotId }) => ({ rows: ['snapshot_id', 0, snapshotId - 1] }),
}

/** Operations of at least this weight are common, so the basics have their races. */
const COMMON_WEIGHT = 5
const RACES = 'catalog races'
const RACES_PER_CASE = 5

/** These leave the others nothing to work on, so they go last. */
const DESTRUCTIVE = ['delete-whole', 'drop-view', 'replace-table', 'drop-table']
const COMMIT_ORDER = OPERATIONS.toSorted(
  (one, other) => DESTRUCTIVE.indexOf(one.name) - DESTRUCTIVE.indexOf(other.name),
)

export function listMetadata(context: WorkloadContext): CaseList {
  const isAlone = !context.supports('multi-session')
  const pairs = cross(OPERATIONS, OPERATIONS)
  const isBasic = ([first, second]: readonly [ListedOperation, ListedOperation]): boolean =>
    first.weight >= second.weight && second.weight >= COMMON_WEIGHT
  // Each change of node waits for replication, so the second half of the commits go through the other one.
  const commits = COMMIT_ORDER.flatMap((one, at) =>
    planCommit(one, isAlone || at < OPERATIONS.length / 2 ? 0 : PEER),
  )
  const prerequisites = pairs.filter(isBasic).flatMap(([first]) => prepare(first, 0))
  // A race needs two sessions.
  const possible = isAlone ? [] : pairs
  const races = possible.filter(isBasic).flatMap((pair) => planRace(pair, true))
  return {
    basics: [
      buildPlan([...commits, ...CLOSING_MAINTENANCE.map(planMaintenance)], context),
      buildPlan([...prerequisites, planMaintenance(EXPIRY), ...races], context),
    ],
    unsupported: (isAlone ? pairs : [])
      .filter(isBasic)
      .map((pair) => ({ family: RACES, name: nameRace(pair).join(PART_SEPARATOR) })),
    listRest: (seed) =>
      splitEvenly(
        shuffle(
          diceOf(seed),
          possible.filter((pair) => !isBasic(pair)),
        ),
        RACES_PER_CASE,
      ).map(
        (some) => () =>
          buildPlan(
            some.flatMap((pair) => planRace(pair, false)),
            context,
          ),
      ),
  }
}

function buildPlan(actions: readonly PlannedAction[], context: WorkloadContext): Plan {
  const { supports, ducklake: spec = '1.0' } = context
  const plan = planOf({
    sessions: supports('multi-session') ? SESSIONS : ONE_SESSION,
    actions,
    // The commit protocol needs keys, which the default database may lack.
    attached: supports('attach-memory') && !supports('on-conflict'),
    hidden: false,
    birth: { spec, encrypted: false },
    waits: !supports('optimistic-writes'),
    maxSteps: Number.POSITIVE_INFINITY,
  })
  return recountCombinations(adaptPlanToEndpoint(plan, context))
}

const CHOICES: readonly OperationChoices[] = cross([NEWEST, 0], [16, 22, 1], [false, true]).map(
  ([target, value, flag]) => ({ target, value, flag }),
)

/** Returns undefined if the catalog has nothing that the operation could work on. */
function findChoices(make: OperationMaker, catalog: Catalog): PlannedOperation | undefined {
  const pick = CHOICES.find((one) => make(catalog, one))
  return pick && { make, pick }
}

function commitIfPossible(make: OperationMaker, session: number): PlannedAction {
  return (stage) => {
    const wanted = findChoices(make, stage.catalog)
    return wanted && planOperationAction({ wanted, session }, commitScene)(stage)
  }
}

/** Commits an operation's prerequisites until the catalog has something for it to work on. */
function prepare({ make, after }: ListedOperation, session: number): readonly PlannedAction[] {
  return after.map(
    (earlier) => (stage) =>
      findChoices(make, stage.catalog) ? undefined : commitIfPossible(earlier, session)(stage),
  )
}

function planCommit(operation: ListedOperation, session: number): readonly PlannedAction[] {
  const parts = [operation.name, session === PEER ? 'commit on another node' : 'commit']
  const commit = commitIfPossible(operation.make, session)
  return [
    ...prepare(operation, session),
    label(commit, { family: 'catalog operations', parts, isBasic: true }),
  ]
}

function planMaintenance({ name, scene, ...owned }: Maintenance): PlannedAction {
  return label(
    planSceneInSession(0, (base, session) => scene(base, session, 0)),
    { family: 'catalog operations', parts: [name, 'commit'], isBasic: true, ...owned },
  )
}

/** Both writers read the same snapshot. The first then commits, and the second has to retry or give up. */
const RACE = {
  turns: [0, 1, 0, 1],
  style: 'batch',
  session: 0,
  watched: false,
  rollsBackAlways: false,
} as const

function nameRace([first, second]: readonly [ListedOperation, ListedOperation]): readonly string[] {
  return [first.name, `against ${second.name}`]
}

function planRace(
  pair: readonly [ListedOperation, ListedOperation],
  isBasic: boolean,
): readonly PlannedAction[] {
  const race: PlannedAction = (stage) => {
    const wanted = pair.flatMap(({ make }) => findChoices(make, stage.catalog) ?? [])
    return planRaceAction({ ...RACE, wanted })(stage)
  }
  return [
    ...pair.flatMap((one) => prepare(one, 0)),
    label(race, { family: RACES, parts: nameRace(pair), isBasic }),
  ]
}

interface Naming {
  readonly family: string
  readonly parts: readonly string[]
  readonly isBasic: boolean
  readonly owns?: (before: Catalog) => Pick<CombinationLabel, 'rows' | 'table'>
}

/** Marks an action as a combination, which owns the snapshots that it commits. */
function label(action: PlannedAction, { family, parts, isBasic, owns }: Naming): PlannedAction {
  return (stage) => {
    const scene = action(stage)
    if (!scene) return undefined
    const steps = labelSteps(scene.steps, {
      name: parts.join(PART_SEPARATOR),
      family,
      number: stage.number,
      rows: ['snapshot_id', stage.catalog.snapshotId + 1, scene.catalog.snapshotId],
      ...owns?.(stage.catalog),
      ...(isBasic && { isBasic }),
    })
    return { ...scene, steps }
  }
}
