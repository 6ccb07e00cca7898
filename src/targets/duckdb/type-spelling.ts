import type { DuckDBArrayType } from '@duckdb/node-api'
import {
  type DuckDBListType,
  type DuckDBMapType,
  type DuckDBStructType,
  type DuckDBType,
  DuckDBTypeId,
  type DuckDBUnionType,
} from '@duckdb/node-api'

/** DuckDB's spelling of a column's type. Node-api prints JSON as VARCHAR, and keeps its name as an alias. */
export function formatDuckDBType(type: DuckDBType): string {
  switch (type.typeId) {
    case DuckDBTypeId.LIST:
      return `${formatDuckDBType((type as DuckDBListType).valueType)}[]`
    case DuckDBTypeId.ARRAY: {
      const array = type as DuckDBArrayType
      return `${formatDuckDBType(array.valueType)}[${array.length}]`
    }
    case DuckDBTypeId.MAP: {
      const map = type as DuckDBMapType
      return `MAP(${formatDuckDBType(map.keyType)}, ${formatDuckDBType(map.valueType)})`
    }
    case DuckDBTypeId.STRUCT: {
      const struct = type as DuckDBStructType
      return `STRUCT(${formatFieldList(struct.entryNames, struct.entryTypes)})`
    }
    case DuckDBTypeId.UNION: {
      const union = type as DuckDBUnionType
      return `UNION(${formatFieldList(union.memberTags, union.memberTypes)})`
    }
    case DuckDBTypeId.SQLNULL:
      return '"NULL"'
    default:
      return type.alias === 'JSON' ? 'JSON' : type.toString()
  }
}

function formatFieldList(names: readonly string[], types: readonly DuckDBType[]): string {
  return types
    .map((type, i) => `"${(names[i] ?? '').replaceAll('"', '""')}" ${formatDuckDBType(type)}`)
    .join(', ')
}
