import { type Ddl, normalizeIdentifier, SqlText } from '../../src/building-blocks.js'
import type { MirrorColumn, TableVersion } from './mirror.js'

/** DDL that plain DuckDB accepts and the lake rejected, with the state before it. */
export interface Rejection {
  readonly ddl: Ddl
  readonly sql: SqlText
  readonly message: string
  readonly table: TableVersion | undefined
  /** The column that the statement alters. */
  readonly column: MirrorColumn | undefined
  readonly isEmpty: boolean
  readonly isInTransaction: boolean
}

/** An error excuses a rejection only if the statement really meets the limit. */
type Limit = readonly [error: RegExp, isMet: (rejection: Rejection) => boolean]

const UNSUPPORTED_TYPE = /\[\d+\]|\b(?:ENUM|UNION|BIT|BIGNUM|VARINT)\b/
const NESTED_TYPE = /\]|\b(?:STRUCT|ROW|MAP|ARRAY)\b/i
const PARTITION_FUNCTIONS = ['year', 'month', 'day', 'hour', 'bucket']

/** From the pages "Unsupported Features", "Constraints" and "Schema Evolution" of https://ducklake.select/docs. */
const DOCUMENTED: readonly Limit[] = [
  [
    /constraints (?:are|is) not supported|not support indexes/,
    ({ ddl }) => ddl.constraints.some(({ kind }) => kind !== 'not-null'),
  ],
  [/not support generated columns/, ({ sql }) => sql.has('AS (')],
  [/unsupported type/, ({ message }) => UNSUPPORTED_TYPE.test(message)],
  [/Cascade Drop not supported/, ({ sql }) => sql.has('CASCADE')],
  [/non-literal default|Only literals/, ({ ddl }) => !listDefaults(ddl).every(isLiteral)],
  [/Default value for \w+ type not supported/, hasNestedDefault],
  [/only widening type promotions|Type evolution is not supported/, isOtherThanPromotion],
  [/cannot be modified using an expression/, ({ sql }) => sql.has('USING')],
  [/is sorted by this column/, (rejection) => isLayoutKey(rejection, 'SORTED BY')],
]

/** Those pages omit these limits, but the client has an error message of its own for each. */
const DELIBERATE: readonly Limit[] = [
  [/is partitioned by this column/, (rejection) => isLayoutKey(rejection, 'PARTITIONED BY')],
  [/Unsupported partition (?:function|key)/, hasOtherPartitionKey],
  [/Collations are not supported/, ({ sql }) => sql.has('COLLATE')],
  [/compression type for a column/, ({ sql }) => sql.has('USING COMPRESSION')],
  [/reserved by DuckLake/, ({ sql }) => /row_id|_snapshot|_ducklake_internal/i.test(sql.text)],
  [/already has a NOT NULL/, ({ column }) => column?.isNotNull === true],
  [/has no NOT NULL/, ({ column }) => column?.isNotNull === false],
  [/ALTER on a table with transaction-local/, ({ isInTransaction }) => isInTransaction],
  [/no stats are available/, ({ isInTransaction, isEmpty }) => isInTransaction || isEmpty],
  [/no column stats are available/, mayLackStatistics],
]

export function isLakeLimit(rejection: Rejection): boolean {
  return [...DOCUMENTED, ...DELIBERATE].some(
    ([error, isMet]) => error.test(rejection.message) && isMet(rejection),
  )
}

/** The promotions that every version supports. A lake may accept or reject other widening changes. */
const PROMOTIONS = [
  ['TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT'],
  ['UTINYINT', 'USMALLINT', 'UINTEGER', 'UBIGINT'],
  ['FLOAT', 'DOUBLE'],
]

export function isPromotion(from = '', to = ''): boolean {
  return PROMOTIONS.some((types) => types.includes(from) && types.indexOf(from) < types.indexOf(to))
}

/** The message names the types of the nested field that could not change. */
function isOtherThanPromotion({ ddl: { alteration }, column, message }: Rejection): boolean {
  const [, from, to] = / from (\w+) to (\w+) -/.exec(message) ?? []
  const isWhole = isPromotion(column?.type, alteration?.value?.toUpperCase())
  return alteration?.action === 'TYPE' && !isWhole && !isPromotion(from, to)
}

function listDefaults({ columns, alteration }: Ddl): readonly string[] {
  if (alteration?.action === 'SET DEFAULT') return [alteration.value ?? '']
  return columns.flatMap(({ defaultValue }) => defaultValue ?? [])
}

/** DuckDB's parser reads `true` and `DATE '2024-01-01'` as casts. */
function isLiteral(value: string): boolean {
  return /^(?:-?[\d.]+|'[^']*(?:''[^']*)*'|NULL)$/i.test(value)
}

function hasNestedDefault({ ddl, column }: Rejection): boolean {
  const typed = column ? [column] : ddl.columns.filter(({ defaultValue }) => defaultValue)
  return listDefaults(ddl).length > 0 && typed.some(({ type }) => NESTED_TYPE.test(type))
}

function isLayoutKey({ table, ddl: { alteration } }: Rejection, layout: string): boolean {
  const name = normalizeIdentifier(alteration?.column)
  return alteration?.action === 'DROP' && table?.layout?.[layout]?.includes(name) === true
}

function hasOtherPartitionKey({ ddl }: Rejection): boolean {
  const { items } = new SqlText(ddl.alteration?.value ?? '').readList(0)
  return items.some((key) => key.tokens.length > 1 && !PARTITION_FUNCTIONS.includes(key.name(0)))
}

/** SET NOT NULL needs statistics, which only scalar columns have, once a write to them is committed. */
function mayLackStatistics({ column, table, isInTransaction, isEmpty }: Rejection): boolean {
  const hasNewColumn = table?.log.some((one) => one.kind === 'alter' && /^ADD\b/i.test(one.action))
  return isInTransaction || isEmpty || hasNewColumn || NESTED_TYPE.test(column?.type ?? '')
}
