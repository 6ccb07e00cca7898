import { defineConfig } from 'vitest/config'
import { ClosingLine } from './test/closing-line.js'
import { LongestFirst } from './test/longest-first.js'

/** Two thirds of the processor time: whole clusters, the real DuckLake client, and servers that end or say nothing. */
const LONG = [
  'test/mutants/**',
  'test/ducklake-client/**',
  'test/e2e/cli-{crash,user-data,upgrade,deadline}.test.ts',
]

/** `ALL_TESTS=1 npm test` runs them, as CI does, and so does naming one. */
const isQuick =
  !process.env.ALL_TESTS && !process.argv.slice(2).some((word) => word.startsWith('test/'))
if (isQuick) process.stdout.write('without the long tests, which ALL_TESTS=1 npm test runs\n')

export default defineConfig({
  test: {
    include: ['test/**/*.test.ts'],
    exclude: ['dist/**', 'node_modules/**', ...(isQuick ? LONG : [])],
    reporters: ['default', new ClosingLine()],
    globalSetup: 'test/compile-first.ts',
    setupFiles: 'test/property-seed.ts',
    pool: 'forks',
    // The long tests often wait for servers, so a third worker keeps two cores busy.
    maxWorkers: process.env.ALL_TESTS ? 3 : 2,
    // Files share the modules that a worker has loaded: loading them takes longer than most tests.
    isolate: false,
    // Caches transformed modules in node_modules, so that rerunning one file starts quickly.
    experimental: { fsModuleCache: true },
    sequence: { sequencer: LongestFirst },
    // A slow machine is no failure: these end only what hangs.
    testTimeout: 900_000,
    hookTimeout: 900_000,
    env: { TZ: 'UTC' },
  },
})
