import {
  chooseSqlDialect,
  type Entry,
  listStoredCases,
  type StagedScript,
  type StoredCases,
  type StoredFamily,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { SHAPES } from '../list/shapes.js'
import { TABLE_CHANGES } from '../list/table-changes.js'
import { ARRANGEMENTS } from './arrangements.js'
import { listStoredObjects, listStoredVolatileValues } from './definitions.js'
import { drawFileStorage } from './files.js'
import { listRowPairs, listTablePairs, STORED_WRITES } from './pairs.js'
import { listStoredTypes } from './types.js'

/** An error that invalidates the file, or keeps it from opening, masks all its combinations. */
const PER_FILE_MAX = 12

/** Crosses the list with checkpoints, reopening and WAL replay, if the subject can attach files. */
export function listFileCases(subject: WorkloadContext): StoredCases | undefined {
  const needs = ['attach-file', 'duckdb-types', 'multi-session', 'transactions'] as const
  if (!needs.every((one) => subject.supports(one))) return undefined
  return { period: 3, build: listStoredCases(listFileFamilies(subject), drawFileStorage) }
}

export function listFileFamilies(subject: WorkloadContext): readonly StoredFamily[] {
  const isSupported = ({ needs = [] }: Entry): boolean =>
    needs.every((one) => subject.supports(one))
  // The other shapes leave the file, or have values that the reference cannot predict.
  const shapes = SHAPES.filter(
    (one) => isSupported(one) && !one.hasSequence && !one.nameTable?.('t').includes('${'),
  )
  const arrangements = ARRANGEMENTS.filter(isSupported)
  const tablePairs = listTablePairs({
    operations: TABLE_CHANGES.filter(isSupported),
    shapes: shapes.filter(({ allowsDdl }) => allowsDdl),
    arrangements,
  })
  const operations = STORED_WRITES.filter(isSupported)
  const rowPairs = listRowPairs({ operations, shapes, arrangements })
  const types = listStoredTypes(chooseSqlDialect(subject).types)
  const listFixed = (scripts: readonly StagedScript[]): StoredFamily['combinations'] =>
    scripts.filter(({ parts }) => parts.every(isSupported)).map((one) => () => one)
  const objects = listFixed(listStoredObjects())
  const values = listFixed(listStoredVolatileValues(subject))
  const perCaseMax = PER_FILE_MAX
  return [
    { name: 'stored table changes', combinations: tablePairs, turns: 5, perCaseMax },
    { name: 'stored row writes', combinations: rowPairs, turns: 5, perCaseMax },
    { name: 'stored types', combinations: types, turns: 2, perCaseMax },
    { name: 'stored catalog objects', combinations: objects, turns: 1, perCaseMax },
    // DuckDB 1.5 cannot replay many of these, so they get smaller files.
    { name: 'stored clocks and random values', combinations: values, turns: 1, perCaseMax: 4 },
  ]
}
