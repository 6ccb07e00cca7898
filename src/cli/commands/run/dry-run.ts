import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { printCase } from '../../../cases/case-file.js'
import { listTargetFlags, resolveSetting, toCommandLineArgs } from '../../../config/settings.js'
import { nextScope } from '../../../config/surroundings.js'
import type { TargetSpec } from '../../../config/target-spec.js'
import { planOf } from '../../../generate/sample.js'
import { caseSeed } from '../../../generate/seed.js'
import { LAB_ACTIONS } from '../../../lab/lab-control.js'
import { clip } from '../../../model/clip.js'
import { describeMissingCapabilities } from '../../../model/missing-capabilities.js'
import { type CaseId, type Plan, type Step, statementsOf } from '../../../model/plan.js'
import { quoteShellWord } from '../../../model/shell-word.js'
import type { Statement } from '../../../model/statement.js'
import type { Scope } from '../../../model/target.js'
import type { Oracle } from '../../../model/verdict.js'
import { printLine } from '../../../report/console/lines.js'
import { pluralize } from '../../../report/numbers.js'
import { createStatementScorer } from '../../../runner/guidance/weights.js'
import { createCapabilityChecker } from '../../../runner/requirements.js'
import { numberSmokeChecks, Schedule } from '../../../runner/schedule.js'
import { buildContainmentRules } from '../../../sides/containment-rules.js'
import {
  resolveEndpoints,
  resolveFilesDirectory,
  restrictFileCapability,
} from '../../../sides/pg-side.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { Binder, type FilesDirectory } from '../../../targets/binder.js'
import { Containment, type ContainmentRules } from '../../../targets/containment/containment.js'
import { getSharedStatementReader } from '../../../targets/containment/reader.js'
import { SessionGuard } from '../../../targets/containment/session-guard.js'
import { readBundledDuckDBVersion } from '../../../targets/duckdb/installed.js'
import { listConfiguredActions } from '../../../targets/postgres-protocol/command-control.js'
import { duckdb } from '../../../targets/profile/duckdb.js'
import { ducklake } from '../../../targets/profile/ducklake.js'
import { generic } from '../../../targets/profile/generic.js'
import { lab } from '../../../targets/profile/lab.js'
import { resolveProfile } from '../../../targets/profile/named.js'
import { postgres } from '../../../targets/profile/postgres.js'
import { quack } from '../../../targets/profile/quack.js'
import { KnownDifferences } from '../../../triage/accepted/known-differences.js'
import { selectApplicableKnown } from '../../../triage/accepted/known-events.js'
import { EXIT } from '../../exit.js'
import type { GivenFlags } from '../flags.js'
import { getTodayIsoDate, type KnownFolder, readKnownFolder } from '../known/known-folder.js'
import { STEPS_MAX } from './run.js'
import { listSmokeChecks, runRequest } from './run-request.js'

/**
 * `goldeneye run --dry-run`: prints what a run with the same flags would send to the subject,
 * without connecting.
 */
export async function printDryRun(asked: GivenFlags): Promise<number> {
  const request = runRequest(asked)
  const { flags, config, specs, search, workloads, oracles, guidance } = request
  const subject = describeSubjectOffline(specs.subject)
  const supports = createCapabilityChecker(subject.profile)
  const { able, unable } = supports.divide(workloads)
  const read = await readKnownFolder(flags, config.knownDifferences)
  const known = selectKnownDifferences(read, oracles, subject)
  const context = {
    supports: supports.has,
    maxSteps: STEPS_MAX,
    clients: search,
    ducklake: search.ducklake,
    faults: search.faults,
    nodeActions:
      specs.subject.kind === 'lab'
        ? LAB_ACTIONS
        : specs.faults && listConfiguredActions(specs.faults),
    ownsNodes: specs.subject.kind === 'lab',
    nodeCount:
      specs.subject.kind === 'lab'
        ? specs.subject.nodes
        : specs.faults && Object.keys(specs.faults.nodes).length,
    wanted: guidance && createStatementScorer(guidance),
  }
  // Without --cases, print one case per workload. The count in the config file is meant for real
  // runs and is too many to read.
  const cases =
    resolveSetting(flags.cases, 'cases') === undefined ? able.length : (search.cases ?? 0)

  const sending = {
    subject,
    reader: await getSharedStatementReader(),
    rules: buildContainmentRules(specs),
  }
  await sending.rules.functions?.learnFrom(undefined, sending.reader)
  const counted = new StatementCounter()
  const tickets = new Schedule(able, search.seed, cases, search).take(cases)
  const show = (id: CaseId, drawn: Plan) => {
    const { plan, text } = formatDryRunCase(id, known.withoutKnownReads(drawn), sending)
    counted.add(plan)
    printLine(clipLongLines(text))
  }
  const questions = numberSmokeChecks(
    listSmokeChecks(request, subject.profile),
    search.seed,
    search,
  )
  for (const { id, plan } of questions) show(id, plan)
  for (const { workload, id } of tickets)
    show(id, planOf(workload, context, caseSeed(search.seed, workload.name, id.index)))
  for (const { name, missing } of unable)
    printLine(`-- ${name} is skipped: ${describeMissingCapabilities(missing)}`)
  printLine(counted.text(tickets.length, questions.length))
  printLine(sending.rules.isOff ? UNPROTECTED : CONTAINED)
  if (subject.isAssumed) printLine(ASSUMED)
  const { writers, commits, sessions, ducklakeVersion, faults, guidance: file, shard } = flags
  const shape = { writers, commits, sessions, ducklakeVersion, faults, guidance: file, shard }
  const again = [
    ...toCommandLineArgs({ seed: search.seed, cases, ...shape }),
    ...listTargetFlags(asked),
  ]
  const names = flags.workload ?? []
  printLine(
    `-- nothing was sent; to run these cases: npx --no-install goldeneye run ${[...names, ...again].map(quoteShellWord).join(' ')}`,
  )
  return EXIT.agree
}

const CONTAINED =
  '-- these cases only change schemas and databases whose names begin with goldeneye_, which are dropped after each case'
const UNPROTECTED =
  '-- with --unprotected the statements are sent as written, and may change anything in the database'
const ASSUMED = `-- these are the plans for --profile duckdb, which supports everything. Without --profile, a real run first probes
-- the server and generates only what the server supports`

/** Longer lines are clipped, because a single value can be a megabyte. */
const LINE_MAX = 10_000

function clipLongLines(text: string): string {
  return text
    .split('\n')
    .map((line) => clip(line, LINE_MAX))
    .join('\n')
}

/**
 * Selects the applicable known differences, because a real run skips reads that could only
 * reproduce one of them.
 */
function selectKnownDifferences(
  read: KnownFolder,
  oracles: readonly Oracle[],
  { profile, version }: UnopenedSubject,
): KnownDifferences {
  if (!read) return new KnownDifferences([])
  const judging = createCapabilityChecker(profile)
    .divide(oracles)
    .able.map(({ name }) => name)
  const place = { subject: { profile: profile.name, version }, oracles: judging }
  return selectApplicableKnown({ ...read, place, today: getTodayIsoDate() }).differences
}

function formatDryRunCase(
  id: CaseId,
  { plan, notSent }: ReturnType<KnownDifferences['withoutKnownReads']>,
  sending: SentTextRules,
) {
  const sent = simulateSentPlan(plan, nextScope(), sending)
  const text = [
    printCase({ header: { from: id }, plan: sent.plan }),
    ...notSent.map(({ known: { name }, count }) => {
      return `-- ${pluralize(count, 'statement')} not sent: the known difference ${name}\n`
    }),
    ...sent.keptBack.map((because) => `-- 1 statement not sent: ${because}\n`),
  ]
  return { plan: sent.plan, text: text.join('') }
}

class StatementCounter {
  private readonly kinds = new Map<string, number>()
  private clients = 0

  add(plan: Plan): void {
    this.clients += plan.clients?.length ?? 0
    for (const { sql } of statementsOf(plan)) {
      for (const one of splitStatements(sql)) {
        const kind = statementKind(one.text) || 'empty'
        this.kinds.set(kind, (this.kinds.get(kind) ?? 0) + 1)
      }
    }
  }

  text(cases: number, questions: number): string {
    const most = [...this.kinds].sort(([, one], [, other]) => other - one)
    const all = most.reduce((sum, [, count]) => sum + count, 0)
    const kinds = most.map(([kind, count]) => `${count} ${kind}`).join(', ')
    const clients = `-- ${pluralize(this.clients, 'client')} not shown: their statements depend on the server's responses\n`
    const asked = questions > 0 ? `${pluralize(questions, 'smoke check')}, ` : ''
    return `${this.clients > 0 ? clients : ''}-- ${pluralize(cases, 'case')}, ${asked}${pluralize(all, 'statement')}: ${kinds}`
  }
}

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
    const contained = guard.check(speaksPostgres ? (one.postgres ?? one.sql) : one.sql)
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
  const steps = plan.steps.flatMap((step): readonly Step[] => {
    if (step.kind === 'open') guards.set(step.session, newGuard())
    if (step.kind !== 'statement') return [step]
    const sent = bound(step.statement, guards.get(step.session) ?? newGuard())
    return sent.map((statement) => ({ ...step, statement }))
  })
  return { plan: { ...plan, steps, features: [] }, keptBack }
}

type UnopenedSubject = ReturnType<typeof describeSubjectOffline>

/**
 * Describes the subject without connecting. Throws UsageError for a URL or profile that a real run
 * would reject.
 */
function describeSubjectOffline(spec: TargetSpec) {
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
      return { ...bundled, profile: lab, files: ENDPOINT_WORKING_DIRECTORY }
    case 'postgres':
      return { ...bundled, profile: postgres, version: '', files: ENDPOINT_WORKING_DIRECTORY }
    case 'pg': {
      // Called only to validate the URL.
      resolveEndpoints(spec, { passwords: new Map(), onSecret: () => undefined })
      const isAssumed = (spec.profile ?? generic.name) === generic.name
      const files = resolveFilesDirectory(spec)
      const profile = isAssumed ? duckdb : resolveProfile(spec.profile ?? '')
      return {
        profile: restrictFileCapability(profile, files),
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
