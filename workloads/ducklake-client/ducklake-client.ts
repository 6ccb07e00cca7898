import {
  CHECKED_WRITES,
  type Dice,
  defineWorkload,
  MODELLED_READS,
  type Plan,
  planFrom,
  reach,
  send,
  statement,
  story,
  Walker,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState } from '../plan-state.js'
import { emitLakeAttach } from './attach.js'
import { CATALOG_READS } from './catalog-reads.js'
import { CHANGES, drawChange, drawFeatures, listEnabled, ROW_CHANGES } from './families.js'
import { LAKE_LANGUAGE } from './language.js'
import { LAYOUTS } from './layouts.js'
import { listLakeCases } from './list/list.js'
import { setOption } from './maintenance.js'
import { addBookmark, listHistoryReads, READS, readBookmark } from './reads.js'
import {
  type Actions,
  emitStatement,
  LAKE,
  type LakeActor,
  type LakeState,
  type LakeTurn,
  runAction,
  shouldUseFeature,
} from './state.js'
import { endTransaction } from './transactions.js'

/** Steps kept free for the last action, the open transactions and the final reads. */
const CLOSING_STEPS = 28
const FINAL_BOOKMARKS_MAX = 6

export const ducklakeClient = defineWorkload({
  name: 'ducklake-client',
  summary:
    'The real DuckLake client: writes, DDL, conflicts and maintenance, checked against plain tables.',
  requires: ['ducklake-client'],
  makesLakes: true,
  features: listWorkloadFeatures('ducklake-client'),
  list: listLakeCases,
  plan: (context) =>
    story<LakeState>({
      begin: (dice) => startCase(context, dice),
      intents: [{ weight: 1, act: addChange }],
      length: { min: 10, max: 26 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: (world, dice) => finishCase(world, dice, context),
    }),
})

function startCase(context: WorkloadContext, dice: Dice): LakeState {
  const { sessions } = createPlanState(context, { a: 'leader', b: 'leader' }).script
  const walker = new Walker({
    context,
    dice,
    sessions,
    language: LAKE_LANGUAGE,
    privacy: 'scratch',
    prefix: `${LAKE}.main.`,
  })
  const { episode } = walker
  const world: LakeState = {
    ...{ walker, script: episode.script, nextNumber: 0 },
    enabled: drawFeatures(dice),
    bookmarks: [],
    maintained: new Set(),
  }
  episode.prepare('a', `ATTACH ':memory:' AS ${LAKE}`)
  const author = { world, session: 'a', dice }
  emitLakeAttach(world, dice)
  if (shouldUseFeature(author, 'read-as-text'))
    emitStatement(author, 'SET GLOBAL pg_use_text_protocol = true')
  if (shouldUseFeature(author, 'initial-option')) setOption(author)
  if (world.enabled.has('transaction') && dice.chance(1, 6)) beginTransaction(author)
  for (let left = dice.pick([1, 1, 2]); left > 0; left -= 1) {
    const turn = walker.createTable('a')
    if (turn && dice.chance(1, 2)) runEnabled(LAYOUTS, { ...turn, world })
    if (turn) walker.fill(turn)
  }
  maybeBookmarkSnapshot(world, dice)
  return world
}

/** Adds one change. Its session, the transaction boundaries around it and the reads after it are drawn independently. */
function addChange(world: LakeState, dice: Dice): void {
  const { enabled, walker } = world
  const transactions = walker.episode.open
  const isConcurrent = enabled.has('conflict') && transactions.size > 0
  const author = { world, dice, session: isConcurrent ? dice.pick(['a', 'b']) : 'a' }
  if (author.session === 'b') reach(world, 'conflict')
  if (
    enabled.has('transaction') &&
    !transactions.has(author.session) &&
    dice.chance(1, isConcurrent ? 4 : 2)
  )
    beginTransaction(author)
  const change = drawChange(world, dice)
  const turn = takeTurn(author)
  if (turn && change in ROW_CHANGES && turn.table.countRows() < 2) walker.fill(turn)
  if (turn) runAction(CHANGES, change, turn)
  const endsOneIn = enabled.has('conflict') ? 3 : 4
  for (const [session, { isAborted }] of [...transactions])
    if (isAborted || dice.chance(1, endsOneIn)) endTransaction({ ...author, session })
  maybeBookmarkSnapshot(world, dice)
  if (dice.chance(1, 2)) runEnabled(READS, takeTurn(author))
}

function finishCase(world: LakeState, dice: Dice, { maxSteps }: WorkloadContext): Plan {
  using walker = world.walker
  for (const session of [...walker.episode.open.keys()]) endTransaction({ world, session, dice })
  const turn = takeTurn({ world, session: 'a', dice })
  if (!turn) return planFrom(world.script)
  for (const { name } of [...turn.tables, ...turn.objects.filter(({ kind }) => kind === 'VIEW')])
    emitStatement(turn, `SELECT * FROM ${name}`)
  for (let left = 3; left > 0; left -= 1) runEnabled(READS, turn)
  const bookmarks = world.enabled.has('time-travel') ? [...world.bookmarks] : []
  while (bookmarks.length > FINAL_BOOKMARKS_MAX) bookmarks.splice(dice.below(bookmarks.length), 1)
  for (const bookmark of bookmarks) readBookmark(turn, bookmark)
  const hasRoom = world.script.steps.length + CATALOG_READS.length <= maxSteps
  if (hasRoom && shouldUseFeature(turn, 'snapshots'))
    for (const read of CATALOG_READS) send(world.script, 'a', read)
  reach(world, MODELLED_READS, CHECKED_WRITES)
  return planFrom(world.script)
}

function beginTransaction({ world, session }: LakeActor): void {
  world.walker.episode.send(session, statement('BEGIN'))
}

/** Undefined if the session's transaction has failed on the model. */
function takeTurn({ world, session }: LakeActor): LakeTurn | undefined {
  const turn = world.walker.takeTurn(session) ?? world.walker.createTable(session)
  return turn && { ...turn, world }
}

function runEnabled(actions: Actions, turn: LakeTurn | undefined): void {
  const names = turn ? listEnabled(turn.world, actions) : []
  if (turn && names.length > 0) runAction(actions, turn.dice.pick(names), turn)
}

function maybeBookmarkSnapshot(world: LakeState, dice: Dice): void {
  if (listHistoryReads(world).length > 0 && dice.chance(3, 4)) addBookmark({ world, dice })
}
