import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CORPUS_ONLY, expectExit, newProject, read, readSuite } from './check-project.js'
import { newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const { version: VERSION } = JSON.parse(
  readFileSync(new URL('../../package.json', import.meta.url), 'utf8'),
)
const MANIFEST = 'corpus/expected/goldeneye-suite.json'
const EVENTS = 'reports/latest/events.ndjson'

async function readBuild(place: Place): Promise<{ build: string; commit: string }> {
  const build = (await expectExit(place, ['--version'], 0)).trim()
  const [, version, commit = ''] = /^(\S+) \(([\da-f]{8}(?:-dirty)?)\)$/.exec(build) ?? []
  expect(version, build).toBe(VERSION)
  return { build, commit }
}

function edit(place: Place, file: string, change: (text: string) => string): void {
  writeFileSync(join(place.folder, file), change(read(place, file)))
}

test('reports name the build, and a resumed run names both builds', async () => {
  const place = newPlace()
  const { build, commit } = await readBuild(place)
  writeFixedWorkloads(place, { reads: 'SELECT 1 AS n;' })
  const run = ['run', '--subject', 'duckdb', '--seed', '1', '--cases', '1']
  expect(await expectExit(place, run, 0)).toContain(`goldeneye ${build}  seed 1`)
  expect(read(place, 'reports/latest/index.html')).toContain(`goldeneye ${build},`)
  for (const text of [read(place, 'reports/latest/run.json'), read(place, EVENTS).split('\n')[0]])
    expect(JSON.parse(text ?? '')).toMatchObject({ tool: VERSION, gitSha: commit })

  // The log becomes that of an older version, killed just before its last event.
  edit(place, EVENTS, (text) =>
    text.replace(`"tool":"${VERSION}","gitSha":"${commit}"`, '"tool":"0.1.0"').replace(/.*\n$/, ''),
  )
  expect(await expectExit(place, ['run', '--resume'], 0)).toContain(
    `version 0.1.0 started this run, and ${build} continues it`,
  )
})

test('check names a changed build, and an update does not rewrite a suite for a commit alone', async () => {
  const place = newProject()
  const { commit } = await readBuild(place)
  const check = ['check', '--subject', 'duckdb', '--strict']
  const update = ['check', '--subject', 'duckdb', '--update', '--runs', '2']
  await expectExit(place, [...update, ...CORPUS_ONLY], 0)
  const recorded = readSuite(place)

  edit(place, MANIFEST, (text) => text.replace(`"${commit}"`, '"other"'))
  const ofOtherCommit = readSuite(place)
  expect(await expectExit(place, check, 0)).toContain(
    `goldeneye's commit has changed since the suite was recorded: it was other, and is ${commit}`,
  )
  await expectExit(place, update, 0)
  expect(readSuite(place)).toEqual(ofOtherCommit)

  const expected = Object.keys(recorded).find((name) => name.endsWith('.expected'))
  edit(place, `corpus/expected/${expected}`, (text) =>
    text.replace(/expectations \d+/, 'expectations 2'),
  )
  await expectExit(place, update, 0)
  expect(readSuite(place)).toEqual(recorded)

  edit(place, MANIFEST, (text) => text.replace(`"${VERSION}"`, '"0.1.0"'))
  const ofOtherVersion = readSuite(place)
  const output = await expectExit(place, check, 0)
  expect(output).not.toContain('commit has changed')
  expect(output).toContain(
    `goldeneye's version has changed since the suite was recorded: it was 0.1.0, and is ${VERSION}`,
  )
  expect(readSuite(place)).toEqual(ofOtherVersion)
  await expectExit(place, update, 0)
  expect(readSuite(place)).toEqual(recorded)
})
