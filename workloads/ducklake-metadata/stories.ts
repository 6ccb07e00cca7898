import {
  acts,
  inSession,
  type OperationScene,
  type PlannedAction,
  type PlannedOperation,
  races,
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

interface Wish extends Partial<OperationChoices> {
  readonly make: OperationMaker
}

export function wantedOf({ make, ...fixed }: Wish, pick: OperationChoices): PlannedOperation {
  return { make, pick: { ...pick, ...fixed } }
}

interface ActionContext {
  readonly pick: OperationChoices
  readonly session: number
  readonly turns: readonly number[]
}

type Chapter = (by: ActionContext) => PlannedAction

/**
 * A sequence step that commits one operation. `wish` exposes the operation, so that a race or a
 * NOW() batch can reuse it.
 */
interface Deed extends Chapter {
  readonly wish: Wish
}

function does(make: OperationMaker, fixed: Partial<OperationChoices> = {}): Deed {
  const wish = { make, ...fixed }
  const chapter: Chapter = ({ pick, session }) =>
    acts({ wanted: wantedOf(wish, pick), session }, commitScene)
  return Object.assign(chapter, { wish })
}

function onNewest(make: OperationMaker, fixed: Partial<OperationChoices> = {}): Deed {
  return does(make, { ...fixed, target: NEWEST })
}

function asks(reader: ClientQueryMaker, fixed: Partial<QueryChoices> = {}): Chapter {
  return ({ pick, session }) =>
    inSession(session, (base, name) =>
      readScene(base, name, { reads: reader(base, { ...pick, ...fixed }) }),
    )
}

function asksNewest(reader: ClientQueryMaker, value: number): Chapter {
  return asks(reader, { value, target: NEWEST })
}

function raceOf(...deeds: readonly Deed[]): Chapter {
  return ({ pick, ...by }) => {
    const wanted = deeds.map(({ wish }) => wantedOf(wish, pick))
    return races({ wanted, ...by, style: 'batch', watched: false, rollsBackAlways: false })
  }
}

function upkeep(scene: typeof expireScene, value: number): Chapter {
  return ({ session }) => inSession(session, (base, name) => scene(base, name, value))
}

function nowIn({ wish }: Deed, scene: OperationScene): Chapter {
  return ({ pick, session }) => acts({ wanted: wantedOf(wish, pick), session }, scene)
}

/**
 * Pairs of operations that conflict, or that should but are missed by the client's conflict matrix.
 * Random choice rarely produces such a pair.
 */
export const RIVALS: readonly (readonly Wish[])[] = [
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
const INLINED_STORIES: readonly (readonly Chapter[])[] = [
  [
    does(createTable, { value: TABLE.nested, flag: false }),
    onNewest(inlinedInsert, { value: 4, flag: false }),
    onNewest(inlinedInsert, { value: 13, flag: true }),
    asksNewest(inlinedRows, 5),
    asksNewest(inlinedRows, 3),
    onNewest(inlinedDelete, { flag: true }),
    onNewest(inlinedInsert, { value: 12, flag: true }),
    asksNewest(inlinedChanges, 2),
    asksNewest(inlinedChanges, 3),
  ],
  [
    does(createTable, { value: TABLE.nested, flag: false }),
    onNewest(inlinedInsert, { value: 4, flag: false }),
    onNewest(addColumn, { value: 0, flag: false }),
    onNewest(inlinedInsert, { value: 3, flag: true }),
    asksNewest(inlinedRows, 5),
    onNewest(dropColumn, { value: 2 }),
    asksNewest(inlinedRows, 5),
    onNewest(flushInlined),
  ],
  [
    does(createTable, { value: TABLE.texts, flag: true }),
    onNewest(inlinedInsert, { value: 3, flag: false }),
    onNewest(inlinedDelete, { flag: false }),
    asksNewest(inlinedChanges, 5),
    onNewest(inlineFileDelete, { flag: true }),
    asksNewest(deletedFiles, 2),
    onNewest(flushInlined, { flag: false }),
  ],
  [
    does(createTable, { value: TABLE.everyType, flag: false }),
    onNewest(inlinedInsert, { value: 8, flag: true }),
    onNewest(inlinedInsert, { value: 6, flag: true }),
    onNewest(inlinedInsert, { flag: false }),
    asksNewest(inlinedRows, 5),
    onNewest(flushInlined),
  ],
  [
    does(createTable, { value: TABLE.integers, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    asksNewest(inlinedRows, 1),
    asksNewest(inlinedRows, 4),
  ],
]

/** Deletes rows and rewrites the files, and then merges the rewritten files and some newer ones. */
const CHECKPOINT: readonly Chapter[] = [
  does(createTable, { value: TABLE.integers, flag: true }),
  onNewest(insertFiles, { flag: true }),
  onNewest(deletePartial, { value: 1, flag: false }),
  does(rewriteFiles),
  onNewest(addColumn, { value: 0, flag: false }),
  onNewest(insertFiles, { flag: true }),
  does(mergeFiles),
]

const twoFiles = onNewest(insertFiles, { flag: true })
const someDeleted = onNewest(deletePartial, { flag: false })

/** Races over objects that were just created, so that all writers choose the same newest object. */
const MEETINGS: readonly (readonly Chapter[])[] = [
  [twoFiles, raceOf(onNewest(inlineFileDelete), onNewest(mergeFiles))],
  [
    does(createTable, { value: TABLE.integers, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    raceOf(onNewest(flushInlined), onNewest(flushInlined)),
  ],
  [
    does(createTable, { value: TABLE.texts, flag: false }),
    onNewest(inlinedInsert, { flag: false }),
    raceOf(onNewest(inlinedDelete), onNewest(flushInlined), onNewest(inlinedInsert)),
  ],
  [raceOf(twoFiles, twoFiles, twoFiles, twoFiles)],
]

/** Maintenance after objects were created and dropped, batches with NOW(), and settings that are set twice. */
const UPKEEP: readonly (readonly Chapter[])[] = [
  [
    does(createTable, { value: TABLE.texts, flag: true }),
    onNewest(dropTable),
    upkeep(expireScene, 0),
    does(createSchema),
    upkeep(cleanupScene, 0),
  ],
  [twoFiles, nowIn(does(mergeFiles), nowCommittedScene)],
  [twoFiles, someDeleted, nowIn(someDeleted, nowInBatchScene)],
  [upkeep(optionScene, 3), upkeep(optionScene, 3)],
  [
    onNewest(setPartition, { flag: false }),
    onNewest(insertFiles, { flag: false }),
    asksNewest(scanFiles, 1),
  ],
  [
    does(createTable, { value: TABLE.times, flag: true }),
    asksNewest(scanFiles, 81),
    asksNewest(scanFiles, 93),
  ],
]

export const SEQUELS: readonly (readonly Chapter[])[] = [
  [
    does(createView, { flag: false }),
    does(alterView, { flag: false }),
    does(alterView, { flag: true }),
    does(createView, { flag: true }),
  ],
  [does(setSort, { flag: false }), does(setSort, { flag: true })],
  [does(setPartition, { flag: false }), does(insertFiles), does(setPartition, { flag: true })],
  [does(createMacro, { flag: false }), does(createMacro, { flag: true }), does(dropMacro)],
  [
    does(inlinedInsert),
    does(addColumn),
    does(inlinedInsert),
    does(inlinedDelete),
    does(flushInlined),
  ],
  [
    does(insertFiles),
    does(deletePartial, { flag: false }),
    does(deletePartial, { flag: false }),
    does(inlineFileDelete),
    asks(inlinedDeletes),
    does(flushInlined),
  ],
  [does(createSchema), does(createTable), does(dropSchema)],
  [does(insertFiles), does(insertFiles), does(addDataFiles, { flag: false }), does(mergeFiles)],
  [does(insertFiles), does(widenColumn), does(deletePartial, { flag: false }), does(rewriteFiles)],
  [does(inlinedInsert, { flag: false }), does(inlinedDelete), does(dropColumn), does(flushInlined)],
  [
    does(alterField),
    does(alterField, { flag: false }),
    does(alterField),
    does(alterField, { flag: true }),
  ],
  ...INLINED_STORIES,
  ...MEETINGS,
  ...UPKEEP,
  CHECKPOINT,
]
