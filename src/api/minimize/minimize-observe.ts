import { loadCase } from '../../cases/import/load.js'
import type { SideSpecs } from '../../config/settings.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { FEATURE_VERSION, listCaseFeatures } from '../../corpus/features/case-features.js'
import type { FunctionNames } from '../../corpus/features/reading.js'
import type { Candidate } from '../../corpus/minimize/candidate.js'
import { FeatureIndex } from '../../corpus/minimize/feature-index.js'
import {
  computeCaseWeights,
  isNearlySlow,
  medianMsPerStatement,
} from '../../corpus/minimize/weight.js'
import { assert, UsageError } from '../../model/errors.js'
import { isTimeout } from '../../model/outcome.js'
import { statementsOf } from '../../model/plan.js'
import type { Target } from '../../model/target.js'
import { roundToTenths } from '../../report/numbers.js'
import { runInWorkerPool } from '../../runner/loop/worker-pool.js'
import {
  measurePlanDurationMs,
  type ObserveSettings,
  observePlan,
  queryFunctionNames,
} from '../../runner/observe.js'
import { type OpenedSides, openSides } from '../../sides/sides.js'
import { readBundledDuckDBVersion } from '../../targets/duckdb/installed.js'
import type { MinimizedFile } from './minimize-files.js'

export interface ObservedCorpus extends CollectedFeatures {
  readonly index: FeatureIndex
  readonly duckdb: string
}

export interface ObserveOptions extends Omit<CollectOptions, 'index' | 'open'> {
  /** The path of the feature index. */
  readonly index: string
  readonly workers: number
}

/**
 * Runs the files that are not in the index yet, then calls `use` with the features of all files.
 * Throws UsageError and TargetLost.
 */
export async function withObservedCorpus<T>(
  files: readonly MinimizedFile[],
  { index: path, workers, timeoutMs, signal, progress }: ObserveOptions,
  use: (observed: ObservedCorpus) => Promise<T>,
): Promise<T> {
  const duckdb = readBundledDuckDBVersion()
  const index = new FeatureIndex(path, { duckdb, version: FEATURE_VERSION, timeoutMs })
  const references = createReferencePool(workers)
  try {
    const how = { index, open: references.open, timeoutMs, signal, progress }
    return await use({ ...(await collectFeatures(files, how)), index, duckdb })
  } finally {
    index.close()
    await references.close()
  }
}

const DUCKDB_ALONE: SideSpecs = {
  // With one thread, query plans and run times do not depend on the number of cores.
  reference: { kind: 'duckdb', name: 'duckdb', threads: 1 },
  subject: { kind: 'none', name: 'none' },
  passwords: new Map(),
}

/** A lazily started pool of standalone DuckDB instances, each of which runs one case at a time. */
export function createReferencePool(workers: number) {
  let opened: Promise<OpenedSides> | undefined
  return {
    open: async (): Promise<readonly Target[]> => {
      opened ??= openSides(DUCKDB_ALONE, () => undefined)
      const lanes = await (await opened).lanes(workers)
      return lanes.map(({ reference }) => reference)
    },
    close: async (): Promise<void> => (await opened)?.close(),
  }
}

export interface CollectOptions {
  readonly index: FeatureIndex
  readonly open: () => Promise<readonly Target[]>
  readonly timeoutMs: number
  readonly signal: AbortSignal
  readonly progress: (done: number, all: number) => void
}

export interface CollectedFeatures {
  readonly observed: number
  readonly broken: readonly { readonly file: string; readonly error: UsageError }[]
}

/** Runs each case that is not in the index yet, on any worker, and adds its features. Throws TargetLost. */
export async function collectFeatures(
  files: readonly MinimizedFile[],
  { index, open, timeoutMs, signal, progress }: CollectOptions,
): Promise<CollectedFeatures> {
  const fresh = files.filter(({ key }) => !index.get(key))
  if (fresh.length === 0 || signal.aborted) return { observed: 0, broken: [] }
  const lanes = await open()
  const settings = { timeoutMs, nowNs: clock.nowNs, nextScope }
  const [first] = lanes
  assert(first, 'there is no worker')
  const functions = await queryFunctionNames(first, settings)
  const errors = new Map<string, UsageError>()
  let done = 0
  await runInWorkerPool(fresh, { lanes, signal }, async ({ file, key }, target) => {
    try {
      // Another file may have had the same contents.
      if (!index.get(key))
        index.add({ key, ...(await observeCaseFeatures(file, target, settings, functions)) })
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      const { message, hint } = error
      // The error says what the case is missing, but may not name the file.
      const text = message.includes(file) ? message : `${file}: ${message}`
      errors.set(file, new UsageError(text, hint))
    }
    done += 1
    progress(done, fresh.length)
  })
  const observed = new Map(fresh.map((file) => [file.key, file])).values()
  const costs = [...observed].flatMap(({ file, key }) => {
    const cost = index.get(key)
    return cost ? [{ ...cost, file }] : []
  })
  // A case may have been slow only because the machine was busy, so time slow cases again.
  const middle = medianMsPerStatement(costs)
  const slow = costs.filter((cost) => cost.ms <= TIMED_AGAIN_MS_MAX && isNearlySlow(cost, middle))
  await runInWorkerPool(slow, { lanes, signal }, async ({ file, ...before }, target) => {
    const { plan } = (await loadCase(file)).case
    const ms = roundToTenths(await measurePlanDurationMs(plan, target, settings))
    if (ms < before.ms) index.add({ ...before, ms })
  })
  const broken = fresh.flatMap(({ file }) => {
    const error = errors.get(file)
    return error ? [{ file, error }] : []
  })
  return { observed: costs.length, broken }
}

async function observeCaseFeatures(
  file: string,
  target: Target,
  settings: ObserveSettings,
  functions: FunctionNames,
) {
  const { plan } = (await loadCase(file)).case
  const seen = await observePlan(plan, target, settings)
  const isLate = seen.records.some(({ outcomes }) => outcomes.some(isTimeout))
  return {
    ms: roundToTenths(seen.ms),
    statements: statementsOf(plan).length,
    features: listCaseFeatures(plan, seen, functions),
    ...(isLate && { timedOutMs: settings.timeoutMs }),
  }
}

/** A case that takes longer than this is certainly slow, and is not timed a second time. */
const TIMED_AGAIN_MS_MAX = 2000

export function buildCandidates(
  files: readonly MinimizedFile[],
  index: FeatureIndex,
  isPinned: (file: MinimizedFile) => boolean,
): readonly Candidate[] {
  const known = files.flatMap((file) => {
    const observed = index.get(file.key)
    return observed ? [{ file, observed }] : []
  })
  const weights = computeCaseWeights(known.map(({ observed }) => observed))
  return known.map(({ file, observed }, at) => ({
    name: file.file,
    features: observed.features,
    weight: weights[at] ?? 1,
    isPinned: isPinned(file),
    wasKept: index.wasKept(file.key),
    age: index.ageOf(file.key),
  }))
}
