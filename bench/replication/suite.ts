import { mkdirSync, mkdtempSync } from 'node:fs'
import { resolve } from 'node:path'
import { startCommand } from '../parts/command.js'
import { withCluster } from './cluster.js'
import type { Mistake } from './mistake.js'

/** Records the default suite on the healthy cluster, and prints whether `check` fails with each mistake. */
export async function measureSuite(
  mistakes: readonly Mistake[],
  { seed, out }: { readonly seed: bigint; readonly out: string },
): Promise<void> {
  mkdirSync(out, { recursive: true })
  const folder = mkdtempSync(resolve(out, `check-seed-${seed}-`))
  const check = (mistake: Mistake | undefined, flags: string): Promise<number | null> =>
    withCluster(
      { mistake, hasFaults: false },
      ({ url }) => startCommand(['check', ...flags.split(' '), '--subject', url], folder).exited,
    )
  for (const flags of [`--update --runs 1 --seed ${seed}`, '--bail'])
    if ((await check(undefined, flags)) !== 0)
      throw new Error(`check ${flags} fails on the healthy cluster; see ${folder}`)
  let caught = 0
  for (const mistake of mistakes) {
    // A regression in a part of the suite also fails the whole, so the likeliest part goes first.
    const flags = '--bail --reduce-budget 0'
    const exitCode =
      (await check(mistake, `typed-mutations ${flags}`)) || (await check(mistake, flags))
    console.log(
      `${mistake.name}: ${['missed', 'caught'][exitCode ?? -1] ?? `EXIT CODE ${exitCode}`}`,
    )
    if (exitCode === 1) caught += 1
    else if (exitCode !== 0) process.exitCode = 1
  }
  console.log(`The suite caught ${caught} of ${mistakes.length}. It is in ${folder}.`)
}
