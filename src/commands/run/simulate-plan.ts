import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TargetSpec } from '../../config/target-spec.js'
import type { Plan, Step } from '../../core/plan.js'
import { WALK } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import type { Scope } from '../../core/target.js'
import {
  resolveAllNodes,
  resolveFilesDirectory,
  restrictFileCapability,
} from '../../runner/open-targets/pg-side.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import { applySpellings } from '../../sql/spelling.js'
import { Binder, type FilesDirectory } from '../../targets/binder.js'
import { Containment } from '../../targets/containment/containment.js'
import type { ContainmentRules } from '../../targets/containment/rules.js'
import { SessionGuard } from '../../targets/containment/session-guard.js'
import { readBundledDuckDBVersion } from '../../targets/duckdb/installed.js'
import {
  addReplicas,
  resolveTables,
} from '../../targets/postgres-protocol/cluster/resolve-topology.js'
import { duckdb } from '../../targets/profile/duckdb.js'
import { ducklake } from '../../targets/profile/ducklake.js'
import { generic } from '../../targets/profile/generic.js'
import { lab } from '../../targets/profile/lab.js'
import { resolveProfile } from '../../targets/profile/named.js'
import { postgres } from '../../targets/profile/postgres.js'
import { quack } from '../../targets/profile/quack.js'

export interface SentTextRules {
  readonly subject: UnopenedSubject
  readonly reader: StatementReader
  readonly rules: ContainmentRules
}

/**
 * The plan as it would be sent in a scope, after the guard has checked it. Assumes that each
 * statement has its expected outcome.
 */
export function simulateSentPlan(
  plan: Plan,
  { schema }: Scope,
  { subject, reader, rules }: SentTextRules,
) {
  const { files, profile } = subject
  const speaksPostgres = profile.sql === 'postgres'
  const binder = new Binder(schema, { files, secrets: (name) => `\${secret:${name}}` })
  const containment = new Containment(reader, rules)
  const newGuard = () => new SessionGuard(containment, speaksPostgres ? 'pg_temp' : 'temp')
  const guards = new Map(plan.sessions.map(({ name }) => [name, newGuard()]))
  const keptBack: string[] = []
  const bound = (one: Statement, guard: SessionGuard): readonly Statement[] => {
    const contained = guard.check({
      ...one,
      sql: speaksPostgres ? (one.postgres ?? one.sql) : one.sql,
    })
    if (contained.kind === 'refuse') {
      keptBack.push(contained.because)
      return []
    }
    if ((one.expect ?? 'ok') === 'ok') {
      const outcomes = contained.after.map(() => ({ kind: 'done', affected: undefined }) as const)
      guard.answered(contained, { outcomes, status: 'I' })
    }
    const sql = binder.bind(contained.unqualified ?? contained.sql)
    const params = one.params.map(({ type, text }) => ({ type, text: text && binder.bind(text) }))
    const { delivery, wire, copyData } = one
    return [{ sql, params, delivery, wire, copyData }]
  }
  const steps = applySpellings(plan).steps.flatMap((step): readonly Step[] => {
    if (step.kind === 'open') guards.set(step.session, newGuard())
    if (step.kind !== 'statement') return [step]
    const sent = bound(step.statement, guards.get(step.session) ?? newGuard())
    return sent.map((statement) => ({ ...step, statement }))
  })
  return {
    plan: { ...plan, steps, features: plan.features.filter((one) => one === WALK) },
    keptBack,
  }
}

export type UnopenedSubject = ReturnType<typeof describeSubjectOffline>

/**
 * Describes the subject without connecting. Throws UsageError for a URL or profile that a real run
 * would reject.
 */
export function describeSubjectOffline(spec: TargetSpec) {
  // A real run probes the endpoint's capabilities. `isAssumed` means that all capabilities are
  // assumed instead.
  const bundled = { isAssumed: false, version: readBundledDuckDBVersion(), files: IN_PROCESS }
  switch (spec.kind) {
    case 'none':
    case 'duckdb':
      return { ...bundled, profile: duckdb }
    case 'ducklake':
      return { ...bundled, profile: ducklake }
    case 'quack':
      return { ...bundled, profile: quack, version: '', files: ENDPOINT_WORKING_DIRECTORY }
    case 'lab':
      return {
        ...bundled,
        profile: spec.nodes > 1 ? addReplicas(lab) : lab,
        files: ENDPOINT_WORKING_DIRECTORY,
      }
    case 'postgres':
      return {
        ...bundled,
        profile: addReplicas(postgres),
        version: '',
        files: ENDPOINT_WORKING_DIRECTORY,
      }
    case 'pg': {
      const nodes = resolveAllNodes(spec, { passwords: new Map(), onSecret: () => undefined })
      const isAssumed = (spec.profile ?? generic.name) === generic.name
      const files = resolveFilesDirectory(spec)
      const profile = isAssumed ? duckdb : resolveProfile(spec.profile ?? '')
      const isReplicated =
        nodes.length > 1 && resolveTables(spec.cluster ?? {}, profile) === 'replicated'
      return {
        profile: restrictFileCapability(isReplicated ? addReplicas(profile) : profile, files),
        isAssumed,
        version: '',
        files: { kind: 'endpoint', directory: files?.directory ?? '.' } as const,
      }
    }
  }
}

const ENDPOINT_WORKING_DIRECTORY: FilesDirectory = { kind: 'endpoint', directory: '.' }
/** A placeholder: the folder that a real run creates has a random suffix. */
const IN_PROCESS: FilesDirectory = {
  kind: 'endpoint',
  directory: join(tmpdir(), 'goldeneye-example'),
}
