import { readFileSync, writeFileSync } from 'node:fs'
import type { Workload } from '../src/core/workload.js'
import { planOf } from '../src/generate/sample.js'
import { caseSeed } from '../src/generate/seed.js'
import { selectByName, WORKLOADS } from '../src/runner/registry.js'
import { postgres } from '../src/targets/profile/postgres.js'
import { listWorkloadFeatures } from '../workloads/features.js'

/**
 * Regenerates the list of features that each workload covers, on an endpoint with every capability
 * and on PostgreSQL. Arguments limit this to the named workloads.
 */
const LIST = new URL('../workloads/features.ts', import.meta.url)
/** A workload's plans are drawn until this many in a row have had no new feature. */
const PLANS_WITHOUT_NEW = 150
const WIDTH = 100

const contexts = [() => true, postgres.capabilities.has.bind(postgres.capabilities)].map(
  (supports) => ({ supports, maxSteps: 80 }),
)

const selected = selectByName(WORKLOADS, process.argv.slice(2), 'workload')

const lines = WORKLOADS.flatMap((workload) => {
  const { name } = workload
  const features = selected.includes(workload)
    ? sampleFeatures(workload)
    : listWorkloadFeatures(name)
  return features.length === 0 ? [] : wrapWords([name, ...features])
})

function sampleFeatures(workload: Workload): readonly string[] {
  const { name, requires } = workload
  const features = new Set<string>()
  for (const context of contexts.filter(({ supports }) => requires.every(supports)))
    for (let index = 0, end = PLANS_WITHOUT_NEW; index < end; index += 1) {
      const { size } = features
      for (const one of planOf(workload, context, caseSeed(1n, name, index)).features)
        features.add(one)
      if (features.size > size) end = index + PLANS_WITHOUT_NEW
    }
  return [...features].sort()
}

function wrapWords(words: readonly string[]): readonly string[] {
  const rows = ['']
  for (const word of words) {
    const row = `${rows.at(-1)} ${word}`
    if (row.length > WIDTH) rows.push(`  ${word}`)
    else rows.splice(-1, 1, rows.at(-1) === '' ? word : row)
  }
  return rows
}

const text = readFileSync(LIST, 'utf8')
writeFileSync(
  LIST,
  text.replace(/(?<== )`[^`]*`$/m, () => `\`\n${lines.join('\n')}\n\``),
)
