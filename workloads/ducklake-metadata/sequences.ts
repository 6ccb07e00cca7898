import {
  type OperationScene,
  type PlannedAction,
  type PlannedOperation,
  planOperationAction,
  planRaceAction,
  planSceneInSession,
} from './actions.js'
import { buildNowCommitScene, buildNowRollbackScene } from './now.js'
import { NEWEST, type OperationChoices, type OperationMaker } from './operation.js'
import { addColumn, alterField, dropColumn, widenColumn } from './operations/alter.js'
import {
  alterView,
  createMacro,
  createSchema,
  createTable,
  createView,
  renameTable,
} from './operations/create.js'
import { addDataFiles, deletePartial, inlineFileDelete, insertFiles } from './operations/data.js'
import { dropMacro, dropSchema, dropTable, dropView } from './operations/drop.js'
import { flushInlined } from './operations/flush.js'
import { inlinedDelete, inlinedInsert } from './operations/inlined.js'
import { setPartition, setSort } from './operations/layout.js'
import { mergeFiles } from './operations/merge-files.js'
import { rewriteFiles } from './operations/rewrite-files.js'
import type { ClientQueryMaker, QueryChoices } from './read.js'
import { deletedFiles } from './reads/deletions.js'
import { scanFiles } from './reads/files.js'
import { inlinedChanges, inlinedDeletes, inlinedRows } from './reads/inlined.js'
import { buildSetOptionScene, commitScene, readScene } from './scenes.js'
import { buildFileCleanupScene } from './upkeep/cleanup.js'
import { buildExpireSnapshotsScene } from './upkeep/expire.js'

interface OperationTemplate extends Partial<OperationChoices> {
  readonly make: OperationMaker
}

export function instantiateOperation(
  { make, ...fixed }: OperationTemplate,
  pick: OperationChoices,
): PlannedOperation {
  return { make, pick: { ...pick, ...fixed } }
}

interface ActionContext {
  readonly pick: OperationChoices
  readonly session: number
  readonly turns: readonly number[]
}

type SequenceStep = (by: ActionContext) => PlannedAction

/**
 * A sequence step that commits one operation. `wish` exposes the operation, so that a race or a
 * NOW() batch can reuse it.
 */
interface CommitStep extends SequenceStep {
  readonly wish: OperationTemplate
}

function commitOperation(make: OperationMaker, fixed: Partial<OperationChoices> = {}): CommitStep {
  const wish = { make, ...fixed }
  const chapter: SequenceStep = ({ pick, session }) =>
    planOperationAction({ wanted: instantiateOperation(wish, pick), session }, commitScene)
  return Object.assign(chapter, { wish })
}

function commitOnNewestTarget(
  make: OperationMaker,
  fixed: Partial<OperationChoices> = {},
): CommitStep {
  return commitOperation(make, { ...fixed, target: NEWEST })
}

function runReads(reader: ClientQueryMaker, fixed: Partial<QueryChoices> = {}): SequenceStep {
  return ({ pick, session }) =>
    planSceneInSession(session, (base, name) =>
      readScene(base, name, { reads: reader(base, { ...pick, ...fixed }) }),
    )
}

function runReadsOnNewest(reader: ClientQueryMaker, value: number): SequenceStep {
  return runReads(reader, { value, target: NEWEST })
}

function defineRaceStep(...deeds: readonly CommitStep[]): SequenceStep {
  return ({ pick, ...by }) => {
    const wanted = deeds.map(({ wish }) => instantiateOperation(wish, pick))
    return planRaceAction({ wanted, ...by, style: 'batch', watched: false, rollsBackAlways: false })
  }
}

function defineMaintenanceStep(
  scene: typeof buildExpireSnapshotsScene,
  value: number,
): SequenceStep {
  return ({ session }) => planSceneInSession(session, (base, name) => scene(base, name, value))
}

function defineStepWithScene({ wish }: CommitStep, scene: OperationScene): SequenceStep {
  return ({ pick, session }) =>
    planOperationAction({ wanted: instantiateOperation(wish, pick), session }, scene)
}

/**
 * Pairs of operations that conflict, or that should but are missed by the client's conflict matrix.
 * Random choice rarely produces such a pair.
 */
export const CONFLICTING_PAIRS: readonly (readonly OperationTemplate[])[] = [
  [{ make: inlineFileDelete }, { make: mergeFiles }],
  [{ make: inlineFileDelete }, { make: rewriteFiles }],
  [{ make: inlineFileDelete }, { make: deletePartial, flag: false }],
  [{ make: addColumn }, { make: insertFiles }],
  [{ make: addColumn }, { make: inlinedInsert }],
  [{ make: alterView, flag: true }, { make: dropView }],
  [{ make: createTable }, { make: renameTable }],
  [{ make: dropSchema }, { make: createMacro, flag: false }],
  [{ make: dropSchema }, { make: createTable }],
  [{ make: mergeFiles }, { make: deletePartial, flag: false }],
  [{ make: rewriteFiles }, { make: mergeFiles }],
  [{ make: flushInlined }, { make: inlinedDelete }],
  [{ make: flushInlined }, { make: inlinedInsert }],
  [{ make: flushInlined }, { make: flushInlined }],
]

/** Values that make createTable pick a given column template and create an inlined table. */
const TABLE = { nested: 16, integers: 8, texts: 6, everyType: 18, times: 12 } as const

/** Sequences on inlined tables, whose rows are inserted, changed, read in every way, and flushed. */
const INLINED_SEQUENCES: readonly (readonly SequenceStep[])[] = [
  [
    commitOperation(createTable, { value: TABLE.nested, flag: false }),
    commitOnNewestTarget(inlinedInsert, { value: 4, flag: false }),
    commitOnNewestTarget(inlinedInsert, { value: 13, flag: true }),
    runReadsOnNewest(inlinedRows, 5),
    runReadsOnNewest(inlinedRows, 3),
    commitOnNewestTarget(inlinedDelete, { flag: true }),
    commitOnNewestTarget(inlinedInsert, { value: 12, flag: true }),
    runReadsOnNewest(inlinedChanges, 2),
    runReadsOnNewest(inlinedChanges, 3),
  ],
  [
    commitOperation(createTable, { value: TABLE.nested, flag: false }),
    commitOnNewestTarget(inlinedInsert, { value: 4, flag: false }),
    commitOnNewestTarget(addColumn, { value: 0, flag: false }),
    commitOnNewestTarget(inlinedInsert, { value: 3, flag: true }),
    runReadsOnNewest(inlinedRows, 5),
    commitOnNewestTarget(dropColumn, { value: 2 }),
    runReadsOnNewest(inlinedRows, 5),
    commitOnNewestTarget(flushInlined),
  ],
  [
    commitOperation(createTable, { value: TABLE.texts, flag: true }),
    commitOnNewestTarget(inlinedInsert, { value: 3, flag: false }),
    commitOnNewestTarget(inlinedDelete, { flag: false }),
    runReadsOnNewest(inlinedChanges, 5),
    commitOnNewestTarget(inlineFileDelete, { flag: true }),
    runReadsOnNewest(deletedFiles, 2),
    commitOnNewestTarget(flushInlined, { flag: false }),
  ],
  [
    commitOperation(createTable, { value: TABLE.everyType, flag: false }),
    commitOnNewestTarget(inlinedInsert, { value: 8, flag: true }),
    commitOnNewestTarget(inlinedInsert, { value: 6, flag: true }),
    commitOnNewestTarget(inlinedInsert, { flag: false }),
    runReadsOnNewest(inlinedRows, 5),
    commitOnNewestTarget(flushInlined),
  ],
  [
    commitOperation(createTable, { value: TABLE.integers, flag: false }),
    commitOnNewestTarget(inlinedInsert, { flag: false }),
    runReadsOnNewest(inlinedRows, 1),
    runReadsOnNewest(inlinedRows, 4),
  ],
]

/** Deletes rows and rewrites the files, and then merges the rewritten files and some newer ones. */
const CHECKPOINT: readonly SequenceStep[] = [
  commitOperation(createTable, { value: TABLE.integers, flag: true }),
  commitOnNewestTarget(insertFiles, { flag: true }),
  commitOnNewestTarget(deletePartial, { value: 1, flag: false }),
  commitOperation(rewriteFiles),
  commitOnNewestTarget(addColumn, { value: 0, flag: false }),
  commitOnNewestTarget(insertFiles, { flag: true }),
  commitOperation(mergeFiles),
]

const twoFiles = commitOnNewestTarget(insertFiles, { flag: true })
const someDeleted = commitOnNewestTarget(deletePartial, { flag: false })

/** Races over objects that were just created, so that all writers choose the same newest object. */
const RACE_SEQUENCES: readonly (readonly SequenceStep[])[] = [
  [
    twoFiles,
    defineRaceStep(commitOnNewestTarget(inlineFileDelete), commitOnNewestTarget(mergeFiles)),
  ],
  [
    commitOperation(createTable, { value: TABLE.integers, flag: false }),
    commitOnNewestTarget(inlinedInsert, { flag: false }),
    defineRaceStep(commitOnNewestTarget(flushInlined), commitOnNewestTarget(flushInlined)),
  ],
  [
    commitOperation(createTable, { value: TABLE.texts, flag: false }),
    commitOnNewestTarget(inlinedInsert, { flag: false }),
    defineRaceStep(
      commitOnNewestTarget(inlinedDelete),
      commitOnNewestTarget(flushInlined),
      commitOnNewestTarget(inlinedInsert),
    ),
  ],
  [defineRaceStep(twoFiles, twoFiles, twoFiles, twoFiles)],
]

/** Maintenance after objects were created and dropped, batches with NOW(), and settings that are set twice. */
const UPKEEP: readonly (readonly SequenceStep[])[] = [
  [
    commitOperation(createTable, { value: TABLE.texts, flag: true }),
    commitOnNewestTarget(dropTable),
    defineMaintenanceStep(buildExpireSnapshotsScene, 0),
    commitOperation(createSchema),
    defineMaintenanceStep(buildFileCleanupScene, 0),
  ],
  [twoFiles, defineStepWithScene(commitOperation(mergeFiles), buildNowCommitScene)],
  [twoFiles, someDeleted, defineStepWithScene(someDeleted, buildNowRollbackScene)],
  [defineMaintenanceStep(buildSetOptionScene, 3), defineMaintenanceStep(buildSetOptionScene, 3)],
  [
    commitOnNewestTarget(setPartition, { flag: false }),
    commitOnNewestTarget(insertFiles, { flag: false }),
    runReadsOnNewest(scanFiles, 1),
  ],
  [
    commitOperation(createTable, { value: TABLE.times, flag: true }),
    runReadsOnNewest(scanFiles, 81),
    runReadsOnNewest(scanFiles, 93),
  ],
]

export const OPERATION_SEQUENCES: readonly (readonly SequenceStep[])[] = [
  [
    commitOperation(createView, { flag: false }),
    commitOperation(alterView, { flag: false }),
    commitOperation(alterView, { flag: true }),
    commitOperation(createView, { flag: true }),
  ],
  [commitOperation(setSort, { flag: false }), commitOperation(setSort, { flag: true })],
  [
    commitOperation(setPartition, { flag: false }),
    commitOperation(insertFiles),
    commitOperation(setPartition, { flag: true }),
  ],
  [
    commitOperation(createMacro, { flag: false }),
    commitOperation(createMacro, { flag: true }),
    commitOperation(dropMacro),
  ],
  [
    commitOperation(inlinedInsert),
    commitOperation(addColumn),
    commitOperation(inlinedInsert),
    commitOperation(inlinedDelete),
    commitOperation(flushInlined),
  ],
  [
    commitOperation(insertFiles),
    commitOperation(deletePartial, { flag: false }),
    commitOperation(deletePartial, { flag: false }),
    commitOperation(inlineFileDelete),
    runReads(inlinedDeletes),
    commitOperation(flushInlined),
  ],
  [commitOperation(createSchema), commitOperation(createTable), commitOperation(dropSchema)],
  [
    commitOperation(insertFiles),
    commitOperation(insertFiles),
    commitOperation(addDataFiles, { flag: false }),
    commitOperation(mergeFiles),
  ],
  [
    commitOperation(insertFiles),
    commitOperation(widenColumn),
    commitOperation(deletePartial, { flag: false }),
    commitOperation(rewriteFiles),
  ],
  [
    commitOperation(inlinedInsert, { flag: false }),
    commitOperation(inlinedDelete),
    commitOperation(dropColumn),
    commitOperation(flushInlined),
  ],
  [
    commitOperation(alterField),
    commitOperation(alterField, { flag: false }),
    commitOperation(alterField),
    commitOperation(alterField, { flag: true }),
  ],
  ...INLINED_SEQUENCES,
  ...RACE_SEQUENCES,
  ...UPKEEP,
  CHECKPOINT,
]
