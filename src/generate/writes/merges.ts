import { sql } from 'kysely'
import { reach } from '../plan-state.js'
import { shuffle } from '../swarm.js'
import { type Clause, joinClauses, ref } from './compile.js'
import { drawCondition, drawScalar } from './expressions.js'
import { drawColumnList, drawColumns } from './inserts.js'
import { printTarget } from './names.js'
import { qualifyTarget, type Scope } from './scope.js'
import { drawJoin, type Join } from './sources.js'
import { type Action, type Column, isInKey, listKeys, type Turn } from './world.js'
import { drawSet, sendWrite } from './write-clauses.js'
export const MERGES: readonly Action[] = [
  { name: 'merge', kind: 'change', weight: 10, run: (turn) => sendMerge(turn, false) },
  {
    name: 'merge-shorthand',
    kind: 'change',
    weight: 2,
    needs: ['duckdb'],
    run: (turn) => sendMerge(turn, true),
  },
]

interface Merge extends Turn {
  readonly join: Join
  /** Whether branches may use DuckDB's forms without column lists. */
  readonly isShort: boolean
}

const SHORT_UPDATES = ['UPDATE', 'UPDATE SET *', 'UPDATE BY NAME', 'UPDATE BY POSITION']
const SHORT_INSERTS = [
  'INSERT',
  'INSERT *',
  'INSERT BY NAME',
  'INSERT BY POSITION',
  'INSERT DEFAULT VALUES',
]

function sendMerge(write: Turn, isShort: boolean): void {
  const { world, table, dice } = write
  // DuckDB 1.5.6 often fails to plan a subquery in a branch, which would mask the rest of many cases.
  const turn = { ...write, allowsSubquery: !world.language.isShared && dice.chance(1, 8) }
  const { isShared, isLake } = world.language
  const join = drawJoin(write, { isAligned: isShort })
  // In PostgreSQL, the order of the rows decides whether one branch frees a key for another.
  if (!join || (isShared && listKeys(table).some((key) => !key.includes(join.target.name)))) return
  const merge = { ...turn, join, isShort }
  const both = [...join.columns, ...qualifyTarget(turn)]
  // PostgreSQL 15 has neither BY SOURCE nor RETURNING. DuckLake allows only one UPDATE or DELETE.
  const hasBySource = !isShared && dice.chance(1, 4)
  const matchedCount = isLake
    ? Number(!hasBySource && dice.chance(5, 6))
    : dice.pick([0, 1, 1, 2, 2, 3])
  const missingCount = dice.pick(matchedCount > 0 || hasBySource ? [0, 0, 1, 1, 1, 2] : [1, 1, 2])
  const update = hasBySource && dice.chance(1, 2) && drawSet(turn, qualifyTarget(turn))
  const missing = `NOT MATCHED${!isShared && dice.chance(1, 8) ? ' BY TARGET' : ''}`
  const groups = [
    drawBranches(
      turn,
      { when: 'MATCHED', scope: both },
      Array.from({ length: matchedCount }, () => drawMatchedAction(merge)),
    ),
    drawBranches(
      turn,
      { when: missing, scope: join.columns },
      Array.from({ length: missingCount }, () => drawInsertAction(merge)),
    ),
    drawBranches(
      turn,
      { when: 'NOT MATCHED BY SOURCE', scope: qualifyTarget(turn) },
      hasBySource ? [update ? sql`UPDATE ${update}` : 'DELETE'] : [],
    ),
  ]
  if (hasBySource) reach(world, 'merge-by-source')
  const on =
    isShort && dice.chance(1, 2)
      ? sql`USING (${ref(join.target.name)})`
      : joinClauses(
          'ON',
          join.on,
          !isShared &&
            dice.chance(1, 6) &&
            sql`AND ${drawCondition({ ...turn, allowsSubquery: false }, both)}`,
        )
  const branches = (dice.chance(1, 4) ? shuffle(dice, groups) : groups).flat()
  // After an update BY SOURCE, RETURNING shows uninitialized memory: https://github.com/duckdb/duckdb/issues/24666
  sendWrite(
    turn,
    ['MERGE INTO', printTarget(turn), 'USING', join.relation, on, ...branches],
    !isShared && !update && ['merge_action'],
  )
}

/** Only the last branch of a kind may be unconditional. */
function drawBranches(
  turn: Turn,
  { when, scope }: { readonly when: string; readonly scope: Scope },
  actions: readonly Clause[],
): readonly Clause[] {
  return actions.map((action, at) => {
    const isConditional = at < actions.length - 1 || turn.dice.chance(1, 2)
    return joinClauses(
      'WHEN',
      when,
      isConditional && sql`AND ${drawCondition(turn, scope)}`,
      'THEN',
      action,
    )
  })
}

function drawMatchedAction(merge: Merge): Clause {
  const { join, isShort, dice } = merge
  if (isShort && dice.chance(2, 3))
    return dice.chance(1, 8) ? dice.pick(['ERROR', "ERROR 'a' || 'b'"]) : dice.pick(SHORT_UPDATES)
  const set = dice.chance(3, 5) && drawSet(merge, join.columns)
  if (set) return sql`UPDATE ${set}`
  return dice.chance(3, 4) ? 'DELETE' : 'DO NOTHING'
}

function drawInsertAction(merge: Merge): Clause {
  const { table, join, isShort, dice } = merge
  if (isShort && dice.chance(2, 3)) return dice.pick(SHORT_INSERTS)
  if (dice.chance(1, 12)) return 'DO NOTHING'
  const drawValue = (column: Column) => {
    if (column === join.target) return ref(join.key)
    if (!isInKey(table, column) && dice.chance(1, 8)) return sql`DEFAULT`
    return join.isAligned && dice.chance(3, 4)
      ? ref(`s.${column.name}`)
      : drawScalar(merge, column, join.columns)
  }
  const columns = drawColumns(merge)
  return joinClauses(
    'INSERT',
    drawColumnList(merge, columns),
    sql`VALUES (${sql.join(columns.map(drawValue))})`,
  )
}
