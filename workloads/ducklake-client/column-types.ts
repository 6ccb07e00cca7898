import {
  COLUMN_TYPES,
  columnType,
  type Dice,
  drawPresent,
  literal,
} from '../../src/building-blocks.js'

export type LakeType =
  | { readonly kind: 'small' | 'boundary'; readonly name: string }
  | { readonly kind: 'list' | 'map'; readonly element: LakeType }
  | { readonly kind: 'struct'; readonly fields: readonly LakeColumn[] }

export interface LakeColumn {
  readonly name: string
  readonly type: LakeType
  readonly isRequired?: boolean
}

const INTEGERS = ['0', '1', '2', '3', '10', '-1']
const FLOATS = ['0', '1.5', '-2', '10']

/** Few values, so that rows collide and filters meet the bounds of file statistics. Their text order differs from their own. */
const SMALL_VALUES: Readonly<Record<string, readonly string[]>> = {
  TINYINT: INTEGERS,
  SMALLINT: INTEGERS,
  INTEGER: INTEGERS,
  BIGINT: INTEGERS,
  FLOAT: FLOATS,
  DOUBLE: FLOATS,
  'DECIMAL(9,2)': FLOATS,
  BOOLEAN: ["'true'", "'false'"],
  VARCHAR: ["''", "'a'", "'B'", "'10'", "'9'", "'a/b=c'", "'it''s'", "'NULL'"],
  DATE: ["'1969-12-31'", "'2024-01-31'", "'2024-10-01'", "'2025-01-01'"],
  TIMESTAMP: ["'1969-12-31 23:59:59.5'", "'2024-01-31 00:00:00'", "'2024-10-01 10:00:00'"],
}

/**
 * Types that DuckLake lacks, or that Parquet stores with less precision. With a PostgreSQL catalog, VARIANT is never inlined and
 * TIME_NS fails (corpus/known).
 */
const EXCLUDED =
  /BIGNUM|\bBIT\b|ENUM|UNION|VARIANT|TIME_NS|\[\d+\]|HUGEINT|INTERVAL|TIME WITH|TIMETZ/
const BOUNDARY_TYPES = COLUMN_TYPES.filter(({ name }) => !EXCLUDED.test(name))

export function drawSmallType(dice: Dice): LakeType {
  const common = ['SMALLINT', 'INTEGER', 'VARCHAR']
  return { kind: 'small', name: dice.pick(dice.chance(1, 2) ? common : Object.keys(SMALL_VALUES)) }
}

export function drawBoundaryType(dice: Dice): LakeType {
  return { kind: 'boundary', name: dice.pick(BOUNDARY_TYPES).name }
}

export function drawNestedType(dice: Dice, depth = 1): LakeType {
  const inner = (): LakeType =>
    depth > 0 && dice.chance(1, 4) ? drawNestedType(dice, depth - 1) : drawSmallType(dice)
  const kind = dice.pick(['struct', 'struct', 'list', 'map'] as const)
  if (kind !== 'struct') return { kind, element: inner() }
  return { kind, fields: ['x', 'y'].slice(dice.below(2)).map((name) => ({ name, type: inner() })) }
}

export function printType(type: LakeType): string {
  if ('name' in type) return type.name
  if (type.kind === 'struct')
    return `STRUCT(${type.fields.map((field) => `${field.name} ${printType(field.type)}`).join(', ')})`
  const element = printType(type.element)
  return type.kind === 'list' ? `${element}[]` : `MAP(INTEGER, ${element})`
}

/** A literal without a cast, as DuckLake requires for the default of a new column. */
export function drawDefault(type: LakeType, dice: Dice): string | undefined {
  return type.kind === 'small' ? dice.pick(SMALL_VALUES[type.name] ?? INTEGERS) : undefined
}

export function drawLiteral({ type, isRequired }: Omit<LakeColumn, 'name'>, dice: Dice): string {
  return dice.chance(1, isRequired ? 12 : 5) ? 'NULL' : drawPresentLiteral(type, dice)
}

export function drawPresentLiteral(type: LakeType, dice: Dice): string {
  if (type.kind === 'boundary') return literal(drawPresent(columnType(type.name), dice), true)
  if ('name' in type) {
    const cast = /^(?:BOOLEAN|DATE|TIMESTAMP)$/.test(type.name) ? `::${type.name}` : ''
    return `${drawDefault(type, dice)}${cast}`
  }
  if (type.kind === 'struct')
    return `{${type.fields.map((field) => `'${field.name}': ${drawLiteral(field, dice)}`).join(', ')}}`
  const items = Array.from({ length: dice.below(3) }, () =>
    drawLiteral({ type: type.element }, dice),
  )
  if (type.kind === 'list') return `[${items.join(', ')}]`
  return `MAP {${items.map((item, key) => `${key}: ${item}`).join(', ')}}`
}

const WIDER: Readonly<Record<string, string>> = {
  TINYINT: 'SMALLINT',
  SMALLINT: 'INTEGER',
  INTEGER: 'BIGINT',
  UTINYINT: 'USMALLINT',
  USMALLINT: 'UINTEGER',
  UINTEGER: 'UBIGINT',
  FLOAT: 'DOUBLE',
}

/** Applies every type promotion that DuckLake allows. */
export function widenLakeType(type: LakeType): LakeType {
  if ('name' in type) return { ...type, name: WIDER[type.name] ?? type.name }
  if (type.kind !== 'struct') return { ...type, element: widenLakeType(type.element) }
  return {
    ...type,
    fields: type.fields.map((field) => ({ ...field, type: widenLakeType(field.type) })),
  }
}

/** The columns, with each struct followed by its fields under their dotted names. */
export function listPaths(columns: readonly LakeColumn[]): readonly LakeColumn[] {
  return columns.flatMap((column) => {
    const fields = column.type.kind === 'struct' ? listPaths(column.type.fields) : []
    return [column, ...fields.map((field) => ({ ...field, name: `${column.name}.${field.name}` }))]
  })
}
