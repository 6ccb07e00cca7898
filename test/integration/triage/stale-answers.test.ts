import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { printMatch, readMatch } from '../../../src/cases/known-match-line.js'
import { STALE } from '../../../src/core/diagnosis.js'
import type { KnownMatch } from '../../../src/core/known.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Target } from '../../../src/core/target.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { type Lie, lyingTarget, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('stale', 1)
const triageText = createTriage(two)
const honest: Lie = () => undefined

/** Presents DuckDB as two nodes. Each session on the follower gets its own lie. */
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

/** Returns the previous result of each query, so that the test does not depend on timing. */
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

test('missing rows and an old value on a follower are one finding, which blames no write', {
  tags: 'slow',
}, async () => {
  expect(await triageText(CASE, honest, withFollower(behind))).toMatchObject({
    causes: 1,
    diagnoses: [STALE.node],
    writes: [undefined],
  })
})

test('stale reads do not hide a bug that the leader also has', async () => {
  const lie = wrongCells('DOUBLE', () => '7')
  expect((await triageText(CASE, lie, withFollower(behind))).causes).toBe(2)
})

test('a value that was never correct is not stale', async () => {
  const follower = withFollower(() => wrongCells('INTEGER', (cell) => `${Number(cell) - 1}`))
  const { diagnoses } = await triageText(CASE, honest, follower)
  expect(new Set(diagnoses)).toEqual(new Set([undefined]))
})

test('stale results that the leader also returns are not blamed on a node', {
  tags: 'slow',
}, async () => {
  const cluster = withFollower(() => honest)
  const open: Target['open'] = (...where) => lyingTarget(cluster, behind()).open(...where)
  const { diagnoses } = await triageText(CASE, honest, { ...cluster, open })
  expect(new Set(diagnoses)).toEqual(new Set([undefined]))
})

const MATCH = `oracle=differential kind=value skeleton="SELECT i1 FROM i2" cause="${STALE.node}"`

test('a known cause covers its stale reads, but no other wrong result of the same query', async () => {
  const known = { issue: 'i', reason: 'r', applies: [], match: readMatch(MATCH) as KnownMatch }
  const file = { name: 'lag', file: 'lag.sql', known, case: parseCase(CASE, 'lag.sql') }
  const on = (text: string, lie: () => Lie) =>
    triageText(text, honest, withFollower(lie), undefined, new KnownDifferences([file]))
  expect(await on(CASE, behind)).toMatchObject({ causes: 0, accepted: ['lag'] })
  const once = CASE.slice(0, CASE.indexOf('SELECT max'))
  expect(await on(once, () => wrongCells('INTEGER', () => '7'))).toMatchObject({
    causes: 1,
    accepted: [],
  })
})

test('a known cause does not cover a wrong value that occurs once and was never correct', async () => {
  const known = { issue: 'i', reason: 'r', applies: [], match: readMatch(MATCH) as KnownMatch }
  const file = { name: 'lag', file: 'lag.sql', known, case: parseCase(CASE, 'lag.sql') }
  let liesLeft = 1
  const follower = withFollower(() => {
    const stale = behind()
    const once = wrongCells('INTEGER', (cell) => (liesLeft-- > 0 ? '7' : cell))
    return (sql, outcome) => (sql.includes('max') ? once : stale)(sql, outcome)
  })
  const text = CASE.slice(0, CASE.indexOf('INSERT'))
  expect(
    await triageText(text, honest, follower, undefined, new KnownDifferences([file])),
  ).toMatchObject({ causes: 1, accepted: [] })
})

test('a match line includes its cause, and an unknown cause is rejected', () => {
  expect(printMatch(readMatch(MATCH) as KnownMatch)).toBe(MATCH)
  expect(readMatch(MATCH.replace('stale', 'late'))).toBeUndefined()
})

test('an entry without a cause covers the stale reads of its own statement only', async () => {
  const match = readMatch(MATCH.replace(/ cause=.*/, '')) as KnownMatch
  const known = { issue: 'i', reason: 'r', applies: [], match }
  const file = { name: 'old', file: 'old.sql', known, case: parseCase(CASE, 'old.sql') }
  const around = (read: string) =>
    `${CASE.slice(0, CASE.indexOf(READS))}${read}\nUPDATE t SET i = 0;\n${read}`
  const follower = withFollower(() => {
    const lie = behind()
    return (sql, outcome) => (/^SELECT \w+ FROM t/.test(sql) ? lie('any read', outcome) : undefined)
  })
  const triage = (read: string) =>
    triageText(around(read), honest, follower, undefined, new KnownDifferences([file]))
  expect(await triage('SELECT i FROM t;')).toMatchObject({ causes: 0, accepted: ['old'] })
  expect(await triage('SELECT i FROM t WHERE i < 9;')).toMatchObject({ causes: 1, accepted: [] })
})
