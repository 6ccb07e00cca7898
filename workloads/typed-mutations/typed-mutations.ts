import {
  type Dice,
  defineWorkload,
  keyOf,
  type Plan,
  planFrom,
  story,
  transactionOf,
} from '../../src/building-blocks.js'
import { featuresOf } from '../features.js'
import { alterTable } from './alters.js'
import { copyFlawed, copyIntoTable, copyManyRows } from './copies.js'
import { languageFor } from './language.js'
import { workWithObject } from './objects.js'
import { echo, readSomething, readTable } from './reads.js'
import { changeByForms, changeInCommonWays } from './statement-forms.js'
import { createTable, drawTable, rowWithKey } from './tables.js'
import {
  abortTransaction,
  badParameterInTransaction,
  beginSomewhere,
  compileErrorInTransaction,
  createInTransaction,
  finishSomewhere,
  finishTransaction,
  keyConflict,
  updateConflict,
} from './transactions.js'
import { insertAfterWaiting, updateAfterWaiting } from './waiting-writers.js'
import { type MutationPlanState, newWorld, PINNED_KEY } from './world.js'
import {
  insertDefault,
  insertFlawed,
  insertRows,
  moveKey,
  remove,
  sendInsert,
  update,
  upsert,
  writeSomething,
} from './writes.js'

/** Steps kept free for the longest act, for ending the transactions and for the last reads. */
const CLOSING_STEPS = 32

export const typedMutations = defineWorkload({
  name: 'typed-mutations',
  summary:
    'Three sessions insert, update and delete values of every type, in transactions that meet.',
  requires: ['multi-session', 'schemas', 'transactions'],
  leavesOut: {
    'duckdb-types': 'the types and statements that only DuckDB has',
    returning: 'RETURNING clauses',
    'on-conflict': 'upserts, keys and CHECK constraints',
  },
  features: featuresOf('typed-mutations'),
  plan: (context) => {
    const { isShared, hasKeys } = languageFor(context)
    const ifKeys = <T>(intent: T): readonly T[] => (hasKeys ? [intent] : [])
    return story<MutationPlanState>({
      begin: (dice) => createTables(newWorld(context), dice),
      intents: [
        { weight: 10, act: writeSomething(insertRows, {}) },
        { weight: 4, act: writeSomething(insertFlawed, { keyed: true, changed: true }) },
        { weight: 2, act: writeSomething(insertDefault, { keyed: true }) },
        ...ifKeys({ weight: 5, act: writeSomething(upsert, { keyed: true, changed: true }) }),
        { weight: 6, act: writeSomething(update, { changed: true }) },
        { weight: 1, act: writeSomething(moveKey, { keyed: true, changed: true }) },
        { weight: 4, act: writeSomething(remove, { changed: true }) },
        { weight: 8, act: readSomething },
        { weight: 2, act: echo },
        { weight: 4, act: beginSomewhere },
        { weight: 6, act: finishSomewhere },
        { weight: 3, act: abortTransaction },
        { weight: 2, act: compileErrorInTransaction },
        { weight: 3, act: badParameterInTransaction },
        { weight: 2, act: createInTransaction },
        { weight: 2, act: isShared ? updateAfterWaiting : updateConflict },
        ...ifKeys({ weight: 2, act: isShared ? insertAfterWaiting : keyConflict }),
        { weight: 3, act: alterTable },
        { weight: 3, act: writeSomething(copyIntoTable, {}) },
        ...ifKeys({ weight: 2, act: writeSomething(copyFlawed, { keyed: true, changed: true }) }),
        { weight: 2, act: copyManyRows },
        { weight: 5, act: changeByForms },
        { weight: 4, act: workWithObject },
      ],
      length: { min: 8, max: 24 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: endStory,
    })
  },
})

function createTables(world: MutationPlanState, dice: Dice): MutationPlanState {
  for (const [index, keyed] of [true, true, false].entries()) {
    const table = drawTable(world, `t${index}`, { dice, keyed })
    createTable(world, table, { session: 'a', inTransaction: false })
    const rows = [rowWithKey(world, table, { key: keyOf(table) && PINNED_KEY, dice })]
    sendInsert(world, { session: 'a', table, rows, dice, expect: 'ok' })
  }
  return world
}

function endStory(world: MutationPlanState, dice: Dice): Plan {
  for (const { name } of world.script.sessions) {
    if (transactionOf(world.script, name) === 'idle') continue
    finishTransaction(world, name, dice.chance(2, 3) ? 'COMMIT' : 'ROLLBACK')
  }
  for (const table of world.catalog.slice(0, 3)) {
    for (const session of ['b', dice.pick(['a', 'c'])]) readTable(world, { session, table, dice })
  }
  changeInCommonWays(world, dice)
  return planFrom(world.script)
}
