import * as fc from 'fast-check'
import {
  type PlannedAction,
  type PlannedOperation,
  planOperationAction,
  planRaceAction,
  planSceneInSession,
} from './actions.js'
import { buildNowCommitScene, buildNowRollbackScene } from './now.js'
import type { OperationChoices } from './operation.js'
import { OPERATIONS } from './operations/all.js'
import { deletePartial } from './operations/data.js'
import { flushInlined } from './operations/flush.js'
import { mergeFiles } from './operations/merge-files.js'
import { READERS } from './reads/all.js'
import {
  buildFailedBatchCommit,
  buildFailedBatchRollback,
  buildOpenReaderScene,
  buildRollbackScene,
  buildSetOptionScene,
  commitScene,
  readScene,
} from './scenes.js'
import { CONFLICTING_PAIRS, instantiateOperation, OPERATION_SEQUENCES } from './sequences.js'
import type { CommitDelivery } from './steps.js'
import { buildFileCleanupScene, buildOrphanedFilesScene } from './upkeep/cleanup.js'
import { buildExpireSnapshotsScene } from './upkeep/expire.js'

const NUMBER_MAX = 9_999

/** A race has at most as many writers as a plan has sessions. */
export const WRITERS_MAX = 4

const number = fc.nat({ max: NUMBER_MAX })
const session = fc.nat({ max: 2 })
const style = fc.oneof(
  { weight: 6, arbitrary: fc.constant<CommitDelivery>('batch') },
  { weight: 1, arbitrary: fc.constant<CommitDelivery>('split') },
  { weight: 1, arbitrary: fc.constant<CommitDelivery>('extended') },
)
const pick: fc.Arbitrary<OperationChoices> = fc.record({
  target: number,
  value: number,
  flag: fc.boolean(),
})

const maker = fc.oneof(
  ...OPERATIONS.map(({ weight, make }) => ({ weight, arbitrary: fc.constant(make) })),
)

const wanted: fc.Arbitrary<PlannedOperation> = fc.record({ make: maker, pick })

const pair = fc.constantFrom(...CONFLICTING_PAIRS)

const rivals: fc.Arbitrary<readonly PlannedOperation[]> = fc.oneof(
  fc.tuple(wanted, wanted),
  wanted.map((one) => [one, one]),
  fc
    .record({ makers: pair, pick })
    .map(({ makers, pick: one }) => makers.map((wish) => instantiateOperation(wish, one))),
  fc.array(wanted, { minLength: 3, maxLength: WRITERS_MAX }),
  fc
    .record({ one: wanted, count: fc.integer({ min: 3, max: WRITERS_MAX }) })
    .map(({ one, count }) => Array.from({ length: count }, () => one)),
)

/** The order of turns in a race. A writer needs four turns, and four more after a lost race. */
const turns = fc.array(fc.nat({ max: 11 }), { minLength: 4, maxLength: 24, size: 'max' })

const undo = fc.constantFrom(buildRollbackScene, buildFailedBatchRollback, buildFailedBatchCommit)

const action: fc.Arbitrary<PlannedAction> = fc.oneof(
  {
    weight: 10,
    arbitrary: fc
      .record({ wanted, session, style, loads: fc.nat({ max: 5 }).map((n) => n === 0) })
      .map(({ loads, ...planned }) =>
        planOperationAction(planned, (base, work) => commitScene(base, { ...work, loads })),
      ),
  },
  {
    weight: 5,
    arbitrary: fc
      .record({
        wanted: rivals,
        turns,
        style,
        session,
        watched: fc.boolean(),
        rollsBackAlways: fc.boolean(),
      })
      .map(planRaceAction),
  },
  {
    weight: 8,
    arbitrary: fc
      .record({
        reader: fc.constantFrom(...READERS),
        target: number,
        value: number,
        session,
        inTransaction: fc.boolean(),
      })
      .map(({ reader, session: one, inTransaction, ...numbers }) =>
        planSceneInSession(one, (base, name) =>
          readScene(base, name, { reads: reader(base, numbers), inTransaction }),
        ),
      ),
  },
  {
    weight: 2,
    arbitrary: fc
      .record({ how: undo, wanted, session, style })
      .map(({ how, ...planned }) => planOperationAction(planned, how)),
  },
  {
    weight: 1,
    arbitrary: fc
      .record({ wanted, session })
      .map((planned) => planOperationAction(planned, buildOpenReaderScene)),
  },
  {
    weight: 3,
    arbitrary: fc.oneof(
      ...[buildSetOptionScene, buildExpireSnapshotsScene, buildFileCleanupScene].map((scene) =>
        fc
          .record({ one: session, value: number })
          .map(({ one, value }) =>
            planSceneInSession(one, (base, name) => scene(base, name, value)),
          ),
      ),
      fc
        .record({ one: session })
        .map(({ one }) => planSceneInSession(one, buildOrphanedFilesScene)),
      fc
        .record({
          wanted: fc.record({
            make: fc.constantFrom(mergeFiles, deletePartial, flushInlined),
            pick,
          }),
          session,
          keeps: fc.boolean(),
        })
        .map(({ keeps, ...planned }) =>
          planOperationAction(planned, keeps ? buildNowCommitScene : buildNowRollbackScene),
        ),
    ),
  },
)

const sequel = fc.constantFrom(...OPERATION_SEQUENCES)

/** Sequences of operations that build on one another, which independent random operations rarely do. */
const sequelIntents: fc.Arbitrary<readonly PlannedAction[]> = fc
  .record({ chapters: sequel, pick, session, turns })
  .map(({ chapters, ...by }) => chapters.map((chapter) => chapter(by)))

export const intents: fc.Arbitrary<readonly PlannedAction[]> = fc.oneof(
  { weight: 8, arbitrary: action.map((one) => [one]) },
  { weight: 2, arbitrary: sequelIntents },
)
