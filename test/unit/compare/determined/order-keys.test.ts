import { expect, test } from 'vitest'
import { orderKeys } from '../../../../src/compare/determined/order-keys.js'
import type { Rows } from '../../../../src/core/outcome.js'
import { queryShape } from '../../../../src/sql/query-shape.js'

const column = (name: string) => ({ name, type: { kind: 'duckdb', name: 'INTEGER' } }) as const
const rows: Rows = {
  kind: 'rows',
  columns: [column('id'), column('age')],
  rows: [
    ['1', '5'],
    ['2', '5'],
    ['3', null],
  ],
}

test.each([
  ['SELECT id, age FROM t ORDER BY id', [0]],
  ['SELECT id, age FROM t ORDER BY age DESC NULLS LAST, id ASC', [1, 0]],
  ['SELECT id, age FROM t ORDER BY "id" LIMIT 3', [0]],
  ['SELECT id, age FROM t ORDER BY 1;', [0]],
  ['SELECT id, age FROM t ORDER BY ALL', [0, 1]],
  ['SELECT id, age FROM t ORDER BY age', [1]],
  ['SELECT id, age FROM t', undefined],
  ['SELECT id, age FROM (SELECT id, age FROM t ORDER BY id)', undefined],
  ['SELECT id, age FROM t ORDER BY id + 1', []],
  ['SELECT id, age FROM t ORDER BY abs(id)', []],
  ['SELECT id, age FROM t ORDER BY hidden', []],
  ['SELECT id, age, row_number() OVER (ORDER BY id) FROM t', undefined],
])('%s is sorted by the result columns %j', (sql, keys) => {
  expect(orderKeys(queryShape(sql), rows)).toEqual(keys && { keys, isComplete: keys.length > 0 })
})
