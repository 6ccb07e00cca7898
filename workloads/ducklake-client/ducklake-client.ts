import {
  beginTransaction,
  CHECKED_WRITES,
  createEmptyTable,
  createFilledTable,
  createWriteWorld,
  type Dice,
  defineWorkload,
  drawBlueprint,
  drawWriteStyle,
  fillTable,
  listTables,
  MODELLED_READS,
  needsRows,
  type Plan,
  planFrom,
  printTable,
  reach,
  readViews,
  send,
  story,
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
      end: finishCase,
    }),
})

function startCase(context: WorkloadContext, dice: Dice): LakeState {
  const { script } = createPlanState(context, { a: 'leader', b: 'leader' })
  const language = LAKE_LANGUAGE
  // With a session count of one, BEGIN is not followed by a read, so any statement can take the snapshot.
  const style = { ...drawWriteStyle(language, [], dice), sessionCount: 1 }
  const blueprints = [0, 1, 2].map(() => drawBlueprint(language, style, dice))
  const world: LakeState = {
    ...createWriteWorld({ script, context, language, style, blueprints, isScratch: true }),
    enabled: drawFeatures(dice),
    database: LAKE,
    schemas: [`${LAKE}.main`],
    bookmarks: [],
    maintained: new Set(),
  }
  const author = { world, session: 'a', dice }
  emitLakeAttach(world, dice)
  if (shouldUseFeature(author, 'read-as-text'))
    emitStatement(author, 'SET GLOBAL pg_use_text_protocol = true')
  if (shouldUseFeature(author, 'initial-option')) setOption(author)
  if (world.enabled.has('transaction') && dice.chance(1, 6)) beginTransaction(author)
  for (const blueprint of blueprints.slice(0, dice.pick([1, 1, 2]))) {
    const turn = { ...createEmptyTable(author, blueprint), world }
    if (dice.chance(1, 2)) runEnabled(LAYOUTS, turn)
    fillTable(turn)
  }
  maybeBookmarkSnapshot(world, dice)
  return world
}

/** Adds one change. Its session, the transaction boundaries around it and the reads after it are drawn independently. */
function addChange(world: LakeState, dice: Dice): void {
  const { enabled, open: transactions } = world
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
  if (change in ROW_CHANGES && needsRows(turn)) fillTable(turn)
  runAction(CHANGES, change, turn)
  const endsOneIn = enabled.has('conflict') ? 3 : 4
  for (const session of [...transactions.keys()])
    if (dice.chance(1, endsOneIn)) endTransaction({ ...author, session })
  maybeBookmarkSnapshot(world, dice)
  if (dice.chance(1, 2)) runEnabled(READS, takeTurn(author))
}

function finishCase(world: LakeState, dice: Dice): Plan {
  for (const session of [...world.open.keys()]) endTransaction({ world, session, dice })
  const turn = takeTurn({ world, session: 'a', dice })
  for (const table of world.tables.values())
    emitStatement(turn, `SELECT * FROM ${printTable(table)}`)
  readViews(turn)
  for (let left = 3; left > 0; left -= 1) runEnabled(READS, turn)
  const bookmarks = world.enabled.has('time-travel') ? [...world.bookmarks] : []
  while (bookmarks.length > FINAL_BOOKMARKS_MAX) bookmarks.splice(dice.below(bookmarks.length), 1)
  for (const bookmark of bookmarks) readBookmark(turn, bookmark)
  const hasRoom = world.script.steps.length + CATALOG_READS.length <= world.context.maxSteps
  if (hasRoom && shouldUseFeature(turn, 'snapshots'))
    for (const read of CATALOG_READS) send(world.script, 'a', read)
  reach(world, MODELLED_READS, CHECKED_WRITES)
  return planFrom(world.script)
}

/** Prefers the table that was created last. */
function takeTurn(author: LakeActor): LakeTurn {
  if (listTables(author).length === 0)
    createFilledTable(author, author.dice.pick(author.world.blueprints))
  const tables = listTables(author)
  return {
    ...author,
    table: author.dice.pick(author.dice.chance(1, 2) ? tables : tables.slice(-1)),
  }
}

function runEnabled(actions: Actions, turn: LakeTurn): void {
  const names = listEnabled(turn.world, actions)
  if (names.length > 0) runAction(actions, turn.dice.pick(names), turn)
}

function maybeBookmarkSnapshot(world: LakeState, dice: Dice): void {
  if (listHistoryReads(world).length > 0 && dice.chance(3, 4)) addBookmark({ world, dice })
}
