import { join } from 'node:path'
import { attachStorm } from '../../../workloads/attach-storm/attach-storm.js'
import { corpusWorkload } from '../../../workloads/corpus/corpus.js'
import { failover, failoverFromLeaderSeries } from '../../../workloads/failover/failover.js'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { listLastingObjects } from '../../../workloads/typed-mutations/list/lasting-objects.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { loadConfig } from '../../config/config.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import { resolveSearch, type SearchSettings } from '../../config/search-settings.js'
import { requireSecondLogin } from '../../config/second-login.js'
import { resolveSides, toCommandLineArgs } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { isRepeatable, STEP_SCENARIOS } from '../../core/fault-scenarios.js'
import { writeWholeFile } from '../../core/files/write-file.js'
import type { Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { Workload } from '../../core/workload.js'
import { takeInTurn } from '../../generate/combinations/case-list.js'
import { getCaseList } from '../../generate/combinations/sequence.js'
import { acceptsFaultSteps, withFaults } from '../../generate/faults/with-faults.js'
import { writeOptionalOutput } from '../../report/terminal/optional-output.js'
import {
  type Guidance,
  NO_GUIDANCE,
  printGuidance,
  readGuidance,
} from '../../runner/guidance/guidance-file.js'
import type { Learned } from '../../runner/guidance/learned.js'
import type { RunRecord } from '../../runner/lifecycle/run-record.js'
import {
  addLakeClients,
  addLakeClientsForRun,
  allNeedLakeClient,
} from '../../runner/open-targets/lake-run.js'
import {
  allowsExtremeSizes,
  listAllWorkloads,
  OPT_IN_WORKLOADS,
  selectOracles,
  selectWorkloads,
} from '../../runner/registry.js'
import { createCapabilityChecker } from '../../runner/requirements.js'
import type { SearchOptions } from '../shared/options.js'
import { loadRunCorpus, type RunCorpus } from './corpus/load-sources.js'
import type { ResumedRun } from './resumed-run.js'

export type RunRequest = ReturnType<typeof runRequest>

export function runRequest(asked: SearchOptions, resumed?: ResumedRun) {
  const { workloads: configured = [] } = loadConfig(asked.config ?? getConfigPathFromEnv())
  const names = asked.workload?.length || asked.mutate?.length ? (asked.workload ?? []) : configured
  const named = selectWithCorpus(names, asked)
  const flags = allNeedLakeClient(named) ? addLakeClientsForRun(asked) : asked
  const { config, ...specs } = resolveSides(flags)
  // A resumed run lists all its workloads, so only its log knows which ones the user named.
  const hasExtremeSizes = resumed
    ? resumed.started.config.hasExtremeSizes === true
    : allowsExtremeSizes(names)
  const search = { ...resolveSearch(flags, config), ...(hasExtremeSizes && { hasExtremeSizes }) }
  const oracles = selectOracles(flags.oracle ?? [])
  rejectIneffectiveFlags(search, named)
  // A resumed run lists all its workloads, including those that it skipped.
  if (names.length > 0 && !resumed) requireSecondLogin(named, specs)
  const chosen =
    search.sessions === undefined ? named : named.map((workload) => workload.atOnce ?? workload)
  // A resumed run keeps the workloads of its log, even if a new default run has more.
  const isDefault = resumed ? resumed.isDefault : hasAllWorkloads(chosen)
  const workloads = applyFaults(chosen, search.faults, isDefault)
  return {
    flags,
    config,
    specs,
    search,
    workloads,
    /** A default run has smoke checks, and only some of its workloads get faults. */
    isDefault,
    // A resumed run lists all its workloads, and its log already says which named ones were skipped.
    areWorkloadsNamed: names.length > 0 && !resumed,
    oracles,
    resumed,
    guidance: resolveGuidance(flags),
  }
}

/** The flags that say how to read and extend the corpus. */
export function pickCorpusFlags(flags: SearchOptions): SearchOptions {
  const { saveCorpus, testData, encoding, fromDatabase, logLinePrefix } = flags
  return { saveCorpus, testData, encoding, fromDatabase, logLinePrefix }
}

/** `--mutate` replaces the default workloads, and joins the named ones. Throws UsageError. */
function selectWithCorpus(names: readonly string[], flags: SearchOptions): readonly Workload[] {
  const others = names.filter((name) => name !== corpusWorkload.name)
  if (flags.mutate?.length)
    return [...(others.length > 0 ? selectWorkloads(others) : []), corpusWorkload]
  const [flag] = toCommandLineArgs({ ...pickCorpusFlags(flags) })
  // A config file may define its own workload with this name.
  const isNamed =
    others.length < names.length &&
    !listAllWorkloads().some(({ name }) => name === corpusWorkload.name)
  if (flag === undefined && !isNamed) return selectWorkloads(names)
  throw new UsageError(
    `${flag ?? 'the workload corpus'} needs --mutate`,
    'name the SQL to mutate, such as --mutate schema.sql',
  )
}

export type LoadedRequest = RunRequest & { readonly corpus: RunCorpus | undefined }

/** Reads the request's corpus. If all of its files attach a lake, both sides get a DuckLake client. Throws UsageError. */
export async function loadRequest(request: RunRequest): Promise<LoadedRequest> {
  const { flags, search, workloads, resumed } = request
  if (flags.mutate?.length && request.specs.unprotected !== undefined)
    throw new UsageError(
      '--mutate cannot be used with --unprotected, because mutated writes would change your real tables',
      'omit --unprotected, and add the CREATE TABLE statements to the corpus',
    )
  const corpus = await loadRunCorpus(flags, search.seed)
  if (resumed && resumed.started.config.corpusDigest !== corpus?.digest)
    throw new UsageError(
      'cannot resume a run with different cases: the corpus has changed',
      'restore its files, or start a new run without --resume',
    )
  const isLake = workloads.length === 1 && corpus?.sources.every(({ needs }) => needs.lake)
  return { ...(isLake ? runRequest(addLakeClients(flags), resumed) : request), search, corpus }
}

const FIXED_STORM = 'attach-storm-concurrent'

const hasClients = ({ name, programs = [] }: Workload) =>
  programs.length > 0 && name !== FIXED_STORM

const WORKLOAD_SPECIFIC_FLAGS: readonly (readonly [
  setting: keyof SearchSettings,
  flag: string,
  what: string,
  isAble: (workload: Workload) => boolean,
])[] = [
  ['sessions', '--sessions', 'concurrent sessions', ({ atOnce }) => atOnce !== undefined],
  ['writers', '--writers', 'concurrent clients', hasClients],
  ['commits', '--commits', 'concurrent clients', hasClients],
  [
    'ducklake',
    '--ducklake-version',
    'DuckLake catalogs that a workload creates itself',
    ({ makesLakes }) => makesLakes === true,
  ],
]

function rejectIneffectiveFlags(search: SearchSettings, workloads: readonly Workload[]): void {
  for (const [setting, flag, what, isAble] of WORKLOAD_SPECIFIC_FLAGS) {
    if (search[setting] === undefined || workloads.some(isAble)) continue
    const able = listAllWorkloads()
      .filter(isAble)
      .map(({ name }) => name)
    throw new UsageError(
      `${flag} is for ${what}, which these workloads do not have`,
      `name ${able.join(' or ')}, or omit ${flag}`,
    )
  }
}

/**
 * Adds fault steps to the sequential workloads that the user named. In a default run, `--faults`
 * applies to the listed combinations and to `failover`. Throws UsageError if a fault would never be injected.
 */
function applyFaults(
  workloads: readonly Workload[],
  faults: readonly string[] | undefined,
  isDefault: boolean,
): readonly Workload[] {
  if (!faults) return workloads
  if (isDefault)
    return workloads.map((one) =>
      one === typedMutations ? carryMainLists(faults) : startWithLeaderSeries(one),
    )
  const hasFailover = workloads.some(injectsOwnFaults)
  if (!hasFailover && !workloads.some(acceptsFaultSteps))
    throw new UsageError(
      '--faults is for sequential workloads and for failover, but these workloads are neither',
      'name failover or a workload such as typed-mutations, or omit --faults',
    )
  const names = hasFailover ? faults.filter((name) => STEP_SCENARIOS.has(name)) : faults
  if (names.length === 0 || !workloads.some(acceptsFaultSteps)) return workloads
  return workloads.map((one) =>
    acceptsFaultSteps(one)
      ? withFaults(one, { names, listLasting: listLastingObjects })
      : startWithLeaderSeries(one),
  )
}

function startWithLeaderSeries(workload: Workload): Workload {
  return workload === failover ? failoverFromLeaderSeries : workload
}

/** Faults are slow, so the same cases carry the combinations of two workloads. The usual basics follow them. */
function carryMainLists(faults: readonly string[]): Workload {
  // An upgrade, for example, may work only once, and is left to `failover`.
  const names = faults.filter(isRepeatable)
  const sources = [typedMutations, attachStorm]
  const { list } = withFaults(typedMutations, { names, listLasting: listLastingObjects, sources })
  if (!list || names.length === 0) return typedMutations
  return {
    ...typedMutations,
    list: (context) => {
      const [faulty, usual] = [list(context), getCaseList(typedMutations, context)]
      return {
        ...usual,
        basics: [...faulty.basics, ...usual.basics],
        drawLonger: faulty.drawLonger,
        listRest: (seed) => takeInTurn([faulty.listRest(seed), usual.listRest(seed)]),
      }
    },
  }
}

function injectsOwnFaults({ name, isShownOnce }: Workload): boolean {
  return isShownOnce === true && name !== FIXED_STORM
}

/** Returns one note for each named workload that runs without some of the requested faults. */
export function describeSkippedFaults({
  workloads,
  isDefault,
  search: { faults },
}: RunRequest): readonly string[] {
  if (!faults || isDefault) return []
  return workloads.flatMap((one) => {
    const [skipped, because] = acceptsFaultSteps(one)
      ? [faults.filter((name) => !STEP_SCENARIOS.has(name)), 'available only in failover']
      : [faults, 'it has concurrent clients or a second login']
    if (injectsOwnFaults(one) || skipped.length === 0) return []
    return `the workload ${one.name} skips --faults ${skipped.join()}: ${because}`
  })
}

/** The file to pass to --guidance in the next run. */
const LEARNED_GUIDANCE = 'guidance.json'

function hasAllWorkloads(workloads: readonly Workload[]): boolean {
  const usual = workloads.filter((one) => one !== corpusWorkload && !OPT_IN_WORKLOADS.includes(one))
  return usual.length >= listAllWorkloads().length
}

/** The smoke checks of the run. There are none if the user has chosen workloads. */
export function listSmokeChecks(
  { isDefault, specs }: RunRequest,
  profile: Profile,
): readonly Plan[] {
  if (!isDefault) return []
  return buildSmokeChecks(createCapabilityChecker(profile).has, specs.reference.kind !== 'none')
}

function resolveGuidance({ guidance }: { readonly guidance?: string }): Guidance | undefined {
  if (guidance === undefined) return undefined
  return guidance === 'none' ? NO_GUIDANCE : readGuidance(guidance)
}

export function saveGuidance(
  learned: Learned,
  workloads: readonly Workload[],
  record: RunRecord,
): void {
  record.emit(learned.event(workloads))
  writeOptionalOutput(LEARNED_GUIDANCE, () =>
    writeWholeFile(
      join(record.folder, LEARNED_GUIDANCE),
      printGuidance(learned.guidance),
      'replace',
    ),
  )
}
