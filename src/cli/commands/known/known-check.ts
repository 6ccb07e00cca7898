import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import {
  getTodayIsoDate,
  loadKnownIfPresent,
  resolveKnownFolder,
} from '../../../api/known/known-folder.js'
import { ANY_STATEMENT } from '../../../cases/known-match-line.js'
import type { Config } from '../../../config/config.js'
import { parseCount } from '../../../config/duration.js'
import { resolveReportsFolder, resolveSearch, resolveSides } from '../../../config/settings.js'
import { TargetLost, UsageError } from '../../../model/errors.js'
import { EXIT } from '../../../model/exit-codes.js'
import { EVENTS_FILE } from '../../../report/event-log.js'
import type { RunEvent } from '../../../report/events.js'
import { countKnownUse, type KnownUse } from '../../../report/known.js'
import { pluralize } from '../../../report/numbers.js'
import { readEvents } from '../../../report/read-events.js'
import { escapeInvisible } from '../../../report/visible.js'
import { type BothSides, withBothSides } from '../../../runner/lifecycle/both-sides.js'
import { coversDifference } from '../../../triage/accepted/covers.js'
import {
  type KnownDifferenceHealth,
  listReviewReasons,
  type ReviewReason,
} from '../../../triage/accepted/health.js'
import { KnownDifferences } from '../../../triage/accepted/known-differences.js'
import { explainWhyNotApplicable, isExpired } from '../../../triage/accepted/known-events.js'
import type { KnownCase } from '../../../triage/accepted/load.js'
import { listCaseDifferences } from '../../../triage/differences.js'
import { findFirstMismatch, tryPlan } from '../../../trial/trial.js'
import { requireEvidence } from '../../output/verdict.js'
import type { GivenFlags } from '../flags.js'

const RUNS_READ_MAX = 500

function countKnownUses(reports: string, runsMax: number): ReadonlyMap<string, KnownUse> {
  const runs = existsSync(reports) ? readdirSync(reports).sort().reverse() : []
  const logs = runs
    .filter((run) => run !== 'latest') // An alias of another run, which would count twice.
    .map((run) => join(reports, run, EVENTS_FILE))
    .filter((log) => existsSync(log))
  return countKnownUse(readEventLogs(logs.slice(0, RUNS_READ_MAX)), runsMax)
}

/** Reads one log at a time, so that only one is in memory. A log that cannot be read is skipped. */
function* readEventLogs(logs: readonly string[]): Iterable<readonly RunEvent[]> {
  for (const log of logs) {
    try {
      yield readEvents(log)
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
    }
  }
}

const RUNS_DEFAULT = '10'

type Checked = ReturnType<typeof reviewKnownDifference>

const NEVER: KnownUse = { counted: 0, seen: 0, shows: [] }

/**
 * `goldeneye known check`: replays each known difference and reports those that need review. With
 * --strict, returns 3 if any do.
 */
export async function runKnownCheckCommand(flags: GivenFlags): Promise<number> {
  const { config } = resolveSides(flags)
  const wanted = parseCount(flags.runs ?? RUNS_DEFAULT, '--runs', { min: 1 })
  const all = await loadKnownIfPresent(resolveKnownFolder(flags, config.knownDifferences))
  const uses = countKnownUses(resolveReportsFolder(flags), wanted)
  const replayed =
    all.length === 0 ? new Map<string, KnownReplayResult>() : await replayKnown(all, flags)
  const checked = all.map((known) => {
    const use = uses.get(known.name) ?? NEVER
    return reviewKnownDifference(known, replayed.get(known.name), { use, wanted })
  })
  process.stdout.write(
    flags.json ? `${JSON.stringify(checked, null, 2)}\n` : formatKnownCheckReport(checked),
  )
  const isClean = checked.every(({ complaints }) => complaints.length === 0)
  const exitCode = flags.strict && !isClean ? EXIT.inconclusive : EXIT.agree
  if (all.length === 0) return exitCode
  const verified = [...replayed.values()].filter(({ shows }) => shows !== undefined).length
  const what = 'the known differences still reproduce'
  // Known differences of other servers may share the folder, so one replay is enough.
  return requireEvidence(exitCode, [
    { what, unit: 'known difference', asked: all.length, verified, shareMin: 0 },
  ])
}

function reviewKnownDifference(
  { name, file, known: { issue, expires } }: KnownCase,
  replayed: KnownReplayResult | undefined,
  { use, wanted }: { readonly use: KnownUse; readonly wanted: number },
) {
  const complaints = listReviewReasons({
    shows: replayed?.shows,
    isExpired: isExpired(expires, getTodayIsoDate()),
    runs: { ...use, wanted },
    looks: use.shows.length,
  })
  return { name, file, issue, complaints, detail: replayed?.detail ?? 'not run', use }
}

const REVIEW_MESSAGES: Readonly<Record<ReviewReason, string>> = {
  stale: 'stale: it no longer reproduces, so you can delete the file',
  changed: 'changed: the case now produces a mismatch that the file does not match',
  expired: 'expired: review its issue, then extend the date or delete the file',
  unused: 'unused: it matched nothing in the latest runs',
  'too-broad': 'too broad: it matches many different symptoms',
}

function formatKnownCheckReport(checked: readonly Checked[]): string {
  const lines = checked.flatMap(({ name, detail, complaints, issue, use }) => [
    `${complaints.length > 0 ? '!' : ' '} ${[name, detail, issue].map((text) => escapeInvisible(text)).join('  ')}`,
    ...complaints.map(
      (complaint) => `    ${REVIEW_MESSAGES[complaint]}${formatComplaintDetail(complaint, use)}`,
    ),
  ])
  return `${[...lines, formatReviewTotals(checked)].join('\n')}\n`
}

function formatComplaintDetail(complaint: ReviewReason, { counted, shows }: KnownUse): string {
  if (complaint === 'unused') return ` (${pluralize(counted, 'run')})`
  return complaint === 'too-broad' ? ` (${pluralize(shows.length, 'symptom')})` : ''
}

/** Formats a line such as `3 known differences: 1 stale, 1 expired`. */
function formatReviewTotals(checked: readonly Checked[]): string {
  const kinds = Object.keys(REVIEW_MESSAGES) as ReviewReason[]
  const parts = kinds.flatMap((kind) => {
    const number = checked.filter(({ complaints }) => complaints.includes(kind)).length
    return number > 0 ? [`${number} ${kind.replace('-', ' ')}`] : []
  })
  const all = pluralize(checked.length, 'known difference')
  return `${all}: ${parts.length > 0 ? parts.join(', ') : 'nothing to do'}`
}

export interface KnownReplayResult {
  readonly shows: KnownDifferenceHealth['shows']
  readonly detail: string
}

type ByName = ReadonlyMap<string, KnownReplayResult>

/** Some differences are flaky, so a case counts as agreeing only after this many runs. */
const RUNS_TO_AGREE = { steps: 3, clients: 10 }

/**
 * Replays each known difference on the subject or, failing that, on a configured target with the
 * profile that it applies to.
 */
export async function replayKnown(all: readonly KnownCase[], flags: GivenFlags): Promise<ByName> {
  let done = await replayOn(all, flags)
  for (const [target, profile] of listTargetProfiles(resolveSides(flags).config)) {
    const remaining = all.filter(
      (known) => appliesToProfile(known, profile) && !done.get(known.name)?.shows,
    )
    if (remaining.length > 0)
      done = new Map([...done, ...(await replayElsewhere(remaining, flags, target))])
  }
  return done
}

function listTargetProfiles({ targets }: Config): readonly (readonly [string, string])[] {
  return Object.entries(targets).flatMap(([name, target]) => {
    const profile = target.kind === 'pg' ? target.profile : target.kind
    return profile === undefined ? [] : [[name, profile] as const]
  })
}

function appliesToProfile({ known }: KnownCase, profile: string): boolean {
  return known.applies.some((one) => one.about === 'profile' && one.names.includes(profile))
}

async function replayElsewhere(
  all: readonly KnownCase[],
  { profile: _ofSubject, ...flags }: GivenFlags,
  subject: string,
): Promise<ByName> {
  try {
    return await replayOn(all, { ...flags, subject })
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof TargetLost)) throw error
    return new Map(all.map(({ name }) => [name, buildNotRunResult(error.message)]))
  }
}

function replayOn(all: readonly KnownCase[], flags: GivenFlags): Promise<ByName> {
  const { config, ...specs } = resolveSides(flags)
  const { timeoutMs } = resolveSearch({ ...flags, seed: '0' }, config)
  return withBothSides({ ...specs, timeoutMs, isQuiet: flags.quiet }, async (both) => {
    const oracles = both.investigation.oracles.map(({ name }) => name)
    const here = { subject: both.opened.sides.subject.facts, oracles }
    const counting = all.filter((known) => explainWhyNotApplicable(known, here) === undefined)
    const differences = new KnownDifferences(counting)
    const done = new Map<string, KnownReplayResult>()
    for (const known of all) {
      const because = explainWhyNotApplicable(known, here)
      const replayed = because
        ? buildNotRunResult(because)
        : await replayOne(known, both, differences)
      done.set(known.name, replayed)
    }
    return done
  })
}

function buildNotRunResult(because: string): KnownReplayResult {
  return { shows: undefined, detail: `not run: ${because}` }
}

async function replayOne(
  known: KnownCase,
  both: BothSides,
  differences: KnownDifferences,
): Promise<KnownReplayResult> {
  const { header, plan } = known.case
  const times = Math.max(header.repeat ?? 1, RUNS_TO_AGREE[plan.clients ? 'clients' : 'steps'])
  for (let time = 1; ; time += 1) {
    const last = await replayKnownOnce(known, both, differences)
    if (time === times || last.shows === 'differs') return last
  }
}

async function replayKnownOnce(
  { case: whole, known }: KnownCase,
  { opened: { sides }, investigation: { oracles, settings } }: BothSides,
  differences: KnownDifferences,
): Promise<KnownReplayResult> {
  const trial = await tryPlan(whole.plan, sides, oracles, settings)
  const on = `on ${sides.subject.facts.name} ${sides.subject.facts.version}`.trim()
  const { all } = listCaseDifferences(trial, sides.profile, differences)
  // With concurrent clients, the same bug can appear in a different statement on each run.
  const anywhere = whole.plan.clients && { skeleton: ANY_STATEMENT, types: undefined }
  if (all.some(({ key }) => coversDifference({ ...known.match, ...anywhere }, key)))
    return { shows: 'differs', detail: `still differs ${on}` }
  const other = all.find((one) => !one.known)?.mismatch ?? findFirstMismatch(trial)?.mismatch
  if (other) {
    const detail = `has a different mismatch ${on}: ${other.mismatch}, ${other.summary}`
    return { shows: 'differs-otherwise', detail }
  }
  const isJudged = trial.verdicts.some(({ verdict }) => verdict.kind === 'agree')
  return isJudged
    ? { shows: 'agrees', detail: `agrees now ${on}` }
    : buildNotRunResult('no oracle could check it')
}
