import { randomBytes } from 'node:crypto'
import { Redactor } from '../../../campaign/events/redact-events.js'
import { Doubts } from '../../../campaign/shadow/doubts.js'
import { MADE, MadeValues } from '../../../campaign/shadow/made-values.js'
import { differingTables } from '../../../campaign/shadow/same-start.js'
import { Shadow } from '../../../campaign/shadow/shadow.js'
import { Speeds } from '../../../campaign/shadow/speeds.js'
import { type Ask, userTables } from '../../../campaign/shadow/user-tables.js'
import { FileLog } from '../../../campaign/windows/file-log.js'
import { Totals } from '../../../campaign/windows/totals.js'
import { parseTargetSpec, type TargetSpec } from '../../../config/target-spec.js'
import { anonymiseCase } from '../../../corpus/anonymise/case.js'
import { swapBy } from '../../../corpus/anonymise/swap.js'
import { UsageError } from '../../../model/errors.js'
import type { TargetFacts } from '../../../model/target.js'
import type { EventBody } from '../../../report/events.js'
import { formatCount, formatRate, plural } from '../../../report/numbers.js'
import { duckdbVersionIn } from '../../../targets/duckdb/version.js'
import { startLab } from '../../../targets/lab/lab.js'
import { ConnectFailure } from '../../../targets/postgres-protocol/connection/connect-failure.js'
import { PgLink } from '../../../targets/postgres-protocol/pg-link.js'
import {
  addressOf,
  type ConnectionSettings,
} from '../../../targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../../targets/postgres-server/binaries.js'
import { noteLine } from '../../output/lines.js'
import { libraryFor } from '../../sides/duckdb-side.js'
import { bundledVersion } from '../../sides/own-version.js'
import { clock } from '../../surroundings.js'
import type { GivenFlags } from '../flags.js'
import { endpointsFor } from '../record/between.js'
import { type ReplayRun, remark, replayRun, replaySettings } from '../replay/replay-run.js'
import { BEGUN, type ShadowTask, shareOf } from './task.js'

const NAME = 'shadow'
const KEY_BYTES = 32
const LIMITS = { timeoutMs: 10_000, cancelGraceMs: 1_000 }
const TOLD_MAX = 20

/** Compares the candidate with today's server as long as traffic comes. Gives the exit code. */
export async function compare(task: ShadowTask, gone: AbortSignal): Promise<number> {
  const { flags } = task
  const [endpoint] = endpointsFor(flags.to ?? '')
  if (!endpoint) throw new UsageError('--to names no server', 'write it like --to postgres://host')
  const today = await openToday(endpoint)
  const candidate = await candidateFor(flags)
  try {
    const reference = flags.reference ?? today.reference
    const oracle = ['differential']
    const shown = { ...flags, subject: flags.compare, reference, oracle }
    const settings = replaySettings({ ...shown, ...candidate.flags })
    const { specs } = settings
    const plan = { verb: 'shadow', cases: [NAME], reference: today.facts }
    // A password is known by the object that names its server, so only what was started here is named anew.
    const subject = candidate.isOwn ? named(specs.subject, flags.compare ?? '') : specs.subject
    const told = { ...settings, flags: shown, specs: { ...specs, subject } }
    return await replayRun(told, plan, (run) =>
      compareTraffic(run, { ...task, gone, today, endpoint }),
    )
  } finally {
    await today.close()
    await candidate.close()
  }
}

function named(spec: TargetSpec, name: string): TargetSpec {
  return spec.kind === 'pg' ? { ...spec, name } : spec
}

interface Today {
  readonly facts: TargetFacts
  /** What answers as this server does, in a place of its own. */
  readonly reference: string
  /** Undefined where the URL has no login. */
  readonly ask: Ask | undefined
  readonly close: () => Promise<void>
}

/** Today's server is asked for its version and its tables, and nothing else. */
async function openToday(endpoint: ConnectionSettings): Promise<Today> {
  const address = addressOf(endpoint)
  const name = `postgres://${address}`
  try {
    const link = await PgLink.open(endpoint)
    const ask: Ask = (sql) => link.query(sql, LIMITS)
    await ask('SET default_transaction_read_only = on')
    const said = await ask('SELECT version()')
    const library = await ask('SELECT library_version FROM pragma_version()')
    const [version, duckdb] = [said, library].map((one) =>
      one.kind === 'rows' ? (one.rows[0]?.[0] ?? '') : '',
    )
    const inside = duckdbVersionIn(duckdb ?? '') ?? duckdbVersionIn(version ?? '')
    const facts = { name, version: version ?? '', duckdb: inside, profile: '', address, nodes: [] }
    return { facts, reference: referenceFor(inside), ask, close: () => link.close() }
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    noteLine(
      `goldeneye cannot log in at --to, so the tables are not compared at the start: ${error.message}`,
    )
    const facts = { name, version: '', profile: '', address, nodes: [] }
    return { facts, reference: 'none', ask: undefined, close: async () => undefined }
  }
}

function referenceFor(duckdb: string | undefined): string {
  if (duckdb !== undefined) return duckdb === bundledVersion() ? 'duckdb' : `duckdb@${duckdb}`
  const found = findPostgres({ directory: undefined, path: process.env.PATH })
  return found.kind === 'none' ? 'none' : 'postgres'
}

/** A version of DuckDB is started as a server of its own, which begins without tables. */
async function candidateFor(flags: GivenFlags) {
  const text = flags.compare ?? ''
  const spec = /^duckdb[@:]/.test(text) ? parseTargetSpec(text, '--compare') : undefined
  if (spec?.kind !== 'duckdb')
    return { isOwn: false, flags: { subject: text }, close: async () => undefined }
  const library = await libraryFor(spec, {
    role: 'subject',
    onIncident: ({ detail }) => noteLine(detail),
    untimed: (work) => work(),
  })
  const lab = await startLab({ nodes: 1, library })
  const [node] = lab.endpoints
  const subject = `postgres://goldeneye@${node?.host}:${node?.port}/lab?sslmode=disable`
  return { isOwn: true, flags: { subject, profile: 'lab' }, close: () => lab.close() }
}

async function compareTraffic(
  run: ReplayRun,
  {
    flags,
    traffic,
    isAgain,
    gone,
    today,
    endpoint,
  }: ShadowTask & { gone: AbortSignal; today: Today; endpoint: ConnectionSettings },
): Promise<void> {
  const { opened, record, investigation, known } = run
  const { sides } = opened
  const [candidate] = opened.endpoints ?? []
  if (!candidate)
    throw new UsageError(
      `--compare ${flags.compare} is no server that applications could use`,
      'name a URL, lab, postgres, duckdb@VERSION or duckdb:path/to/libduckdb.so',
    )
  const { ask, close } = await lastingLink(candidate, sides.subject.facts)
  await refuseSame(today.ask, ask, [endpoint, candidate])
  const say = (detail: string) => remark(run, detail)
  const doubts = new Doubts()
  const made = new MadeValues(ask, doubts)
  if (isAgain) doubts.add('the comparison began again, and what had waited was not sent')
  const differing = today.ask ? await differingTables(today.ask, ask, doubts) : []
  for (const detail of differing.slice(0, TOLD_MAX)) {
    noteLine(`not the same at the start: ${detail}`)
    say(`not the same at the start: ${detail}`)
  }
  const startedMs = clock.nowMs()
  const [totals, speeds] = [new Totals(), new Speeds()]
  const key = randomBytes(KEY_BYTES)
  const [redactor, swap] = [new Redactor(key), swapBy(key)]
  const privacy = { isPrivate: true }
  const emit = (event: EventBody) =>
    record.emit(privacy.isPrivate ? withheld(redactor, event) : event)
  const log = new FileLog(sides, emit, {
    withholding: {
      finding: (events, evidence) =>
        privacy.isPrivate ? redactor.finding(events, evidence) : events,
    },
  })
  const from = { workload: NAME, index: 0, seed: '0' }
  process.send?.(BEGUN)
  await new Shadow({
    ...{ from, sides, today: today.facts, known, log, totals, doubts, made, speeds, privacy },
    investigation: {
      ...investigation,
      // What another version of DuckDB changes is what the user wants to know.
      perturbed: async () =>
        (await investigation.perturbed()).filter(({ path }) => path !== 'version'),
    },
    anonymise: (plan) => anonymiseCase({ header: {}, plan }, swap).case.plan,
    ...{ traffic, candidate, copied: endpoint.database, gone, say },
    tables: () => userTables(ask),
    askCandidate: ask,
    timeoutMs: investigation.settings.timeoutMs,
    isReadOnly: flags.reads === true,
    sample: shareOf(flags.sample),
    nowMs: clock.nowMs,
    nowUs: clock.microseconds(),
    tell: (statements) =>
      record.within(
        `${formatCount(statements)} statements, ${formatRate(statements, clock.nowMs() - startedMs)}, ${plural(log.shown.size, 'finding')}`,
      ),
  }).run()
  if (totals.statements === 0) say('no application has sent a statement that could be compared')
  for (const [found, { count }] of log.shown)
    if (count > 1) say(`${found} shows in ${plural(count, 'statement')} of the applications`)
  for (const doubt of doubts.all.slice(0, TOLD_MAX)) say(`differences prove nothing in ${doubt}`)
  if (made.all.length > 0) say(`not compared, because ${MADE}: ${made.all.join(', ')}`)
  for (const change of speeds.changes()) record.emit({ type: 'version-change', ...change })
  const elapsedMs = clock.nowMs() - startedMs
  record.emit(totals.finished(from, { elapsedMs, notJudgedBy: [], skipped: [] }))
  await close()
}

/** For goldeneye's own questions to the candidate, also after it was away. */
async function lastingLink(candidate: ConnectionSettings, { duckdb }: TargetFacts) {
  const open = async () => {
    const opened = await PgLink.open(candidate)
    // The session that has the lock may be waiting for this answer.
    if (duckdb === undefined) await opened.query("SET lock_timeout = '1s'", LIMITS)
    return opened
  }
  let link = Promise.resolve(await open())
  const ask: Ask = async (sql) => {
    link = link.then((one) => (one.death === undefined ? one : open().catch(() => one)))
    return (await link).query(sql, LIMITS)
  }
  return { ask, close: async () => (await link).close() }
}

/** What is said of a finding that was seen once has no values in it. */
function withheld(redactor: Redactor, event: EventBody): EventBody {
  const said = redactor.event(event)
  return event.type === 'finding-closed' && said.type === 'finding-closed'
    ? { ...said, observed: event.observed }
    : said
}

/** A candidate that is today's server would get every change twice. */
async function refuseSame(
  today: Ask | undefined,
  candidate: Ask,
  [left, right]: readonly [ConnectionSettings, ConnectionSettings],
): Promise<void> {
  const started = `SELECT pg_postmaster_start_time(), current_database()`
  const isSameStart = async () => {
    const answers = await Promise.all([today?.(started), candidate(started)])
    const [one, other] = answers.map((said) => (said?.kind === 'rows' ? said.rows[0]?.join() : ''))
    return one !== '' && one === other
  }
  const isSamePlace = addressOf(left) === addressOf(right) && left.database === right.database
  if (isSamePlace || (await isSameStart()))
    throw new UsageError(
      '--compare is the database of --to, and every change would be made there twice',
      'name a copy of it',
    )
}
