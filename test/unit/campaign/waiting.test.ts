import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { runCampaign } from '../../../src/campaign/campaign.js'
import { Refusals } from '../../../src/campaign/refusals/refusals.js'
import type { Budget } from '../../../src/campaign/schedule.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { ORACLES } from '../../../src/cli/registry.js'
import type { Workload } from '../../../src/model/workload.js'
import type { EventBody } from '../../../src/report/events.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { lyingTarget } from './lying-target.js'
import { twoDuckDBs } from './two-duckdbs.js'

const two = twoDuckDBs('waiting')

function asking(name: string, sql: string): Workload {
  const plan = () => fc.constant(parseCase(sql, name).plan)
  return { name, summary: '', requires: [], features: [], plan }
}

/** What a run says of an endpoint that gives a number less for seven, and a text more for `x`. */
async function told(
  { questions, ...budget }: Budget & { readonly questions?: readonly string[] },
  workloads = [asking('numbers', 'SELECT 7;'), asking('texts', "SELECT 'x';")],
): Promise<readonly string[]> {
  const subject = lyingTarget(two.honest, (sql, outcome) => {
    now += sql.includes('slow') ? 700_000 : 1_000
    if (outcome.kind !== 'rows') return undefined
    if (sql.startsWith('INSERT')) return { ...outcome, rows: [] }
    if (sql.includes('7')) return { ...outcome, rows: [['6']] }
    return sql.includes("'x'") ? { ...outcome, rows: [['xx']] } : undefined
  })
  // A statement takes a second. An investigation runs the perturbed reference, which takes a hundred.
  let now = 0
  const events: EventBody[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: { ...generic, types: duckdb.types } },
    {
      seed: 1n,
      workloads,
      context: { supports: () => true, maxSteps: 10 },
      budget,
      questions: questions?.map((sql) => parseCase(sql, 'question').plan),
      refusals: new Refusals(),
      pause: async () => undefined,
      settings: two.settings,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      reduceBudgetMs: 0,
      nowMs: () => now,
      signal: new AbortController().signal,
      perturbed: async () => {
        now += 100_000
        return []
      },
    },
    (event) => events.push(event),
  )
  return events.flatMap((event) => {
    if (event.type === 'case-finished') return [`case ${event.workload}`]
    if (event.type === 'case-not-run') return [event.because]
    if (event.type === 'mismatch-seen') return [`seen ${event.workload}`]
    return event.type === 'finding-opened' ? [`finding ${event.workload}`] : []
  })
}

describe('what differs', () => {
  test('is looked into beside the cases, and the rest once they are done', async () => {
    const events = await told({ cases: 2 })
    expect(events.slice(0, 3)).toEqual(['seen numbers', 'case numbers', 'finding numbers'])
    expect(events.indexOf('finding texts')).toBeGreaterThan(events.indexOf('case texts'))
  })

  test('is looked into after the time where it is grave', async () => {
    const events = await told({ durationMs: 250_000 })
    expect(events.indexOf('finding texts')).toBeGreaterThan(events.lastIndexOf('case texts'))
  })

  test('comes before the rest of its case where it is grave and little time is left', async () => {
    const seenIn = async (name: string) => {
      const text = `CREATE TABLE ${name} (i INTEGER); INSERT INTO ${name} VALUES (0) RETURNING i; SELECT 'x';`
      const events = await told({ cases: 1, durationMs: 1_000_000 }, [asking('all', text)])
      return events.slice(0, events.indexOf('case all')).length
    }
    expect([await seenIn('quick'), await seenIn('slow')]).toEqual([2, 1])
  })
})

describe('the small questions', () => {
  test('end at the first grave finding, if one is enough', async () => {
    const questions = ['SELECT 1;', 'SELECT 7;', 'SELECT 2;']
    expect(await told({ questions, maxFindings: 1 })).toEqual([
      'case questions',
      'seen questions',
      'case questions',
      'finding questions',
    ])
  })

  test('say how many of them got no time', async () => {
    const questions = ['SELECT 1 AS slow;', 'SELECT 2;', 'SELECT 3;']
    const events = await told({ questions, cases: 1, durationMs: 1_000_000 })
    expect(events.slice(0, 2)).toEqual([
      'case questions',
      expect.stringMatching(/^2 of 3 were not asked/),
    ])
  })
})

test('a hang counts although its case is run again without a refused statement', async () => {
  let isFirst = true
  const subject = lyingTarget(two.honest, (sql) => {
    if (sql.includes('list_sum'))
      return { kind: 'error', errorClass: 'not-implemented', message: 'not supported' }
    if (sql !== 'SELECT 7' || !isFirst) return undefined
    isFirst = false
    return { kind: 'unknown', reason: 'timeout', detail: 'no answer' }
  })
  const events: EventBody[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: { ...generic, types: duckdb.types } },
    {
      ...{ seed: 1n, workloads: [asking('sums', 'SELECT list_sum([1]);\nSELECT 7;')] },
      ...{ context: { supports: () => true, maxSteps: 10 }, budget: { cases: 1 } },
      ...{ refusals: new Refusals(), settings: two.settings, confirm: 1, reduceBudgetMs: 0 },
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      ...{ pause: async () => undefined, perturbed: async () => [] },
      ...{ nowMs: () => 0, signal: new AbortController().signal },
    },
    (event) => events.push(event),
  )
  const closed = events.filter((event) => event.type === 'finding-closed')
  expect(closed.map(({ mismatch }) => mismatch.mismatch)).toEqual(['hang'])
})
