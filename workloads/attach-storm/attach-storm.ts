import {
  type Dice,
  defineWorkload,
  planFrom,
  STORAGE_SESSION,
  statement,
  story,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { ORDERED } from '../plan-state.js'
import { attachStormWithSessions } from './at-once/concurrent-storm.js'
import {
  attachFile,
  attachInMemoryDatabase,
  attachInTransaction,
  detachRandomDatabase,
  replaceFile,
} from './attaching.js'
import { listDatabases } from './catalog-reads.js'
import { listAttachStorm } from './list.js'
import { addAttachScenario } from './scenarios.js'
import {
  addCrossDatabaseStatement,
  beginRandomTransaction,
  createTable,
  finishRandomTransaction,
  finishTransaction,
  insertRow,
  listSessionsInTransaction,
  readDetached,
  readRows,
  reconnectRandomSession,
  resetDefaultDatabase,
  useDatabase,
  writeHome,
} from './sessions.js'
import { exerciseStorage } from './storage.js'
import {
  type AttachPlanState,
  addStatement,
  buildSucceedingStatement,
  createAttachPlanState,
  getSessionState,
  isStranded,
} from './world.js'

/** Steps reserved for ending transactions and for the final reads. */
const CLOSING_STEPS = 20

export const attachStorm = defineWorkload({
  name: 'attach-storm',
  atOnce: attachStormWithSessions,
  summary: 'Many sessions attach, use and detach the same databases while others commit.',
  requires: ['schemas', 'transactions', 'attach-memory', 'duckdb-catalog'],
  leavesOut: { 'multi-session': 'databases that another session uses, and connection pools' },
  features: listWorkloadFeatures('attach-storm'),
  list: listAttachStorm,
  plan: (context) =>
    story<AttachPlanState>({
      begin: () => createHomeTable(createAttachPlanState(context)),
      intents: [
        { weight: 8, act: attachInMemoryDatabase },
        { weight: 8, act: attachFile },
        { weight: 3, act: attachInTransaction },
        { weight: 1, act: replaceFile },
        { weight: 6, act: detachRandomDatabase },
        { weight: 6, act: useDatabase },
        { weight: 3, act: resetDefaultDatabase },
        { weight: 2, act: reconnectRandomSession },
        { weight: 8, act: beginRandomTransaction },
        // Most intents need an idle session, so a single one must not stay in its transaction.
        { weight: context.supports('multi-session') ? 5 : 20, act: finishRandomTransaction },
        { weight: 3, act: createTable },
        { weight: 14, act: insertAndStore },
        { weight: 8, act: readRows },
        { weight: 4, act: addCrossDatabaseStatement },
        { weight: 1, act: readDetached },
        { weight: 4, act: writeHome },
        { weight: 4, act: listDatabases },
        { weight: 5, act: addAttachScenario },
      ],
      // With one session, the intents that need another add no step.
      length: { min: context.supports('multi-session') ? 15 : 25, max: 50 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: finishAttachPlan,
    }),
})

function insertAndStore(world: AttachPlanState, dice: Dice): void {
  insertRow(world, dice)
  if (dice.chance(1, 3)) exerciseStorage(world, dice, CLOSING_STEPS)
}

function createHomeTable(world: AttachPlanState): AttachPlanState {
  const key = world.context.supports('on-conflict') ? ' PRIMARY KEY' : ''
  addStatement(
    world,
    'a',
    buildSucceedingStatement(`CREATE TABLE home (i INTEGER${key}, v VARCHAR)`),
  )
  return world
}

function finishAttachPlan(world: AttachPlanState, dice: Dice) {
  for (const session of listSessionsInTransaction(world)) finishTransaction(world, session, dice)
  const clear = world.script.sessions.filter(({ name }) => !isStranded(world, name))
  listDatabases(world, dice)
  for (const { alias, tables } of world.attached.values()) {
    const session = clear.length === 0 ? undefined : dice.pick(clear).name
    const table = tables[0]
    if (!session || !table) continue
    const sql = `SELECT i, v FROM \${db:${alias}}.${table} ORDER BY i`
    addStatement(world, session, statement(sql, { compare: ORDERED }))
  }
  const atHome = clear.filter(({ name }) => getSessionState(world, name).home === undefined)
  for (const { name } of atHome.slice(0, 2)) {
    addStatement(world, name, statement('SELECT i, v FROM home ORDER BY i', { compare: ORDERED }))
  }
  if (dice.chance(1, 2)) exerciseStorage(world, dice, 0)
  const plan = planFrom(world.script)
  if (!plan.steps.some(({ session }) => session === STORAGE_SESSION)) return plan
  return {
    ...plan,
    sessions: [...plan.sessions, { name: STORAGE_SESSION, node: 'leader' } as const],
  }
}
