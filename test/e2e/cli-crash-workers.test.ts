import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { eventsOf, goldeneye, newPlace, type Place } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { startRewritingServer } from './rewriting-server.js'
import { type UnrulyOptions, unrulyServer } from './unruly-server.js'

const CULPRIT = 'SELECT CAST(ROW(1) AS STRUCT(culprit INTEGER)) AS v'

function buildReads(count: number): string {
  const reads = Array.from({ length: count }, (_, at) => `SELECT i + ${at} FROM t;\n`)
  return `CREATE TABLE t AS SELECT 1 AS i;\n${reads.join('')}`
}

/** Two workloads are harmless, and long enough to be running when the third crashes the server. */
const WORKLOADS = {
  before: buildReads(60),
  crashing: `${buildReads(10)}${CULPRIT};`,
  after: buildReads(60),
}

/** Returns the findings. Without a complete profile, the first case of each workload would run alone. */
async function crashWithThreeWorkers(more: Partial<UnrulyOptions>, wait: string) {
  const place = newPlace()
  writeFixedWorkloads(place, WORKLOADS)
  const server = await unrulyServer({
    does: 'ends',
    at: /STRUCT\(culprit/i,
    ...more,
  })
  const { code, stderr } = await goldeneye(place, [
    ...[
      'run',
      'before',
      'crashing',
      'after',
      '--cases',
      '3',
      '--workers',
      '3',
      '--profile',
      'duckdb',
    ],
    ...['--confirm', '1', '--reduce-budget', '1ms', '--wait', wait, '--subject', server.url],
  ])
  expect(code, stderr).toBe(1)
  return eventsOf(place).filter(({ type }) => type === 'finding-closed')
}

test('if the server stays down, the one finding contains the statement that crashed it', async () => {
  const findings = await crashWithThreeWorkers({}, '1s')
  expect(findings).toHaveLength(1)
  expect(findings[0]?.case).toMatch(/culprit/i)
})

test('if the server comes back, only the case that crashes it alone is blamed', async () => {
  const findings = await crashWithThreeWorkers({ backAfterMs: 100 }, '5m')
  expect(findings).toMatchObject([{ status: 'confirmed' }])
  expect(findings[0]?.case).toMatch(/culprit/i)
  expect(findings[0]?.case).not.toContain('case1_')
})

/** A default run also has a generated case, which may find a bug in DuckDB itself. */
function listFindings(place: Place) {
  return eventsOf(place).filter(
    ({ type, blame }) => type === 'finding-closed' && blame !== 'upstream',
  )
}

test.each([
  ['in batches', ['--workers', '1']],
  ['in overlapping batches', []],
  ['on workers', ['--workers', '4']],
])(
  'a crash among smoke checks that run %s is reported with its statement',
  { tags: 'slow' },
  async (_, workers) => {
    const place = newPlace()
    // The probes of the server's capabilities have no cast to a struct.
    const server = await unrulyServer({ does: 'ends', at: /AS STRUCT\(/ })
    const args = ['run', '--cases', '1', ...workers, '--wait', '1s']
    const { code, stdout } = await goldeneye(place, [...args, '--subject', server.url])
    expect(code, stdout).toBe(1)
    expect(listFindings(place)).toMatchObject([{ case: expect.stringContaining('AS STRUCT(') }])
  },
)

test('a connection limit that overlapping smoke checks reach is no crash, and hides no bug', async () => {
  const place = newPlace()
  const rewrite = (sql: string) => sql.replace('SELECT abs(-3) AS v', 'SELECT -3 AS v')
  const url = await startRewritingServer((await startServer()).port, rewrite, 4)
  const args = ['run', '--cases', '1', '--seed', '1', '--reduce-budget', '0', '--subject', url]
  const { stdout } = await goldeneye(place, args)
  expect(listFindings(place), stdout).toMatchObject([{ case: expect.stringContaining('abs(-3)') }])
})
