import type { Dice } from '../dice.js'
import type { Language } from './language.js'
/** A type whose values can be enumerated. `parts` are the fields of a struct, or the element of a list or map. */
export interface SmallType {
  readonly type: string
  readonly parts?: readonly Field[]
}

export interface Field extends SmallType {
  readonly name: string
}

/** The nth value of each scalar type. Different positions give different values, as far as the type allows. */
const DOMAINS: Readonly<Record<string, (n: number) => string>> = {
  TINYINT: (n) => String(n % 2 ** 7),
  SMALLINT: (n) => String(n % 2 ** 15),
  INTEGER: String,
  BIGINT: String,
  // Prefixes of each other, and strings too long for DuckDB to inline.
  VARCHAR: (n) => ['a', 'ab', ''][n] ?? `a long shared prefix ${n}`,
  'DECIMAL(18,2)': (n) => `${n}.25`,
  FLOAT: (n) => `${n}.5`,
  DOUBLE: (n) => `${n}.5`,
  DATE: (n) => new Date(Date.UTC(2000, 0, 1 + n)).toISOString().slice(0, 10),
  TIMESTAMP: (n) =>
    new Date(Date.UTC(1999, 11, 31, 11 * n)).toISOString().slice(0, 19).replace('T', ' '),
  UUID: (n) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`,
}

const INTEGERS = ['0', '1', '2', '99', '-1']
const FLOATS = ['0', '-2', '10', 'nan', '9', '-inf']

/** Values that sort differently as text, or need escaping in statistics and partition paths. None is a later value of its domain. */
const AWKWARD: Readonly<Record<string, readonly string[]>> = {
  TINYINT: INTEGERS,
  SMALLINT: INTEGERS,
  INTEGER: ['0', '1', '2', '10000', '-1'],
  BIGINT: ['0', '1', '2', '10000', '-1'],
  VARCHAR: ['', 'B', '10', '9', 'a/b=c', "it's", 'NULL', 'é %'],
  'DECIMAL(18,2)': ['0.00', '-2.00', '10.00', '9.00'],
  FLOAT: FLOATS,
  DOUBLE: FLOATS,
  DATE: ['1969-12-31', '2024-01-31', '2024-10-01', '2025-01-01'],
  TIMESTAMP: ['1969-12-31 23:59:59.5', '2024-01-31 00:00:00', '2024-10-01 10:00:00'],
}

export function listSmallTypes({ types }: Language): readonly string[] {
  return Object.keys(DOMAINS).filter((type) => types.some(({ name }) => name === type))
}

/** The nth value as text. With `awkwardFrom`, a scalar's domain starts with its awkward values, rotated by that much. */
export function printSmallValue(small: SmallType, n: number, awkwardFrom?: number): string {
  const { type, parts } = small
  if (!parts) {
    const awkward = AWKWARD[type] ?? []
    const isAwkward = awkwardFrom !== undefined && n < awkward.length
    return (isAwkward ? awkward[(n + awkwardFrom) % awkward.length] : DOMAINS[type]?.(n)) ?? ''
  }
  const printPart = (part: Field, at: number) => {
    if ((n + at) % 3 === 1) return 'NULL'
    const text = printSmallValue(part, n + at)
    return part.parts ? text : `"${text}"`
  }
  if (isStruct(small))
    return `{${parts.map((part, at) => `${part.name}: ${printPart(part, at)}`).join(', ')}}`
  const items = parts.flatMap((part) =>
    Array.from({ length: n % 4 }, (_, at) => printPart(part, at)),
  )
  return type.endsWith('[]')
    ? `[${items.join(', ')}]`
    : `{${items.map((item, key) => `${key}=${item}`).join(', ')}}`
}

export function isStruct({ type, parts }: SmallType): boolean {
  return parts !== undefined && /^STRUCT.*\)$/.test(type)
}

/** Builds a nested type of the same kind from other parts. */
export function replaceParts({ type }: SmallType, parts: readonly Field[]): SmallType {
  if (type.endsWith('[]')) return { type: `${parts[0]?.type}[]`, parts }
  if (type.startsWith('MAP')) return { type: `MAP(INTEGER, ${parts[0]?.type})`, parts }
  return { type: `STRUCT(${parts.map((part) => `${part.name} ${part.type}`).join(', ')})`, parts }
}

export function drawNestedType(dice: Dice, depth = 1): SmallType {
  const type = dice.pick(['STRUCT', 'STRUCT', '[]', 'MAP'])
  const names =
    type === 'STRUCT' ? ['f', 'g'].slice(dice.below(2)) : [type === 'MAP' ? 'value' : 'element']
  return replaceParts(
    { type },
    names.map((name) => drawField(name, dice, depth)),
  )
}

export function drawField(name: string, dice: Dice, depth: number): Field {
  if (depth > 0 && dice.chance(1, 3)) return { name, ...drawNestedType(dice, depth - 1) }
  return {
    name,
    type: dice.pick(dice.chance(2, 3) ? ['INTEGER', 'VARCHAR'] : Object.keys(DOMAINS)),
  }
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

/** Applies a lossless promotion to every scalar that has one. */
export function widenType(small: SmallType): SmallType {
  const { type, parts } = small
  if (!parts) return { type: WIDER[type] ?? type }
  return replaceParts(
    small,
    parts.map((part) => ({ ...part, ...widenType(part) })),
  )
}
