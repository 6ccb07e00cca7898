import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { expectExit, lab } from './check-project.js'
import { newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const VALUES = ["'a'", "'nan'::DOUBLE", "'b'", "''", `'${'x'.repeat(5000)}'`, "'c'", "'d'", "'e'"]
const toCase = (value: string) =>
  `-- goldeneye case 1\nCREATE TABLE t AS SELECT ${value} AS v;\nSELECT v FROM t;\n`
const CASES = Object.fromEntries(VALUES.map((value, at) => [`case${at}`, toCase(value)]))
const OLD = 'nan-as-null'

async function record(flags = ['--runs', '1']) {
  const place = newPlace()
  writeFixedWorkloads(place, CASES)
  const names = Object.keys(CASES).flatMap((name) => ['--workload', name])
  await expectExit(place, ['check', '--update', ...flags, '--cases', '1', ...names, ...lab(OLD)], 0)
  return place
}

test('the verdict of a suite does not depend on its workers', async () => {
  const place = await record()
  const scenarios = [
    [OLD, 0, /8 cases, [\d,]+ checks passed/],
    [`${OLD}+empty-text-as-null`, 1, /regression in case3\/000.*\n(?!.*regression in)/],
    [`${OLD}+long-literal-closes`, 1, /regression in case4\/000.*\n(?!.*regression in)/],
  ] as const
  for (const [mutants, code, shown] of scenarios) {
    const verdicts: string[] = []
    for (const workers of ['1', '4']) {
      const args = ['check', '--workers', workers, '--reduce-budget', '0s', ...lab(mutants)]
      const output = await expectExit(place, args, code)
      expect(output).toMatch(shown)
      verdicts.push(/^ *verdict .*/m.exec(output)?.[0] ?? workers)
    }
    expect(verdicts[1]).toBe(verdicts[0])
  }
})

test('the expectations of a recording do not depend on its workers', async () => {
  const read = async (workers: string) => {
    const { folder } = await record(['--workers', workers])
    return globSync('corpus/expected/*/*.expected', { cwd: folder })
      .sort()
      .map((file) => readFileSync(join(folder, file), 'utf8'))
  }
  const alone = await read('1')
  expect(alone).toHaveLength(VALUES.length)
  expect(await read('4')).toEqual(alone)
})
