import {
  type Combination,
  type CombinationScript,
  cross,
  type Family,
  type Named,
  nameAsNext,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { CONTEXTS, type Context, sendInContext } from './contexts.js'
import { PAIR_CONTEXTS } from './row-combinations.js'
import { COMMON_SHAPES, printRows, SHAPES, type Shape } from './shapes.js'
import {
  createOwnedTable,
  insertRow,
  type OwnedTable,
  TABLE_CHANGES,
  type TableChange,
} from './table-changes.js'

const DDL_SHAPES = SHAPES.filter(({ allowsDdl }) => allowsDdl)

/** The basics have every change once, and ADD COLUMN on every shape and in every context. */
export function listTableChanges(subject: WorkloadContext): Family {
  const combinations = cross(TABLE_CHANGES, DDL_SHAPES, CONTEXTS).map(
    ([change, shape, context]) => ({
      ...combineChanges({ changes: [change], shape, context }, subject),
      isBasic:
        change.name === 'add-column' &&
        (context.name === 'autocommit' || shape.name === 'primary key'),
    }),
  )
  return { name: 'table changes', combinations, perCaseMax: 20 }
}

/** The basics pair each common schema change with each common write, in both orders. */
export function listTablePairs(subject: WorkloadContext): Family {
  const combinations = cross(TABLE_CHANGES, TABLE_CHANGES, COMMON_SHAPES, PAIR_CONTEXTS).map(
    ([first, second, shape, context]) => ({
      ...combineChanges({ changes: [first, second], shape, context }, subject),
      isBasic:
        first.isCommon &&
        second.isCommon &&
        first.changesRows !== second.changesRows &&
        shape.name === 'primary key' &&
        context.name === 'committed transaction',
    }),
  )
  return { name: 'pairs of table changes', combinations, perCaseMax: 16, repeatsEntries: true }
}

interface Choice {
  readonly changes: readonly Named<TableChange>[]
  readonly shape: Named<Shape>
  readonly context: Named<Context>
}

function combineChanges(choice: Choice, subject: WorkloadContext): Combination {
  const { changes, shape, context } = choice
  return {
    parts: [...changes.map((one, at) => (at > 0 ? nameAsNext(one) : one)), shape, context],
    needsScratch: shape.isUnqualified || (subject.supports('duckdb-types') && isRisky(choice)),
    write: () => (canCombine(choice) ? writeChanges(choice, subject) : undefined),
  }
}

/**
 * While another client has an older transaction, DuckDB can abort if it scans deleted rows. Several
 * schema changes in one transaction have also invalidated databases.
 */
function isRisky({ changes: [first, second], context }: Choice): boolean {
  if (!first || !second) return false
  if (first.changesRows) return second.scansRows === true
  return !second.changesRows && !context.commitsEach
}

function canCombine({ changes: [first, second], shape, context }: Choice): boolean {
  // If the server ignored USE, it would create such a table among the user's own.
  if (shape.isUnqualified && (first?.namesTable || first?.leavesIndex)) return false
  if (!first || !second || second.changesRows) return true
  // DuckDB cannot commit a schema change that follows an update or a delete in its transaction.
  if (first.changesRows && first.name !== 'insert-row' && !context.commitsEach) return false
  // The probe of the second would insert a NULL.
  if (first.name === 'set-not-null' && second.name === 'drop-default') return false
  return !first.leavesIndex
}

function writeChanges(
  { changes, shape, context }: Choice,
  subject: WorkloadContext,
): CombinationScript | undefined {
  const name = shape.nameTable?.('t#') ?? 't#'
  const before = createOwnedTable(name, !!shape.key)
  /** The tables that were renamed to make room for a new one. */
  const setAside: string[] = []
  const changed: OwnedTable = {
    ...before,
    takeName: (purpose) => {
      const taken = before.takeName(purpose)
      if (purpose === 'old' && !context.undoes) setAside.push(taken)
      return taken
    },
  }
  const writes = changes.map(({ apply }) => apply(changed))
  const body = writes.every((one) => one !== undefined) && sendInContext(context, writes.flat())
  if (!body) return undefined
  const after = context.undoes ? before : changed
  const last = context.undoes ? undefined : changes.at(-1)
  return {
    lines: [
      ...shape.create(name, 't#'),
      `INSERT INTO ${name} (k, v, n) VALUES ${printRows(shape, [1, 2, 3]).join(', ')}`,
      ...body,
      ...(last?.probe?.(after) ?? (last?.changesRows ? [] : [insertRow(after)])),
      ...[after.name, ...setAside].flatMap((one) =>
        readUnlessStateIsRead(`SELECT * FROM ${one}`, subject),
      ),
    ],
  }
}

/** Without DuckDB's catalog functions, only a query compares a table with the reference. */
export function readUnlessStateIsRead<Query>(
  query: Query,
  { supports }: WorkloadContext,
): readonly Query[] {
  return supports('duckdb-catalog') ? [] : [query]
}
