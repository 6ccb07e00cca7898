import { readFileSync } from 'node:fs'
import { buildSmokeChecks } from '../../../workloads/smoke/smoke-checks.js'
import { getLoginTarget } from '../../config/settings.js'
import { UsageError } from '../../core/errors.js'
import { describeMissingCapabilities } from '../../core/missing-capabilities.js'
import { listUsableActions } from '../../core/target.js'
import { usesSecondLogin } from '../../core/tenants.js'
import type { WorkloadContext } from '../../core/workload.js'
import { dropUselessLists } from '../../generate/combinations/sequence.js'
import { buildNote } from '../../report/note.js'
import { accountForFiles } from '../../runner/input/input-ledger.js'
import { allowsExtremeSizes } from '../../runner/registry.js'
import { findMissingCapability } from '../../runner/required-capabilities.js'
import { createCapabilityChecker } from '../../runner/requirements.js'
import { probeSharedSql } from '../../runner/shared-sql.js'
import { SIMPLE_COMMAND } from '../../runner/startup-faults.js'
import { describeMissingWorkload, filterSupportedOracles } from '../../runner/supported.js'
import { isAbsent } from '../../targets/absent.js'
import { isProfilePath } from '../../targets/profile/profile-file.js'
import { STEPS_MAX } from '../run/run.js'
import type { CheckJob } from './check-job.js'
import { type CheckRequest, SMOKE } from './check-request.js'
import {
  CORPUS_PREFIX,
  loadSuiteCorpus,
  prepareSuiteCases,
  toCorpusCase,
  toPortablePath,
} from './corpus-cases.js'
import { ANSWER } from './expectations/check-result.js'
import { rejectDivergedNodes } from './expectations/diverged-nodes.js'
import type { Recording } from './expectations/expectation.js'
import { type CaseToRecord, createRefusals } from './expectations/record-suite.js'
import type { CheckContext } from './expectations/run-checks.js'
import {
  generateCases,
  listFixedCases,
  nameSmokeCases,
} from './expectations/suite/generate-cases.js'
import { extractRules, type Manifest } from './expectations/suite/manifest.js'
import { recordCluster } from './expectations/suite/recorded-cluster.js'
import {
  hashStoredCase,
  PROFILE_COPY,
  type RecordedCase,
  readCases,
  readExpectations,
  type Suite,
  type SuiteCase,
  writeSuite,
} from './expectations/suite/suite-folder.js'
import {
  describeNodes,
  describeSkippedFaultCases,
  generateFaultCases,
  listCaseFaults,
  listRecordedFaults,
  requireFaultCommands,
} from './fault-cases.js'
import { recordAndWrite } from './record-and-write.js'
import { describeEnvironment } from './recorded-settings.js'
import { listSkippedSuiteBasics, printUnsupportedSamples } from './unsupported-features.js'

const NOTHING_RECORDED =
  'nothing was recorded; fix the server, or name other workloads (--workload none records only your files)'

interface Selection {
  readonly cases: readonly CaseToRecord[]
  readonly skipped: Readonly<Record<string, string>>
}

/** Reads the corpus and the stored cases. The job writes the suite only after every case has finished. Throws UsageError. */
export async function prepareUpdate(request: CheckRequest): Promise<CheckJob> {
  const { flags, kept, manifest } = request
  const paths = flags.corpus?.map(toPortablePath) ?? kept?.corpus
  const inputs = await loadSuiteCorpus(paths)
  const corpus = inputs.cases.map(toCorpusCase)
  const stored = selectStored(request)
  return async (opened, { emit, secrets }) => {
    emit({ type: 'checks-started', mode: 'update', source: flags.expected })
    const context = {
      ...opened,
      oracles: filterSupportedOracles(opened.oracles, opened.sides, emit),
    }
    const generated = stored ?? (await selectGenerated(request, context))
    const {
      cases: selected,
      faults,
      untouched,
    } = await applyFaults(generated.cases, request, context)
    const untouchedCount = Object.keys(untouched).length
    if (untouchedCount > 0) emit(describeSkippedFaultCases(untouchedCount, kept))
    const own = corpus.map((one): CaseToRecord => ({ ...one, origin: 'fixed' }))
    const runnable = await prepareSuiteCases([...selected, ...own], context, emit)
    const unrequested = Object.entries(kept?.cases ?? {}).filter(([name]) =>
      runnable.unrequested.includes(name),
    )
    const skipped = { ...generated.skipped, ...runnable.skipped }
    const missing = (flags.workload ?? []).filter((name) => name in skipped)
    for (const [workload, because] of Object.entries(skipped))
      emit({ type: 'case-not-run', workload, index: 0, because, isLeftOut: true })
    for (const name of missing)
      emit(describeMissingWorkload(`the suite tests ${name}`, skipped[name], NOTHING_RECORDED))
    if (missing.length > 0) return
    for (const event of listSkippedSuiteBasics(request.workloads, skipped)) emit(event)
    if (inputs.skipped.length > 0) emit(accountForFiles(inputs.skipped))
    const detail = describeRemovedFiles(request, corpus)
    if (detail) emit(buildNote(flags.expected, detail))
    const toRecord = runnable.cases.map((one) => addPrevious(one, request))
    const refusals = createRefusals(context)
    await recordAndWrite(
      toRecord,
      { request, context, emit, secrets, refusals },
      (cases, undelivered) => {
        // The run is inconclusive in that case, and a suite without a success could never detect a regression.
        if (!cases.some(hasSuccess)) return
        const acceptsDivergence = flags.acceptDivergence || kept?.acceptsDivergence
        if (!acceptsDivergence)
          rejectDivergedNodes(
            cases.map(({ expectations }) => expectations),
            // If the nodes agreed in the last recording, advice to declare less would hide a regression.
            manifest?.cluster?.tables === 'replicated' ? undefined : undelivered,
          )
        const { settings, profileText } = describeSettings(request, context)
        const unsupported = kept ? kept.unsupported : printUnsupportedSamples(refusals)
        writeSuite(
          flags.expected,
          {
            settings: {
              ...settings,
              corpus: paths,
              skipped,
              acceptsDivergence,
              faults,
              unsupported,
              ownFailures: manifest?.ownFailures ?? [],
            },
            kept: { ...untouched, ...Object.fromEntries(unrequested) },
            profileText,
            cases,
          },
          manifest,
        )
      },
    )
  }
}

interface FaultSelection extends Pick<Manifest, 'faults'> {
  readonly cases: readonly CaseToRecord[]
  /** The cases that keep their recording. */
  readonly untouched: Manifest['cases']
}

/** Without `--faults`, the cases with faults stay as they are. Different scenarios replace them. */
async function applyFaults(
  cases: readonly CaseToRecord[],
  { search, kept, workloads }: CheckRequest,
  on: CheckContext,
): Promise<FaultSelection> {
  const hasFaults = (name: string): boolean => listCaseFaults(name, kept).length > 0
  const others = cases.filter(({ name }) => !hasFaults(name))
  if (!search.faults) {
    const untouched = Object.entries(kept?.cases ?? {}).filter(([name]) => hasFaults(name))
    return { cases: others, faults: kept?.faults, untouched: Object.fromEntries(untouched) }
  }
  const names = [...new Set(search.faults)].sort()
  requireFaultCommands(names, on.sides.subject)
  if (names.join() === listRecordedFaults(kept).toSorted().join())
    return { cases, faults: kept?.faults, untouched: {} }
  const context = { ...(await buildWorkloadContext(on)), ...describeNodes(on.sides.subject) }
  const added = generateFaultCases(names, workloads, { seed: search.seed, context })
  return {
    cases: [...others, ...added.map((one) => ({ ...one, origin: 'generated' as const }))],
    faults: Object.fromEntries(added.map(({ name, faults }) => [name, faults])),
    untouched: {},
  }
}

async function buildWorkloadContext({ sides, settings }: CheckContext): Promise<WorkloadContext> {
  const sql = await probeSharedSql(sides, settings.nextScope)
  return { supports: createCapabilityChecker(sides.profile).has, sql, maxSteps: STEPS_MAX }
}

function describeRemovedFiles(
  { manifest, flags }: CheckRequest,
  corpus: readonly SuiteCase[],
): string | undefined {
  const current = new Set(corpus.map(({ name }) => name))
  const removed = Object.keys(manifest?.cases ?? {}).filter(
    (name) =>
      name.startsWith(CORPUS_PREFIX) &&
      !current.has(name.replace(/(?:-volatile)?(?:-part\d+)?$/, '')),
  )
  if (removed.length === 0) return undefined
  const reason = flags.corpus
    ? '--corpus replaces the whole corpus (to record one file, use check FILE --update)'
    : 'their files no longer exist'
  return `this update removes recorded cases, because ${reason}: ${removed.join(', ')}`
}

function selectStored({ flags, kept }: CheckRequest): Selection | undefined {
  if (!kept) return undefined
  const entries = Object.entries(kept.cases).filter(([name]) => !name.startsWith(CORPUS_PREFIX))
  const cases = readCases(flags.expected, { ...kept, cases: Object.fromEntries(entries) })
  return {
    cases: cases.map((one) => ({
      ...one,
      origin: 'stored',
      previous: readPrevious(flags.expected, one),
    })),
    skipped: Object.fromEntries(
      Object.entries(kept.skipped).filter(([name]) => kept.workloads.includes(name)),
    ),
  }
}

/** An update replaces a damaged file, for example one with a merge conflict. */
export function readPrevious(folder: string, one: SuiteCase): Recording | undefined {
  try {
    return readExpectations(folder, one)
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}

async function selectGenerated(
  { workloads, search: { seed, faults }, count, flags }: CheckRequest,
  on: CheckContext,
): Promise<Selection> {
  const { profile, subject } = on.sides
  const { has, divide } = createCapabilityChecker(profile)
  const { able, unable } = divide(workloads)
  const runnable = dropUselessLists(able, !isAbsent(on.sides.reference.facts))
  // With --faults, only the cases that need that flag touch the nodes.
  const context = {
    ...(await buildWorkloadContext(on)),
    ...(!faults && { ...describeNodes(subject), nodeActions: listUsableActions(subject) }),
    hasExtremeSizes: allowsExtremeSizes(flags.workload),
  }
  const hasSmoke = flags.workload?.includes(SMOKE) ?? true
  const smoke = nameSmokeCases(!hasSmoke ? [] : buildSmokeChecks(has), seed)
  // A stored case loses no step, even if its error looks like a missing feature.
  const avoided = nameSmokeCases(profile.commands ? [SIMPLE_COMMAND] : [], seed).map((one, at) => ({
    ...one,
    name: 'smoke/workaround',
    id: { ...one.id, index: smoke.length + at },
    origin: 'stored' as const,
  }))
  const generated = workloads.flatMap((workload) => {
    const options = { seed, context, count }
    const own = runnable.find(({ name }) => name === workload.name)
    if (own) return generateCases(own, options)
    // What drivers send when they connect needs less than the rest of its workload.
    return listFixedCases(workload, options).filter(
      ({ plan }) => !findMissingCapability(plan, profile),
    )
  })
  const reasons = unable.map(({ name, missing }) => [
    name,
    missing.includes('ducklake-client')
      ? `it needs its own suite: add --workload ${name} --expected FOLDER`
      : describeMissingCapabilities(missing),
  ])
  return {
    cases: [
      ...smoke.map((one) => ({ ...one, origin: 'fixed' as const })),
      ...avoided,
      ...generated.map((one) => ({ ...one, origin: 'generated' as const })),
    ],
    skipped: Object.fromEntries(reasons),
  }
}

/** An update lists what has changed since the recording of an unchanged corpus file. */
function addPrevious(one: CaseToRecord, { flags, kept }: CheckRequest): CaseToRecord {
  const isUnchanged = one.isUnrecorded && kept?.cases[one.name]?.hash === hashStoredCase(one)
  return isUnchanged ? { ...one, previous: readPrevious(flags.expected, one) } : one
}

function hasSuccess({ plan, expectations }: RecordedCase): boolean {
  return [...expectations.values()].some(
    ({ name, status }) =>
      status === 'pass' &&
      (name === 'succeeds' || name === ANSWER || plan.clients || usesSecondLogin(plan)),
  )
}

function describeSettings(
  { specs, search, workloads, lakeCatalog }: CheckRequest,
  { sides, oracles, serverSettings }: CheckContext,
): Omit<Suite, 'cases'> {
  const endpoint = getLoginTarget(specs.subject)
  const profile = endpoint.kind === 'pg' ? endpoint.profile : undefined
  const profileText = profile && isProfilePath(profile) ? readFileSync(profile, 'utf8') : undefined
  const { duckdb, version } = sides.reference.facts
  const settings = {
    seed: search.seed.toString(),
    workloads: workloads.map(({ name }) => name),
    oracles: oracles.map(({ name }) => name),
    timeoutMs: search.timeoutMs,
    reference: { kind: specs.reference.kind, version: duckdb ?? version },
    profile: profileText === undefined ? profile : PROFILE_COPY,
    rules: extractRules(sides.profile),
    cluster: recordCluster(sides.subject.facts),
    environment: describeEnvironment(sides),
    settings: serverSettings,
    prefersPostgresCatalog: lakeCatalog.prefersPostgres,
    skipped: {},
  }
  return { settings, profileText }
}
