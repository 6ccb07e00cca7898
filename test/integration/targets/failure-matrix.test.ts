import { describe, expect, onTestFinished, test } from 'vitest'
import { clientErrors } from '../../../oracles/client-errors/client-errors.js'
import { resolveSides } from '../../../src/config/settings.js'
import { nextScope } from '../../../src/config/surroundings.js'
import type { UnexpectedFailure } from '../../../src/core/expected-failure.js'
import { findFaultClient } from '../../../src/core/fault-step.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Capability } from '../../../src/core/profile.js'
import { readEndpointSettings } from '../../../src/execute/both-sides/endpoint-settings.js'
import { Ledger } from '../../../src/execute/both-sides/ledger.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { buildTrialSettings } from '../../../src/runner/build-trial-settings.js'
import { openSides } from '../../../src/runner/open-targets/sides.js'
import { ORACLES, WORKLOADS } from '../../../src/runner/registry.js'
import { filterSupportedOracles } from '../../../src/runner/supported.js'
import { skeleton } from '../../../src/sql/skeleton.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { classifyPgError } from '../../../src/targets/postgres-protocol/sqlstate.js'
import { createProject } from '../../cluster/project.js'
import { LOGIN, type Reaction, useAnsweringRelay } from '../../harness/answering-relay.js'

// Each class of request gets each of these in turn, and no command may pass.
const FAILURES: readonly (readonly [string, Reaction])[] = [
  ['an internal error', { sqlstate: 'XX000', message: 'INTERNAL Error: index out of bounds' }],
  ['an I/O error', { sqlstate: '58030', message: 'IO Error: could not read block' }],
  ['a closed connection', 'close'],
]

const TIMEOUT = { timeout: 1_800_000 }

/** Starts a server that fails the next request of one class, and lists the classes that it has seen. */
async function useFailingServer(failure: Reaction, classify: (sql: string) => string) {
  const seen = new Set<string>()
  let armed: ((sql: string) => boolean) | undefined
  const react = (sql: string): Reaction => {
    seen.add(classify(sql))
    if (!armed?.(sql)) return undefined
    armed = undefined
    return failure
  }
  const { url } = await useAnsweringRelay(react, { answersLogins: true })
  /** Returns undefined if the request was not sent. */
  const failAt = async <T>(matches: (sql: string) => boolean, act: () => Promise<T>) => {
    armed = matches
    const result = await act()
    const wasSent = armed === undefined
    armed = undefined
    return wasSent ? result : undefined
  }
  return { url, seen, failAt }
}

describe.each(FAILURES)('%s', (name, failure) => {
  const isClosed = failure === 'close'

  test('in any own request is reported', TIMEOUT, async () => {
    const classify = (sql: string): string =>
      skeleton(sql.replaceAll(/goldeneye_\w+/g, 'own')).slice(0, 30)
    const { url, seen, failAt } = await useFailingServer(failure, classify)
    const startAndClean = async (): Promise<readonly UnexpectedFailure[]> => {
      const reported: UnexpectedFailure[] = []
      const onUnexpected = (one: UnexpectedFailure) => void reported.push(one)
      const defaults = { environment: {}, home: undefined, systemUser: 'me', onWarning: () => {} }
      try {
        const target = await openPgTarget({
          name: 'subject',
          endpoints: parsePgUrl(url, defaults).map((one) => ({ ...one, onUnexpected })),
          profile: 'generic',
          files: undefined,
          check: { unprotected: undefined },
          probeName: nextScope().schema,
          skipsCancelProbe: true,
        })
        await readEndpointSettings(target, nextScope()).finally(() => target.close())
      } catch (error) {
        if (reported.length === 0) throw error
      }
      return reported
    }
    expect(await startAndClean()).toEqual([])
    expect(seen.size).toBeGreaterThan(30)
    // A login declares a closed connection, because that is how some servers say that they are full.
    const classes = [...seen].filter((one) => !(isClosed && one === classify(LOGIN)))
    const missed: string[] = []
    for (const one of classes) {
      // If the very first login fails, that is a usage error.
      let skipped = one === classify(LOGIN) ? 1 : 0
      const matches = (sql: string): boolean => classify(sql) === one && skipped-- <= 0
      if ((await failAt(matches, startAndClean))?.length === 0) missed.push(one)
    }
    expect(missed).toEqual([])
  })

  test('in a step of the first case of any workload is a mismatch', TIMEOUT, async () => {
    const { url, failAt } = await useFailingServer(failure, statementKind)
    const { plans, run, own } = await useFirstCases(url)
    // One rule judges the steps of all workloads, so each kind of statement is tried in its shortest prefix.
    const shortest = new Map<string, Plan>()
    for (const plan of plans.filter(({ clients }) => !clients))
      for (const [at, step] of plan.steps.entries()) {
        if (step.kind !== 'statement' || step.statement.protocolTest) continue
        const kind = statementKind(step.statement.sql)
        if (at < (shortest.get(kind)?.steps.length ?? Infinity))
          shortest.set(kind, { ...plan, steps: plan.steps.slice(0, at + 1) })
      }
    const missed: string[] = []
    for (const [kind, plan] of shortest) {
      own.length = 0
      let isInCase = false
      const matches = (sql: string): boolean => {
        const isStep = isInCase && statementKind(sql) === kind
        isInCase ||= sql.startsWith('SET search_path')
        return isStep
      }
      const trial = await failAt(matches, () => run(plan))
      if (trial && own.length + trial.observed === 0) missed.push(kind)
    }
    expect(shortest.size).toBeGreaterThan(10)
    expect(missed).toEqual([])
  })

  const SCRIPT = 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1); SELECT 4711;'
  /** The requests of each phase are the first that match after the case's last step, or from the start. */
  const PHASES: readonly (readonly [string, RegExp, boolean])[] = [
    ['the setup of a session', /^SET TimeZone/, false],
    ['the probe', /^BEGIN/, false],
    ['a state read', /duckdb_columns/, true],
    ['the cleanup of a case', /^DROP SCHEMA/, true],
    ['the last cleanup', /current_setting\('TimeZone'\)/, true],
  ]

  test('fails run, replay and check in every phase', TIMEOUT, async () => {
    const { url, failAt } = await useFailingServer(failure, statementKind)
    const project = createProject(url)
    project.write('script.sql', SCRIPT)
    await project.record(SCRIPT)
    const commands = [
      `run fixed --cases 1 --confirm 1 --reduce-budget 0 ${project.addFixedWorkload(SCRIPT)}`,
      'replay script.sql --reduce-budget 0',
      'check --reduce-budget 0',
    ]
    for (const [phase, pattern, isAfterCase] of PHASES)
      for (const command of commands) {
        let isDue = !isAfterCase
        const matches = (sql: string): boolean => {
          isDue ||= sql.includes('4711')
          return isDue && pattern.test(sql)
        }
        const output = await failAt(matches, () => project.run(command, 1).catch(String))
        expect.soft(output, `${name} in ${phase}: ${command}`).toMatch(/^(?!AssertionError)/)
      }
  })
})

test('each failure of each request of a concurrent client is a mismatch', TIMEOUT, async () => {
  const { url } = await useAnsweringRelay(() => undefined)
  const { plans, run, own, profile } = await useFirstCases(url)
  const outcomes = FAILURES.map(
    ([, one]): Outcome =>
      typeof one === 'object' && 'sqlstate' in one
        ? { kind: 'error', ...one, errorClass: classifyPgError(one.sqlstate, one.message) }
        : { kind: 'unknown', reason: 'connection-lost', detail: 'the connection was closed' },
  )
  const concurrentPlans = plans.filter((plan) => plan.clients && !findFaultClient(plan))
  expect(concurrentPlans.length).toBeGreaterThan(3)
  // Clients take seconds, so each case runs once, and the failures replace the responses in its history.
  for (const plan of concurrentPlans) {
    const { evidence } = await run(plan)
    const { concurrent = expect.unreachable() } = evidence
    expect(clientErrors.judge(evidence, profile)).toMatchObject({ kind: 'agree' })
    const requests = concurrent.clients.flat().filter((one) => one.kind === 'statement')
    const byClass = new Map(requests.map((one) => [skeleton(one.statement.sql), one]))
    for (const [sql, request] of byClass)
      for (const outcome of outcomes) {
        const clients = [[{ ...request, outcomes: [outcome] }]]
        const failed = { ...evidence, concurrent: { ...concurrent, clients } }
        expect(clientErrors.judge(failed, profile).kind, sql).toBe('mismatch')
      }
  }
  expect(own).toEqual([])
})

/** Opens a server as the subject, and generates the first case of each workload that it can run. */
async function useFirstCases(url: string) {
  const own: UnexpectedFailure[] = []
  const specs = { ...resolveSides({ subject: url }), skipsCancelProbe: true }
  const opened = await openSides(specs, () => {}, { onUnexpected: (one) => void own.push(one) })
  onTestFinished(() => opened.close())
  const { sides } = opened
  const { profile } = sides
  const oracles = filterSupportedOracles(ORACLES, sides, () => {})
  const supports = (one: Capability): boolean => profile.capabilities.has(one)
  const context = { supports, maxSteps: 20, clients: { writers: 3, sessions: 3, commits: 30 } }
  const plans = WORKLOADS.filter(({ requires }) => requires.every(supports)).map((workload) =>
    planOfCase(workload, context, { seed: 1n, index: 0 }),
  )
  const run = async (plan: Plan) => {
    const observer = { ledger: new Ledger(), from: { workload: 'first', seed: '1', index: 0 } }
    const settings = { ...buildTrialSettings(120_000), observer }
    const { evidence } = await tryPlan(plan, sides, oracles, settings)
    return { evidence, observed: observer.ledger.listOpen().length }
  }
  return { plans, run, own, profile }
}
