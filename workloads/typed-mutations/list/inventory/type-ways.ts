import {
  COLUMN_TYPES,
  type Combination,
  cross,
  diceOf,
  type Entry,
  type Family,
  filterSharedTypes,
  listEntries,
  literal,
  type Named,
  type ScalarType,
  statement,
  type TypedText,
  type WorkloadContext,
} from '../../../../src/building-blocks.js'
import { readUnlessStateIsRead } from '../table-combinations.js'
import { DUCKDB } from '../writes.js'
import {
  printValues,
  type Rows,
  WAYS_IN,
  WAYS_OUT,
  type Way,
  type WayIn,
  type WayOut,
} from './ways.js'

/** Types that share a table. One that a server cannot handle hides the others, so a group has only similar ones. */
interface Group extends Entry {
  readonly pattern: RegExp
}

const GROUPS = listEntries<Group>({
  numbers: { isCommon: true, pattern: /^(?:BOOLEAN|(?:SMALL|BIG)INT|INTEGER|FLOAT|DOUBLE)$/ },
  decimals: { isCommon: true, pattern: /^DECIMAL\(.*\)$/ },
  'text and UUID': { isCommon: true, pattern: /^(?:VARCHAR|UUID)$/ },
  BLOB: { isCommon: true, pattern: /^BLOB$/ },
  JSON: { isCommon: true, pattern: /^JSON$/ },
  'dates and times': { isCommon: true, pattern: /^(?:DATE|TIME|TIMESTAMP)$/ },
  'time zones and intervals': { isCommon: true, pattern: /^(?:.* WITH TIME ZONE|INTERVAL)$/ },
  'other integers': { pattern: /^(?:U?TINYINT|USMALLINT|UINTEGER|UBIGINT|U?HUGEINT)$/ },
  'other time units': { pattern: /^TIMESTAMP_(?:S|MS|NS)$/ },
  lists: { pattern: /^(?:INTEGER|VARCHAR)\[\]$/ },
  arrays: { pattern: /^INTEGER\[3\]$/ },
  'structs and maps': { pattern: /^(?:STRUCT\(a .*|MAP\(VARCHAR.*)\)$/ },
  'ENUM and BIT': { pattern: /^(?:ENUM.*\)|BIT)$/ },
  ...Object.fromEntries(
    ['BIGNUM', 'TIME_NS', 'UNION', 'VARIANT', 'GEOMETRY'].map((name) => [
      name,
      { pattern: new RegExp(`^${name}`) },
    ]),
  ),
})

/** The other basics have each type as a literal or a text parameter. */
const BASIC_WAYS = /^(?:COPY FROM|binary parameters)/

/** The further names of DuckDB's types, in groups that PostgreSQL has or lacks. */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  "PostgreSQL's number types": 'bool int2 int int4 int8 float4 real float8 dec numeric',
  "PostgreSQL's other types": 'bpchar char text bytea timetz timestamptz oid',
  "DuckDB's integer types":
    'int1 int16 short int32 integral signed int64 long int128 uint8 uint16 uint32 uint64 uint128 varint',
  "DuckDB's other types":
    'logical nvarchar string binary varbinary bitstring guid datetime timestamp_us row(a int)',
}

export function listTypeWays(subject: WorkloadContext): Family {
  const shared = filterSharedTypes(COLUMN_TYPES, subject)
  const groups = GROUPS.map((group) => ({
    ...group,
    needs: DUCKDB,
    types: shared.filter(({ name }) => group.pattern.test(name)),
  }))
  const combinations = [
    ...cross(groups, WAYS_IN).map(([group, way]) => sendIn(group, way, subject)),
    ...cross(groups, WAYS_OUT).map(([group, way]) => sendOut(group, way)),
    ...Object.entries(TYPE_NAMES).map(([name, names]) => declareTypes(name, names)),
  ]
  return { name: 'ways of types', combinations, repeatsEntries: true, isInventory: true }
}

type TypeGroup = Named<Group> & { readonly types: readonly ScalarType[] }

function sendIn(group: TypeGroup, way: Named<WayIn>, subject: WorkloadContext): Combination {
  const types = listCarried(group, way)
  const columns = types.map(({ name }, at) => `x${at} ${name}`).join(', ')
  const write = () => ({
    lines: [
      `CREATE TABLE t# (k INTEGER, ${columns})`,
      ...listRowSets(types).map(way.write),
      ...readUnlessStateIsRead('SELECT * FROM t#', subject),
    ],
  })
  return {
    parts: [group, way],
    isBasic: group.isCommon && BASIC_WAYS.test(way.name),
    write: () => (types.length > 0 ? write() : undefined),
  }
}

function sendOut(group: TypeGroup, way: Named<WayOut>): Combination {
  const types = listCarried(group, way)
  const names = ['k', ...types.map((_, at) => `x${at}`)].join(', ')
  const select = (rows: Rows) =>
    statement(`SELECT * FROM (${printValues(rows, printOnOneLine)}) AS s(${names})`, {
      ...way.form,
      expect: 'ok',
    })
  return {
    parts: [group, way],
    write: () => (types.length > 0 ? { lines: listRowSets(types).map(select) } : undefined),
  }
}

/** A server may not recognize a COPY that has a line break, and the guard would then withhold it. */
function printOnOneLine({ type, text }: TypedText): string {
  if (text === null) return `NULL::${type}`
  const lines = text.split('\n').map((line) => literal({ type, text: line }, true))
  return lines.join(' || chr(10) || ')
}

function listCarried({ types }: TypeGroup, { carries }: Way): readonly ScalarType[] {
  return types.filter(({ name }) => carries?.(name) ?? true)
}

function declareTypes(name: string, names: string): Combination {
  const columns = names.split(/ (?!\w+\))/).map((type, at) => `x${at} ${type}`)
  return {
    parts: [{ name: `names of ${name}`, needs: [...DUCKDB, 'duckdb-catalog'] }],
    write: () => ({ lines: [`CREATE TABLE t# (${columns.join(', ')})`] }),
  }
}

/** Ordinary values and NULL get a statement of their own, so that a rejected edge value does not hide them. */
function listRowSets(types: readonly ScalarType[]): readonly Rows[] {
  const dice = diceOf(types.length)
  const ordinary = types.map((type) => [type.ordinary(dice), type.ordinary(dice), null])
  const edges = types.map((type) => type.edges.filter(({ length }) => length <= EDGE_LENGTH_MAX))
  return [ordinary, edges].map((columns, set) =>
    Array.from({ length: Math.max(...columns.map(({ length }) => length)) }, (_, row) => [
      { type: 'INTEGER', text: String(set * 100 + row) },
      ...types.map(({ name }, at) => ({ type: name, text: columns[at]?.[row] ?? null })),
    ]),
  )
}

/** Long values have combinations of their own. */
const EDGE_LENGTH_MAX = 200
