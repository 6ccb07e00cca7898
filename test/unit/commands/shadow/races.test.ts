import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Footprints } from '../../../../src/commands/shadow/comparison/footprints.js'
import { Overlaps } from '../../../../src/commands/shadow/comparison/overlaps.js'
import { Races } from '../../../../src/commands/shadow/comparison/races.js'
import { listWrittenTables } from '../../../../src/commands/shadow/comparison/written-tables.js'

/** `sql` runs with $1 = 1, and another session commits `committed` with $1 = 2. */
function race(sql: string, committed: string, timing = 'concurrent'): Races {
  const overlaps = new Overlaps()
  const other = overlaps.send(1, 1)
  other.activity.executions = [{ sql: 'COMMIT', values: [] }]
  other.activity.commits = [{ sql: committed, values: ['2'] }]
  if (timing !== 'concurrent') overlaps.answer(other, 2)
  if (timing === 'serial') overlaps.finish(other)
  const own = overlaps.send(2, 3)
  own.activity.executions = [{ sql, values: ['1'] }]
  overlaps.answer(own, 4)
  overlaps.startReplay(own)
  return new Races(new Footprints(), own)
}

const UPDATE = 'UPDATE a SET n = n + 1 WHERE id = $1'

test.each([
  ['SELECT n FROM a WHERE id = $1', UPDATE, false],
  ['SELECT "a"."n" FROM public."a" WHERE ("a"."id" = 1 AND n > 0)', UPDATE, false],
  ['SELECT sum(n) FROM b', UPDATE, false],
  ['SELECT 1', UPDATE, false],
  ["SELECT n FROM a WHERE id = '02'", UPDATE, true],
  ['SELECT sum(n) FROM a', UPDATE, true],
  ['SELECT n FROM a WHERE id = 1 + 1', UPDATE, true],
  ['SELECT n FROM a WHERE id = 1 AND n > 0 OR true', UPDATE, true],
  ['SELECT y.n FROM a x, a y WHERE x.id = 1', UPDATE, true],
  ['SELECT (SELECT max(n) FROM a) FROM a WHERE id = 1', UPDATE, true],
  ['SELECT n FROM a WHERE id = 1', 'UPDATE a SET id = 1 WHERE id = 2', true],
  ['SELECT n FROM b', 'CALL refresh()', true],
  ['SELECT n FROM b FOR UPDATE SKIP LOCKED', 'SELECT n FROM b FOR UPDATE', true],
])('a different result of %s is explained by %s: %s', (sql, committed, expected) => {
  expect(race(sql, committed).explainsResult()).toBe(expected)
  expect(race(sql, committed, 'reordered').explainsResult()).toBe(expected)
  expect(race(sql, committed, 'serial').explainsResult()).toBe(false)
})

test.each([
  ['UPDATE a SET n = n + -5 WHERE id = 2', []],
  ['UPDATE a SET n = 5 WHERE id = 1', []],
  ['INSERT INTO a VALUES (3, 0)', []],
  ['UPDATE a SET n = 5 WHERE id = 2', ['a']],
  ['UPDATE a SET n = n * 2 WHERE id = 2', ['a']],
  ['INSERT INTO b SELECT sum(n) FROM a', ['b']],
])('%s, concurrent with an increment, makes %j depend on the order', (sql, tables) => {
  expect(race(sql, UPDATE).findOrderDependentTables()).toEqual(tables)
})

test.each([
  ['SELECT id FROM job FOR UPDATE SKIP LOCKED', []],
  ['SELECT id FROM job FOR NO KEY UPDATE NOWAIT', []],
  ["/* update x */ SELECT 'delete from y', copy FROM job", []],
  ['INSERT INTO job VALUES (1) ON CONFLICT (id) DO UPDATE SET n = 1', ['job']],
  ['WITH gone AS (DELETE FROM job RETURNING id) SELECT * FROM gone', ['job']],
  ['TRUNCATE a, s."B"', ['a', 'b']],
  ['TRUNCATE a CASCADE', ['a']],
  ['SELECT nextval($1)', []],
])('%s writes %j', (sql, tables) => {
  expect(listWrittenTables(sql)).toEqual(tables)
})

test('malformed statements never race without an overlap', async () => {
  const word = fc.constantFrom(
    ...`SELECT UPDATE DELETE FROM SET WHERE a . = 1 $1 ( ) , ; ' "`.split(' '),
  )
  await fc.assert(
    fc.property(
      fc.array(word),
      (words) => !race(words.join(' '), UPDATE, 'serial').explainsResult(),
    ),
  )
})
