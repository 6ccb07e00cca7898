import { FEATURE_VERSION } from '../../cases/features/case-features.js'
import { clock, nextScope } from '../../config/surroundings.js'
import { assert, UsageError } from '../../core/errors.js'
import type { Target } from '../../core/target.js'
import { roundToTenths } from '../../report/numbers.js'
import { runInWorkerPool } from '../../runner/loop/worker-pool.js'
import { queryLoadedExtensions } from '../../runner/needs.js'
import { measurePlanDurationMs, queryFunctionNames } from '../../runner/observe.js'
import { readBundledDuckDBVersion } from '../../targets/duckdb/installed.js'
import { FeatureIndex, type ObservedCase } from './coverage/feature-index.js'
import { isNearlySlow, medianMsPerStatement } from './coverage/weight.js'
import type { MinimizedFile } from './minimize-files.js'
import { needsLake, observeCase } from './observe-case.js'
import { createReferencePool } from './reference-pool.js'

export interface ObservedCorpus extends CollectedFeatures {
  readonly index: FeatureIndex
  readonly duckdb: string
  /** Undefined for a case that was not analyzed. */
  readonly get: (one: MinimizedFile) => ObservedCase | undefined
  /** Runs cases again, and keeps only the features that both runs have. */
  readonly rerun: (files: readonly MinimizedFile[]) => Promise<CollectedFeatures>
}

export interface ObserveOptions extends Omit<CollectOptions, 'index' | 'open'> {
  /** The path of the feature index. */
  readonly index: string
  readonly workers: number
  /** The folder with the DuckLake extensions. Without it, cases that need a lake are not analyzed. */
  readonly extensionDirectory: string | undefined
}

/**
 * Runs the cases that are not in the index yet, then calls `use` with the features of all cases.
 * Throws UsageError and TargetLost.
 */
export async function withObservedCorpus<T>(
  files: readonly MinimizedFile[],
  options: ObserveOptions,
  use: (observed: ObservedCorpus) => Promise<T>,
): Promise<T> {
  const { workers, timeoutMs, extensionDirectory } = options
  const duckdb = readBundledDuckDBVersion()
  const index = new FeatureIndex(options.index, { duckdb, version: FEATURE_VERSION, timeoutMs })
  const pools = {
    plain: createReferencePool(workers),
    lake: createReferencePool(workers, extensionDirectory),
  }
  const collect = async (
    cases: readonly MinimizedFile[],
    isRerun: boolean,
  ): Promise<CollectedFeatures> => {
    const broken = cases.flatMap((one) => findUnrunnable(one, options) ?? [])
    const runnable = cases.filter((one) => !findUnrunnable(one, options))
    let observed = 0
    for (const [{ open }, group] of Map.groupBy(runnable, ({ loaded }) =>
      loaded && needsLake(loaded) ? pools.lake : pools.plain,
    )) {
      const collected = await collectFeatures(group, { ...options, index, open, isRerun })
      observed += collected.observed
      broken.push(...collected.broken)
    }
    return { observed, broken }
  }
  try {
    const collected = await collect(files, false)
    const broken = new Set(collected.broken.map(({ file }) => file))
    return await use({
      ...collected,
      index,
      duckdb,
      get: ({ file, key }) => (broken.has(file) ? undefined : index.get(key)),
      rerun: (cases) => collect(cases, true),
    })
  } finally {
    index.close()
    await Promise.all([pools.plain.close(), pools.lake.close()])
  }
}

/** These reasons hold even if the index has the case's features from an earlier run. */
function findUnrunnable(
  { file, loaded, broken }: MinimizedFile,
  { extensionDirectory }: ObserveOptions,
): NotAnalyzed | undefined {
  if (broken) return nameCase(file, broken)
  if (loaded.case.plan.steps.length === 0)
    return nameCase(file, {
      message: loaded.skipped[0]?.reason ?? 'has no statement',
      hint: 'meet its requirement, or move it out of the folder that you minimize',
    })
  if (!needsLake(loaded) || extensionDirectory !== undefined) return undefined
  return nameCase(file, {
    message: 'needs DuckLake',
    hint: 'name the folder with its extensions: --extension-dir FOLDER (docs/guides/ducklake-client.md)',
  })
}

function nameCase(
  file: string,
  { message, hint }: Pick<UsageError, 'message' | 'hint'>,
): NotAnalyzed {
  return {
    file,
    error: new UsageError(message.includes(file) ? message : `${file}: ${message}`, hint),
  }
}

export interface CollectOptions {
  readonly index: FeatureIndex
  readonly open: () => Promise<readonly Target[]>
  readonly timeoutMs: number
  readonly signal: AbortSignal
  readonly progress: (done: number, all: number) => void
  readonly isRerun?: boolean
}

interface NotAnalyzed {
  readonly file: string
  readonly error: UsageError
}

export interface CollectedFeatures {
  readonly observed: number
  readonly broken: readonly NotAnalyzed[]
}

/** A case that takes longer than this is certainly slow, and is not timed a second time. */
const TIMED_AGAIN_MS_MAX = 2000

/** Runs each case that is not in the index yet, on any worker, and adds its features. Throws TargetLost. */
export async function collectFeatures(
  files: readonly MinimizedFile[],
  { index, open, timeoutMs, signal, progress, isRerun }: CollectOptions,
): Promise<CollectedFeatures> {
  const fresh = files.flatMap((one) =>
    one.loaded && (isRerun || !index.get(one.key)) ? [one] : [],
  )
  if (fresh.length === 0 || signal.aborted) return { observed: 0, broken: [] }
  const lanes = await open()
  const settings = { timeoutMs, nowNs: clock.nowNs, nextScope }
  const [first] = lanes
  assert(first, 'there is no worker')
  const functions = await queryFunctionNames(first, settings)
  const extensions = await queryLoadedExtensions(first, nextScope())
  const errors = new Map<string, NotAnalyzed>()
  let done = 0
  await runInWorkerPool(fresh, { lanes, signal }, async ({ file, key, loaded }, target) => {
    try {
      // Another file may have had the same contents.
      const before = index.get(key)
      if (isRerun || !before) {
        const seen = await observeCase(loaded, target, {
          ...settings,
          functions,
          extensions,
          candidates: before?.features,
        })
        const features = seen.features.filter((one) => !before || before.features.includes(one))
        if (features.length !== before?.features.length) index.add({ key, ...seen, features })
      }
    } catch (error) {
      if (!(error instanceof UsageError)) throw error
      errors.set(file, nameCase(file, error))
    }
    done += 1
    progress(done, fresh.length)
  })
  const observed = new Map(fresh.map((file) => [file.key, file])).values()
  const costs = [...observed].flatMap(({ loaded, key }) => {
    const cost = index.get(key)
    return cost ? [{ ...cost, plan: loaded.case.plan }] : []
  })
  // A case may have been slow only because the machine was busy, so time slow cases again.
  const middle = medianMsPerStatement(costs)
  const slow = costs.filter(
    (cost) => !isRerun && cost.ms <= TIMED_AGAIN_MS_MAX && isNearlySlow(cost, middle),
  )
  await runInWorkerPool(slow, { lanes, signal }, async ({ plan, ...before }, target) => {
    const ms = roundToTenths(await measurePlanDurationMs(plan, target, settings))
    if (ms < before.ms) index.add({ ...before, ms })
  })
  return { observed: costs.length, broken: fresh.flatMap(({ file }) => errors.get(file) ?? []) }
}
