import { type Dice, type ErrorClass, reach, send, statement } from '../../../src/building-blocks.js'
import type { World } from '../world.js'

export function sendFailingQuery(world: World, dice: Dice): void {
  reach(world, 'failure')
  const { name } = dice.pick(world.tables)
  const [expect, sql] = dice.pick<readonly [ErrorClass, string]>([
    ['parser', `SELECT FROM WHERE ${name}`],
    ['catalog', 'SELECT * FROM no_such_table'],
    ['catalog', `SELECT no_such_function(i) FROM ${name}`],
    ['binder', `SELECT no_such_column FROM ${name}`],
    ['binder', `SELECT i, count(*) FROM ${name}`],
    ['binder', `SELECT i FROM ${name} WHERE sum(i) > 1`],
    ['binder', `SELECT i FROM ${name} UNION SELECT i, i FROM ${name}`],
    ['conversion', `SELECT 'duck'::INTEGER AS x FROM range(3)`],
    ['conversion', `SELECT (i || 'x')::DATE AS x FROM (VALUES (1), (2)) AS v(i)`],
    ['out-of-range', 'SELECT i + 9223372036854775807 AS x FROM range(3) AS r(i)'],
    ['invalid-input', 'SELECT (SELECT i FROM range(3) AS r(i)) AS x'],
  ])
  send(world.script, dice.pick(world.script.sessions).name, statement(sql, { expect }))
}
