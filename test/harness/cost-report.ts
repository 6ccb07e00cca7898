import { writeFileSync } from 'node:fs'
import type { Reporter, TestModule } from 'vitest/node'

const LISTED_COUNT = 15
const ALL_COSTS = 'reports/test-costs.tsv'

/** Lists the test files that took the most CPU time, including their child processes, and saves the cost of every file. */
export class CostReport implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const files = modules.toSorted((one, other) => getCpuSeconds(other) - getCpuSeconds(one))
    const total = files.reduce((sum, file) => sum + getCpuSeconds(file), 0)
    const rows = files.map((file) =>
      [getCpuSeconds(file).toFixed(1), getWallSeconds(file).toFixed(1), file.relativeModuleId].join(
        '\t',
      ),
    )
    writeFileSync(ALL_COSTS, `${['cpu\twall\tfile', ...rows].join('\n')}\n`)
    const heading = `The tests took ${Math.round(total)} CPU seconds. The most expensive files (all are in ${ALL_COSTS}):`
    const listed = process.env.TEST_COSTS ? files : files.slice(0, LISTED_COUNT)
    process.stdout.write(`\n${[heading, ...listed.flatMap(describeFile)].join('\n')}\n`)
  }
}

function getCpuSeconds(task: Pick<TestModule, 'meta'>): number {
  return task.meta().cpuSeconds ?? 0
}

function getWallSeconds(file: TestModule): number {
  return file.diagnostic().duration / 1000
}

/** Also lists the file's tests that took a second or more, if their cost was recorded. */
function describeFile(file: TestModule): readonly string[] {
  const format = (seconds: number) => `${seconds.toFixed(1).padStart(7)} s`
  const tests = [...file.children.allTests()].filter((test) => getCpuSeconds(test) >= 1)
  return [
    `${format(getCpuSeconds(file))}  ${file.relativeModuleId}`,
    ...tests.map((test) => `    ${format(getCpuSeconds(test))}  ${test.fullName}`),
  ]
}
