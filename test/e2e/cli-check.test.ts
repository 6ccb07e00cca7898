import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import {
  expectExit,
  lab,
  newProject,
  OLD,
  read,
  readSuite,
  SCRIPT,
  SMALL,
} from './check-project.js'
import { expectUsageError, goldeneye, newPlace } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { unrulyServer } from './unruly-server.js'

/** A project whose suite will have a case of a workload, beside the corpus file. */
function newProjectWithWorkload(script: string, settings = {}) {
  const place = newProject(script)
  writeFixedWorkloads(place, { numbers: 'SELECT 1 AS n;' }, settings)
  return place
}

const WITH_WORKLOAD = ['--update', '--workload', 'numbers', '--cases', '1', '--runs', '2']

test('check passes with old bugs and fixes, and fails for a new bug in the same column', async () => {
  const place = newProjectWithWorkload(SCRIPT)
  await expectExit(place, ['check', ...lab(OLD), ...WITH_WORKLOAD], 0)
  const recorded = readSuite(place)
  expect(await expectExit(place, ['check', ...lab(OLD), '--strict'], 0)).toMatch(
    /^ *verdict {2}no regressions; 2 cases, .* failed as expected/m,
  )

  const worse = lab(`${OLD}+plus-inf`)
  const red = await expectExit(place, ['check', ...worse, '--reduce-budget', '10m'], 1, {
    GITHUB_ACTIONS: 'true',
  })
  expect(red).toMatch(/^::error file=.*DOUBLE.*%0Aexpected {2}inf%0Agot +\+Inf/m)
  expect(read(place, 'reports/latest/junit.xml')).toMatch(
    /name="corpus\/corpus-a-sql-\w+">\s*<failure/,
  )
  const { findings } = JSON.parse(read(place, 'reports/latest/report.json'))
  expect(findings[0].reduced.minimal).toBe(true)
  // The reduced case shows the new bug and neither of the old ones.
  expect(await expectExit(place, ['replay', findings[0].id, ...lab(OLD)], 3)).toMatch(
    /never acted; 0 findings/,
  )
  await expectExit(
    place,
    ['known', 'add', findings[0].id, '--issue', 'https://example.com/1', '--reason', 'accepted'],
    0,
  )
  expect(await expectExit(place, ['check', ...worse, '--reduce-budget', '0'], 1)).toContain(
    'added or edited after the suite was recorded',
  )

  expect(await expectExit(place, ['check', ...lab('nan-as-null')], 0)).toMatch(
    /^fixed: .*Wrong VARCHAR value/m,
  )
  await expectExit(place, ['check', ...lab('nan-as-null'), '--strict'], 1)
  await expectExit(place, ['check', ...lab(OLD), '--update', '--corpus', 'corpus/a.sql'], 0)
  expect(readSuite(place)).toEqual({ ...recorded, 'goldeneye-suite.json': expect.any(String) })
})

test('shards add up, a gate can run check, and a damaged suite is a usage error', async () => {
  const place = newProjectWithWorkload(`${SCRIPT}GRANT ALL ON t TO somebody;\n`, {
    gates: { regressions: ['check'] },
  })
  const check = ['check', '--subject', 'duckdb']
  expect(await expectExit(place, [...check, ...WITH_WORKLOAD], 0)).toContain(
    'not executed: 1 statement, only PostgreSQL has GRANT (corpus/a.sql:5)',
  )
  await expectExit(place, [...check, '--shard', '1/2', '--out', 'shards'], 0)
  await expectExit(place, ['report', 'merge', 'shards'], 3)
  await expectExit(place, [...check, '--shard', '2/2', '--out', 'shards'], 0)
  expect(await expectExit(place, ['report', 'merge', 'shards'], 0)).toMatch(
    /^ *verdict {2}no regressions; 2 cases/m,
  )
  await expectExit(place, [...check, '--shard', '3/3'], 3)
  expect(await expectExit(place, ['gate', '--subject', 'duckdb'], 0)).toMatch(
    /regressions +no regressions; 2 cases/,
  )
  expect(read(place, 'reports/gate.json')).not.toContain('--seed')
  expect(await expectExit(place, ['corpus', 'list'], 0)).not.toContain('expected/')

  expect(await expectExit(place, [...check, '--cases', '3'], 2)).toContain('--regenerate')
  const emptied = Object.keys(readSuite(place)).find((name) => name.endsWith('.expected'))
  writeFileSync(join(place.folder, `corpus/expected/${emptied}`), 'goldeneye expectations 1\nend\n')
  expect(await expectExit(place, check, 2)).toContain('is incomplete')
  const stored = Object.keys(readSuite(place)).find((name) => name.endsWith('.case.sql'))
  appendFileSync(join(place.folder, `corpus/expected/${stored}`), 'SELECT 1;\n')
  expect(await expectExit(place, check, 2)).toContain('has changed since it was recorded')
})

test.each([
  [['--update'], 'check needs a subject', '--subject'],
  [[], 'there is no recorded suite', '--update'],
  [['smoke/012', '--update'], 'there is no recorded suite', 'without case names'],
  [['--update', '--expected', 'corpus'], 'is not a recorded suite', '--expected'],
  [['--update', '--reference', 'none'], 'needs a reference', 'remove'],
])('check %j is a usage error', async (flags, says, next) => {
  const place = newProject()
  expectUsageError(place, await goldeneye(place, ['check', ...flags]), { says, next })
})

test('a new address changes nothing, and a new crash fails the job', async () => {
  const place = newProject()
  const subject = async (does: 'hangs up' | 'ends', at: RegExp) => [
    '--subject',
    (await unrulyServer({ does, at })).url,
  ]
  await expectExit(place, ['check', ...(await subject('ends', /never sent/)), ...SMALL], 0)
  expect(JSON.stringify(readSuite(place))).not.toContain('127.0.0.1')
  await expectExit(place, ['check', ...(await subject('ends', /never sent/)), '--strict'], 0)
  for (const does of ['hangs up', 'ends'] as const) {
    const flags = [
      ...(await subject(does, /last statement/)),
      '--wait',
      '1s',
      '--reduce-budget',
      '0',
    ]
    expect(await expectExit(place, ['check', ...flags], 1)).toContain(
      "The server closes the connection at SELECT 'last statement'",
    )
  }
})

test('an update lists unstable checks, and they do not fail the job', async () => {
  const place = newProject(
    Array.from({ length: 97 }, (_, at) => `SELECT ${at + 100} AS n;\n`).join(''),
  )
  const subject = lab('value-wrong-at-times')
  expect(await expectExit(place, ['check', ...subject, ...SMALL, '--runs', '3'], 0)).toMatch(
    /^unstable: .* value:1/m,
  )
  await expectExit(place, ['check', ...subject], 0)
})

test('run --baseline fails only for a check that passes on the baseline', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, {
    writes: 'CREATE TABLE t (i INTEGER);\nINSERT INTO t VALUES (1), (2);\nSELECT i FROM t;',
  })
  const baseline = ['--baseline', 'lab:nodes=1,mutant=every-oid-text']
  const run = ['run', '--cases', '1', '--reduce-budget', '0', ...baseline]
  expect(await expectExit(place, [...run, ...lab('every-oid-text')], 0)).toContain(
    'also in the baseline',
  )
  await expectExit(place, [...run, '--subject', 'lab:nodes=1'], 0)
  const red = await expectExit(place, [...run, ...lab('every-oid-text+tag-count-off')], 1)
  expect(/^[✗?] .* GE-\w+$/m.exec(red)?.[0]).toMatch(/ CommandComplete has the wrong row count/)
})
