import { dirname } from 'node:path'
import { BLOB_SHOWN_MAX, encodeText } from '../cases/blob.js'
import { clip } from '../core/clip.js'
import { formatCommand } from '../core/launcher.js'
import { quoteShellWord } from '../core/shell-word.js'
import { OUTAGE_ORACLE } from '../core/verdict.js'
import { createLookupTable } from '../core/word-table.js'
import { extractDuckDBVersion } from '../targets/duckdb/version.js'
import { type CaseTables, formatWorkloadName } from './case-tables.js'
import { formatClaim } from './claims.js'
import { formatCluster } from './cluster/cluster-summary.js'
import type {
  CountedReason,
  EventMismatch,
  EventOf,
  EventStep,
  FactsOf,
  TargetFactsOfRun,
} from './events.js'
import { listFaultFlags } from './fault-flags.js'
import {
  describeExternalBlame,
  type FindingGroup,
  type FindingSummary,
  isCounted,
  type Occurrence,
} from './findings.js'
import { rankHarm } from './harm.js'
import { removePlaceholders } from './headline/change-format.js'
import { buildTitle } from './headline/headline.js'
import { formatCount, formatDuration, pluralize } from './numbers.js'
import type { RunSummary } from './summary.js'
import { formatRepair, formatUnrepaired } from './unrepaired.js'
import { escapeInvisible } from './visible.js'

const STATEMENT_LENGTH_MAX = 160

type Started = Pick<EventOf<'run-started'>, 'targetFlags'>

const KINDS = createLookupTable({
  crash: 'crash',
  hang: 'hang',
  nodes: 'nodes disagree',
  invariant: 'broken invariant',
  'server-report': 'server-reported error',
  'tenant-leak': 'tenant leak',
})

/** The kind of a mismatch in words, such as `type mismatch` or `crash`. */
export function formatMismatchKind({ mismatch }: Pick<EventMismatch, 'mismatch'>): string {
  return KINDS[mismatch] ?? `${escapeInvisible(mismatch)} mismatch`
}

/** Example: `corpus/x.case.sql:7: the secret "key" is not set`. The line number is omitted if unknown. */
export function formatCaseNotRun(event: FactsOf<'case-not-run'>): string {
  const line = event.line === undefined ? '' : `:${event.line}`
  return `${escapeInvisible(formatWorkloadName(event.workload))}${line}: ${escapeInvisible(event.because)}`
}

/** Example: `corpus/x.case.sql: agrees now (was type mismatch)`. */
export function formatFixedCase({
  workload,
  mended: kind = '',
  runs,
}: EventOf<'case-finished'>): string {
  return `${escapeInvisible(workload)}: agrees now${runs ? ` in ${runs} runs` : ''} (was ${formatMismatchKind({ mismatch: kind })})`
}

type LeftOpen = Pick<RunSummary, 'unfollowed' | 'open' | 'finished'>

/** Example: `not triaged: value mismatch · ... in joins #17: SELECT ...`. */
export function formatUntriaged({ unfollowed, open, finished }: LeftOpen): readonly string[] {
  const how = finished ? 'ended' : 'was killed'
  return [
    ...open.map((event) => {
      const place = `${buildTitle(event)} in ${formatOccurrence(event)}`
      return `the run ${how} during triage of: ${place}`
    }),
    ...unfollowed.map((event) => {
      const statement = removePlaceholders(event.statement ?? '')
        .replaceAll(/\s+/g, ' ')
        .trim()
      const title = buildTitle(event)
      const text = title.includes(statement)
        ? ''
        : `: ${clip(escapeInvisible(statement), STATEMENT_LENGTH_MAX)}`
      return `not triaged: ${title} in ${formatOccurrence(event)}${text}`
    }),
  ]
}

/** Example: `GE-1 has similar findings: GE-2, GE-3`. */
export function groupText({ id, members }: FindingGroup): string {
  return `${id} has similar findings: ${members.slice(1).join(', ')}`
}

type WithFiles = Pick<RunSummary, 'findings' | 'started'>

/**
 * Lists a group's member in each of the other replayed files. Its example is attached to only one
 * file.
 */
function listOtherAffectedFiles(
  first: FindingSummary,
  { findings, started }: WithFiles,
): readonly FindingSummary[] {
  const { files } = started.config
  if (!Array.isArray(files) || !isCounted(first)) return []
  const seen = findings
    .filter(({ id, cause }) => (cause ?? id) === first.id)
    .flatMap((member) =>
      member.seen.map((place) => ({
        ...member,
        cause: undefined,
        line: undefined,
        file: undefined,
        ...place,
      })),
    )
    .toSorted((one, other) => one.index - other.index)
  const others = seen.filter(({ workload }) => workload !== first.workload)
  return [...Map.groupBy(others, ({ workload }) => workload).values()].flatMap((all) =>
    all.slice(0, 1),
  )
}

/** Repeats each finding for every file with the same bug, so that none of these files looks clean in CI. */
export function repeatPerFile(summary: WithFiles): readonly FindingSummary[] {
  const further = summary.findings.flatMap((one) => listOtherAffectedFiles(one, summary))
  // Distinct findings go first, because GitHub shows only ten annotations.
  return [...summary.findings, ...further]
}

/** Example: `GE-1 is also in b.sql:3, c.sql:1`. */
export function formatOtherAffectedFiles(
  first: FindingSummary,
  summary: WithFiles,
): string | undefined {
  const others = listOtherAffectedFiles(first, summary).map(
    (one) => formatOccurrence(one) + (one.id === first.id ? '' : ` (as ${one.id})`),
  )
  return others.length > 0 ? `${first.id} is also in ${others.join(', ')}` : undefined
}

/** What to do next. `known add` needs `--out` to find a run that is not in the folder `reports`. */
export function formatNextStep(
  { next, verdict, checks, findings, started }: RunSummary,
  folder: string,
): string | undefined {
  const out = dirname(folder)
  if (next === undefined || verdict !== 'findings' || checks) return next
  const faults = listFaultFlags(
    findings.map((one) => one.case),
    started.targetFlags,
  )
  const flags = [
    ...(out === 'reports' ? [] : ['--out', out]),
    ...(next.includes(' known add ') ? faults : []),
  ]
  return [next, ...flags.map(quoteShellWord)].join(' ')
}

/**
 * Returns a line for each finding with a more severe duplicate, so that a wrong count cannot hide a
 * lost commit.
 */
export function describeSevereDuplicates(
  findings: readonly FindingSummary[],
  causes = findings,
): readonly string[] {
  return causes.filter(isCounted).flatMap((first) => {
    const worse = findings.find((one) => one.cause === first.id && rankHarm(one) < rankHarm(first))
    return worse ? `${first.id} has a more severe duplicate, ${worse.id}: ${buildTitle(worse)}` : []
  })
}

/**
 * Examples: `confirmed 5/5`, `flaky 3/5`, `unconfirmed 0/5`, or what was observed if it could not
 * be rerun.
 */
export function formatFindingStatus(finding: FindingSummary): string {
  const { status, confirmed, observed } = finding
  if (observed !== undefined && finding.blame !== 'upstream')
    return `seen${finding.isRecurring ? '' : ' once'}: ${escapeInvisible(observed)}`
  const seen = confirmed ? `${status} ${confirmed.times}/${confirmed.of}` : status
  return describeExternalBlame(finding) ?? seen
}

/**
 * Identifies a generated case, such as `typed-mutations #1817`, or a line of a file, such as
 * `shop.log:17`.
 */
export function formatOccurrence({ workload, index, line, file = workload }: Occurrence): string {
  if (line !== undefined) return `${escapeInvisible(file)}:${line}`
  const source = file === workload ? '' : ` (from ${escapeInvisible(file)})`
  return `${escapeInvisible(formatWorkloadName(workload))} #${index}${source}`
}

/**
 * Returns the location to link a finding to: the line in the replayed file, or its minimal case in
 * the run's folder.
 */
export function locateFinding(
  {
    id,
    workload,
    line,
    file = workload,
  }: Pick<FindingSummary, 'id' | 'workload' | 'line' | 'file'>,
  { started }: { readonly started: Pick<RunSummary['started'], 'config'> },
  folder: string,
): { readonly file: string; readonly line: number | undefined } {
  const { files } = started.config
  if (Array.isArray(files) && files.includes(workload)) return { file, line }
  return { file: `${folder}/findings/${id}/case.sql`, line: undefined }
}

/** Formats a statement's protocol mode and parameter values as a trailing SQL comment. */
export function formatSendComment(step: Pick<EventStep, 'delivery' | 'params'>): string {
  const text = [step.delivery, step.params].filter(Boolean).join('; ')
  return (
    text && ` /* ${clip(escapeInvisible(text), STATEMENT_LENGTH_MAX).replaceAll('*/', '* /')} */`
  )
}

/** Example: `step 4 of 4, session a`, as far as that is known. */
export function formatMismatchStep({ oracle, mismatch, steps }: FindingSummary): string {
  if (oracle === OUTAGE_ORACLE) return 'under concurrent load'
  if (mismatch.stepIndex === undefined) return 'the final state'
  const of = steps.length > 0 ? ` of ${steps.length}` : ''
  const session = steps[mismatch.stepIndex]?.session
  const where = session === undefined ? '' : `, session ${escapeInvisible(session)}`
  return `step ${mismatch.stepIndex + 1}${of}${where}`
}

/** Example: `reduced from 41 to 4 steps with 120 executions in 38 s`; undefined if nothing was reduced. */
export function formatReductionSummary({ reduced, status }: FindingSummary): string | undefined {
  if (!reduced) return undefined
  const { stepsBefore, stepsAfter, executions, elapsedMs, minimal } = reduced
  const work = `${pluralize(executions, 'execution')} in ${formatDuration(elapsedMs)}`
  const or = status === 'flaky' ? ' or the bug reproduces too rarely' : ''
  const open = minimal ? '' : `; not minimal, because the budget ran out${or}`
  return `reduced from ${stepsBefore} to ${pluralize(stepsAfter, 'step')} with ${work}${open}`
}

/**
 * Lists the parts that the minimal case needs, with the result of removing each: `without DELETE
 * FROM t0: this mismatch does not occur`.
 */
export function formatRequiredParts({ reduced }: FindingSummary, max: number): readonly string[] {
  return (reduced?.mattered ?? []).slice(0, max).map(({ what, instead }) => `${what}: ${instead}`)
}

/** Example: `duckdb 1.5.6`; only the name if the version is unknown. */
export function formatTargetAndVersion(facts: TargetFactsOfRun | undefined): string {
  if (!facts) return 'not reached'
  return escapeInvisible(`${facts.name} ${facts.version}`.trim())
}

/** Names the subject of a run and its unrepaired nodes, and says how much of each claim was verified. */
export function formatEvidence(summary: RunSummary): readonly string[] {
  return [
    `subject ${escapeInvisible(summary.subject?.name ?? 'not reached')}`,
    ...formatCluster(summary.cluster, summary.subject, { hasSuite: !!summary.checks }).map(
      escapeInvisible,
    ),
    ...formatUnrepairedLines(summary),
    ...summary.claims.map(formatClaim),
  ]
}

export function formatUnrepairedLines({ unrepaired }: RunSummary): readonly string[] {
  return unrepaired.map((fault) => `! ${formatUnrepaired(fault)}: ${formatRepair(fault)}`)
}

/**
 * Builds the commands that rerun a finding: one for its case file, and one with a `ge1:` token if
 * that is short enough.
 */
export function replayLines(
  { targetFlags }: Started,
  finding: Pick<FindingSummary, 'id' | 'case' | 'recheck'>,
  folder: string | undefined,
  command: 'replay' | 'reduce' = 'replay',
): readonly string[] {
  // A replay of a regression would keep failing after its fix, because of the server's old bugs.
  if (finding.recheck && command === 'replay')
    return [formatCommand('check', ...finding.recheck, ...targetFlags)]
  // Encodes the case as it is in the log, so that masked secrets stay masked here.
  const blob = encodeText(finding.case)
  const isShort = blob.length <= BLOB_SHOWN_MAX
  const words = [
    ...(folder === undefined ? [] : [`${folder}/findings/${finding.id}/case.sql`]),
    ...(isShort ? [blob] : []),
  ]
  const flags = [...targetFlags, ...listFaultFlags([finding.case], targetFlags)]
  const isElsewhere = words.length === 0
  const lines = (isElsewhere ? ['case.sql'] : words).map((word) =>
    formatCommand(command, word, ...flags),
  )
  return isElsewhere ? ['# with the case below in case.sql', ...lines] : lines
}

/** These reasons for a relaxed comparison are part of a case and of its hash in a suite, so only reports can reword them. */
const REASON_TEXTS = createLookupTable({
  'it asks about the whole endpoint, where others have things too': 'it reads server-wide state',
  'no order was asked for; UUIDs and sizes of files are left out':
    'the query has no ORDER BY; UUIDs and file sizes are ignored',
})

export function formatReason(because: string): string {
  return REASON_TEXTS[because] ?? because
}

/** Example: `3 × row order: no ORDER BY`. */
export function formatCountedReason({ what, because, count }: CountedReason): string {
  return `${formatCount(count)} × ${what}: ${formatReason(because)}`
}

/** Example: `3 × an error: Division by zero in expression; lines 3, 7, 9 (queries.sql)`. */
export function formatCountedChange({ count, because, what }: CountedReason): string {
  return `${formatCount(count)} × ${because} (${what})`
}

/** What concurrent clients did, such as `commits: 24 acknowledged` or `lost-race: 27 at the batch, 2 at COMMIT`. */
export function formatClientCounts({ clients }: Pick<CaseTables, 'clients'>): readonly string[] {
  const whats = [...new Set(clients.map(({ what }) => what))].sort()
  return whats.map((what) => {
    const counts = clients.filter((one) => one.what === what)
    const parts = counts.map(
      ({ because, count }) => `${formatCount(count)} ${escapeInvisible(because)}`,
    )
    return `${what}: ${parts.join(', ')}`
  })
}

/**
 * Warns if the two sides run different DuckDB versions. Undefined if they match, one is unknown, or
 * there are no findings.
 */
export function formatVersionWarning(
  run: Pick<RunSummary, 'reference' | 'subject'> & {
    readonly incidents?: readonly { readonly unavailableDuckDB?: string }[]
    readonly findings: readonly unknown[]
    readonly checks?: RunSummary['checks']
  },
): string | undefined {
  // `check` has already judged its regressions with the server's version.
  if (run.checks?.mode === 'check') return undefined
  const { findings, reference, subject } = run
  const [right, other] = [reference, subject].map(
    (facts) => facts?.duckdb ?? extractDuckDBVersion(facts?.version ?? ''),
  )
  if (findings.length === 0 || !right || !other || right === other) return undefined
  const said = `the reference runs DuckDB v${right} and the subject v${other}: a finding may be a difference between these versions`
  const isServer = subject?.profile !== 'duckdb'
  const isUnavailable =
    other.includes('-') || run.incidents?.some((one) => one.unavailableDuckDB === other)
  return isServer && !isUnavailable
    ? `${said}; --reference duckdb@${other} compares with the same version (or duckdb:path/to/libduckdb.so if it is not on npm)`
    : said
}
