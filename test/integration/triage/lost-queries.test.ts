import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { Interrupted } from '../../../src/core/errors.js'
import type { Target } from '../../../src/core/target.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../../src/triage/group/differences.js'
import { Queue } from '../../../src/triage/group/queue.js'
import { triageCase } from '../../../src/triage/whole-case.js'
import { lyingTarget, mistakenTarget, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { FROM, Recorded } from '../../unit/triage/recorded.js'

const two = twoDuckDBs('lost', 1)

/** Simulates a server that closes the connection, or exits, when a statement uses the type BIT. */
function endingAtBit(what: 'connection' | 'process', target: Target = two.honest): Target {
  let isDown = false
  const open: Target['open'] = (...where) => {
    let isClosed = isDown
    return lyingTarget(target, (sql) => {
      const lost = { kind: 'unknown', reason: 'connection-lost', detail: '' } as const
      if (isClosed) return { ...lost, isSent: false }
      isClosed = sql.includes('BIT')
      isDown = isClosed && what === 'process'
      return isClosed ? lost : undefined
    }).open(...where)
  }
  return { ...lyingTarget(target, () => undefined), open }
}

async function tried(text: string, subject: Target) {
  const sides = { reference: two.reference, subject, profile: duckdb }
  const trial = await tryPlan(
    parseCase(text, 'a.sql').plan,
    sides,
    [differential, state],
    two.settings,
  )
  const { all, blockedAt } = listCaseDifferences(trial, duckdb)
  return { trial, all, blockedAt, kinds: all.map(({ key }) => key.kind) }
}

const LOST = "SELECT '1'::BIT;"

test('one run finds a wrong value after many queries that lose their connections', async () => {
  const subject = endingAtBit(
    'connection',
    lyingTarget(
      two.honest,
      wrongCells('DATE', () => null),
    ),
  )
  const { kinds } = await tried(`${LOST.repeat(10)} SELECT DATE '2024-01-02';`, subject)
  expect(kinds).toEqual([...Array(10).fill('crash'), 'value'])
})

test('the new connection has the settings of the old one', async () => {
  const text = `SET VARIABLE answer = 42; ${LOST} SELECT getvariable('answer');`
  const { kinds, blockedAt } = await tried(text, endingAtBit('connection'))
  expect({ kinds, blockedAt }).toEqual({ kinds: ['crash'], blockedAt: undefined })
})

test('a lost query does not hide a wrong end state', async () => {
  const subject = endingAtBit(
    'connection',
    mistakenTarget(two.honest, (sql) => sql.replace('7', '8')),
  )
  const { kinds } = await tried(`${LOST} CREATE TABLE t AS SELECT 7 AS i;`, subject)
  expect(kinds).toEqual(['crash', 'state'])
})

test.each([
  ['connection', `BEGIN; ${LOST}`],
  ['connection', `CREATE TEMP TABLE t (i INTEGER); ${LOST}`],
  ['connection', 'SELECT 0; CREATE TABLE t (b BIT);'],
  ['connection', `SET VARIABLE v = (SELECT 1); ${LOST}`],
  ['connection', "CREATE SEQUENCE s; SELECT nextval('s')::BIT;"],
  ['process', `SELECT 0; ${LOST}`],
] as const)('nothing is judged after the end of the %s in %s', async (what, text) => {
  const { kinds, blockedAt } = await tried(`${text} FROM t; SELECT 2;`, endingAtBit(what))
  expect({ kinds, blockedAt }).toEqual({ kinds: ['crash'], blockedAt: 1 })
})

/** Returns the mismatch kinds in queue order, for five lost queries, an error and a wrong type. */
async function taken() {
  const { trial, all } = await tried(LOST.repeat(7), endingAtBit('connection'))
  const queue = new Queue()
  for (const [at, one] of all.entries()) {
    const kind = (['outcome', 'type'] as const)[at] ?? one.key.kind
    const code = (['unexpected-error', 'wrong-column-type'] as const)[at] ?? one.mismatch.code
    const difference = {
      ...one,
      mismatch: { ...one.mismatch, code },
      key: { ...one.key, kind, skeleton: `${at}` },
    }
    queue.add({ difference, others: all, trial, from: FROM })
  }
  return all.map(() => queue.take()?.difference.key.kind).join(' ')
}

test('the most severe mismatch comes first, and a frequent symptom gives way to others', async () => {
  expect(await taken()).toBe('crash outcome type crash crash crash crash')
})

test('a mismatch is an unreduced finding if the run ends during its triage', async () => {
  const wrong = lyingTarget(
    two.honest,
    wrongCells('DATE', () => null),
  )
  const { trial } = await tried("SELECT DATE '2024-01-02';", wrong)
  const subject = { ...wrong, reset: () => Promise.reject(new Interrupted()) }
  const options = {
    settings: two.settings,
    oracles: [differential],
    known: new KnownDifferences([]),
    confirm: 1,
    reduceBudgetMs: 0,
    nowMs: () => 0,
    perturbed: async () => [],
    signal: new AbortController().signal,
  }
  const record = new Recorded()
  const sides = { reference: two.reference, subject, profile: duckdb }
  await expect(triageCase(trial, FROM, { sides, options, record })).rejects.toThrow(Interrupted)
  expect(record.findings).toMatchObject([
    { observed: 'not reduced yet', mismatch: { mismatch: 'value' } },
  ])
})
