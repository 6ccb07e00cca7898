import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isCounted } from '../../src/report/findings.js'
import { readEvents } from '../../src/report/read-events.js'
import { findRunFolders } from '../../src/report/runs.js'
import { type RunSummary, summarizeRun } from '../../src/report/summary.js'
import { goldeneye, newPlace, type Place, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const ROOT = join(import.meta.dirname, '../..')
const SHARDS = 8
const ENVIRONMENT = {
  GOLDENEYE_SUBJECT: 'lab:mutant=blob-as-raw-text,nodes=1',
  GOLDENEYE_SEED: '1',
  GOLDENEYE_CASES: '16',
  GOLDENEYE_CONFIG: 'goldeneye.config.mjs',
}

/** The cases that show the bug: one in the shard that is killed, and one in another shard. */
const WRONG: Readonly<Record<number, string>> = {
  7: "SELECT 'a'::BLOB;",
  10: "SELECT 1;\nSELECT 'a'::BLOB;",
}

function newProject(): Place {
  const place = newPlace()
  const reads = Array.from(
    { length: 16 },
    (_, at) => WRONG[at] ?? `SELECT ${at};\n`.repeat(1 + (at % 3)),
  )
  writeFixedWorkloads(place, { reads })
  return place
}

/** Reads the arguments from a manifest in examples/kubernetes, and expands variables as Kubernetes does. */
function argumentsIn(manifest: string, { folder }: Place, index = 0): readonly string[] {
  const text = readFileSync(join(ROOT, 'examples/kubernetes', manifest), 'utf8')
  const [, words = ''] = /^ +args:\s*\[([^\]]*)\]/m.exec(text) ?? []
  return [...words.matchAll(/"(.*?)"/g)].map(([, word = '']) =>
    word
      .replace('$(JOB_COMPLETION_INDEX)', `${index}`)
      .replace('$(JOB_NAME)', 'tonight')
      .replace(/^\/reports/, join(folder, 'reports')),
  )
}

function lastRun(place: Place, folder: string): RunSummary {
  const run = findRunFolders(join(place.folder, folder)).at(-1) ?? ''
  return summarizeRun(readEvents(join(run, 'events.ndjson')))
}

function shown({ totals, findings, exitCode, finished }: RunSummary) {
  const { cases, statements } = totals
  const causes = findings.filter(isCounted).map(({ id }) => id)
  return { cases, statements, causes: causes.toSorted(), exitCode, finished }
}

test('the sharded jobs in examples/kubernetes match a single run, even if one is killed', {
  tags: 'slow',
}, async () => {
  const place = newProject()
  const lost = start(place, argumentsIn('search.yaml', place), ENVIRONMENT)
  const shard = join(place.folder, 'reports/search/0')
  const events = () =>
    findRunFolders(shard).flatMap((run) => readEvents(join(run, 'events.ndjson')))
  await until(lost, () => events().find(({ type }) => type === 'mismatch-seen'))
  lost.kill('SIGKILL')
  await lost.ended
  for (let index = 0; index < SHARDS; index += 1)
    await goldeneye(place, argumentsIn('search.yaml', place, index), ENVIRONMENT)
  expect(findRunFolders(shard)).toHaveLength(1)

  const merged = await goldeneye(place, argumentsIn('merge.yaml', place))
  const one = await goldeneye(place, ['run', '--out', 'one'], ENVIRONMENT)
  expect([merged.code, one.code]).toEqual([1, 1])
  // A shard that started in the same second as the merge could sort after it.
  rmSync(join(place.folder, 'reports/search'), { recursive: true })
  expect(shown(lastRun(place, 'reports'))).toEqual(shown(lastRun(place, 'one')))
})

test('the nightly job finds a bug, and only repeats its result if restarted', async () => {
  const place = newProject()
  const night = () => goldeneye(place, argumentsIn('nightly.yaml', place), ENVIRONMENT)
  expect([(await night()).code, (await night()).code]).toEqual([1, 1])
  expect(findRunFolders(join(place.folder, 'reports/tonight'))).toHaveLength(1)
  expect(lastRun(place, 'reports').totals.cases).toBe(16)
})
