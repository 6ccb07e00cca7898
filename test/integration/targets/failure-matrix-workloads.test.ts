import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { clientErrors } from '../../../oracles/client-errors/client-errors.js'
import { listClientFailures } from '../../../src/compare/client-failures.js'
import { resolveSides } from '../../../src/config/settings.js'
import type { Program } from '../../../src/core/client.js'
import type { UnexpectedFailure } from '../../../src/core/expected-failure.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Capability } from '../../../src/core/profile.js'
import type { Statement } from '../../../src/core/statement.js'
import { Ledger } from '../../../src/execute/both-sides/ledger.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { buildTrialSettings } from '../../../src/runner/build-trial-settings.js'
import { openSides } from '../../../src/runner/open-targets/sides.js'
import { OPT_IN_WORKLOADS, ORACLES, WORKLOADS } from '../../../src/runner/registry.js'
import { filterSupportedOracles } from '../../../src/runner/supported.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { createProject } from '../../cluster/project.js'
import { findExtensions } from '../../ducklake-client/extensions.js'
import {
  FAILURES,
  type React,
  type Reaction,
  useAnsweringRelay,
} from '../../harness/answering-relay.js'

const TIMEOUT = { timeout: 1_800_000 }
const SETUPS = ['replicas', 'second-login', 'ducklake-client'] as const satisfies Capability[]
type Setup = (typeof SETUPS)[number] | 'one node'

/** The server fails each request that has this comment. */
const MARK = '/* fails */'

function mark(one: Statement): Statement {
  const add = (sql: string): string => sql.replace(/^\w*/, `$& ${MARK}`)
  return { ...one, sql: add(one.sql), ...(one.postgres && { postgres: add(one.postgres) }) }
}

test.for(['one node', 'replicas', 'second-login'] as const)(
  'each failure in the first case of each workload for %s is a mismatch',
  TIMEOUT,
  async (setup) => {
    let failure: Reaction
    let sent = 0
    const server = await useFirstCases(setup, (sql) => {
      sent += Number(sql.includes(MARK))
      return sql.includes(MARK) ? failure : undefined
    })
    const prefixes = listShortestPrefixes(server.cases)
    const tested = new Set<string>()
    for (const [name, reaction] of FAILURES) {
      failure = reaction
      for (const { workload, kind, plan } of prefixes) {
        sent = 0
        const { mismatches } = await server.run(plan)
        if (sent === 0) continue
        const steps = mismatches.map(({ stepIndex }) => stepIndex)
        expect.soft(steps, `${name} at ${kind} in ${workload}`).toContain(plan.steps.length - 1)
        tested.add(workload)
      }
      for (const { workload, plan } of server.cases.filter(({ plan }) => plan.clients))
        if (await failClients(server, plan, `${name} in ${workload}`)) tested.add(workload)
    }
    expect([...tested].sort()).toEqual(server.cases.map(({ workload }) => workload).sort())
  },
)

/** One rule judges all steps. So each kind is marked in its shortest prefix, and each workload at its first statement. */
function listShortestPrefixes(cases: Server['cases']) {
  const shortest = new Map<string, { workload: string; kind: string; plan: Plan }>()
  for (const { workload, plan } of cases.filter(({ plan }) => !plan.clients))
    for (const [at, step] of plan.steps.entries()) {
      if (step.kind !== 'statement') continue
      const kind = statementKind(step.statement.sql)
      const steps = [...plan.steps.slice(0, at), { ...step, statement: mark(step.statement) }]
      const prefix = { workload, kind, plan: { ...plan, steps } }
      if (at + 1 < (shortest.get(kind)?.plan.steps.length ?? Infinity)) shortest.set(kind, prefix)
      shortest.getOrInsert(workload, prefix)
    }
  return [...new Set(shortest.values())]
}

/**
 * Fails the first request of each kind from each program. A failure may stop a client, so the case runs until no
 * kind is new. Returns whether any request has failed.
 */
async function failClients({ run, subject }: Server, plan: Plan, label: string): Promise<boolean> {
  const seen = new Set<string>()
  let hasFailed = false
  for (let before = -1; before < seen.size;) {
    before = seen.size
    const { evidence, mismatches } = await run(plan, (program) => markNewKinds(program, seen))
    const { concurrent = expect.unreachable() } = evidence
    const events = concurrent.clients.flat()
    // From its first fault on, a case declares every failure except an internal error.
    const faultNs = events.find((one) => one.kind === 'fault')?.invokedNs ?? Infinity
    const reported = listClientFailures(concurrent, subject).map(({ request }) => request)
    for (const one of events) {
      if (one.kind !== 'statement' || !one.statement.sql.includes(MARK)) continue
      const [outcome] = one.outcomes
      if (one.completedNs >= faultNs || (outcome?.kind === 'unknown' && outcome.isSent === false))
        continue
      expect.soft(reported.includes(one), `${label}: ${one.statement.sql}`).toBe(true)
      expect.soft(mismatches, label).not.toEqual([])
      hasFailed = true
    }
  }
  return hasFailed
}

function markNewKinds(program: Program, seen: Set<string>): Program {
  return {
    ...program,
    *start(given) {
      const client = program.start(given)
      for (let next = client.next(); !next.done;) {
        let request = next.value
        if (request.kind === 'send') {
          const kind = `${program.name} ${statementKind(request.statement.sql)}`
          if (!seen.has(kind)) request = { ...request, statement: mark(request.statement) }
          seen.add(kind)
        }
        next = client.next(yield request)
      }
    },
  }
}

test(
  'each failure of a request of the DuckLake client is a mismatch',
  TIMEOUT,
  async ({ skip }) => {
    const extensions = findExtensions()
    if ('missing' in extensions) return skip(extensions.missing)
    const kinds = new Set<string>()
    let armed: { kind: string; failure: Reaction } | undefined
    const react: React = (sql) => {
      if (!sql.includes('ducklake_')) return undefined
      const kind = statementKind(sql)
      kinds.add(kind)
      const failure = armed?.kind === kind ? armed.failure : undefined
      if (failure) armed = undefined
      return failure
    }
    const { cases, run } = await useFirstCases('ducklake-client', react, extensions.folder)
    const { plan } = cases[0] ?? expect.unreachable()
    const end = plan.steps.findIndex(
      (one) => one.kind === 'statement' && /^INSERT/.test(one.statement.sql),
    )
    const prefix = { ...plan, steps: plan.steps.slice(0, end + 1) }
    expect((await run(prefix)).mismatches).toEqual([])
    expect(kinds.size).toBeGreaterThan(1)
    for (const kind of [...kinds])
      for (const [name, failure] of FAILURES) {
        armed = { kind, failure }
        const { mismatches, own } = await run(prefix)
        expect.soft(mismatches.length + own.length, `${name} at ${kind}`).toBeGreaterThan(0)
      }
  },
)

type Server = Awaited<ReturnType<typeof useFirstCases>>

/** Opens a server as the subject, and generates the first case of each workload that needs this setup. */
async function useFirstCases(setup: Setup, react: React, extensionDir?: string) {
  const { url } = await useAnsweringRelay(react, { nodes: setup === 'replicas' ? 2 : 1 })
  const { place } = createProject(url, {
    ...(setup === 'replicas' && { cluster: { reads: 'linearizable' } }),
    ...(setup === 'second-login' && { secondLogin: { url: (await useAnsweringRelay(react)).url } }),
  })
  const config = join(place.folder, 'goldeneye.config.json')
  const flags = extensionDir && {
    reference: 'ducklake',
    subject: 'ducklake:db',
    scratch: 'memory',
    extensionDir,
  }
  const specs = { ...resolveSides({ config, ...flags }), skipsCancelProbe: true }
  const own: UnexpectedFailure[] = []
  const opened = await openSides(specs, () => {}, { onUnexpected: (one) => void own.push(one) })
  onTestFinished(() => opened.close())
  const { sides } = opened
  const oracles = filterSupportedOracles(ORACLES, sides, () => {})
  const context = {
    supports: (one: Capability): boolean => sides.profile.capabilities.has(one),
    maxSteps: 20,
    clients: { writers: 3, sessions: 3, commits: 10 },
    nodeCount: sides.subject.facts.nodes.length,
  }
  const cases = [...WORKLOADS, ...OPT_IN_WORKLOADS]
    .filter(
      ({ requires }) => (SETUPS.find((one) => requires.includes(one)) ?? 'one node') === setup,
    )
    .map((one) => ({ workload: one.name, plan: planOfCase(one, context, { seed: 1n, index: 0 }) }))
  const run = async (plan: Plan, wrap?: (program: Program) => Program) => {
    const observer = { ledger: new Ledger(), from: { workload: 'first', seed: '1', index: 0 } }
    const settings = buildTrialSettings(120_000)
    const programs = new Map(
      [...(settings.programs ?? [])].map(([name, one]) => [name, wrap?.(one) ?? one]),
    )
    // Other oracles read the clients' statements, and would object to the mark.
    const judges = oracles.filter((one) => !wrap || one === clientErrors)
    const { evidence } = await tryPlan(plan, sides, judges, { ...settings, programs, observer })
    const open = observer.ledger.listOpen().flatMap(({ unexcused }) => unexcused)
    return { evidence, mismatches: open.map(({ mismatch }) => mismatch), own: own.splice(0) }
  }
  return { cases, run, subject: sides.subject.facts }
}
