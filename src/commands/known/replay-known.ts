import { ANY_STATEMENT } from '../../cases/known-match-line.js'
import type { Config } from '../../config/config.js'
import { resolveSearch } from '../../config/search-settings.js'
import { resolveSides } from '../../config/settings.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import { findFirstMismatch, type Trial } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { type BothSides, withBothSides } from '../../runner/lifecycle/both-sides.js'
import type { KnownDifferenceHealth } from '../../triage/excuse/known/health.js'
import type { KnownCase } from '../../triage/excuse/known/known-case.js'
import { expandSpellings } from '../../triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../triage/excuse/known/known-differences.js'
import { explainWhyNotApplicable } from '../../triage/excuse/known/known-events.js'
import { listCaseDifferences } from '../../triage/group/differences.js'
import { hasNeeds } from '../../triage/key/needs.js'
import type { RunOptions } from '../shared/options.js'
import { findEntryUpdate, writeEntryUpdate } from './update-entry.js'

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
export async function replayKnown(all: readonly KnownCase[], flags: RunOptions): Promise<ByName> {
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
  { profile: _ofSubject, ...flags }: RunOptions,
  subject: string,
): Promise<ByName> {
  try {
    return await replayOn(all, { ...flags, subject })
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof TargetLost)) throw error
    return new Map(all.map(({ name }) => [name, buildNotRunResult(error.message)]))
  }
}

function replayOn(all: readonly KnownCase[], flags: RunOptions): Promise<ByName> {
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
  const repeat = Math.max(header.repeat ?? 1, RUNS_TO_AGREE[plan.clients ? 'clients' : 'steps'])
  const classify = (trial: Trial): KnownReplayResult =>
    classifyTrial(trial, known, { sides: both.opened.sides, differences })
  const stillDiffers = (trial: Trial): boolean => classify(trial).shows === 'differs'
  const trial = await both.tryCase({ header: { repeat }, plan }, stillDiffers)
  const update = findEntryUpdate(known, trial, both.opened.sides.profile)
  if (!update || !writeEntryUpdate(known, update)) return classify(trial)
  const what = update.match ? 'match line' : 'finding id'
  return { shows: 'differs', detail: `still differs; updated its ${what}, so commit the file` }
}

function classifyTrial(
  trial: Trial,
  entry: KnownCase,
  { sides, differences }: { readonly sides: Sides; readonly differences: KnownDifferences },
): KnownReplayResult {
  const on = `on ${sides.subject.facts.name} ${sides.subject.facts.version}`.trim()
  const { all } = listCaseDifferences(trial, sides.profile, differences)
  // With concurrent clients, the same bug can appear in a different statement on each run.
  const anywhere = entry.case.plan.clients && { skeleton: ANY_STATEMENT, types: undefined }
  const matches = expandSpellings(entry).map(({ known }) => ({ ...known.match, ...anywhere }))
  if (all.some(({ key }) => matches.some((match) => hasNeeds(match, key))))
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
