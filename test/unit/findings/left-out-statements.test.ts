import { expect, test } from 'vitest'
import { type Lie, mistakenTarget } from '../campaign/lying-target.js'
import { twoDuckDBs } from '../campaign/two-duckdbs.js'
import { lookingOn } from './looked-into.js'

const two = twoDuckDBs('batch')
const lookedInto = lookingOn(two)

const TEXT = `-- @batch
CREATE TABLE a (i INTEGER); CREATE TABLE b (i INTEGER)
-- @end
SELECT count(*) FROM b;
SELECT abs(1) FROM a;`

const onlyFirst = () => mistakenTarget(two.honest, (sql) => sql.replace(/;.*/s, ''))

test('a table that is missing because its statement was left out is not reduced', async () => {
  const { cases, explained } = await lookedInto(TEXT, () => undefined, onlyFirst())
  expect([cases.length, explained.length]).toEqual([1, 1])
})

test.each(['abs(', 'count('])('a second fault, at %s), is still a finding', async (word) => {
  const lie: Lie = (sql, { kind }) =>
    sql.includes(word) && kind === 'rows'
      ? { kind: 'error', errorClass: 'parser', message: 'no' }
      : undefined
  const { cases, causes } = await lookedInto(TEXT, lie, onlyFirst())
  expect([causes, cases[1]]).toEqual([2, expect.stringContaining(word)])
})
