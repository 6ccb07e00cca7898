import { expect, test } from 'vitest'
import { parseDuckType } from '../../../../src/values/types/duck-type.js'
import { isFittingOid, isTooNarrow } from '../../../../src/values/types/fitting-oid.js'

/** An OID that a server might assign to a custom type. */
const OWN = 90_001

test.each([
  // Types that PostgreSQL has: a client expects that type, in any width.
  ['INTEGER', [23, 20, 21], [0, 25, 700, 1700, 1082, 1007, OWN]],
  ['BIGINT', [20], [0, 25, 701, 1700]],
  ['DOUBLE', [701, 700], [0, 20, 25, 1700]],
  ['DECIMAL(8,2)', [1700], [0, 20, 25, 701]],
  ['BOOLEAN', [16], [0, 20, 25]],
  ['DATE', [1082], [0, 20, 25, 1114]],
  ['TIMESTAMP', [1114], [0, 25, 1184, 1082]],
  ['TIMESTAMP WITH TIME ZONE', [1184], [25, 1114]],
  ['UUID', [2950], [0, 25]],
  ['BLOB', [17], [0, 25]],
  ['VARCHAR', [25, 1043, 1042, 705, 19, OWN], [20, 17, 114]],
  ['JSON', [114, 3802, 25, 1043], [20, 17]],
  ['BIT', [1560, 1562, 25], [20]],
  ['INTEGER[]', [1007, 1016, 25, 1043, OWN], [0 + 23, 1015, 1182]],
  ['INTEGER[][]', [1007, 25], [23]],
  // DuckDB-only types: text, a custom type, or a type that can hold the values.
  ['HUGEINT', [1700, 20, 701, 25, OWN], [16, 1082]],
  ['UTINYINT', [21, 23, 18], [1114]],
  ['UINTEGER', [20, 26, 25], [17]],
  ['TIMESTAMP_NS', [1114, 25, 1043], [20, 1082]],
  ["ENUM('a', 'b')", [25, 1043, OWN], [23]],
  ['STRUCT(a INTEGER)', [25, 114, 2249, OWN], [20]],
  ['MAP(INTEGER, VARCHAR)', [25, 1043, OWN], [23]],
  ['HUGEINT[]', [1231, 1016, 1009, 25], [1182]],
  ['"NULL"', [0, 23, 25, 705], []],
] as const)('%s may be sent as %j, but not as %j', (name, right, wrong) => {
  const type = parseDuckType(name)
  expect(right.filter((oid) => !isFittingOid(type, oid))).toEqual([])
  expect(wrong.filter((oid) => isFittingOid(type, oid))).toEqual([])
})

test.each([
  ['INTEGER', [21], [23, 20, 25]],
  ['BIGINT', [21, 23], [20, 1700]],
  ['UINTEGER', [23], [20, 26]],
  ['DOUBLE', [700], [701]],
  ['INTEGER[]', [1005], [1007, 25]],
  ['SMALLINT', [], [21]],
] as const)('%s does not fit into %j, but into %j', (name, narrow, wide) => {
  const oids: readonly number[] = [...narrow, ...wide]
  expect(oids.filter((oid) => isTooNarrow(parseDuckType(name), oid))).toEqual(narrow)
})
