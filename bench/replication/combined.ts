import { mkdirSync, mkdtempSync } from 'node:fs'
import { resolve } from 'node:path'
import { isCounted } from '../../src/report/findings.js'
import { buildTitle } from '../../src/report/headline/headline.js'
import { readRun } from '../../src/report/render.js'
import { startCommand } from '../parts/command.js'
import { withCluster } from './cluster.js'
import { combineMistakes, type Mistake } from './mistake.js'

/** None of these masks another. Each pattern matches the kind of write and the effect of its finding. */
export const INDEPENDENT_MISTAKES: Readonly<Record<string, RegExp>> = {
  'key-update-keeps-old-row': /^UPDATE: extra$/,
  'delete-hits-duplicates': /^DELETE: missing$/,
  'truncate-skipped': /^TRUNCATE: extra$/,
  'create-as-fills-twice': /^CREATE TABLE AS: extra$/,
  'timestamp-parameter-truncated': /^INSERT in the extended protocol: changed$/,
  'select-nextval-skipped': /^SELECT: changed$/,
  'order-by-random': /with random\(\): changed$/,
}

interface CombinedOptions {
  readonly out: string
  /** The arguments of `run`, besides its subject. */
  readonly words: readonly string[]
}

/** Runs goldeneye once on a cluster that has all of these mistakes, and prints its findings. */
export async function measureCombined(
  mistakes: readonly Mistake[],
  { out, words }: CombinedOptions,
): Promise<void> {
  mkdirSync(out, { recursive: true })
  const folder = mkdtempSync(resolve(out, 'combined-'))
  const mistake = combineMistakes(mistakes)
  const findings = await withCluster({ mistake, hasFaults: false }, async ({ url }) => {
    const run = startCommand(['run', '--subject', url, ...words], folder)
    await run.exited
    return readRun(run.findRunFolder()).findings.filter(isCounted)
  })
  console.log('| finding | write and effect | mistake | title |\n|---|---|---|---|')
  const found = new Set<string>()
  for (const finding of findings) {
    const write = finding.write ? `${finding.write.kind}: ${finding.write.effect}` : 'unknown'
    const name = mistakes.find((one) => INDEPENDENT_MISTAKES[one.name]?.test(write))?.name
    if (name) found.add(name)
    console.log(`| ${[finding.id, write, name ?? '', buildTitle(finding)].join(' | ')} |`)
  }
  console.log(
    `\n${findings.length} findings name the writes of ${found.size} of ${mistakes.length} mistakes. The run is in ${folder}.`,
  )
}
