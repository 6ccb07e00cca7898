import { BaseSequencer, type TestSpecification } from 'vitest/node'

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
      return at < 0 ? LONG.length : at
    }
    return [...(await super.sort(files))].sort((a, b) => rank(a) - rank(b))
  }
}
