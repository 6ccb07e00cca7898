import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { lateAnswer } from '../../../src/core/outcome.js'
import type { Session, Target } from '../../../src/core/target.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { lyingTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('freeze', 1)

test.each([
  { answerMs: 1, silentMs: 15_000, cleans: false, kind: 'lost' },
  { answerMs: 1, silentMs: 15_000, cleans: true, kind: 'budget' },
  { answerMs: 1, silentMs: 8_000, cleans: false, kind: 'budget' },
  { answerMs: 4_000, silentMs: 15_000, cleans: false, kind: 'budget' },
])(
  'a response in $answerMs ms, then silence for $silentMs ms, cleanup $cleans: the run ends as $kind',
  async ({ answerMs, silentMs, cleans, kind }) => {
    const [cut, over] = [new AbortController(), new AbortController()]
    let now = 0
    const honest = lyingTarget(two.honest, () => undefined)
    const open: Target['open'] = async (...where) => {
      const session = await honest.open(...where)
      const send: Session['send'] = async (sent, limits) => {
        const reply = await session.send(sent, limits)
        now += sent.sql === 'SELECT 1' ? answerMs : silentMs
        if (sent.sql === 'SELECT 1') return reply
        cut.abort()
        if (!cleans) over.abort()
        return { outcomes: [lateAnswer(limits)], status: undefined }
      }
      return { ...session, send }
    }
    const end = await runCampaign(
      { reference: two.reference, subject: { ...honest, open }, profile: duckdb },
      {
        seed: 1n,
        workloads: [defineFixedWorkload('two', 'SELECT 1; SELECT 2;')],
        context: { supports: () => true, maxSteps: 10 },
        budget: { durationMs: 5_000 },
        pause: async () => undefined,
        settings: { ...two.settings, signal: cut.signal },
        oracles: [differential],
        confirm: 1,
        reduceBudgetMs: 0,
        nowMs: () => now,
        signal: new AbortController().signal,
        end: over.signal,
        perturbed: async () => [],
      },
      () => undefined,
    )
    expect(end.kind).toBe(kind)
  },
)
