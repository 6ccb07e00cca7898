import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { isCounted } from '../../src/report/findings.js'
import { readEvents } from '../../src/report/read-events.js'
import { findRunFolders } from '../../src/report/runs.js'
import { type RunSummary, summarizeRun } from '../../src/report/summary.js'
import { newPlace, type Place, start, until } from './cli.js'

const ROOT = join(import.meta.dirname, '../..')
const SHARDS = 8
const ENVIRONMENT = {
  GOLDENEYE_SUBJECT: 'lab:mutant=blob-as-raw-text,nodes=1',
  GOLDENEYE_SEED: '1',
  GOLDENEYE_CASES: '16',
}

/** Cases of one to three small queries, so that the run takes seconds. */
const CONFIG = `
import { defineWorkload, newScript, planFrom, send, story } from '${ROOT}/dist/src/index.js'
const READS = ["SELECT 'a'::BLOB", 'SELECT 1', "SELECT DATE '2026-01-01'", 'VALUES (1), (2) ORDER BY 1']
const plan = () =>
  story({
    begin: () => newScript([{ name: 'a', node: 'leader' }]),
    intents: [{ weight: 1, act: (script, dice) => send(script, 'a', dice.pick(READS)) }],
    length: { min: 1, max: 3 },
    full: () => false,
    end: planFrom,
  })
export default {
  workloads: [defineWorkload({ name: 'reads', summary: '', requires: [], features: [], plan })],
}
`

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

test('the sharded jobs in examples/kubernetes match a single run, even if one is killed', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), CONFIG)
  const env = { ...ENVIRONMENT, GOLDENEYE_CONFIG: 'goldeneye.config.mjs' }
  const lost = start(place, argumentsIn('search.yaml', place), env)
  const shard = join(place.folder, 'reports/search/0')
  const events = () =>
    findRunFolders(shard).flatMap((run) => readEvents(join(run, 'events.ndjson')))
  await until(lost, () => events().find(({ type }) => type === 'mismatch-seen'))
  lost.kill('SIGKILL')
  await lost.ended
  const runFrom = async (first: number) => {
    for (let index = first; index < SHARDS; index += 2)
      await start(place, argumentsIn('search.yaml', place, index), env).ended
  }
  await Promise.all([runFrom(0), runFrom(1)])
  expect(findRunFolders(shard)).toHaveLength(1)

  const merged = await start(place, argumentsIn('merge.yaml', place)).ended
  const one = await start(place, ['run', '--out', 'one'], env).ended
  expect([merged.code, one.code]).toEqual([1, 1])
  expect(shown(lastRun(place, 'reports'))).toEqual(shown(lastRun(place, 'one')))
})

test('the nightly job finds a bug, and only repeats its result if restarted', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'goldeneye.config.mjs'), CONFIG)
  const env = { ...ENVIRONMENT, GOLDENEYE_CONFIG: 'goldeneye.config.mjs' }
  const night = () => start(place, argumentsIn('nightly.yaml', place), env).ended
  expect([(await night()).code, (await night()).code]).toEqual([1, 1])
  expect(findRunFolders(join(place.folder, 'reports/tonight'))).toHaveLength(1)
  expect(lastRun(place, 'reports').totals.cases).toBe(16)
})
