import {
  columnType,
  type Dice,
  type DuckType,
  defineDecimalType,
  getBaseTypeName,
  parseDuckType,
  type ScalarType,
} from '../../../src/building-blocks.js'
import type { ProbeValue } from './literal.js'
import { createFullRangeGenerator } from './whole-range.js'

export interface ProbedType {
  readonly type: DuckType
  /** Without NULL. The first must be an ordinary value, because it decides which dialect is used for the type. */
  readonly edges: readonly ProbeValue[]
  readonly random: (dice: Dice) => ProbeValue
}

/** Builds a probed type from the given values, followed by those that workloads use. */
function buildScalarType(column: ScalarType | string, ...first: readonly string[]): ProbedType {
  const { name, edges, ordinary } = typeof column === 'string' ? columnType(column) : column
  const type = parseDuckType(name)
  return {
    type,
    edges: [...new Set([...first, ...edges])],
    random: createFullRangeGenerator(type) ?? ordinary,
  }
}

function buildFixedValuesType(name: string, edges: readonly ProbeValue[]): ProbedType {
  return { type: parseDuckType(name), edges, random: (dice) => dice.pick(edges) }
}

const INTEGERS = ['TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT', 'HUGEINT']

const SCALARS: readonly ProbedType[] = [
  buildScalarType('BOOLEAN'),
  ...[...INTEGERS, ...INTEGERS.map((name) => `U${name}`)].map((name) =>
    buildScalarType(name, '42'),
  ),
  buildScalarType('BIGNUM', '42', '340282366920938463463374607431768211456'),
  ...[
    defineDecimalType(4, 1),
    defineDecimalType(9, 4),
    defineDecimalType(18, 2),
    defineDecimalType(18, 18),
  ].map((one) => buildScalarType(one, '0')),
  ...[defineDecimalType(38, 0), defineDecimalType(38, 10), defineDecimalType(38, 38)].map((one) =>
    buildScalarType(one, '0'),
  ),
  buildScalarType('FLOAT', '1.5'),
  buildScalarType('DOUBLE', '1.5'),
  buildScalarType('VARCHAR', 'duck', '', 'a\0b', '\u{feff}', '[1, 2]'),
  buildScalarType('BLOB', '\\x00\\xFFab'),
  buildScalarType('BIT', '10101'),
  buildScalarType('UUID', '01234567-89ab-cdef-0123-456789abcdef'),
  buildFixedValuesType("ENUM('sad', 'ok', 'NULL', 'it''s', '', 'é𝄞')", [
    'sad',
    'NULL',
    "it's",
    '',
    'é𝄞',
  ]),
  buildScalarType('JSON', '{"a": 1}'),
  buildScalarType('DATE', '0044-03-15 (BC)', '5877642-06-25 (BC)'),
  buildScalarType('TIME', '12:34:56.789'),
  buildScalarType('TIME_NS', '12:34:56.123456789'),
  buildScalarType('TIME WITH TIME ZONE', '12:34:56+02'),
  buildScalarType('TIMESTAMP', '0044-03-15 (BC) 01:02:03'),
  buildScalarType('TIMESTAMP_S'),
  buildScalarType('TIMESTAMP_MS'),
  buildScalarType('TIMESTAMP_NS'),
  buildScalarType('TIMESTAMP WITH TIME ZONE', '0044-03-15 (BC) 01:02:03+00'),
  buildScalarType('INTERVAL', '1 month 2 days 03:04:05.000006'),
]

const GEOMETRY = buildFixedValuesType('GEOMETRY', [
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

function buildNestedType(name: string): ProbedType {
  return buildFixedValuesType(
    name,
    (NESTED[name] ?? []).map((sql) => ({ sql })),
  )
}

const ITEMS_MAX = 4

/**
 * Builds a list type with four shapes: one ordinary element, empty, one NULL, and all boundary
 * values. With `size`, a fixed-size array.
 */
function buildListType(child: ProbedType, size?: number): ProbedType {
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

function resolveScalarType(name: string): ProbedType {
  return SCALARS.find(({ type }) => type.name === name) ?? buildScalarType(name)
}

export const PROBED_TYPES: readonly ProbedType[] = [
  { type: parseDuckType('"NULL"'), edges: [], random: () => null },
  ...SCALARS,
  ...SCALARS.filter(({ type }) => type.id !== 'DECIMAL').map((one) => buildListType(one)),
  buildListType(resolveScalarType('DECIMAL(18,2)')),
  buildListType(resolveScalarType('INTEGER'), 3),
  buildListType(resolveScalarType('VARCHAR'), 2),
  buildListType(resolveScalarType('DOUBLE'), 2),
  buildListType(buildListType(resolveScalarType('INTEGER'))),
  buildListType(buildListType(resolveScalarType('VARCHAR'), 2)),
  ...Object.keys(NESTED).map(buildNestedType),
  buildListType(buildNestedType(MIXED)),
  GEOMETRY,
  buildListType(GEOMETRY),
]

/** NULL and the boundary values, then the requested number of random values, of which one in sixteen is NULL. */
export function* generateProbeValues(
  probed: ProbedType,
  count: number,
  dice: Dice,
): Generator<ProbeValue> {
  yield* [null, ...probed.edges]
  for (let drawn = 0; drawn < count; drawn += 1)
    yield dice.chance(1, 16) ? null : probed.random(dice)
}

/** Finds the types that match a name, ignoring case: one type, or a whole kind such as `LIST`. */
export function findProbedTypesByName(name: string): readonly ProbedType[] {
  const wanted = name.toUpperCase()
  return PROBED_TYPES.filter(
    ({ type }) => type.name.toUpperCase() === wanted || getBaseTypeName(type) === wanted,
  )
}

export function listUnprobedTypes(logicalTypes: readonly string[]): readonly string[] {
  const probed = new Set(PROBED_TYPES.map(({ type }) => getBaseTypeName(type)))
  return logicalTypes.filter((name) => !probed.has(name) && !probed.has(`"${name}"`))
}
