import { expect, test } from 'vitest'
import { STALE_READS } from '../../../src/findings/looks.js'
import type { Outcome } from '../../../src/model/outcome.js'
import type { Target } from '../../../src/model/target.js'
import { type Lie, lyingTarget, wrongCells } from '../campaign/lying-target.js'
import { twoDuckDBs } from '../campaign/two-duckdbs.js'
import { lookingOn } from './looked-into.js'

const two = twoDuckDBs('stale')
const lookInto = lookingOn(two)
const honest: Lie = () => undefined

/** DuckDB as two nodes. Each session on the second one gets a lie of its own. */
function withFollower(newLie: () => Lie): Target {
  const leader = lyingTarget(two.honest, honest)
  return {
    ...leader,
    facts: { ...leader.facts, nodes: ['leader', 'follower'] },
    open: (node, ...rest) => {
      const follows = node === 'follower' || node === 1
      return lyingTarget(leader, follows ? newLie() : honest).open(node, ...rest)
    },
  }
}

/** It is one answer behind, so that no clock decides what the test sees. */
function behind(): Lie {
  const last = new Map<string, Outcome>()
  return (sql, outcome) => {
    const before = last.get(sql)
    if (outcome.kind === 'rows') last.set(sql, outcome)
    return before
  }
}

const READS = 'SELECT i FROM t;\nSELECT max(i) FROM t;'
const CASE = `-- @session b
-- @node follower
CREATE TABLE t AS SELECT 1 AS i;
${READS}
INSERT INTO t VALUES (2);
${READS}
SELECT 1.5::DOUBLE;`

test('missing rows and an old value on a follower are one finding, which blames no write', async () => {
  expect(await lookInto(CASE, honest, withFollower(behind))).toMatchObject({
    causes: 1,
    diagnoses: [STALE_READS],
    writes: [undefined],
  })
})

test('stale reads hide no fault that the leader has, too', async () => {
  const lie = wrongCells('DOUBLE', () => '7')
  expect((await lookInto(CASE, lie, withFollower(behind))).causes).toBe(2)
})

test('a value that was never right is not stale', async () => {
  const follower = withFollower(() => wrongCells('INTEGER', (cell) => `${Number(cell) - 1}`))
  const { diagnoses } = await lookInto(CASE, honest, follower)
  expect(new Set(diagnoses)).toEqual(new Set([undefined]))
})
