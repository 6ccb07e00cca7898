import { describe, expect, test } from 'vitest'
import { commitOrder } from '../../../oracles/commit-order/commit-order.js'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { attemptsOf } from '../../../src/compare/serial/attempts.js'
import type { Reply } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Session, Target } from '../../../src/core/target.js'
import type { DuckLakeVersion } from '../../../src/core/workload.js'
import { type Trial, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { planOf } from '../../../src/generate/sample.js'
import { countClientActivity } from '../../../src/runner/events/client-counts.js'
import { listLossIncidents } from '../../../src/runner/events/indeterminate-events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { printChange } from '../../../workloads/ducklake-metadata/catalog/change.js'
import { buildInitialCatalog } from '../../../workloads/ducklake-metadata/catalog/creation.js'
import { readChanges } from '../../../workloads/ducklake-writers/changes-made.js'
import { findConflictReason, isRetried } from '../../../workloads/ducklake-writers/conflict.js'
import { ducklakeWriters } from '../../../workloads/ducklake-writers/ducklake-writers.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { Sample } from '../../unit/workloads/samples.js'

const sides = twoDuckDBs('writers')
const programs = new Map(ducklakeWriters.programs?.map((one) => [one.name, one]))
const oracles = [commitOrder, differential, state]
const supports = () => true

function planFor(commits: number, ducklake: DuckLakeVersion, seed: bigint): Plan {
  const clients = { writers: 3, commits }
  return planOf(ducklakeWriters, { supports, maxSteps: 80, clients, ducklake }, seed)
}

/** The tests hold for every seed. */
function run(subject: Target, commits: number): Promise<Trial> {
  return runPlan(subject, planFor(commits, '1.0', 1n))
}

function runPlan(subject: Target, plan: Plan): Promise<Trial> {
  const { reference, settings } = sides
  return tryPlan(plan, { reference, subject, profile: duckdb }, oracles, { ...settings, programs })
}

function countOf({ evidence }: Trial, what: string, because: string): number {
  const counts = evidence.concurrent ? countClientActivity(evidence.concurrent) : []
  return counts.find((one) => one.what === what && one.because === because)?.count ?? 0
}

test('every commit of three concurrent writers is stored, and a serial replay gives the same results', async () => {
  const trial = await run(sides.honest, 9)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree', 'agree'])
  expect(countOf(trial, 'commits', 'acknowledged')).toBe(9)
  const attempts = trial.evidence.concurrent?.clients.flatMap(attemptsOf) ?? []
  // The test proves nothing unless the writers raced.
  expect(attempts.filter(({ end }) => end === 'failed').length).toBeGreaterThan(0)
})

test('a writer migrates the lake to 1.1 while the others continue to commit', async () => {
  const isMigrated = (plan: Plan) => JSON.stringify(plan.clients).includes('migratesAt')
  const plans = new Sample((seed) => planFor(6, '1.1', BigInt(seed)))
  expect(plans.findMissing([true, false], (one) => [isMigrated(one)])).toEqual([])
  const plan = plans.filter(isMigrated).at(0)
  const trial = await runPlan(sides.honest, plan)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree', 'agree'])
  const attempts = trial.evidence.concurrent?.clients.flatMap(attemptsOf) ?? []
  const migrations = attempts.filter(({ what }) => what === 'migrated-from-1.0')
  expect(migrations.at(-1)?.end).toBe('committed')
})

/** Drops the connection at two COMMITs of a change: one after it is applied, and one before. A failed COMMIT still gets its response. */
function cutting(target: Target): Target {
  const cuts = ['COMMIT', 'ROLLBACK']
  const writing = new Set<Session>()
  const send = async (session: Session, ...[one, limits]: Parameters<Session['send']>) => {
    if (/INSERT INTO \S*ducklake_snapshot\b/i.test(one.sql)) writing.add(session)
    const endsWrite = /^(?:COMMIT|ROLLBACK)$/.test(one.sql) && writing.delete(session)
    const instead = endsWrite && one.sql === 'COMMIT' && cuts.shift()
    if (!instead) return session.send(one, limits)
    const reply = await session.send(statement(instead), limits)
    if (!reply.outcomes.some(({ kind }) => kind === 'error')) return GONE
    cuts.unshift(instead)
    return reply
  }
  const open = async (...where: Parameters<Target['open']>): Promise<Session> => {
    const session = await target.open(...where)
    if (where[0] !== 'writer') return session
    let isGone = false
    return {
      send: async (...what) => {
        const reply = isGone ? GONE : await send(session, ...what)
        isGone ||= reply === GONE
        return reply
      },
      cancel: () => session.cancel(),
      close: () => session.close(),
    }
  }
  return {
    facts: target.facts,
    reset: (scope) => target.reset(scope),
    open,
    state: (scope) => target.state(scope),
    clean: (scope) => target.clean(scope),
    close: () => target.close(),
  }
}

const GONE: Reply = {
  outcomes: [{ kind: 'unknown', reason: 'connection-lost', detail: 'the connection was closed' }],
  status: undefined,
}

test('a COMMIT without a response is decided by a later read, and both outcomes are valid', async () => {
  const trial = await run(cutting(sides.honest), 9)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree', 'agree'])
  expect(countOf(trial, 'commits', 'with unknown outcome (found done)')).toBeGreaterThan(0)
  expect(countOf(trial, 'commits', 'with unknown outcome (found not done)')).toBeGreaterThan(0)
  const gaveUp = 'COMMIT outcome unknown'
  expect(countOf(trial, 'gave-up', gaveUp)).toBeGreaterThan(0)
})

/** Every COMMIT warns that it may be lost. */
function warning(target: Target): Target {
  const notices = [{ severity: 'WARNING', sqlstate: '01000', message: 'canceling wait' }]
  return {
    facts: target.facts,
    reset: (scope) => target.reset(scope),
    state: (scope) => target.state(scope),
    clean: (scope) => target.clean(scope),
    close: () => target.close(),
    open: async (...where) => {
      const session = await target.open(...where)
      return {
        send: async (one, limits) => {
          const reply = await session.send(one, limits)
          return one.sql === 'COMMIT' ? { ...reply, notices } : reply
        },
        cancel: () => session.cancel(),
        close: () => session.close(),
      }
    },
  }
}

test('a commit that is acknowledged with a warning counts as unknown, and is reported as at risk', async () => {
  const trial = await run(warning(sides.honest), 2)
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree', 'agree', 'agree'])
  expect(countOf(trial, 'commits', 'acknowledged')).toBe(0)
  expect(countOf(trial, 'commits', 'with unknown outcome (found done)')).toBe(2)
  expect(countOf(trial, 'commit-at-risk', 'canceling wait')).toBe(2)
  const both = { reference: sides.reference, subject: sides.honest, profile: duckdb }
  const told = listLossIncidents(trial, both, 'here').map((event) => JSON.stringify(event))
  expect(told).toEqual([expect.stringMatching(/here: \d+ commits were .*: they may be lost; /)])
})

test('a seed gives the same plan, and the writers share the requested commits', () => {
  const plan = (clients?: { writers: number; commits: number }) =>
    planOf(ducklakeWriters, { supports, maxSteps: 80, clients }, 3n)
  expect(JSON.stringify(plan())).toBe(JSON.stringify(plan()))
  const writers = plan({ writers: 3, commits: 7 }).clients?.slice(0, 3) ?? []
  expect(writers.map(({ args }) => (args as { commits: number }).commits)).toEqual([3, 2, 2])
})

describe('parsing the changes of other clients', () => {
  const catalog = buildInitialCatalog()
  test.each([
    ['inserted_into_table:4,deleted_from_table:12', 2],
    ['created_table:"main"."we\'ird ""s"', 1],
    ['created_schema:"a,b:c"', 1],
    ['', 0],
  ])('%s', (text, count) => {
    const changes = readChanges(text, catalog)
    expect(changes?.length).toBe(count)
    expect(changes?.map(printChange).join(',')).toBe(text)
  })

  test.each(['inserted_into_table', 'created_table:main.t', 'x:1;y:2'])('%s is invalid', (text) => {
    expect(readChanges(text, catalog)).toBeUndefined()
  })

  test.each([
    ['inserted_into_table:4', 'altered_table:4', 'inserted_into_table met altered_table'],
    ['inserted_into_table:4', 'altered_table:5', undefined],
    ['inserted_into_table:4', 'inserted_into_table:4', undefined],
    ['created_table:"main"."T"', 'created_table:"main"."t"', 'created_table met created_table'],
    ['deleted_from_table:4', 'inlined_insert:4', 'deleted_from_table met inlined_insert'],
  ])('%s after %s', (mine, theirs, why) => {
    const read = (text: string) => readChanges(text, catalog) ?? []
    expect(findConflictReason(read(mine), read(theirs))).toBe(why)
  })
})

test('a client retries only on four keywords', () => {
  const errors = [
    'Duplicate key "x" violates PRIMARY KEY constraint',
    'Transaction conflict: cannot update a table that has been altered!',
    'could not serialize access due to concurrent update',
    'duplicate key value violates unique constraint',
    'doppelter Schlüsselwert',
  ]
  expect(errors.map(isRetried)).toEqual([true, true, true, true, false])
})
