import { writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { parseCase } from '../../src/cases/case-file.js'
import type { Place } from './cli.js'

const FAST_CHECK = createRequire(import.meta.url).resolve('fast-check')

/**
 * Writes a config file whose workloads have fixed cases, so that `run` and `check --update` send the
 * same statements with every seed. Each case is the text of a case file. `run` takes a workload's
 * cases in turn, and `check --update` records its first.
 *
 * `run` uses only these workloads unless the command names others, and `check --update` needs
 * `--workload NAME`. A folder can have only one config file, so pass other settings here.
 */
export function writeFixedWorkloads(
  place: Place,
  workloads: Readonly<Record<string, string | readonly string[]>>,
  settings: object = {},
): void {
  const parsed = Object.entries(workloads).map(([name, cases]) => ({
    name,
    plans: [cases].flat().map((text) => parseCase(text, name).plan),
  }))
  const config = `import { createRequire } from 'node:module'
const { constant } = createRequire(import.meta.url)(${JSON.stringify(FAST_CHECK)})
export default {
  ...${JSON.stringify(settings)},
  workloads: ${JSON.stringify(parsed)}.map(({ name, plans }) => ({
    name,
    isVerbatim: true,
    plan: () => constant(plans[0]),
    planAt: (_, { index }) => constant(plans[index % plans.length]),
  })),
}
`
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), config)
}
