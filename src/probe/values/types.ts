import { decimal } from '../../generate/columns/numbers.js'
import type { ScalarType } from '../../generate/columns/scalar.js'
import { columnType } from '../../generate/columns/types.js'
import type { Dice } from '../../generate/dice.js'
import { type DuckType, parseDuckType, typeKey } from '../../types/duck-type.js'
import type { ProbeValue } from './literal.js'
import { wholeRange } from './whole-range.js'

export interface ProbedType {
  readonly type: DuckType
  /** Without NULL. The first must be an ordinary value, because it decides which dialect is used for the type. */
  readonly edges: readonly ProbeValue[]
  readonly random: (dice: Dice) => ProbeValue
}

/** Builds a probed type from the given values, followed by those that workloads use. */
function scalar(column: ScalarType | string, ...first: readonly string[]): ProbedType {
  const { name, edges, ordinary } = typeof column === 'string' ? columnType(column) : column
  const type = parseDuckType(name)
  return { type, edges: [...new Set([...first, ...edges])], random: wholeRange(type) ?? ordinary }
}

function only(name: string, edges: readonly ProbeValue[]): ProbedType {
  return { type: parseDuckType(name), edges, random: (dice) => dice.pick(edges) }
}

const INTEGERS = ['TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT', 'HUGEINT']

const SCALARS: readonly ProbedType[] = [
  scalar('BOOLEAN'),
  ...[...INTEGERS, ...INTEGERS.map((name) => `U${name}`)].map((name) => scalar(name, '42')),
  scalar('BIGNUM', '42', '340282366920938463463374607431768211456'),
  ...[decimal(4, 1), decimal(9, 4), decimal(18, 2), decimal(18, 18)].map((one) => scalar(one, '0')),
  ...[decimal(38, 0), decimal(38, 10), decimal(38, 38)].map((one) => scalar(one, '0')),
  scalar('FLOAT', '1.5'),
  scalar('DOUBLE', '1.5'),
  scalar('VARCHAR', 'duck', '', 'a\0b', '\u{feff}', '[1, 2]'),
  scalar('BLOB', '\\x00\\xFFab'),
  scalar('BIT', '10101'),
  scalar('UUID', '01234567-89ab-cdef-0123-456789abcdef'),
  only("ENUM('sad', 'ok', 'NULL', 'it''s', '', 'é𝄞')", ['sad', 'NULL', "it's", '', 'é𝄞']),
  scalar('JSON', '{"a": 1}'),
  scalar('DATE', '0044-03-15 (BC)', '5877642-06-25 (BC)'),
  scalar('TIME', '12:34:56.789'),
  scalar('TIME_NS', '12:34:56.123456789'),
  scalar('TIME WITH TIME ZONE', '12:34:56+02'),
  scalar('TIMESTAMP', '0044-03-15 (BC) 01:02:03'),
  scalar('TIMESTAMP_S'),
  scalar('TIMESTAMP_MS'),
  scalar('TIMESTAMP_NS'),
  scalar('TIMESTAMP WITH TIME ZONE', '0044-03-15 (BC) 01:02:03+00'),
  scalar('INTERVAL', '1 month 2 days 03:04:05.000006'),
]

const GEOMETRY = only('GEOMETRY', [
  'POINT (1 2)',
  'POINT EMPTY',
  'POINT Z (1 2 3)',
  'POINT ZM (1 2 3 4)',
  'LINESTRING (0 0, 1.5 -2e-7)',
  'POLYGON ((0 0, 4 0, 4 4, 0 0), (1 1, 2 1, 2 2, 1 1))',
  'MULTIPOLYGON (((0 0, 1 0, 1 1, 0 0)))',
  'GEOMETRYCOLLECTION (POINT (1 2), LINESTRING (0 0, 1 1))',
])

const MIXED = 'STRUCT(n INTEGER, "Text of it" VARCHAR, moment TIMESTAMP)'
const MIXED_VALUES = [
  "{'n': 42, 'Text of it': 'duck', 'moment': '0044-03-15 (BC) 01:02:03'}",
  "{'n': NULL, 'Text of it': NULL, 'moment': NULL}",
  `{'n': -2147483648, 'Text of it': 'NULL, "a": {b}', 'moment': 'infinity'}`,
]

const NESTED: Readonly<Record<string, readonly string[]>> = {
  [MIXED]: MIXED_VALUES,
  'STRUCT(INTEGER, VARCHAR, BLOB)': [
    "row(42, 'duck', '\\x00\\xFFab'::BLOB)",
    'row(NULL::INTEGER, NULL::VARCHAR, NULL::BLOB)',
    "row(-1, 'a,b', ''::BLOB)",
  ],
  [`STRUCT(s ${MIXED}, l DATE[])`]: [
    `{'s': ${MIXED_VALUES[0]}, 'l': ['2024-02-29', NULL]}`,
    "{'s': NULL, 'l': NULL}",
    `{'s': ${MIXED_VALUES[2]}, 'l': []}`,
  ],
  'MAP(VARCHAR, INTEGER)': ["MAP {'a': 1}", 'MAP {}', "MAP {'NULL': NULL, '': 2, 'x=y': 3}"],
  'MAP(INTEGER, VARCHAR[])': ["MAP {1: ['a', NULL]}", 'MAP {}', 'MAP {-1: NULL, 2: []}'],
  [`MAP(DATE, ${MIXED})`]: [`MAP {DATE '2024-02-29': ${MIXED_VALUES[0]}}`, 'MAP {}'],
  'UNION(num INTEGER, str VARCHAR, d DATE)': [
    'union_value(num := 42)',
    "union_value(str := '42')",
    "union_value(d := DATE '2024-02-29')",
    'union_value(num := NULL::INTEGER)',
    "union_value(str := '')",
  ],
  VARIANT: [
    ...['42', "'duck'", '1.5::DOUBLE', "DATE '2024-02-29'", '1.50::DECIMAL(18,2)'],
    ...['[1, NULL]', `${MIXED_VALUES[0]}::${MIXED}`],
  ],
}

function nested(name: string): ProbedType {
  return only(
    name,
    (NESTED[name] ?? []).map((sql) => ({ sql })),
  )
}

const ITEMS_MAX = 4

/**
 * Builds a list type with four shapes: one ordinary element, empty, one NULL, and all boundary
 * values. With `size`, a fixed-size array.
 */
function list(child: ProbedType, size?: number): ProbedType {
  const { type, edges, random } = child
  const first = edges.slice(0, 1)
  const shapes = [first, [], [null], [...edges, null]]
  const cycle = (values: readonly ProbeValue[]) =>
    Array.from({ length: size ?? 0 }, (_, at) => values[at % values.length] ?? null)
  return {
    type: parseDuckType(`${type.name}[${size ?? ''}]`),
    edges: size === undefined ? shapes : [first, edges, [null]].map(cycle),
    random: (dice) =>
      Array.from({ length: size ?? dice.below(ITEMS_MAX) }, () =>
        dice.chance(1, 8) ? null : random(dice),
      ),
  }
}

function named(name: string): ProbedType {
  return SCALARS.find(({ type }) => type.name === name) ?? scalar(name)
}

export const PROBED_TYPES: readonly ProbedType[] = [
  { type: parseDuckType('"NULL"'), edges: [], random: () => null },
  ...SCALARS,
  ...SCALARS.filter(({ type }) => type.id !== 'DECIMAL').map((one) => list(one)),
  list(named('DECIMAL(18,2)')),
  list(named('INTEGER'), 3),
  list(named('VARCHAR'), 2),
  list(named('DOUBLE'), 2),
  list(list(named('INTEGER'))),
  list(list(named('VARCHAR'), 2)),
  ...Object.keys(NESTED).map(nested),
  list(nested(MIXED)),
  GEOMETRY,
  list(GEOMETRY),
]

/** NULL and the boundary values, then the requested number of random values, of which one in sixteen is NULL. */
export function* valuesOf(probed: ProbedType, count: number, dice: Dice): Generator<ProbeValue> {
  yield* [null, ...probed.edges]
  for (let drawn = 0; drawn < count; drawn += 1)
    yield dice.chance(1, 16) ? null : probed.random(dice)
}

/** Finds the types that match a name, ignoring case: one type, or a whole kind such as `LIST`. */
export function probedTypesNamed(name: string): readonly ProbedType[] {
  const wanted = name.toUpperCase()
  return PROBED_TYPES.filter(
    ({ type }) => type.name.toUpperCase() === wanted || typeKey(type) === wanted,
  )
}

export function unprobed(logicalTypes: readonly string[]): readonly string[] {
  const probed = new Set(PROBED_TYPES.map(({ type }) => typeKey(type)))
  return logicalTypes.filter((name) => !probed.has(name) && !probed.has(`"${name}"`))
}
