import { type Dice, reach } from '../../src/building-blocks.js'
import { type Actions, emitStatement, LAKE, type LakeState, shouldUseFeature } from './state.js'

/** The secret with the lake's name tells each side where its lake is. */
export const ATTACH = `ATTACH 'ducklake:${LAKE}' AS ${LAKE}`

/** A statement that changes more rows than this writes a file. */
const INLINING_LIMITS = [0, 0, 0, 2, 100]

export function emitLakeAttach(world: LakeState, dice: Dice): void {
  reach(world, 'attach')
  const isLimited = shouldUseFeature({ world, dice }, 'attach-inlining')
  const options = isLimited ? ` (DATA_INLINING_ROW_LIMIT ${dice.pick(INLINING_LIMITS)})` : ''
  emitStatement({ world, session: 'a' }, `${ATTACH}${options}`)
}

/** After DETACH the client has nothing cached, and reads everything from the catalog. */
export const REATTACH: Actions = {
  'attach-again': (turn) => {
    emitStatement(turn, `DETACH ${LAKE}`)
    emitLakeAttach(turn.world, turn.dice)
  },
  'attach-read-only': (turn) => {
    const { world, table, dice } = turn
    emitStatement(turn, `DETACH ${LAKE}`)
    emitStatement(
      turn,
      `${ATTACH} (${dice.pick(['READ_ONLY', `SNAPSHOT_VERSION ${1 + dice.below(4)}`])})`,
    )
    emitStatement(turn, `SELECT * FROM ${table.name}`)
    emitStatement(turn, `DELETE FROM ${table.name}`)
    emitStatement(turn, `DETACH DATABASE IF EXISTS ${LAKE}`)
    emitLakeAttach(world, dice)
  },
}
