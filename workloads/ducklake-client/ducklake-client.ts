import {
  type Dice,
  defineWorkload,
  type Plan,
  planFrom,
  reach,
  send,
  story,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState } from '../plan-state.js'
import { LAYOUTS } from './alters.js'
import { emitLakeAttach } from './attach.js'
import { CATALOG_READS } from './catalog-reads.js'
import { addBookmark, READS, readBookmark } from './reads.js'
import { INSERTS } from './rows.js'
import {
  type Actions,
  emitStatement,
  type LakeState,
  listTables,
  qualifyTableName,
  runAction,
  shouldUseFeature,
  type Turn,
} from './state.js'
import { CHANGES, drawChange, drawFeatures, listEnabled } from './swarm.js'
import { createTable } from './tables.js'
import { beginTransaction, endTransaction } from './transactions.js'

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
  plan: (context) =>
    story<LakeState>({
      begin: (dice) => startCase(context, dice),
      intents: [{ weight: 1, act: addChange }],
      length: { min: 6, max: 20 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: finishCase,
    }),
})

function startCase(context: WorkloadContext, dice: Dice): LakeState {
  const state: LakeState = {
    ...createPlanState(context, { a: 'leader', b: 'leader' }),
    enabled: drawFeatures(dice),
    tables: [],
    transactions: new Map(),
    schemas: ['main'],
    bookmarks: [],
  }
  const author = { state, session: 'a', dice }
  emitLakeAttach(state, dice)
  if (shouldUseFeature(author, 'read-as-text'))
    emitStatement(author, 'SET GLOBAL pg_use_text_protocol = true')
  if (state.enabled.has('transaction') && dice.chance(1, 6)) beginTransaction(author)
  for (let left = dice.pick([1, 2]); left > 0; left -= 1) {
    createTable(author)
    if (dice.chance(1, 2)) runEnabled(LAYOUTS, takeTurn(author))
    runEnabled(INSERTS, takeTurn(author))
  }
  maybeBookmarkSnapshot(state, dice)
  return state
}

/** Adds one change. Its session, the transaction boundaries around it and the reads after it are drawn independently. */
function addChange(state: LakeState, dice: Dice): void {
  const { enabled, transactions } = state
  const isConcurrent = enabled.has('conflict') && transactions.size > 0
  const author = { state, dice, session: isConcurrent ? dice.pick(['a', 'b']) : 'a' }
  if (author.session === 'b') reach(state, 'conflict')
  if (
    enabled.has('transaction') &&
    !transactions.has(author.session) &&
    dice.chance(1, isConcurrent ? 4 : 2)
  )
    beginTransaction(author)
  const change = drawChange(state, dice)
  runAction(CHANGES, change, takeTurn(author))
  const endsOneIn = enabled.has('conflict') ? 3 : 4
  for (const session of [...transactions.keys()])
    if (dice.chance(1, endsOneIn)) endTransaction({ ...author, session })
  maybeBookmarkSnapshot(state, dice)
  if (dice.chance(1, 2)) runEnabled(READS, takeTurn(author))
}

function finishCase(state: LakeState, dice: Dice): Plan {
  for (const session of [...state.transactions.keys()]) endTransaction({ state, session, dice })
  const turn = takeTurn({ state, session: 'a', dice })
  for (const table of state.tables) emitStatement(turn, `SELECT * FROM ${qualifyTableName(table)}`)
  for (let left = 3; left > 0; left -= 1) runEnabled(READS, turn)
  const bookmarks = state.enabled.has('time-travel') ? [...state.bookmarks] : []
  while (bookmarks.length > FINAL_BOOKMARKS_MAX) bookmarks.splice(dice.below(bookmarks.length), 1)
  for (const bookmark of bookmarks) readBookmark(turn, bookmark)
  const hasRoom = state.script.steps.length + CATALOG_READS.length <= state.context.maxSteps
  if (hasRoom && shouldUseFeature(turn, 'snapshots'))
    for (const read of CATALOG_READS) send(state.script, 'a', read)
  return planFrom(state.script)
}

/** Prefers the table that was created or altered last. */
function takeTurn(author: Omit<Turn, 'table'>): Turn {
  if (listTables(author).length === 0) createTable(author)
  const tables = listTables(author)
  return {
    ...author,
    table: author.dice.pick(author.dice.chance(1, 2) ? tables : tables.slice(-1)),
  }
}

function runEnabled(actions: Actions, turn: Turn): void {
  const names = listEnabled(turn.state, actions)
  if (names.length > 0) runAction(actions, turn.dice.pick(names), turn)
}

function maybeBookmarkSnapshot(state: LakeState, dice: Dice): void {
  const isRead = state.enabled.has('time-travel') || state.enabled.has('table-changes')
  if (isRead && dice.chance(3, 4)) addBookmark({ state, dice })
}
