import {
  inSession,
  type OperationScene,
  type PlannedAction,
  type PlannedOperation,
  planOperationAction,
  planRaceAction,
} from './actions.js'
import { nowCommittedScene, nowInBatchScene } from './now.js'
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
import { commitScene, optionScene, readScene } from './scenes.js'
import { cleanupScene } from './upkeep/cleanup.js'
import { expireScene } from './upkeep/expire.js'

interface OperationTemplate extends Partial<OperationChoices> {
  readonly make: OperationMaker
}

export function wantedOf(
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
    planOperationAction({ wanted: wantedOf(wish, pick), session }, commitScene)
  return Object.assign(chapter, { wish })
}

function onNewest(make: OperationMaker, fixed: Partial<OperationChoices> = {}): CommitStep {
  return commitOperation(make, { ...fixed, target: NEWEST })
}

function runReads(reader: ClientQueryMaker, fixed: Partial<QueryChoices> = {}): SequenceStep {
  return ({ pick, session }) =>
    inSession(session, (base, name) =>
      readScene(base, name, { reads: reader(base, { ...pick, ...fixed }) }),
    )
}

function runReadsOnNewest(reader: ClientQueryMaker, value: number): SequenceStep {
  return runReads(reader, { value, target: NEWEST })
}

function raceOf(...deeds: readonly CommitStep[]): SequenceStep {
  return ({ pick, ...by }) => {
    const wanted = deeds.map(({ wish }) => wantedOf(wish, pick))
    return planRaceAction({ wanted, ...by, style: 'batch', watched: false, rollsBackAlways: false })
  }
}

function upkeep(scene: typeof expireScene, value: number): SequenceStep {
  return ({ session }) => inSession(session, (base, name) => scene(base, name, value))
}

function nowIn({ wish }: CommitStep, scene: OperationScene): SequenceStep {
  return ({ pick, session }) =>
    planOperationAction({ wanted: wantedOf(wish, pick), session }, scene)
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
    onNewest(inlinedInsert, { value: 4, flag: false }),
    onNewest(inlinedInsert, { value: 13, flag: true }),
    runReadsOnNewest(inlinedRows, 5),
    runReadsOnNewest(inlinedRows, 3),
    onNewest(inlinedDelete, { flag: true }),
    onNewest(inlinedInsert, { value: 12, flag: true }),
    runReadsOnNewest(inlinedChanges, 2),
    runReadsOnNewest(inlinedChanges, 3),
  ],
  [
    commitOperation(createTable, { value: TABLE.nested, flag: false }),
    onNewest(inlinedInsert, { value: 4, flag: false }),
    onNewest(addColumn, { value: 0, flag: false }),
    onNewest(inlinedInsert, { value: 3, flag: true }),
    runReadsOnNewest(inlinedRows, 5),
    onNewest(dropColumn, { value: 2 }),
    runReadsOnNewest(inlinedRows, 5),
    onNewest(flushInlined),
  ],
  [
    commitOperation(createTable, { value: TABLE.texts, flag: true }),
    onNewest(inlinedInsert, { value: 3, flag: false }),
    onNewest(inlinedDelete, { flag: false }),
    runReadsOnNewest(inlinedChanges, 5),
    onNewest(inlineFileDelete, { flag: true }),
    runReadsOnNewest(deletedFiles, 2),
    onNewest(flushInlined, { flag: false }),
  ],
  [
    commitOperation(createTable, { value: TABLE.everyType, flag: false }),
    onNewest(inlinedInsert, { value: 8, flag: true }),
    onNewest(inlinedInsert, { value: 6, flag: true }),
    onNewest(inlinedInsert, { flag: false }),
    runReadsOnNewest(inlinedRows, 5),
    onNewest(flushInlined),
  ],
  [
    commitOperation(createTable, { value: TABLE.integers, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    runReadsOnNewest(inlinedRows, 1),
    runReadsOnNewest(inlinedRows, 4),
  ],
]

/** Deletes rows and rewrites the files, and then merges the rewritten files and some newer ones. */
const CHECKPOINT: readonly SequenceStep[] = [
  commitOperation(createTable, { value: TABLE.integers, flag: true }),
  onNewest(insertFiles, { flag: true }),
  onNewest(deletePartial, { value: 1, flag: false }),
  commitOperation(rewriteFiles),
  onNewest(addColumn, { value: 0, flag: false }),
  onNewest(insertFiles, { flag: true }),
  commitOperation(mergeFiles),
]

const twoFiles = onNewest(insertFiles, { flag: true })
const someDeleted = onNewest(deletePartial, { flag: false })

/** Races over objects that were just created, so that all writers choose the same newest object. */
const RACE_SEQUENCES: readonly (readonly SequenceStep[])[] = [
  [twoFiles, raceOf(onNewest(inlineFileDelete), onNewest(mergeFiles))],
  [
    commitOperation(createTable, { value: TABLE.integers, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    raceOf(onNewest(flushInlined), onNewest(flushInlined)),
  ],
  [
    commitOperation(createTable, { value: TABLE.texts, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    raceOf(onNewest(inlinedDelete), onNewest(flushInlined), onNewest(inlinedInsert)),
  ],
  [raceOf(twoFiles, twoFiles, twoFiles, twoFiles)],
]

/** Maintenance after objects were created and dropped, batches with NOW(), and settings that are set twice. */
const UPKEEP: readonly (readonly SequenceStep[])[] = [
  [
    commitOperation(createTable, { value: TABLE.texts, flag: true }),
    onNewest(dropTable),
    upkeep(expireScene, 0),
    commitOperation(createSchema),
    upkeep(cleanupScene, 0),
  ],
  [twoFiles, nowIn(commitOperation(mergeFiles), nowCommittedScene)],
  [twoFiles, someDeleted, nowIn(someDeleted, nowInBatchScene)],
  [upkeep(optionScene, 3), upkeep(optionScene, 3)],
  [
    onNewest(setPartition, { flag: false }),
    onNewest(insertFiles, { flag: false }),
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
