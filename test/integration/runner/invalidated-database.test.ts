import * as fc from 'fast-check'
import { expect, onTestFinished, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { noOutage } from '../../../oracles/no-outage/no-outage.js'
import { defineProgram, type Plan, statement } from '../../../src/building-blocks.js'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import type { Workload } from '../../../src/core/workload.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { unanswered } from '../../../src/execute/both-sides/unanswered.js'
import type { EventBody } from '../../../src/report/events.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { createFixedWorkers } from '../../../src/runner/loop/workers.js'
import { absentTarget } from '../../../src/targets/absent.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import type { PgTarget } from '../../../src/targets/postgres-protocol/pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { INVALIDATING } from '../../unit/invalidating.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { startServer } from '../../unit/targets/lab-server.js'

const two = twoDuckDBs('invalidated', 1)

const { plan } = parseCase(`${[...INVALIDATING, 'SELECT * FROM t'].join(';\n')};\n`, 'a.sql')

const invalidating: Omit<Workload, 'plan'> = {
  name: 'invalidating',
  summary: '',
  requires: [],
  features: [],
  isVerbatim: true,
}

const client = defineProgram({
  name: 'invalidates',
  summary: 'Opens its own connection, as the clients of a storm do.',
  connects: true,
  read: () => ({}),
  start: function* () {
    yield { kind: 'open' }
    for (const sql of INVALIDATING) yield { kind: 'send', statement: statement(sql) }
  },
})

async function findingsOf(sent: Plan, lanes = 1, mode?: 'alone' | 'screened') {
  const { port } = await startServer()
  const subjects: PgTarget[] = []
  // Open them sequentially, because each probes the server under the same name.
  while (subjects.length < lanes)
    subjects.push(
      await openPgTarget({
        name: 'subject',
        endpoints: parsePgUrl(`postgres://u@127.0.0.1:${port}/lab`, { environment: {} }),
        profile: 'generic',
        files: undefined,
      }),
    )
  onTestFinished(async () => void (await Promise.all(subjects.map((one) => one.close()))))
  const sides = subjects.map((subject) => ({
    reference: mode === 'alone' ? absentTarget : two.reference,
    subject:
      mode === 'screened'
        ? wrapWithOverrides<Target>(subject, {
            crashScreen: { reference: two.reference, profile: subject.profile },
          })
        : subject,
    profile: subject.profile,
  }))
  const [first] = sides
  if (!first) throw new Error('there is no lane')
  const events: EventBody[] = []
  const end = await runCampaign(
    first,
    {
      seed: 1n,
      workloads: [{ ...invalidating, plan: () => fc.constant(sent) }],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: 4 },
      workers: createFixedWorkers(sides.length, async () => sides),
      pause: async () => undefined,
      settings: { ...two.settings, programs: new Map([[client.name, client]]) },
      oracles: [noOutage, mode === 'alone' ? unanswered : differential],
      confirm: 1,
      reduceBudgetMs: mode === 'screened' ? 1 : 0,
      nowMs: () => performance.now(),
      awayMsMax: 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => events.push(event),
  )
  expect(end).toMatchObject(
    mode === 'screened' ? { kind: 'budget' } : { kind: 'lost', target: 'subject' },
  )
  return events.filter(({ type }) => type === 'finding-closed')
}

test.each([1, 2])(
  "a statement that invalidates the server's database is a finding, with %i workers",
  async (lanes) => {
    expect(await findingsOf(plan, lanes, 'alone')).toMatchObject([
      {
        mismatch: { mismatch: 'crash', summary: 'an internal error has invalidated the database' },
        observed: expect.stringContaining('afterward, its database answers nothing'),
        case: expect.stringMatching(/ALTER TABLE t ADD COLUMN [^\n]+\n$/),
      },
    ])
  },
)

test('a database invalidated by a concurrent client is a finding whose case includes the clients', async () => {
  const clients = [{ session: 'a', program: client.name, args: {}, at: 0 }]
  expect(await findingsOf({ ...plan, steps: [], clients })).toMatchObject([
    {
      mismatch: {
        summary: expect.stringContaining('invalidates the database under concurrent clients: '),
        subject: expect.stringContaining('a was running ALTER TABLE t ADD COLUMN'),
      },
      case: expect.stringContaining(client.name),
    },
  ])
})

test('a case that crashes the reference is upstream, and the server stays up', async () => {
  expect(await findingsOf(plan, 1, 'screened')).toMatchObject([
    { blame: 'upstream', status: 'confirmed', mismatch: { code: 'internal-error' } },
  ])
})

test('without the crash screen, the server is lost and the crash is still upstream', async () => {
  expect(await findingsOf(plan)).toMatchObject([{ blame: 'upstream' }])
})
