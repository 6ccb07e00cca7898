import { expect, onTestFinished, test } from 'vitest'
import { Doubts } from '../../../../src/commands/shadow/comparison/doubts.js'
import { Footprints } from '../../../../src/commands/shadow/comparison/footprints.js'
import { GeneratedValues } from '../../../../src/commands/shadow/comparison/generated-values.js'
import { QuietPoints } from '../../../../src/commands/shadow/comparison/quiet-points.js'
import { listClaims } from '../../../../src/commands/shadow/comparison/summary.js'
import type { Ask } from '../../../../src/commands/shadow/comparison/user-tables.js'
import { openOwnLink } from '../../../../src/commands/shadow/servers.js'
import { findMissingEvidence } from '../../../../src/report/claims.js'
import { startServer } from '../../../unit/targets/lab-server.js'

async function serve(value: number): Promise<Ask> {
  const { port } = await startServer()
  const { ask, close } = await openOwnLink({
    host: '127.0.0.1',
    port,
    user: 'app',
    database: 'shop',
    sslMode: 'disable',
  })
  onTestFinished(close)
  for (const name of ['busy', 'quiet']) await ask(`CREATE TABLE ${name} AS SELECT ${value} AS n`)
  return ask
}

test('a scan counts only for the tables that nobody wrote while it ran', async () => {
  const servers = { production: await serve(1), candidate: await serve(2), isSameEngine: true }
  let now = 0
  const points = new QuietPoints(
    servers,
    new GeneratedValues(servers.candidate, new Doubts()),
    () => now,
  )
  points.markWritten(['busy', 'quiet', 'dropped'])
  expect(points.isDue).toBe(false)
  now = 60_000
  expect(points.isDue).toBe(true)
  const beforeNs = process.hrtime.bigint()
  await points.start([], false)
  expect([...points.gone]).toEqual(['dropped'])
  expect(points.confirm(beforeNs, new Footprints())).toEqual([])
  points.observe({
    session: 1,
    executions: [],
    commits: [{ sql: 'UPDATE busy SET n = 1', values: [] }],
  })
  expect(points.confirm(process.hrtime.bigint(), new Footprints())).toMatchObject([
    { table: { name: 'quiet' }, kind: 'different' },
  ])
})

test.each([
  [0, ['t'], false],
  [3, [], false],
  [3, ['t'], true],
  [60, [], true],
])(
  '%i of 100 results excused, with unverified tables %j, is inconclusive: %s',
  (count, unverified, expected) => {
    const tables = { written: 2, unverified, hasExcusedDifference: false }
    const claims = listClaims(
      { excused: new Map([['a race', count]]), missed: new Map(), tables },
      100,
    )
    expect(findMissingEvidence(claims) !== undefined).toBe(expected)
  },
)
