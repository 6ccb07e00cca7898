import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { getCustomWorkloadsAndOracles } from '../../config/find-config.js'
import { findBaselineRun, isByUrl } from '../../config/settings.js'
import { clock, nextScope } from '../../config/surroundings.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import type { Profile } from '../../core/profile.js'
import { listFaultActions, listUsableActions } from '../../core/target.js'
import type { Workload } from '../../core/workload.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { dropUselessLists } from '../../generate/combinations/sequence.js'
import { EVENTS_FILE } from '../../report/event-log.js'
import type { EventBody } from '../../report/events.js'
import { buildNote, buildSkipNote } from '../../report/note.js'
import { pluralize } from '../../report/numbers.js'
import { readEvents } from '../../report/read-events.js'
import { formatDisplayPath } from '../../report/render.js'
import { writeOptionalOutput } from '../../report/terminal/optional-output.js'
import { createBaselineStateMatcher } from '../../runner/baseline-state.js'
import { buildTrialSettings } from '../../runner/build-trial-settings.js'
import { runCampaign } from '../../runner/campaign.js'
import { Learned } from '../../runner/guidance/learned.js'
import { createStatementScorer } from '../../runner/guidance/weights.js'
import { checkForLateCrash } from '../../runner/lifecycle/late-crash.js'
import { executeRun, type OpenRun } from '../../runner/lifecycle/run.js'
import { type RunOutcome, reportRun } from '../../runner/lifecycle/run-record.js'
import { watchLongCases } from '../../runner/long-cases.js'
import { AutomaticWorkers, chooseWorkers } from '../../runner/loop/automatic-workers.js'
import type { RunEnd } from '../../runner/loop/pipeline.js'
import { areSidesDisposable } from '../../runner/open-targets/containment-rules.js'
import { Refusals } from '../../runner/refusals/refusals.js'
import { mayCancel } from '../../runner/registry.js'
import { createCapabilityChecker } from '../../runner/requirements.js'
import { probeSharedSql } from '../../runner/shared-sql.js'
import {
  describeMissingWorkload,
  filterSupported,
  filterSupportedOracles,
  listSkippedBasics,
} from '../../runner/supported.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import { toProfileFile } from '../../targets/profile/as-file.js'
import { generic } from '../../targets/profile/generic.js'
import {
  isProfilePath,
  printProfileFile,
  readProfileFile,
} from '../../targets/profile/profile-file.js'
import { type KnownFolder, readKnownFolder, startKnown } from '../known/known-folder.js'
import type { SearchOptions } from '../shared/options.js'
import { resolveOutput } from '../shared/output.js'
import { applyBaselineRules, createBaselineJudge } from './baseline.js'
import { openCaseSaver, prepareSaveFolder } from './corpus/save-cases.js'
import { dropEmptyCorpus, selectSources } from './corpus/select-sources.js'
import { removeLeftovers, repairFaults } from './recover.js'
import { buildResumeRequest, isRunComplete, printResumeNote, runToResume } from './resume.js'
import {
  describeSkippedFaults,
  type LoadedRequest,
  listSmokeChecks,
  loadRequest,
  pickCorpusFlags,
  runRequest,
  saveGuidance,
} from './run-request.js'

const LEARNED_PROFILE = 'profile.json'

/**
 * Saves the features that the endpoint rejected, so that a later run with `--profile` need not
 * learn them again.
 */
function saveLearnedProfile(
  folder: string,
  spec: TargetSpec,
  { sides, refusals }: { readonly sides: Sides; readonly refusals: Refusals | undefined },
): void {
  const { profile, subject } = sides
  const refused = refusals?.all ?? []
  if (spec.kind !== 'pg' || refused.length === 0) return
  const isFromFile = spec.profile !== undefined && isProfilePath(spec.profile)
  // A named profile's type rules cannot be written to a file.
  if (!isFromFile && profile.name !== generic.name) return
  const known = isFromFile
    ? readProfileFile(spec.profile as string)
    : toProfileFile(profile, { endpoint: subject.facts.version, types: {} })
  const entries = refused.map(({ needs, because }) => ({ needs: [...needs], because }))
  writeOptionalOutput(LEARNED_PROFILE, () =>
    writeWholeFile(
      join(folder, LEARNED_PROFILE),
      printProfileFile({ ...known, refused: entries }),
      'replace',
    ),
  )
}

export const STEPS_MAX = 80

/** Searches for bugs with generated cases, and writes the event log and reports. Throws UsageError and TargetLost. */
export async function searchForBugs(given: SearchOptions): Promise<RunOutcome> {
  const calledMs = performance.now()
  const killed = given.resume === undefined ? undefined : runToResume(given)
  const asked = killed ? await repairFaults(buildResumeRequest(killed, given)) : runRequest(given)
  const request = await loadRequest(asked)
  // Reading a large corpus must not use up the duration.
  const startedMs = request.corpus ? performance.now() : calledMs
  const { flags, config, specs, search, workloads, oracles, resumed } = request
  const output = { ...resolveOutput(flags, config), resumed }
  if (killed && isRunComplete(killed, search.durationMs))
    return reportRun(killed.folder, killed.summary, output)
  if (killed) printResumeNote(killed)
  const known = await readKnownFolder(flags, config.knownDifferences)
  const named = findBaselineRun(flags)
  // Resolve the path now, because `latest` is about to point to this run.
  const earlier = named && formatDisplayPath(realpathSync(named))
  if (flags.saveCorpus !== undefined) prepareSaveFolder(flags.saveCorpus)
  const { cases, durationMs, maxFindings } = search
  const hasKnown = (known?.all.length ?? 0) > 0 || specs.baseline !== undefined
  const description = {
    verb: 'run',
    seed: search.seed,
    workloads: workloads.map(({ name }) => name),
    oracles: oracles.map(({ name }) => name),
    budget: { cases, durationMs, maxFindings },
    settings: {
      reference: specs.reference,
      subject: specs.subject,
      baseline: specs.baseline ?? earlier,
      ...search,
      isDefault: request.isDefault,
      guidance: flags.guidance,
      ...(request.corpus && {
        // Stored runs have the paths of --mutate under the key `corpus`.
        corpusFlags: { corpus: flags.mutate, ...pickCorpusFlags(flags) },
        corpusDigest: request.corpus.digest,
      }),
      known: flags.known,
      seed: search.seed.toString(),
    },
  }
  return executeRun(
    {
      kind: 'search',
      output,
      description,
      signal: flags.signal,
      specs: {
        ...specs,
        skipsCancelProbe:
          !mayCancel(flags.workload) || (request.corpus !== undefined && workloads.length === 1),
      },
      deadline: { durationMs, startedMs, hasKnown },
      prepare: () => removeLeftovers(request),
    },
    (run) => executeCampaign({ ...request, ...run, known, earlier }),
  )
}

type Parts = LoadedRequest &
  OpenRun & {
    readonly known: KnownFolder
    /** The folder of the baseline run. */
    readonly earlier: string | undefined
  }

function describeSkippedWorkloads(
  workloads: readonly Workload[],
  { areWorkloadsNamed, specs }: Parts,
  profile: Profile,
): readonly EventBody[] {
  const { able, unable } = createCapabilityChecker(profile).divide(workloads)
  const skipped = dropUselessLists(workloads, specs.reference.kind !== 'none').filter(
    ({ name }) => !able.some((one) => one.name === name),
  )
  // Such a run finishes no case, and has said why the client is missing.
  const lacksOnlyClient =
    able.length === 0 && unable.every(({ missing }) => missing.includes('ducklake-client'))
  const next = 'fix the server, or name other workloads'
  return [
    ...listSkippedBasics(skipped),
    ...(areWorkloadsNamed && !lacksOnlyClient ? unable : []).map(({ name, missing }) =>
      describeMissingWorkload(
        `the workload ${name} is tested`,
        describeMissingCapabilities(missing),
        next,
      ),
    ),
  ]
}

async function executeCampaign(parts: Parts): Promise<RunEnd> {
  const { opened, withoutClient, specs, record, search, workloads, oracles } = parts
  const { known, earlier, guidance, signal, limit } = parts
  const learned = guidance && new Learned(guidance)
  const sides = applyBaselineRules(opened)
  const asking = (one: Sides) => learned?.asking(one) ?? one
  const emit = (event: EventBody) => record.emit(event)
  // A resumed run has logged its skipped files before its first case.
  const emitOnce = parts.resumed?.finished.size ? () => undefined : emit
  const sources = parts.corpus && (await selectSources(parts.corpus, sides, emitOnce))
  const fed = dropEmptyCorpus(workloads, sources)
  const settings = buildTrialSettings(search.timeoutMs, limit.cut)
  const { saveCorpus } = parts.flags
  const saver =
    sources && saveCorpus !== undefined
      ? await openCaseSaver(saveCorpus, { sources, sides, settings, learned })
      : undefined
  for (const detail of describeSkippedFaults(parts))
    emit(buildSkipNote(sides.subject.facts.name, detail))
  const able = filterSupported(fed, { noun: 'workload', sides, withoutClient }, emit)
  for (const event of describeSkippedWorkloads(fed, parts, sides.profile)) emit(event)
  const judges = filterSupportedOracles(oracles, sides, emit)
  const refusals = sides.profile.isComplete ? undefined : new Refusals(sides.profile.refused)
  const sql = await probeSharedSql(sides, nextScope)
  if (sql.missingTypes.size > 0) {
    const detail = `skipping types that one side cannot return: ${[...sql.missingTypes].join(', ')}`
    emit(buildSkipNote(sides.subject.facts.name, detail))
  }
  const workers = chooseWorkers(parts.search.workers, parts, async (count) =>
    (await opened.lanes(count)).map(asking),
  )
  const { overtimeMs } = search
  const end = await runCampaign(
    asking(sides),
    {
      ...search,
      refusals,
      ledger: record.ledger,
      smokeChecks: listSmokeChecks(parts, sides.profile),
      workloads: dropUselessLists(able, specs.reference.kind !== 'none'),
      ownWorkloads: new Set(getCustomWorkloadsAndOracles().workloads.map(({ name }) => name)),
      oracles: judges,
      workers,
      learned,
      saver,
      known: startKnown(known, opened, { oracles: judges, emit }),
      endsAsBefore: earlier
        ? createBaselineStateMatcher(readEvents(join(earlier, EVENTS_FILE)))
        : undefined,
      context: {
        supports: createCapabilityChecker(sides.profile).has,
        sql,
        corpus: sources,
        maxSteps: STEPS_MAX,
        clients: search,
        hasExtremeSizes: search.hasExtremeSizes,
        isDisposable: areSidesDisposable(specs),
        ducklake: search.ducklake,
        faults: search.faults,
        nodeActions: (search.faults ? listFaultActions : listUsableActions)(sides.subject),
        hasQuorum: sides.subject.control?.guarantees.hasQuorum,
        ownsNodes: sides.subject.control?.ownsNodes,
        nodeCount: sides.subject.control?.nodes.length,
        wanted: guidance && createStatementScorer(guidance),
      },
      budget: search,
      leftMs: limit.leftMs,
      allowOvertime: overtimeMs === undefined ? undefined : () => limit.allowOvertime(overtimeMs),
      shard: search.shard,
      before: parts.resumed,
      settings: {
        ...settings,
        stopsAfterFailedSetup: !opened.baseline,
        isTimeUp: (withinMs) => limit.isUp(withinMs),
        outlastTimeLimit: (work, options) => limit.outlast(work, options),
        watches: watchLongCases((text) => record.within(text)),
      },
      nowMs: clock.nowMs,
      signal,
      perturbed: opened.perturbed,
      baseline: opened.baseline,
      createJudge: createBaselineJudge(opened, emit),
      grammar: duckdbGrammar,
      disturbances: opened.disturbances,
      tell: (phase) => record.within(phase),
      restart: opened.restart,
      awayMsMax: (isByUrl(specs.subject) ? specs.waitMs : undefined) ?? sides.profile.awayMsMax,
      own: parts.failures,
      end: limit.end,
      pause: async (ms) => void (await pause(ms)),
    },
    emit,
  )
  if (workers instanceof AutomaticWorkers && workers.mostUsed > 1)
    emit({ type: 'workers-chosen', count: workers.mostUsed })
  saveLearnedProfile(record.folder, specs.subject, { sides, refusals })
  if (saver) {
    const hint =
      saver.count === 0
        ? '; only passing cases are saved, so try more cases or --subject duckdb'
        : ''
    const detail = `saved ${pluralize(saver.count, 'case')} with new features in ${saveCorpus}${hint}`
    emit(buildNote(sides.subject.facts.name, detail))
  }
  if (learned) saveGuidance(learned, able, record)
  return checkForLateCrash(end, parts)
}
