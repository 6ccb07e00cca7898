import { expect, test } from 'vitest'
import { identifyTarget, mayBeSameTable } from '../../../src/compare/table-identity.js'
import { statement } from '../../../src/core/statement.js'
import { DONE, evidenceOf } from '../oracles/evidence.js'

const SETUP = "CREATE SCHEMA s1; CREATE SCHEMA s2; ATTACH ':memory:' AS db"

test.each([
  ['s1.t', 's2.t', '', false],
  ['s1.t', 't', '', false],
  ['db.t', 't', '', false],
  ['db.s1.t', 's1.t', '', false],
  ['${schema:a}.t', '${schema:b}.t', '', false],
  ['s1.t', 't', 'USE s2', false],
  ['t', 't', 'USE s2', false],
  ['s1.t', '"S1".T', '', true],
  ['s1.t', 'memory.s1.t', '', true],
  ['main.t', 't', '', true],
  ['${schema}.t', 't', '', true],
  ['db.t', 'db.main.t', '', true],
  ['s1.t', 't', 'USE s1', true],
  ['db.s1.t', 's1.t', 'USE db', true],
  ['s1.t', 't', "SET search_path = 's2,s1'", true],
])('%s may be %s of a session that sent "%s": %s', (one, other, move, expected) => {
  const texts = [SETUP, `DELETE FROM ${one}`, move || 'SELECT 1', `DELETE FROM ${other}`]
  const side = { answers: [...'aabb'].map((session) => ({ outcomes: [DONE], session })) }
  const evidence = evidenceOf(
    side,
    side,
    texts.map((sql) => statement(sql)),
  )
  const [left, right] = [1, 3].map((at) => identifyTarget(evidence, at))
  expect(left && right && mayBeSameTable(left, right)).toBe(expected)
})
