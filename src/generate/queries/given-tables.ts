import { type Statement, statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Dice } from '../dice.js'
import { drawQuerySwarm } from './constructs.js'
import { createQueryDraft, type QueryTable } from './draft.js'
import { QUERY_TYPES } from './functions/types.js'
import { drawScanQuery } from './statements/scans.js'
import { drawColumnFunctionQuery, drawRandomQuery } from './statements/selects.js'

interface GivenColumn {
  /** The name as SQL, with quotes if it needs them. */
  readonly name: string
  /** The type as DuckDB prints it. Append the collation, if there is one: `VARCHAR COLLATE NOCASE`. */
  readonly type: string
  /** Literals of this type that occur in the column, such as `'2024-02-29'::DATE`. */
  readonly values?: readonly string[]
}

interface GivenTable {
  /** SQL that can be followed by an alias: `app."T"`, `read_parquet('f')` or `(FROM t AT (VERSION => 3))`. */
  readonly name: string
  /** At least one column. */
  readonly columns: readonly GivenColumn[]
  /** Columns that are certain to be unique together and not NULL. A wrong key makes queries nondeterministic. */
  readonly key?: readonly string[]
  /** An estimated upper bound on the row count, which limits the size of joins. Default: 20. */
  readonly rows?: number
}

/**
 * Draws a deterministic SELECT over some of the tables, of which there must be at least one. The
 * statement carries its comparison rule. A few queries fail, which can abort an open transaction.
 */
export type QueryGenerator = (tables: readonly GivenTable[], dice: Dice) => Statement

const DEFAULT_ROWS = 20
const KINDS = [
  drawRandomQuery,
  drawRandomQuery,
  drawScanQuery,
  drawScanQuery,
  drawColumnFunctionQuery,
]

/** Call this once for each case, because it chooses the constructs that the case's queries combine. */
export function createQueryGenerator(
  context: Pick<WorkloadContext, 'sql'>,
  caseDice: Dice,
): QueryGenerator {
  const swarm = drawQuerySwarm(context, caseDice)
  return (tables, dice) => {
    const schema = { swarm, tables: tables.map(toQueryTable), views: [], macros: [] }
    const { sql, compare } = dice.pick(KINDS)(createQueryDraft(schema, dice))
    return statement(sql, { compare })
  }
}

function toQueryTable({ name, columns, key = [], rows = DEFAULT_ROWS }: GivenTable): QueryTable {
  const operands = columns.map(({ name: sql, type, values }) => ({
    sql,
    type: findTypeKey(type),
    hasEdges: true,
    values,
  }))
  return { name, columns: operands, keys: key.length > 0 ? key : undefined, rows }
}

const TYPE_KEYS: ReadonlyMap<string, string> = new Map(
  [...QUERY_TYPES.values()].map(({ sql, key }) => [sql, key]),
)

/** Columns of other types are selected, counted and compared with each other, but not grouped or passed to functions. */
function findTypeKey(type: string): string {
  if (/^DECIMAL\(\d+, ?\d+\)$/i.test(type)) return 'dec'
  return TYPE_KEYS.get(type) ?? TYPE_KEYS.get(type.toUpperCase()) ?? `other(${type})`
}
