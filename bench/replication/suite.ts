import { mkdirSync, mkdtempSync } from 'node:fs'
import { resolve } from 'node:path'
import { startCommand } from '../parts/command.js'
import { withCluster } from './cluster.js'
import { withFaultConfig } from './control.js'
import { type Mistake, needsFault } from './mistake.js'

/** Each scenario adds a case to the suite, so it has only one for each kind of recovery. */
const SUITE_FAULTS = 'kill-follower,pause-leader,rebuild-follower'

interface SuiteOptions {
  readonly seed: bigint
  readonly out: string
}

/** Records a suite on the healthy cluster, and prints whether `check` fails with each mistake. Those that need a fault get their own suite. */
export async function measureSuite(
  mistakes: readonly Mistake[],
  options: SuiteOptions,
): Promise<void> {
  for (const hasFaults of [false, true]) {
    const some = mistakes.filter((one) => needsFault(one) === hasFaults)
    if (some.length > 0) await measureOneSuite(some, hasFaults, options)
  }
}

async function measureOneSuite(
  mistakes: readonly Mistake[],
  hasFaults: boolean,
  { seed, out }: SuiteOptions,
): Promise<void> {
  mkdirSync(out, { recursive: true })
  const folder = mkdtempSync(resolve(out, `check-seed-${seed}-`))
  const check = (mistake: Mistake | undefined, flags: string): Promise<number | null> =>
    withCluster({ mistake, hasFaults }, (cluster) => {
      const run = (...words: readonly string[]): Promise<number | null> =>
        startCommand(['check', ...flags.split(' '), ...words], folder).exited
      return hasFaults
        ? withFaultConfig(cluster, folder, () => run('--faults', SUITE_FAULTS))
        : run('--subject', cluster.url)
    })
  const size = hasFaults ? ' --workload typed-mutations --cases 1' : ''
  for (const flags of [`--update --runs 1 --seed ${seed}${size}`, '--bail'])
    if ((await check(undefined, flags)) !== 0)
      throw new Error(`check ${flags} fails on the healthy cluster; see ${folder}`)
  let caught = 0
  for (const mistake of mistakes) {
    // A regression in a part of the suite also fails the whole, so the likeliest part goes first.
    const [part, flags] = [hasFaults ? 'faults' : 'typed-mutations', '--bail --reduce-budget 0']
    const exitCode = (await check(mistake, `${part} ${flags}`)) || (await check(mistake, flags))
    console.log(
      `${mistake.name}: ${['missed', 'caught'][exitCode ?? -1] ?? `EXIT CODE ${exitCode}`}`,
    )
    if (exitCode === 1) caught += 1
    else if (exitCode !== 0) process.exitCode = 1
  }
  console.log(`The suite caught ${caught} of ${mistakes.length}. It is in ${folder}.`)
}
