import { freshNumber, reach, statement } from '../../src/building-blocks.js'
import { emitStatement, LAKE, type LakeActor, shouldUseFeature } from './state.js'

/** More than 64 KiB, like an application that stores a log with each commit. */
const LONG_INFO = "repeat('line of a log, ü', 5000)"

export function endTransaction(turn: LakeActor): void {
  const { world, session, dice } = turn
  if (shouldUseFeature(turn, 'commit-message')) {
    const message = dice.pick(['', `it''s ${freshNumber(world)}`])
    const more = dice.pick(['', `, extra_info => '{"job": "ü"}'`, `, extra_info => ${LONG_INFO}`])
    emitStatement(turn, `CALL ${LAKE}.set_commit_message('author ${session}', '${message}'${more})`)
  }
  const how = shouldUseFeature(turn, 'rollback') ? 'ROLLBACK' : 'COMMIT'
  reach(world, how.toLowerCase())
  world.walker.episode.send(session, statement(how))
}
