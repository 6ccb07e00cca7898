import { type Dice, reach } from '../../src/building-blocks.js'
import { type Actions, emit, LAKE, type LakeState, qualify, uses } from './state.js'

/** The secret with the lake's name tells each side where its lake is. */
const ATTACH = `ATTACH 'ducklake:${LAKE}' AS ${LAKE}`

/** A statement that changes more rows than this writes a file. */
const INLINING_LIMITS = [0, 0, 0, 2, 100]

export function attach(state: LakeState, dice: Dice): void {
  reach(state, 'attach')
  const isLimited = uses({ state, dice }, 'attach-inlining')
  const options = isLimited ? ` (DATA_INLINING_ROW_LIMIT ${dice.pick(INLINING_LIMITS)})` : ''
  emit({ state, session: 'a' }, `${ATTACH}${options}`)
}

/** After DETACH the client has nothing cached, and reads everything from the catalog. */
export const REATTACH: Actions = {
  'attach-again': (turn) => {
    emit(turn, `DETACH ${LAKE}`)
    attach(turn.state, turn.dice)
  },
  'attach-read-only': (turn) => {
    const { state, table, dice } = turn
    emit(turn, `DETACH ${LAKE}`)
    emit(turn, `${ATTACH} (${dice.pick(['READ_ONLY', `SNAPSHOT_VERSION ${1 + dice.below(4)}`])})`)
    emit(turn, `SELECT * FROM ${qualify(table)}`)
    emit(turn, `DELETE FROM ${qualify(table)} WHERE k = 1`)
    emit(turn, `DETACH DATABASE IF EXISTS ${LAKE}`)
    attach(state, dice)
  },
}
