import { createFilledTable, freshNumber } from '../../src/building-blocks.js'
import { type Actions, emitStatement, LAKE } from './state.js'
export const OBJECTS: Actions = {
  'create-schema': (turn) => {
    const { world, dice } = turn
    if (world.open.size > 0) return
    const name = `${LAKE}.s${freshNumber(world)}`
    emitStatement(turn, `CREATE SCHEMA ${name}`)
    world.schemas.push(name)
    createFilledTable(turn, dice.pick(world.blueprints))
  },
  'create-macro': (turn) => {
    const name = `${LAKE}.main.m${freshNumber(turn.world)}`
    emitStatement(turn, `CREATE MACRO ${name}(x, y := ${turn.dice.below(9)}) AS x + y`)
    emitStatement(turn, `SELECT ${name}(1) AS one, ${name}(1, y := 2) AS two`)
  },
}
