import {
  type DuckDBArrayType,
  DuckDBListVector,
  DuckDBStructVector,
  DuckDBTypeId,
  type DuckDBUnionType,
  DuckDBVector,
} from '@duckdb/node-api'
import type { DuckType } from '../../values/types/duck-type.js'

export type ItemReader = (vector: DuckDBVector, row: number) => unknown

/**
 * Node-api drops struct fields with empty or duplicate names, so types that contain such a struct
 * are read by position.
 */
export function createItemReader(type: DuckType): ItemReader {
  return hasCollidingStructFields(type) ? readDeep : (vector, row) => vector.getItem(row)
}

function hasCollidingStructFields(type: DuckType): boolean {
  switch (type.id) {
    case 'LIST':
    case 'ARRAY':
      return hasCollidingStructFields(type.child)
    case 'MAP':
      return hasCollidingStructFields(type.key) || hasCollidingStructFields(type.value)
    case 'UNION':
      return type.fields.some((field) => hasCollidingStructFields(field.type))
    case 'STRUCT':
      return (
        hasNameCollision(type.fields.map(({ name }) => name)) ||
        type.fields.some((field) => hasCollidingStructFields(field.type))
      )
    case 'DECIMAL':
    case 'ENUM':
    case 'SCALAR':
      return false
  }
}

function hasNameCollision(names: readonly string[]): boolean {
  return new Set(names).size !== names.length || names.includes('') || names.includes('__proto__')
}

/** Reads structs as `{fields}`, and everything else in node-api's representation. */
function readDeep(vector: DuckDBVector, row: number): unknown {
  switch (vector.type.typeId) {
    case DuckDBTypeId.STRUCT:
      return readStruct(vector, row)
    case DuckDBTypeId.LIST:
      return readList(vector as DuckDBListVector, row)
    case DuckDBTypeId.ARRAY:
      return readArray(vector, row)
    case DuckDBTypeId.MAP:
      return readMap(getPrivateField(vector, 'listVector', DuckDBListVector), row)
    case DuckDBTypeId.UNION:
      return readUnion(vector, row)
    default:
      return vector.getItem(row)
  }
}

/** A struct without field names has its own vector class, which lacks `isItemValid` and `entryVectorAt`. */
function readStruct(vector: DuckDBVector, row: number): unknown {
  if (vector.getItem(row) === null) return null
  const entries = getPrivateField<DuckDBVector[]>(vector, 'entryVectors', Array)
  return { fields: entries.map((entry) => readDeep(entry, row)) }
}

function readList(vector: DuckDBListVector, row: number): unknown {
  const items = vector.getItemVector(row)
  return items === null ? null : { items: readAll(items) }
}

function readArray(vector: DuckDBVector, row: number): unknown {
  if (vector.getItem(row) === null) return null
  const { length } = vector.type as DuckDBArrayType
  const children = getPrivateField(vector, 'childData', DuckDBVector)
  return { items: readAll(children.slice(row * length, length)) }
}

function readAll(vector: DuckDBVector): readonly unknown[] {
  return Array.from({ length: vector.itemCount }, (_, row) => readDeep(vector, row))
}

function readMap(list: DuckDBListVector, row: number): unknown {
  const pairs = list.getItemVector(row) as DuckDBStructVector | null
  if (pairs === null) return null
  const [keys, values] = [pairs.entryVectorAt(0), pairs.entryVectorAt(1)]
  const entries = Array.from({ length: pairs.itemCount }, (_, pair) => ({
    key: readDeep(keys, pair),
    value: readDeep(values, pair),
  }))
  return { entries }
}

/** DuckDB stores a union as a struct of its tag and all of its members. */
function readUnion(vector: DuckDBVector, row: number): unknown {
  const struct = getPrivateField(vector, 'structVector', DuckDBStructVector)
  const member = struct.getItemValue(row, 0)
  if (member === null) return null
  const index = Number(member)
  const tag = (vector.type as DuckDBUnionType).memberTags[index]
  return { tag, value: readDeep(struct.entryVectorAt(index + 1), row) }
}

/** Node-api has no public access to the vectors inside a MAP, a UNION, an ARRAY or an unnamed STRUCT. */
function getPrivateField<T>(
  vector: DuckDBVector,
  field: string,
  kind: abstract new (...parts: never[]) => T,
): T {
  const found = (vector as unknown as Readonly<Record<string, unknown>>)[field]
  if (!(found instanceof kind)) throw new TypeError(`a ${vector.type} has no ${field}`)
  return found
}
