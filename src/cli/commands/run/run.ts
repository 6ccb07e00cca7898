import { realpathSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { getCustomWorkloadsAndOracles } from '../../../config/find-config.js'
import { findBaselineRun, isByUrl } from '../../../config/settings.js'
import { clock, nextScope } from '../../../config/surroundings.js'
import type { TargetSpec } from '../../../config/target-spec.js'
import { probeSharedSql } from '../../../probe/shared-sql.js'
import { classifyStopError } from '../../../report/conclusion.js'
import { EVENTS_FILE } from '../../../report/event-log.js'
import type { EventBody } from '../../../report/events.js'
import { readEvents } from '../../../report/read-events.js'
import { formatDisplayPath } from '../../../report/render.js'
import { createBaselineStateMatcher } from '../../../runner/baseline-state.js'
import { type CampaignEnd, runCampaign } from '../../../runner/campaign.js'
import { Learned } from '../../../runner/guidance/learned.js'
import { createStatementScorer } from '../../../runner/guidance/weights.js'
import { emitLateServerReports } from '../../../runner/late-reports.js'
import { Refusals } from '../../../runner/refusals/refusals.js'
import { buildTrialSettings } from '../../../runner/registry.js'
import { createCapabilityChecker } from '../../../runner/requirements.js'
import { filterSupported, filterSupportedOracles } from '../../../runner/supported.js'
import type { LakeRunSides } from '../../../sides/lake-run.js'
import { duckdbGrammar } from '../../../targets/duckdb/grammar.js'
import { toProfileFile } from '../../../targets/profile/as-file.js'
import { generic } from '../../../targets/profile/generic.js'
import {
  isProfilePath,
  printProfileFile,
  readProfileFile,
} from '../../../targets/profile/profile-file.js'
import type { Sides } from '../../../trial/trial.js'
import { Interrupt } from '../../interrupt.js'
import { watchLongCases } from '../../output/long-cases.js'
import { type RunRecord, reportRun, resolveReporters } from '../../output/record.js'
import type { GivenFlags } from '../flags.js'
import { type KnownFolder, readKnownFolder, startKnown } from '../known/known-folder.js'
import { applyBaselineRules, createBaselineJudge } from './baseline.js'
import { RunOpener } from './opening.js'
import { removeLeftovers, repairFaults } from './recover.js'
import { buildResumeRequest, isRunComplete, printResumeNote, runToResume } from './resume.js'
import { listSmokeChecks, type RunRequest, runRequest, saveGuidance } from './run-request.js'
import { TimeLimit } from './time-limit.js'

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
  writeFileSync(join(folder, LEARNED_PROFILE), printProfileFile({ ...known, refused: entries }))
}

export const STEPS_MAX = 80

/** `goldeneye run`: runs a campaign and writes its event log and reports. Returns the exit code. */
export async function runCampaignCommand(given: GivenFlags): Promise<number> {
  const startedMs = performance.now()
  const resumed = given.resume === undefined ? undefined : runToResume(given)
  const request = resumed
    ? await repairFaults(buildResumeRequest(resumed, given))
    : runRequest(given)
  const { flags, config, specs, search, workloads, oracles } = request
  if (resumed && isRunComplete(resumed, search.durationMs))
    return reportRun(resumed.folder, resolveReporters(flags))
  if (resumed) printResumeNote(resumed)
  resolveReporters(flags) // Reject an unknown reporter before anything starts.
  const known = await readKnownFolder(flags, config.knownDifferences)
  const named = findBaselineRun(flags)
  // Resolve the path now, because `latest` is about to point to this run.
  const earlier = named && formatDisplayPath(realpathSync(named))
  const interrupt = new Interrupt()
  const limit = new TimeLimit(
    interrupt.signal,
    (known?.all.length ?? 0) > 0 || specs.baseline !== undefined,
  )
  const opening = new RunOpener(flags, specs, limit, (facts) => ({
    ...facts,
    config,
    verb: 'run',
    seed: search.seed,
    workloads: workloads.map(({ name }) => name),
    oracles: oracles.map(({ name }) => name),
    budget: {
      cases: search.cases,
      durationMs: search.durationMs,
      maxFindings: search.maxFindings,
    },
    settings: {
      reference: specs.reference,
      subject: specs.subject,
      baseline: specs.baseline ?? earlier,
      ...search,
      guidance: flags.guidance,
      seed: search.seed.toString(),
    },
  }))
  // For an external endpoint, start the time limit before connecting, because it may never respond.
  // Targets that goldeneye starts do respond, and their startup time on a busy machine should not
  // count.
  const isForeign = [specs.reference, specs.subject].some(isByUrl)
  if (isForeign) {
    const { awaitEndpoints } = await import('../../../sides/await-endpoints.js')
    const waitedMs = await awaitEndpoints(specs, interrupt.signal)
    limit.start(search.durationMs, performance.now() - startedMs - waitedMs)
  }
  await removeLeftovers(request)
  const { sides, exitCode } = await opening.open()
  if (!sides) {
    interrupt.close()
    limit.close()
    return interrupt.exitCode ?? exitCode
  }
  limit.opened()
  if (!isForeign) limit.start(search.durationMs)
  const { opened } = sides
  let record: RunRecord | undefined
  try {
    record = opening.record(opened.sides)
    const parts = { ...request, ...sides, known, earlier, record, interrupt, limit, opening }
    const end = await executeCampaign(parts)
    await emitLateServerReports(opened.sides.subject, record.emit)
    return record.finish(end.kind === 'interrupted' ? interrupt.ending : end)
  } catch (error) {
    record?.finish(classifyStopError(error))
    throw error
  } finally {
    interrupt.close()
    limit.beginClosing()
    await opened.close()
    limit.close()
  }
}

type Parts = RunRequest &
  LakeRunSides & {
    readonly record: RunRecord
    readonly known: KnownFolder
    /** The folder of the baseline run. */
    readonly earlier: string | undefined
    readonly interrupt: Interrupt
    readonly limit: TimeLimit
    readonly opening: RunOpener
  }

async function executeCampaign(parts: Parts): Promise<CampaignEnd> {
  const { opened, withoutClient, specs, record, search, workloads, oracles } = parts
  const { known, earlier, guidance, interrupt, limit, opening } = parts
  const learned = guidance && new Learned(guidance)
  const sides = applyBaselineRules(opened)
  const asking = (one: Sides) => learned?.asking(one) ?? one
  const emit = (event: EventBody) => record.emit(event)
  const able = filterSupported(workloads, { noun: 'workload', sides, withoutClient }, emit)
  const judges = filterSupportedOracles(oracles, sides, emit)
  const refusals = sides.profile.isComplete ? undefined : new Refusals(sides.profile.refused)
  const sql = await probeSharedSql(sides, nextScope)
  if (sql.missingTypes.size > 0) {
    const detail = `skipping types that one side cannot return: ${[...sql.missingTypes].join(', ')}`
    emit({ type: 'incident', kind: 'other', target: sides.subject.facts.name, detail })
  }
  const end = await runCampaign(
    asking(sides),
    {
      ...search,
      refusals,
      questions: listSmokeChecks(parts, sides.profile),
      workloads: able,
      ownWorkloads: new Set(getCustomWorkloadsAndOracles().workloads.map(({ name }) => name)),
      oracles: judges,
      lanes:
        search.workers === undefined ? undefined : (await opened.lanes(search.workers)).map(asking),
      learned,
      known: startKnown(known, opened, { oracles: judges, emit }),
      endsAsBefore: earlier
        ? createBaselineStateMatcher(readEvents(join(earlier, EVENTS_FILE)))
        : undefined,
      context: {
        supports: createCapabilityChecker(sides.profile).has,
        sql,
        maxSteps: STEPS_MAX,
        clients: search,
        ducklake: search.ducklake,
        faults: search.faults,
        nodeActions: sides.subject.control?.actions,
        ownsNodes: sides.subject.control?.ownsNodes,
        nodeCount: sides.subject.control?.nodes.length,
        wanted: guidance && createStatementScorer(guidance),
      },
      budget: search,
      leftMs: limit.leftMs,
      shard: search.shard,
      before: parts.flags.resumed,
      settings: {
        ...buildTrialSettings(search.timeoutMs, limit.cut),
        watches: watchLongCases((text) => record.within(text)),
      },
      nowMs: clock.nowMs,
      signal: interrupt.signal,
      perturbed: opened.perturbed,
      baseline: opened.baseline,
      createJudge: createBaselineJudge(opened, emit),
      grammar: duckdbGrammar,
      disturbances: opened.disturbances,
      tell: (phase) => record.within(phase),
      restart: opened.restart,
      awayMsMax: (isByUrl(specs.subject) ? specs.waitMs : undefined) ?? sides.profile.awayMsMax,
      own: opening.losses,
      end: limit.end,
      pause: async (ms) => void (await pause(ms)),
    },
    emit,
  )
  saveLearnedProfile(record.folder, specs.subject, { sides, refusals })
  if (learned) saveGuidance(learned, able, record)
  return end
}
