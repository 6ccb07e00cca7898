import { expect, test } from 'vitest'
import {
  findGeneratedColumns,
  type TableColumn,
} from '../../../../src/commands/shadow/comparison/generated-columns.js'

const columns: readonly TableColumn[] = [
  { name: 'id', made: 'number' },
  { name: 'n', made: undefined },
  { name: 'Born', made: 'default' },
]

test.each([
  ['INSERT INTO t (n) VALUES (1)', ['id', 'Born'], false],
  ['INSERT INTO t VALUES (1, 2, $1)', [], false],
  ['INSERT INTO t VALUES (1, 2, $1), (2, random(), DEFAULT)', ['n', 'Born'], false],
  ['INSERT INTO t (id, "Born") VALUES (1, $1) RETURNING now()', [], false],
  ['UPDATE t SET n = f(1, 2), "Born" = STATEMENT_TIMESTAMP() WHERE id = 1', ['Born'], false],
  ['DELETE FROM t WHERE "Born" < now()', [], true],
])('%s', (sql, names, isElsewhere) => {
  const found = findGeneratedColumns(sql, columns)
  expect([found.made.map(({ name }) => name), found.isElsewhere]).toEqual([names, isElsewhere])
})
