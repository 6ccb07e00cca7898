import { freshNumber, reach } from '../../src/building-blocks.js'
import { emitStatement, LAKE, shouldUseFeature, type Turn } from './state.js'

/** More than 64 KiB, like an application that stores a log with each commit. */
const LONG_INFO = "repeat('line of a log, ü', 5000)"

export function beginTransaction(turn: Omit<Turn, 'table'>): void {
  const { state, session } = turn
  reach(state, 'transaction')
  emitStatement(turn, 'BEGIN')
  state.transactions.set(session, { base: state.tables, tables: state.tables })
}

export function endTransaction(turn: Omit<Turn, 'table'>): void {
  const { state, session, dice } = turn
  const { base = [], tables = [] } = state.transactions.get(session) ?? {}
  state.transactions.delete(session)
  if (shouldUseFeature(turn, 'commit-message')) {
    const message = dice.pick(['', `it''s ${freshNumber(state)}`])
    const more = dice.pick(['', `, extra_info => '{"job": "ü"}'`, `, extra_info => ${LONG_INFO}`])
    emitStatement(turn, `CALL ${LAKE}.set_commit_message('author ${session}', '${message}'${more})`)
  }
  const isRolledBack = shouldUseFeature(turn, 'rollback')
  emitStatement(turn, isRolledBack ? 'ROLLBACK' : 'COMMIT')
  if (isRolledBack) return
  reach(state, 'commit')
  // Assume that concurrent DDL makes the later commit fail.
  if (base === state.tables) state.tables = tables
  else reach(state, 'conflict-alter')
}
