import type { SerializedError } from 'vitest'
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node'
import { isFastLevel, SLOW_TAG } from './levels.js'

/**
 * Ends a test run with the names of the failures and one summary line, such as
 * `412 passed, 0 failed, 3 skipped`. CI logs are often cut to their last lines.
 *
 * A test skips itself if a program or extension that it needs is missing. If `CI` or `NO_SKIPS` is
 * set, every skipped test is a failure. The tests that the fast level leaves out are not counted.
 */
export class ClosingLine implements Reporter {
  private forbidsSkips = false

  onInit({ config }: Vitest): void {
    // `-t NAME` skips the other tests on purpose.
    this.forbidsSkips = Boolean(process.env.CI || process.env.NO_SKIPS) && !config.testNamePattern
  }

  /** The default reporter gives the reason only at the end, which may be an hour away. */
  onTestCaseResult(test: TestCase): void {
    if (test.result().state === 'failed') process.stdout.write(`${describeFailure(test)}\n`)
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const tests = modules.flatMap((module) => [...module.children.allTests()])
    const withState = (state: string) => tests.filter((test) => test.result().state === state)
    const skipped = withState('skipped').filter((test) => !isLeftOut(test))
    const forbidden = this.forbidsSkips ? skipped.splice(0) : []
    const failures = [
      ...forbidden.map(describeSkip),
      ...modules.flatMap(listSetupFailures),
      ...withState('failed').map(formatName),
      ...unhandled.map(({ message }) => `Unhandled error: ${message.split('\n')[0]}`),
    ]
    if (forbidden.length > 0) process.exitCode = 1
    const counts = [`${withState('passed').length} passed`, `${failures.length} failed`]
    if (skipped.length > 0) counts.push(`${skipped.length} skipped`)
    const reasons = withState('failed').slice(0, REASONS_MAX).map(describeFailure)
    const lines = [...reasons, ...failures.map((failure) => `FAILED ${failure}`), counts.join(', ')]
    process.stdout.write(`\n${lines.join('\n')}\n`)
  }
}

const REASONS_MAX = 3

function describeFailure(test: TestCase): string {
  const [error] = test.result().errors ?? []
  const frame = error?.stacks?.find(({ file }) => file === test.module.moduleId)
  const text = `${error?.message} ${error?.actual ?? ''}`.replaceAll(/\s+/g, ' ').slice(0, 600)
  return `${test.module.relativeModuleId}:${frame?.line ?? ''} ${text}`
}

function isLeftOut(test: TestCase): boolean {
  return isFastLevel() && test.tags.includes(SLOW_TAG)
}

function formatName({ module, fullName }: Pick<TestCase, 'module' | 'fullName'>): string {
  return `${module.relativeModuleId} > ${fullName}`
}

function describeSkip(test: TestCase): string {
  const result = test.result()
  const note = result.state === 'skipped' && result.note ? `: ${result.note.split('\n')[0]}` : ''
  return `${formatName(test)} (skipped, which CI does not allow${note})`
}

/** A file that fails to load or a hook that throws fails no test, so each counts as one failure. */
function listSetupFailures(module: TestModule): readonly string[] {
  const suites = [...module.children.allSuites()].filter((suite) => suite.errors().length > 0)
  return [
    ...(module.errors().length > 0 ? [module.relativeModuleId] : []),
    ...suites.map(formatName),
  ]
}
