import { existsSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { read } from '../../e2e/check-project.js'
import { eventsOf, goldeneye, newPlace, type Place } from '../../e2e/cli.js'

// These check that each command tells its workloads whether the user named `large-writes`.
// test/unit/workloads/large-writes.test.ts checks the plans.

const FAST_CHECK = createRequire(import.meta.url).resolve('fast-check')

/** The workload `spy` saves the setting that it gets. */
function newProject(): Place {
  const place = newPlace()
  const config = `import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
const { constant } = createRequire(import.meta.url)(${JSON.stringify(FAST_CHECK)})
const statement = { sql: 'SELECT 1', params: [], delivery: 'simple' }
const steps = [{ kind: 'statement', session: 'a', statement }]
const plan = ({ hasExtremeSizes = false }) => {
  writeFileSync(${JSON.stringify(join(place.folder, 'seen'))}, String(hasExtremeSizes))
  return constant({ sessions: [{ name: 'a', node: 'any' }], steps, features: [] })
}
export default { workloads: [{ name: 'spy', isVerbatim: true, plan }] }
`
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), config)
  return place
}

const TARGET = ['--subject', 'duckdb']

test.each(
  [
    ['run', '--cases', '2', '--oracle', 'differential'],
    ['run', '--dry-run'],
    ['check', '--update', '--runs', '1', '--cases', '1'],
  ].flatMap((command) => [
    { command, named: ['spy'] },
    { command, named: ['spy', 'large-writes'] },
  ]),
)('$command with the workloads $named', async ({ command, named }) => {
  const place = newProject()
  const workloads = named.flatMap((name) => ['--workload', name])
  const { stdout, stderr } = await goldeneye(place, [...command, ...TARGET, ...workloads])
  const isNamed = named.includes('large-writes')
  expect(existsSync(join(place.folder, 'seen')), stdout + stderr).toBe(true)
  expect(read(place, 'seen')).toBe(String(isNamed))
  if (command[0] !== 'run' || command.includes('--dry-run')) return
  // A resumed run takes the setting from the log.
  const config = eventsOf(place)[0]?.config as { hasExtremeSizes?: boolean }
  expect(config.hasExtremeSizes ?? false).toBe(isNamed)
})
