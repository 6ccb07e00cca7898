import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { LISTED_PATHS } from './levels.js'

/**
 * The slowest tests, slowest first. If they started last, one worker would still be running after
 * the others finish.
 */
const LONG = [
  'test/e2e/default-suite',
  'test/e2e/cli-same-verdict',
  'test/e2e/',
  'test/mutants/',
  'test/postgres/',
  'test/integration/workloads/',
]

/**
 * Runs the slowest tests first. The other files stay grouped by project, because a worker is only
 * reused within a project.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      const at = LONG.findIndex((folder) => moduleId.includes(folder))
      if (at >= 0) return at
      return LISTED_PATHS.some((path) => moduleId.includes(path)) ? LONG.length : LONG.length + 1
    }
    return [...(await super.sort(files))].sort((a, b) => rank(a) - rank(b))
  }
}
