import { writeFileSync } from 'node:fs'
import type { Reporter, TestModule } from 'vitest/node'
import { CHEAP_CPU_SECONDS_MAX, covers, LISTED_PATHS, SLOW_FILES, SLOW_TAG } from './levels.js'

const LISTED_COUNT = 15
const ALL_COSTS = 'reports/test-costs.tsv'

/**
 * Lists the test files that took the most CPU time, including their child processes, and saves the
 * cost of every file. It fails no run, because costs depend on the machine.
 */
export class CostReport implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.toSorted((one, other) => getCpuSeconds(other) - getCpuSeconds(one))
    writeFileSync(ALL_COSTS, `${['cpu\tfast\twall\tfile', ...files.map(formatRow)].join('\n')}\n`)
    const [total, fast] = [getCpuSeconds, getFastCpuSeconds].map((get) =>
      Math.round(sum(files.map(get))),
    )
    const listed = process.env.TEST_COSTS ? files : files.slice(0, LISTED_COUNT)
    const lines = [
      `The tests took ${total} CPU seconds, ${fast} of them in the fast level. The most expensive files (all are in ${ALL_COSTS}):`,
      ...listed.flatMap(describeFile),
      ...describeUnlisted(files),
    ]
    process.stdout.write(`\n${lines.join('\n')}\n`)
  }
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, one) => total + one, 0)
}

function getCpuSeconds(task: Pick<TestModule, 'meta'>): number {
  return task.meta().cpuSeconds ?? 0
}

/** The part of a file's cost that the fast level has too. */
function getFastCpuSeconds(file: TestModule): number {
  if (SLOW_FILES.includes(file.relativeModuleId)) return 0
  const slowTests = [...file.children.allTests()].filter(({ tags }) => tags.includes(SLOW_TAG))
  return Math.max(0, getCpuSeconds(file) - sum(slowTests.map(getCpuSeconds)))
}

function formatRow(file: TestModule): string {
  const seconds = [getCpuSeconds(file), getFastCpuSeconds(file), file.diagnostic().duration / 1000]
  return [...seconds.map((one) => one.toFixed(1)), file.relativeModuleId].join('\t')
}

function formatCost(seconds: number, name: string): string {
  return `${seconds.toFixed(1).padStart(7)} s  ${name}`
}

/** With TEST_COSTS, also lists the file's tests that took a second or more. */
function describeFile(file: TestModule): readonly string[] {
  const tests = process.env.TEST_COSTS ? [...file.children.allTests()] : []
  return [
    formatCost(getCpuSeconds(file), file.relativeModuleId),
    ...tests
      .filter((test) => getCpuSeconds(test) >= 1)
      .map((test) => `    ${formatCost(getCpuSeconds(test), test.fullName)}`),
  ]
}

function describeUnlisted(files: readonly TestModule[]): readonly string[] {
  const unlisted = files
    .filter((file) => getFastCpuSeconds(file) > CHEAP_CPU_SECONDS_MAX)
    .filter((file) => !LISTED_PATHS.some((path) => covers(path, file.relativeModuleId)))
  if (unlisted.length === 0) return []
  return [
    `These files took more than ${CHEAP_CPU_SECONDS_MAX} CPU seconds in the fast level, but are on no list in test/harness/levels.ts:`,
    ...unlisted.map((file) => formatCost(getFastCpuSeconds(file), file.relativeModuleId)),
  ]
}
