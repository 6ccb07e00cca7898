// The tests have two levels. `all` has every test. `fast` leaves out the files in `SLOW_FILES` and the
// tests with the tag `slow`. A file that is on no list runs in both.

/** A file that takes more CPU time in the fast level belongs on one of the two lists. */
export const CHEAP_CPU_SECONDS_MAX = 5

/** Leaves a single test or a `describe` out of the fast level. */
export const SLOW_TAG = 'slow'

/**
 * The slow files that the fast level runs anyway. Together they may take about 450 CPU seconds. A path
 * that ends with a slash stands for every file in that folder.
 */
export const ESSENTIAL_FILES = {
  /** goldeneye changes only what it created, and prints no secret. */
  safety: ['test/e2e/cli-user-data.test.ts'],
  /** No command exits 0 for a bug, or without evidence. */
  falsePasses: ['test/e2e/cli-same-verdict.test.ts'],
  /** The files of earlier releases still open, and no command damages a stored file. */
  storedData: ['test/promises/'],
} as const

/** The slow files that only the level `all` runs. */
export const SLOW_FILES: readonly string[] = [
  'test/boilstream/config.test.ts',
  'test/cluster/fault-steps-generated.test.ts',
  'test/cluster/hooks-generated.test.ts',
  'test/cluster/leader-by-url.test.ts',
  'test/ducklake-client/generated.test.ts',
  'test/ducklake-client/lab.test.ts',
  'test/e2e/cli-generated-runs.test.ts',
  'test/e2e/cli-stalled-responses.test.ts',
  'test/e2e/default-suite.test.ts',
  'test/e2e/tutorial.test.ts',
  'test/integration/bench/sensitivity-generated.test.ts',
  'test/integration/triage/shared-connection.test.ts',
  'test/integration/triage/shrink-flaky.test.ts',
  'test/integration/workloads/ducklake-metadata/many-plans.test.ts',
  'test/integration/workloads/many-plans.test.ts',
  'test/integration/workloads/query-yield.test.ts',
  'test/integration/workloads/table-model.test.ts',
  'test/integration/workloads/writes.test.ts',
  'test/mutants/healthy-by-url.test.ts',
  'test/mutants/healthy-lab.test.ts',
  'test/mutants/stored-cases-failover.test.ts',
  'test/mutants/stored-cases-guarantees.test.ts',
  'test/mutants/writes-in-postgres.test.ts',
  'test/postgres/standbys.test.ts',
]

export const LISTED_PATHS = [...Object.values(ESSENTIAL_FILES).flat(), ...SLOW_FILES]

/** Whether a path on one of the lists stands for this file. */
export function covers(path: string, file: string): boolean {
  return path.endsWith('/') ? file.startsWith(path) : file === path
}

/** `npm test` sets TEST_LEVEL. Without it every test runs, so that a slow file can be run by name. */
export function isFastLevel(): boolean {
  const level = process.env.TEST_LEVEL || 'all'
  if (level !== 'fast' && level !== 'all')
    throw new Error(`TEST_LEVEL must be "fast" or "all", not "${level}"`)
  return level === 'fast'
}
