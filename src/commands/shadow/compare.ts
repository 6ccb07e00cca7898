import { randomBytes } from 'node:crypto'
import { anonymizeCase } from '../../cases/anonymize/case.js'
import { createNumberReplacer } from '../../cases/anonymize/swap.js'
import { clock } from '../../config/surroundings.js'
import { parseTargetSpec, type TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { startLab } from '../../lab/lab.js'
import type { EventBody } from '../../report/events.js'
import { formatCount, formatRate, pluralize } from '../../report/numbers.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { Redactor } from '../../runner/events/redact-events.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import { ensureDuckDBLibrary } from '../../runner/open-targets/duckdb-side.js'
import { getBundledDuckDBVersion } from '../../runner/open-targets/own-version.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../targets/postgres-server/binaries.js'
import { emitSubjectNote, type ReplayRun } from '../replay/files/replay-run.js'
import { executeReplayRun, resolveReplaySettings } from '../replay/replay-run.js'
import { FileLog } from '../replay/streaming/file-log.js'
import { Totals } from '../replay/streaming/totals.js'
import type { CommandOptions } from '../shared/options.js'
import { resolveOutput } from '../shared/output.js'
import { Doubts } from './comparison/doubts.js'
import { Footprints } from './comparison/footprints.js'
import { GENERATED_VALUES_DIFFER, GeneratedValues } from './comparison/generated-values.js'
import { Latencies } from './comparison/latencies.js'
import { Shadow } from './comparison/shadow.js'
import { describeExcuses, listClaims } from './comparison/summary.js'
import { compareAtStart } from './comparison/table-contents.js'
import { listUserTables } from './comparison/user-tables.js'
import type { WriteGuard } from './comparison/write-guard.js'
import {
  findCandidateHost,
  openGuard,
  openOwnLink,
  openProduction,
  type Production,
} from './servers.js'
import { BEGUN, parseSampleShare, type ShadowSignals, type ShadowTask } from './task.js'

const NAME = 'shadow'
const KEY_BYTES = 32
const NOTES_MAX = 20

/** Compares the candidate with the production server until the traffic ends. */
export async function compareShadowTraffic(
  task: ShadowTask,
  signals: ShadowSignals,
): Promise<RunOutcome> {
  const { flags } = task
  const today = await openProduction(flags.to ?? '').catch(throwAsUsageError)
  const candidate = await prepareCandidate(flags)
  try {
    const reference =
      flags.reference ?? (today.link ? chooseReferenceTarget(today.facts.duckdb) : 'none')
    const oracle = ['differential']
    const shown = { ...flags, reference, oracle }
    const settings = resolveReplaySettings({ ...shown, ...candidate.flags })
    const { specs } = settings
    // Opening the sides already writes to the candidate, so first prove that it is a different database.
    const host = candidate.isOwn
      ? undefined
      : await findCandidateHost(specs).catch(throwAsUsageError)
    const guard = await openGuard(today, host, flags.reads === true)
    const plan = { verb: 'shadow', cases: [NAME], reference: today.facts }
    // Passwords are keyed by spec identity, so only copy and rename the spec of a candidate that
    // goldeneye started.
    const subject = candidate.isOwn
      ? renamePgTarget(specs.subject, flags.subject ?? '')
      : specs.subject
    const output = { ...resolveOutput(shown, settings.config), hidesSql: true }
    const told = { ...settings, output, flags: shown, specs: { ...specs, subject } }
    return await executeReplayRun(told, plan, (run) =>
      compareTraffic(run, { ...task, ...signals, today, host, guard }),
    )
  } finally {
    await today.link?.close()
    await candidate.close()
  }
}

function renamePgTarget(spec: TargetSpec, name: string): TargetSpec {
  return spec.kind === 'pg' ? { ...spec, name } : spec
}

function throwAsUsageError(error: unknown): never {
  throw error instanceof ConnectFailure ? error.asUsageError() : error
}

interface ComparisonContext extends ShadowTask, ShadowSignals {
  readonly today: Production
  /** The candidate's host, unless goldeneye has started it. */
  readonly host: ConnectionSettings | undefined
  readonly guard: WriteGuard
}

function chooseReferenceTarget(duckdb: string | undefined): string {
  if (duckdb !== undefined)
    return duckdb === getBundledDuckDBVersion() ? 'duckdb' : `duckdb@${duckdb}`
  const found = findPostgres({ directory: undefined, path: process.env.PATH })
  return found.kind === 'none' ? 'none' : 'postgres:standbys=1'
}

/** If the candidate is a DuckDB version, starts it as an empty one-node lab server. */
async function prepareCandidate(flags: CommandOptions<'shadow'>) {
  // The candidate receives writes, so it never comes from GOLDENEYE_SUBJECT or the config file.
  const text = flags.subject ?? ''
  const spec = /^duckdb[@:]/.test(text) ? parseTargetSpec(text, '--subject') : undefined
  if (spec?.kind !== 'duckdb')
    return { isOwn: false, flags: { subject: text }, close: async () => undefined }
  const library = await ensureDuckDBLibrary(spec, {
    role: 'subject',
    onIncident: ({ detail }) => printStderrLine(detail),
    untimed: (work) => work(),
  })
  const lab = await startLab({ nodes: 1, library })
  const [node] = lab.endpoints
  const subject = `postgres://goldeneye@${node?.host}:${node?.port}/lab?sslmode=disable`
  return { isOwn: true, flags: { subject, profile: 'lab' }, close: () => lab.close() }
}

async function compareTraffic(
  run: ReplayRun,
  { flags, traffic, isAgain, gone, disconnected, today, host, guard }: ComparisonContext,
): Promise<void> {
  const { opened, record, investigation, known } = run
  const { sides } = opened
  const candidate = host ?? opened.endpoints?.[0]
  if (!candidate)
    throw new UsageError(
      `--subject ${flags.subject} is not a server that applications can connect to`,
      'name a URL, lab, postgres, duckdb@VERSION or duckdb:path/to/libduckdb.so',
    )
  const link = await openOwnLink(candidate).catch(throwAsUsageError)
  const { ask, close } = link
  const isSameEngine = !link.duckdb === !today.facts.duckdb
  const servers = today.link && { production: today.link.ask, candidate: ask, isSameEngine }
  const catalog = today.link ?? link
  const say = (detail: string) => emitSubjectNote(run, detail)
  const doubts = new Doubts()
  const made = new GeneratedValues(ask, doubts)
  if (isAgain) doubts.add('the comparison restarted, and queued traffic was not sent')
  const differing = servers ? await compareAtStart(servers, doubts) : []
  for (const detail of differing.slice(0, NOTES_MAX)) {
    printStderrLine(`the servers differ at the start: ${detail}`)
    say(`the servers differ at the start: ${detail}`)
  }
  const startedMs = clock.nowMs()
  const [totals, speeds] = [new Totals(), new Latencies()]
  const key = randomBytes(KEY_BYTES)
  const [redactor, swap] = [new Redactor(key), createNumberReplacer(key)]
  const privacy = { isPrivate: true }
  const emit = (event: EventBody) =>
    record.emit(privacy.isPrivate ? redactShadowEvent(redactor, event) : event)
  const log = new FileLog(sides, emit, {
    withholding: {
      finding: (events, evidence) =>
        privacy.isPrivate ? redactor.finding(events, evidence) : events,
    },
  })
  const from = { workload: NAME, index: 0, seed: '0' }
  process.send?.(BEGUN)
  const result = await new Shadow({
    from,
    sides,
    today: today.facts,
    known,
    log,
    totals,
    doubts,
    made,
    speeds,
    privacy,
    investigation: {
      ...investigation,
      // Drop the `version` variant: differences between DuckDB versions are exactly what the user
      // wants to see.
      perturbed: async () =>
        (await investigation.perturbed()).filter(({ path }) => path !== 'version'),
    },
    anonymise: (plan) => anonymizeCase({ header: {}, plan }, swap).case.plan,
    traffic,
    candidate,
    copied: today.host.database,
    gone,
    disconnected,
    guard,
    say,
    warn: printStderrLine,
    servers: flags.reads ? undefined : servers,
    loadFootprints: () => Footprints.load(catalog.ask, catalog.duckdb !== undefined),
    tables: () => listUserTables(ask),
    askCandidate: ask,
    timeoutMs: investigation.settings.timeoutMs,
    isReadOnly: flags.reads === true,
    sample: parseSampleShare(flags.sample),
    nowMs: clock.nowMs,
    nowUs: clock.microseconds(),
    onProgress: (statements) =>
      record.within(
        `${formatCount(statements)} statements, ${formatRate(statements, clock.nowMs() - startedMs)}, ${pluralize(log.shown.size, 'finding')}`,
      ),
  }).run()
  for (const line of describeExcuses(result, totals.statements)) say(line)
  for (const claim of listClaims(result, totals.statements))
    record.emit({ type: 'claim', ...claim })
  for (const [found, { count }] of log.shown)
    if (count > 1) say(`${found} occurs in ${pluralize(count, 'application statement')}`)
  for (const doubt of doubts.all.slice(0, NOTES_MAX))
    say(`differences are inconclusive in ${doubt}`)
  if (made.all.length > 0)
    say(`not compared, because ${GENERATED_VALUES_DIFFER}: ${made.all.join(', ')}`)
  for (const change of speeds.changes()) record.emit({ type: 'version-change', ...change })
  const elapsedMs = clock.nowMs() - startedMs
  record.emit(totals.finished(from, { elapsedMs, notJudgedBy: [], skipped: [] }))
  await close()
}

/** Redacts an event, but keeps a finding's `observed` text, which contains no data values. */
function redactShadowEvent(redactor: Redactor, event: EventBody): EventBody {
  const redacted = redactor.event(event)
  return event.type === 'finding-closed' && redacted.type === 'finding-closed'
    ? { ...redacted, observed: event.observed }
    : redacted
}
