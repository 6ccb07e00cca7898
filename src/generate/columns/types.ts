import { assert } from '../../core/errors.js'
import { defineDecimalType, NUMBERS } from './numbers.js'
import { type ScalarType, scalar } from './scalar.js'
import { TEXTS } from './texts.js'
import { TIMES } from './times.js'

function defineNestedType(name: string, feature: string, edges: readonly string[]): ScalarType {
  const ordinary: ScalarType['ordinary'] = (dice) => dice.pick(edges)
  return scalar(name, edges, ordinary, { feature, parameter: 'text', exact: false, nested: true })
}

function defineListType(name: string, edges: readonly string[]): ScalarType {
  return defineNestedType(name, 'type-list', ['[]', '[NULL]', ...edges])
}

/** Lists of scalars. They contain NULL next to the string 'NULL', and text that needs quotes in every notation. */
const LISTS: readonly ScalarType[] = [
  defineListType('INTEGER[]', ['[1, NULL, -2147483648]', '[3, 2, 1]']),
  defineListType('VARCHAR[]', [
    "['NULL', NULL]",
    "['a,b', '{}', '']",
    `['"', 'back\\\\slash', ' x ']`,
    "['null', 'NULL', NULL, 'é𝄞']",
  ]),
  defineListType('DECIMAL(18,2)[]', ['[1.50, NULL, -9999999999999999.99]']),
  defineListType('BOOLEAN[]', ['[true, NULL, false]', '[true]', '[false, true, true]']),
  defineListType('DOUBLE[]', ['[nan, -0.0, inf, NULL, 0.1]']),
  defineListType('DATE[]', ["['2024-02-29', NULL, 'infinity']"]),
  defineListType('TIMESTAMP[]', ["['2024-02-29 12:34:56.000001', NULL]"]),
  defineListType('BLOB[]', ["['\\xFF\\x00', NULL]"]),
  defineListType('UUID[]', ["['7fffffff-ffff-ffff-ffff-ffffffffffff', NULL]"]),
]

/** A struct with a field name that needs quotes. */
const STRUCT = 'STRUCT(a INTEGER, "b c" VARCHAR)'
const DEEP = 'STRUCT(i BIGINT, s STRUCT(d DATE[], m MAP(VARCHAR, DECIMAL(9,4))))'

/** Nested types, plus VARIANT and GEOMETRY. The sample values include NULLs at each nesting level. */
const NESTED: readonly ScalarType[] = [
  defineNestedType('INTEGER[3]', 'type-array', [
    '[1, NULL, -2147483648]',
    '[0, 0, 0]',
    '[NULL, NULL, NULL]',
  ]),
  defineNestedType('VARCHAR[2]', 'type-array', ["['a,b', NULL]", "['NULL', '']", `['"', 'é𝄞']`]),
  defineNestedType('DOUBLE[2]', 'type-array', ['[nan, -0.0]', '[inf, 0.1]']),
  defineNestedType('INTEGER[][]', 'type-nested-list', [
    '[]',
    '[[]]',
    '[[1, 2], NULL, [], [NULL]]',
    '[[1], [2, 3]]',
  ]),
  defineNestedType('VARCHAR[2][]', 'type-nested-list', ["[['a', NULL], NULL]", "[['{}', '[]']]"]),
  defineNestedType(STRUCT, 'type-struct', [
    "{'a': 1, 'b c': 'x, y'}",
    "{'a': NULL, 'b c': 'NULL'}",
    "{'a': -1, 'b c': NULL}",
    `{'a': 0, 'b c': '{"}'}`,
  ]),
  defineNestedType(DEEP, 'type-struct', [
    "{'i': 9007199254740993, 's': {'d': [2024-02-29, NULL], 'm': {a=1.5}}}",
    "{'i': NULL, 's': NULL}",
    "{'i': 0, 's': {'d': NULL, 'm': {}}}",
  ]),
  defineNestedType(`${STRUCT}[]`, 'type-struct', ["[{'a': 1, 'b c': 'x'}, NULL]", '[]']),
  defineNestedType('MAP(VARCHAR, INTEGER)', 'type-map', [
    '{}',
    '{b=1, a=NULL}',
    "{'NULL'=1, ''=2, 'x=y'=3}",
  ]),
  defineNestedType('MAP(INTEGER, VARCHAR[])', 'type-map', ['{1=[a, NULL], 2=NULL}', '{-1=[]}']),
  defineNestedType('UNION(num INTEGER, str VARCHAR)', 'type-union', [
    '5',
    'abc',
    'NULL or not',
    '',
  ]),
  defineNestedType("ENUM('sad','ok')[]", 'type-enum', ['[sad, NULL, ok]', '[]']),
  defineNestedType('VARIANT', 'type-variant', ['', '42', '[1, 2]', 'null']),
  defineNestedType('GEOMETRY', 'type-geometry', [
    'POINT (1 2)',
    'POINT EMPTY',
    'LINESTRING (0 0, 1.5 -1)',
    'POLYGON ((0 0, 0 1, 1 1, 0 0))',
    'MULTIPOINT (1 2, 3 4)',
  ]),
]

export const COLUMN_TYPES: readonly ScalarType[] = [
  ...NUMBERS,
  ...TEXTS,
  ...TIMES,
  ...LISTS,
  ...NESTED,
]

const byName = new Map(COLUMN_TYPES.map((type) => [type.name, type]))

export function columnType(name: string): ScalarType {
  const type = byName.get(name)
  assert(type, `no values are known for type ${name}`)
  return type
}

/** Like `columnType` without the values, for any type. */
export function describeType(name: string): Omit<ScalarType, 'edges' | 'ordinary'> {
  const [, width, scale] = /^DECIMAL\((\d+),(\d+)\)$/.exec(name) ?? []
  if (width) return defineDecimalType(Number(width), Number(scale))
  const kind = name.endsWith(']') ? 'list' : /^\w*/.exec(name)?.[0].toLowerCase()
  return byName.get(name) ?? defineNestedType(name, `type-${kind}`, [])
}

export const isInteger = (type: string): boolean => /^(?:\w*INT|U?INTEGER)$/.test(type)
