import { clipLine } from '../../core/clip.js'
import { formatCount, pluralize } from '../numbers.js'
import type { TestResults } from './record.js'

const LABEL_LENGTH_MAX = 60
const TESTS_NAMED = 10

export function formatCommandLabel(script: string): string {
  return clipLine(script, LABEL_LENGTH_MAX)
}

export function countExecutedTests({ passed, failed }: TestResults): number {
  return passed.length + failed.length
}

/** Example: `2 tests failed, 40 passed, 1 skipped`. */
export function formatTestCounts(tests: TestResults): string {
  const { passed, failed, skipped } = tests
  const rest = skipped.length > 0 ? `, ${formatCount(skipped.length)} skipped` : ''
  if (countExecutedTests(tests) === 0) return `no tests ran${rest}`
  if (failed.length === 0) return `${pluralize(passed.length, 'test')} passed${rest}`
  return `${pluralize(failed.length, 'test')} failed, ${formatCount(passed.length)} passed${rest}`
}

/** One line for each of the first few tests, and one that counts the rest. */
export function listTestLines(label: string, names: readonly string[]): readonly string[] {
  const lines = names.slice(0, TESTS_NAMED).map((name) => `${label}: ${name}`)
  const rest = names.length - lines.length
  return rest > 0 ? [...lines, `${label}: ${pluralize(rest, 'more test')}`] : lines
}
