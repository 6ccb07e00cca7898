import { expect, test } from 'vitest'
import { differential } from '../../../../../oracles/differential/differential.js'
import { state } from '../../../../../oracles/state/state.js'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  judgeRecordedCase,
  runOnSubject,
} from '../../../../../src/commands/check/expectations/check-case.js'
import { Instability } from '../../../../../src/commands/check/expectations/instability.js'
import { CaseRecorder } from '../../../../../src/commands/check/expectations/record-case.js'
import { observeCase } from '../../../../../src/commands/check/expectations/run-checks.js'
import {
  parseExpectations,
  printExpectations,
} from '../../../../../src/commands/check/expectations/suite/expectation-file.js'
import type { Target } from '../../../../../src/core/target.js'
import { Ledger } from '../../../../../src/execute/both-sides/ledger.js'
import { balanceLedger } from '../../../../../src/report/decide.js'
import type { EventBody } from '../../../../../src/report/events.js'
import { migrateExpectations } from '../../../../../src/stored/suite-expectations.js'
import { duckdb } from '../../../../../src/targets/profile/duckdb.js'
import { lyingTarget, mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('unrecorded', 1)
const { plan } = parseCase(
  'CREATE TABLE t AS SELECT 700 AS i; SELECT 71 AS a; SELECT 72 AS b;',
  'a',
)

const createContext = (subject: Target) => ({
  sides: { reference: two.reference, subject, profile: duckdb },
  settings: two.settings,
  oracles: [differential, state],
  signal: new AbortController().signal,
  perturbed: async () => [],
  nowMs: () => 0,
  reduceBudgetMs: 0,
})

const replacing = (from: RegExp, to: () => string) =>
  mistakenTarget(two.honest, (sql) => sql.replace(from, to))

interface Setup {
  readonly recorded?: Target
  /** Matches what the format lacks. */
  readonly without: RegExp
  readonly format?: number
}

/** Returns the kinds of change, and whether the ledger has a mismatch without an excuse. */
async function check(subject: Target, { recorded = two.honest, without, format = 4 }: Setup) {
  const all = await new CaseRecorder(plan, createContext(recorded)).finish(3)
  const stored = parseExpectations(printExpectations(all, plan).replace(without, ''), 'a')
  const isOutdated = format < 5
  const expectations = isOutdated ? migrateExpectations(stored, format, plan) : stored
  const expected = { plan, expectations, isOutdated, instability: Instability.of(expectations) }
  const events: EventBody[] = []
  const ledger = new Ledger((event) => events.push(event))
  const from = { workload: 'a', seed: '1', index: 0 }
  const context = observeCase({ ...createContext(subject), ledger }, from)
  const run = await runOnSubject(expected, context)
  const { changes } = await judgeRecordedCase(run, expected, context)
  const kinds = [...new Set(changes.map(({ kind }) => kind))].sort()
  return { kinds, fails: balanceLedger(events).unexcused.length > 0 }
}

const INCONCLUSIVE = { kinds: ['unrecorded'], fails: false }
const REGRESSED = { kinds: ['regression'], fails: true }
const STEP_2 = /\[step 2\][^[]*/

test('a failure without a recorded line is a regression only in a current recording', async () => {
  const wrong = replacing(/\b71\b/, () => '0')
  expect(await check(two.honest, { without: STEP_2 })).toEqual({ kinds: [], fails: false })
  expect(await check(wrong, { without: STEP_2 })).toEqual(INCONCLUSIVE)
  expect(await check(wrong, { without: STEP_2, format: 5 })).toEqual(REGRESSED)
})

test('a recorded check regresses beside an unrecorded failure', async () => {
  const wrong = replacing(/\b7[12]\b/, () => '0')
  expect(await check(wrong, { without: STEP_2 })).toEqual({
    kinds: ['regression', 'unrecorded'],
    fails: true,
  })
})

test('a crash without a recorded line is not lost', async () => {
  const lost = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' } as const
  const crashing = lyingTarget(two.honest, (sql) => (sql.includes('72 AS') ? lost : undefined))
  expect(await check(crashing, { without: /\[step 3\][\s\S]*(?=end\n$)/ })).toEqual(INCONCLUSIVE)
})

test('an unrecorded failure counts even if only the rerun for a fix has it', async () => {
  let runs = 0
  const late = replacing(/\b71\b/, () => (++runs === 2 ? '0' : '71'))
  const recorded = replacing(/\b72\b/, () => '0')
  expect(await check(late, { recorded, without: STEP_2 })).toEqual({
    kinds: ['fixed', 'unrecorded'],
    fails: false,
  })
})

test('a varying table whose wrong columns format 2 did not record is unrecorded', async () => {
  const random = replacing(/\b700\b/, () => '(random() * 1e9)::INT')
  const setup = { recorded: random, without: / in=\S+/, format: 2 }
  expect(await check(random, setup)).toEqual(INCONCLUSIVE)
})

test('an error that format 2 recorded may have been an internal one', async () => {
  const failing = (message: string) =>
    lyingTarget(two.honest, (sql) =>
      sql.includes('71 AS') ? { kind: 'error', errorClass: 'internal', message } : undefined,
    )
  const internal = failing('INTERNAL Error: x')
  const setup = { recorded: internal, without: /INTERNAL,/ }
  expect(await check(internal, { ...setup, format: 2 })).toEqual(INCONCLUSIVE)
  expect(await check(internal, { ...setup, format: 3 })).toEqual(REGRESSED)
})

test('a constant failure that was unstable without a recorded rate is unrecorded', async () => {
  let runs = 0
  const recorded = replacing(/\b71\b/, () => (++runs === 1 ? '0' : '71'))
  const constant = replacing(/\b71\b/, () => '0')
  expect(await check(constant, { recorded, without: / rate=\S+/g, format: 3 })).toEqual(
    INCONCLUSIVE,
  )
})
