import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { createAllowedRowsFinder } from '../../../src/compare/determined/allowed/allowed-rows.js'
import { Interrupted } from '../../../src/core/errors.js'
import type { History } from '../../../src/core/history.js'
import { statement } from '../../../src/core/statement.js'
import { type Execution, type ExecutionState, executePlan } from '../../../src/execute/execute.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('batches', 1)
const DEADLY = "SELECT json_structure(repeat('[', 100000) || repeat(']', 100000))"
const ENDLESS = 'SELECT count(*) FROM range(1000000000000) a, range(1000000) b'

function execute(texts: readonly string[], more: Partial<Execution> = {}) {
  return executePlan(parseCase(`${texts.join(';\n')};`, 'batch').plan, two.reference, {
    scope: two.settings.nextScope(),
    limits: { timeoutMs: 600_000 },
    nowNs: process.hrtime.bigint,
    readState: false,
    ...more,
  })
}

const listOutcomes = ({ records }: History) => records.flatMap(({ outcomes }) => outcomes)

const STATEMENTS = [
  'BEGIN',
  'COMMIT',
  'ROLLBACK',
  'INSERT INTO t VALUES (1)',
  'INSERT INTO t VALUES (2), (3)',
  'DELETE FROM t',
  'SELECT * FROM t',
  'SELECT * FROM t LIMIT 1',
  'SELECT first(i) FROM t',
  'SELECT nothing',
  'CREATE TEMP TABLE t (i INT)',
  'DROP TABLE t',
  "ATTACH ':memory:' AS ${db:x}",
  'USE ${db:x}',
  'CREATE TABLE t (i INT)',
  'DROP TABLE x.y.z.t',
  'NOT SQL',
]

test('a plan has the same history in batches as one statement at a time', async () => {
  const session = fc.constantFrom('a', 'b')
  const step = fc
    .tuple(session, fc.constantFrom(...STATEMENTS))
    .map(([name, sql]) => `-- @session ${name}\n${sql}`)
  const check = fc.record({
    oracle: fc.constant(''),
    label: fc.constant(''),
    about: fc.constant(''),
    after: fc.nat(20),
    session,
    statement: fc.constantFrom(statement('SELECT count(*) FROM t'), statement('SELECT nothing')),
    afterError: fc.constantFrom(undefined, statement('SELECT 1')),
  })
  const dropTimes = ({ records, checks }: History) => ({
    checks,
    records: records.map((one) => ({
      ...one,
      invokedNs: 0,
      completedNs: 0,
      allowed: Object.keys(one.allowed ?? {}),
    })),
  })
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 12 }),
      fc.array(check),
      fc.boolean(),
      async (steps, checks, everyErrorFailsTransaction) => {
        const texts = ['CREATE TABLE t (i INT PRIMARY KEY)', ...steps]
        const options = {
          checks,
          everyErrorFailsTransaction,
          allowedRows: createAllowedRowsFinder(undefined),
          scope: two.settings.nextScope(),
        }
        const single = await execute(texts, { ...options, watch: { before: () => undefined } })
        expect(dropTimes(await execute(texts, options))).toEqual(dropTimes(single))
      },
    ),
    { numRuns: 40 },
  )
})

test('announced statements run before they are sent', async () => {
  const scope = two.settings.nextScope()
  await two.reference.reset(scope)
  const session = await two.reference.open('any', scope)
  const first = statement('SELECT 1')
  for (const one of [first, statement('CREATE TABLE early (i INT)')]) session.announce?.(one, {})
  await session.send(first, { timeoutMs: 600_000 })
  await expect
    .poll(async () => inspect(await two.reference.state(scope), { depth: 9 }))
    .toContain('early')
  await two.reference.clean(scope)
})

test('a crash is attributed to its statement, and earlier results are kept', async () => {
  const history = await execute(['SELECT 1', "SELECT repeat('x', 2000000)", DEADLY, 'SELECT 2'])
  expect(listOutcomes(history)).toMatchObject([
    { rows: [['1']] },
    { kind: 'rows' },
    { reason: 'crash', detail: expect.stringContaining('json_structure') },
    { reason: 'crash', isSent: false },
  ])
})

test('a timeout ends only its own statement', async () => {
  const limits = { timeoutMs: 600_000 }
  const before = ({ records }: ExecutionState) => {
    limits.timeoutMs = records.length === 1 ? 200 : 600_000
  }
  const history = await execute(['SELECT 1', ENDLESS, 'SELECT 2'], {
    limits,
    watch: { isPassive: true, before },
  })
  expect(listOutcomes(history)).toMatchObject([
    { rows: [['1']] },
    { reason: 'timeout' },
    { rows: [['2']] },
  ])
})

test('an interrupted plan stops the statements that were sent ahead', async () => {
  const stop = new AbortController()
  const limits = { timeoutMs: 600_000, signal: stop.signal }
  await expect(
    execute(['SELECT 1', ENDLESS, ENDLESS], { limits, onStep: () => stop.abort() }),
  ).rejects.toThrow(Interrupted)
  expect(listOutcomes(await execute(['SELECT 1']))).toMatchObject([{ rows: [['1']] }])
})
