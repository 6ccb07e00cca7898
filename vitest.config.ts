import { defineConfig, type Plugin } from 'vitest/config'
import { ClosingLine } from './test/harness/closing-line.js'
import { CostReport } from './test/harness/cost-report.js'
import { isFastLevel, SLOW_FILES, SLOW_TAG } from './test/harness/levels.js'
import { LongestFirst } from './test/harness/longest-first.js'

const UNIT = 'test/unit/**/*.test.ts'
const MUTANTS = 'test/mutants/**/*.test.ts'
const OMITTED = isFastLevel() ? SLOW_FILES : []

/** The options that all projects share. */
const COMMON = {
  setupFiles: [
    'test/harness/record-cost.ts',
    'test/harness/property-seed.ts',
    'test/harness/reset-line-count.ts',
  ],
  tags: [{ name: SLOW_TAG }],
  pool: 'forks',
  // Files share the modules that a worker has loaded: loading them takes longer than most tests.
  isolate: false,
  // Caches transformed modules in node_modules, so that rerunning one file starts quickly.
  fsModuleCache: true,
  // A slow machine is no failure: these end only what hangs.
  testTimeout: 900_000,
  hookTimeout: 900_000,
  expect: { poll: { timeout: 900_000 } },
  // Tests search the output for whole sentences, which a narrow terminal would wrap.
  env: { TZ: 'UTC', COLUMNS: '1000' },
}

/** Child processes run the compiled code, so the projects that start them need a current build. */
const WITH_BUILD = {
  ...COMMON,
  setupFiles: [...COMMON.setupFiles, 'test/harness/reuse-processes.ts'],
  globalSetup: 'test/harness/compile-first.ts',
}

/** The config has no option for `--tags-filter`, and `skipIf(false)` would override a tag's own `skip`. */
const OMIT_SLOW_TESTS: Plugin = {
  name: 'omit-slow-tests',
  configureVitest({ project }) {
    project.config.tagsFilter = [...(project.config.tagsFilter ?? []), `!${SLOW_TAG}`]
  },
}

export default defineConfig({
  plugins: isFastLevel() ? [OMIT_SLOW_TESTS] : [],
  test: {
    reporters: ['default', new CostReport(), new ClosingLine()],
    // The long tests often wait for servers, so it takes four workers to keep two cores busy.
    maxWorkers: process.env.TEST_LEVEL ? 4 : 2,
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        test: {
          ...COMMON,
          name: 'unit',
          include: [UNIT],
          exclude: [...OMITTED],
          setupFiles: [...COMMON.setupFiles, 'test/harness/unit-guard.ts'],
        },
      },
      {
        test: {
          ...WITH_BUILD,
          name: 'integration',
          include: ['test/**/*.test.ts'],
          exclude: [UNIT, MUTANTS, ...OMITTED],
        },
      },
      { test: { ...WITH_BUILD, name: 'mutants', include: [MUTANTS], exclude: [...OMITTED] } },
    ],
  },
})
