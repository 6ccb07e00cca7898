import {
  type Combination,
  type CombinationScript,
  cross,
  type Family,
  type Named,
  nameAsNext,
} from '../../../src/building-blocks.js'
import { CONTEXTS, type Context, ROW_CONTEXTS, selectContexts, sendInContext } from './contexts.js'
import { OwnedRows } from './owned-rows.js'
import { ROW_WRITES, type RowWrite } from './row-writes.js'
import { COMMON_SHAPES, listFilledColumns, printRows, SHAPES, type Shape } from './shapes.js'

const ALL_CONTEXTS = [...CONTEXTS, ...ROW_CONTEXTS]

/** The basics have each common write on every shape and in every common context. */
export function listRowWrites(): Family {
  const combinations = cross(SHAPES, ROW_WRITES, ALL_CONTEXTS).map(([shape, one, context]) => ({
    ...combineRowWrites([one], shape, context),
    isBasic:
      context.name === 'autocommit'
        ? one.isCommon
        : one.isCommon && context.isCommon && shape.name === 'primary key',
  }))
  return { name: 'row writes', combinations }
}

export const PAIR_CONTEXTS = selectContexts('autocommit', 'committed transaction', 'another node')

/** A server that replicates row changes has to merge those of a transaction, so the basics use one. */
export function listRowPairs(): Family {
  const combinations = cross(COMMON_SHAPES, ROW_WRITES, ROW_WRITES, PAIR_CONTEXTS).map(
    ([shape, first, second, context]) => ({
      ...combineRowWrites([first, second], shape, context),
      isBasic:
        first.isCommon &&
        second.isCommon &&
        shape.name === 'primary key' &&
        context.name === 'committed transaction',
    }),
  )
  return { name: 'pairs of row writes', combinations, repeatsEntries: true }
}

function combineRowWrites(
  writes: readonly Named<RowWrite>[],
  shape: Named<Shape>,
  context: Named<Context>,
): Combination {
  const write = (firstKey: number): CombinationScript | undefined => {
    if (writes.some(({ only }) => only && !shape[only])) return undefined
    if (shape.hasSequence && context.undoes) return undefined
    const base = `t_${shape.name.replaceAll(' ', '_')}`
    const name = shape.nameTable?.(base) ?? base
    const rows = new OwnedRows(name, shape, firstKey)
    const statements = writes.flatMap(({ print }) => print(rows) ?? [])
    const lines = statements.length === writes.length && sendInContext(context, statements)
    if (!lines) return undefined
    const table = {
      name,
      create: shape.create(name, base),
      columns: listFilledColumns(shape),
      read: `SELECT k, v, n FROM ${name}`,
    }
    return { lines, shared: { table, rows: printRows(shape, [firstKey, firstKey + 1]) } }
  }
  const parts = [...writes.map((one, at) => (at > 0 ? nameAsNext(one) : one)), shape, context]
  return { parts, needsScratch: shape.isUnqualified, write }
}
