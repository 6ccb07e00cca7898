import {
  type Actions,
  emitStatement,
  LAKE,
  type LakeActor,
  type LakeTurn,
  quoteNames,
} from './state.js'

const OPTIONS: readonly (readonly [name: string, values: readonly string[]])[] = [
  ['data_inlining_row_limit', ['0', '2', '100']],
  ['data_inlining_row_limit', ['0', '10']],
  ['parquet_compression', ["'zstd'", "'snappy'", "'uncompressed'"]],
  ['parquet_version', ['1', '2']],
  ['parquet_row_group_size', ['16', '2048']],
  ['hive_file_pattern', ['true', 'false']],
  ['rewrite_delete_threshold', ['0.2', '0.95']],
  ['sort_on_insert', ['true', 'false']],
  ['per_thread_output', ['true', 'true', 'false']],
]

/** Sets a random option, by default for the whole lake. `scope` has further arguments. */
export function setOption(actor: LakeActor, scope = ''): void {
  const [name, values] = actor.dice.pick(OPTIONS)
  emitStatement(actor, `CALL ${LAKE}.set_option('${name}', ${actor.dice.pick(values)}${scope})`)
}

export const COMPACTION: Actions = {
  flush: (turn) => {
    const { schema, name } = quoteNames(turn.table)
    const scope = turn.dice.chance(1, 3) ? `, schema_name => ${schema}, table_name => ${name}` : ''
    emitStatement(turn, `SELECT * FROM ducklake_flush_inlined_data('${LAKE}'${scope})`)
  },
  'merge-adjacent': (turn) => {
    const scope = drawTableArguments(turn)
    emitStatement(turn, `SELECT * FROM ducklake_merge_adjacent_files('${LAKE}'${scope})`)
  },
  rewrite: (turn) => {
    const threshold = turn.dice.pick(['0', '0.1', '0.5'])
    emitStatement(
      turn,
      `SELECT * FROM ducklake_rewrite_data_files('${LAKE}'${drawTableArguments(turn)}, delete_threshold => ${threshold})`,
    )
  },
}

function drawTableArguments({ table, dice }: LakeTurn): string {
  const { schema, name } = quoteNames(table)
  return dice.chance(1, 4) ? `, ${name}, schema => ${schema}` : ''
}

/** These run only while no transaction is open, because they may remove what one still reads. */
export const CLEANUP: Actions = {
  expire: expireSnapshots,
  cleanup: (turn) => {
    const name = `ducklake_${turn.dice.pick(['cleanup_old', 'cleanup_old', 'delete_orphaned'])}_files`
    emitStatement(turn, `SELECT count(*) AS files FROM ${name}('${LAKE}', cleanup_all => true)`)
  },
  checkpoint: (turn) => emitStatement(turn, `CHECKPOINT ${LAKE}`),
  'set-option': (turn) => {
    const { table, dice } = turn
    const schema = `, schema => ${quoteNames(table).schema}`
    setOption(
      turn,
      dice.pick(['', '', schema, `${schema}, table_name => ${quoteNames(table).name}`]),
    )
  },
  // Most statements write to the catalog only at COMMIT. This one makes the server roll something back.
  'upkeep-rolled-back': (turn) => {
    emitStatement(turn, 'BEGIN')
    emitStatement(
      turn,
      `CALL ${LAKE}.set_option('target_file_size', '${1 + turn.dice.below(9)}MB')`,
    )
    emitStatement(turn, 'ROLLBACK')
  },
}

/** Expires one bookmarked snapshot, all before it, or all but the newest. */
function expireSnapshots({ world, dice }: LakeTurn): void {
  const { bookmarks } = world
  const at = dice.below(bookmarks.length + 1)
  const bookmark = bookmarks[at]
  const value = bookmark ? `getvariable('${bookmark.variable}')` : "TIMESTAMPTZ '9999-01-01'"
  const isSingle = bookmark?.unit === 'VERSION' && dice.chance(1, 2)
  const versions = isSingle ? `[${value}]` : `range(${value})`
  const which = bookmark?.unit === 'VERSION' ? `versions => ${versions}` : `older_than => ${value}`
  emitStatement(
    { world, session: 'a' },
    `SELECT snapshot_id FROM ducklake_expire_snapshots('${LAKE}', ${which})`,
  )
  world.bookmarks = isSingle ? bookmarks.toSpliced(at, 1) : bookmarks.slice(at)
}
