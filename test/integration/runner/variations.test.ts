import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { type NodeChoice, type Plan, statementAt } from '../../../src/core/plan.js'
import type { Statement } from '../../../src/core/statement.js'
import type { Workload } from '../../../src/core/workload.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { buildCaseList } from '../../../src/generate/combinations/case-list.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { planOfRunCase } from '../../../src/generate/sample.js'
import { findPlainKind } from '../../../src/generate/variations/remove.js'
import { VARIATIONS } from '../../../src/generate/variations/table.js'
import { listTraits } from '../../../src/generate/variations/vary.js'
import { summarizeBasics } from '../../../src/report/basics/basics-summary.js'
import { EVENT_VERSION, eventSchema, type RunEvent } from '../../../src/report/events.js'
import { groupFindings } from '../../../src/report/findings.js'
import { listNotes } from '../../../src/report/headline/notes.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { Refusals } from '../../../src/runner/refusals/refusals.js'
import { selectOracles } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { listRowWrites } from '../../../workloads/typed-mutations/list/row-combinations.js'
import { typedMutations } from '../../../workloads/typed-mutations/typed-mutations.js'
import { keepCombinations } from '../../harness/combinations.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const two = twoDuckDBs('variations', 1)

/** What a server can know about a statement. */
interface Received extends Pick<Statement, 'sql' | 'delivery' | 'wire' | 'params'> {
  readonly node: NodeChoice | object
  readonly earlier: readonly string[]
}

const BROKEN: Outcome = { kind: 'error', errorClass: 'io', message: 'broken' }

async function run(
  workload: Workload,
  isHit: (one: Received) => unknown,
  { cases = 1, outcome = BROKEN, reduceBudgetMs = 60_000 } = {},
) {
  const hits: string[] = []
  const subject = wrapWithOverrides(two.honest, {
    facts: { ...two.honest.facts, nodes: ['n1', 'n2'] },
    open: async (node, ...rest) => {
      const session = await two.honest.open(node, ...rest)
      const earlier: string[] = []
      return wrapWithOverrides(session, {
        announce: () => false,
        send: async (one, limits) => {
          const isWrong = isHit({ ...one, node, earlier })
          earlier.push(one.sql)
          if (isWrong) hits.push(one.sql)
          const reply = await session.send(
            isWrong ? { ...one, sql: 'SELECT 1', params: [] } : one,
            limits,
          )
          return isWrong ? { ...reply, outcomes: [outcome] } : reply
        },
      })
    },
  })
  const events: RunEvent[] = []
  const hitsAtFinding: number[] = []
  await runCampaign(
    { reference: two.reference, subject, profile: duckdb },
    {
      seed: 1n,
      workloads: [workload],
      context: EVERYTHING,
      budget: { cases },
      refusals: new Refusals([]),
      pause: async () => undefined,
      settings: two.settings,
      oracles: selectOracles(['differential', 'state']),
      confirm: 1,
      reduceBudgetMs,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
    },
    (event) => {
      if (event.type === 'case-finished') hitsAtFinding.push(hits.length)
      events.push(eventSchema.parse({ ...event, v: EVENT_VERSION, seq: events.length, t: 0 }))
    },
  )
  const { findings } = groupFindings(events)
  return { findings, basics: summarizeBasics(events)?.all ?? [], hitsAtFinding }
}

function repeat(plan: Plan): Workload {
  const plans = () => fc.constant(plan)
  return { name: 'fixed', summary: '', requires: [], features: [], isVerbatim: true, plan: plans }
}

const SUITE = typedMutations.suitePlans?.(EVERYTHING) ?? []

/** Returns the first combination of the default suite that has a variation. */
function findInSuite(name: string, isWanted = (_: Statement): unknown => true) {
  for (const plan of SUITE)
    for (const at of plan.steps.keys()) {
      const one = statementAt(plan, at)
      if (one && isWanted(one) && listTraits(plan, at).includes(name))
        return keepCombinations(plan, one.combination?.name ?? '') as Plan
    }
  return expect.unreachable()
}

const update = (isHit: (one: Received) => unknown) => (one: Received) =>
  /\bupdate\b/i.test(one.sql) && isHit(one)
const text = (pattern: RegExp) => (one: Received) => pattern.test(one.sql)
const isUpdate = (one: Statement) => findPlainKind(one) === 'UPDATE'
const count = (all: readonly string[], pattern: RegExp) =>
  all.filter((sql) => pattern.test(sql)).length

type Bug = readonly [isHit: (one: Received) => unknown, isWanted?: (one: Statement) => unknown]

const WRITE = /\b(?:insert|update|delete)\b/i

/** For each variation, a bug that needs nothing else. */
const BUGS: Readonly<Record<string, Bug>> = {
  leader: [update(({ node }) => node !== 'follower')],
  follower: [update(({ node }) => node === 'follower')],
  'catalog-column': [text(/relname/i)],
  'catalog-table': [text(/pg_type/i)],
  'left-out': [
    ({ sql, earlier }) =>
      /order by/i.test(sql) && count(earlier, WRITE) + count(earlier, /\balter\b/i) < 5,
  ],
  twice: [
    ({ sql, earlier }) =>
      /\b(?:alter|attach)\b/i.test(sql) && count(earlier.slice(-1), /\b(?:alter|attach)\b/i),
    (one) => /ALTER|ATTACH/.test(findPlainKind(one)) && one.varied?.names.includes('twice'),
  ],
  rollback: [text(/\b(?:rollback|abort)\b/i)],
  'function-beside': [text(/version\(\)/)],
  'catalog-alias': [text(/pg_class/)],
  'leading-comment': [text(/^\/\*/)],
  'leading-line-comment': [text(/^--/)],
  'block-comment': [text(/^\w+ \/\*.*\*\/ /)],
  'line-comment': [text(/^\w+ --/)],
  'trailing-comment': [text(/\*\/$/)],
  'leading-whitespace': [text(/^\s/)],
  'trailing-whitespace': [text(/\s$/)],
  'final-semicolon': [text(/;$/)],
  'lower-keywords': [text(/\b(?:from|set|table|into|begin|commit|attach)\b/)],
  'upper-names': [text(/\b(?:ID|N|T|T_C\w+)\b/)],
  'quoted-names': [text(/"/)],
  synonyms: [text(/!=|INT4|START|END/)],
  'optional-keywords': [text(/ ALL | DATABASE |(?:BEGIN|COMMIT) TRANSACTION|ADD added/)],
  simple: [update(({ delivery }) => delivery === 'simple'), isUpdate],
  batch: [text(/AS i; |; SELECT 1/i)],
  extended: [({ delivery }) => delivery !== 'simple'],
  prepared: [({ delivery, wire }) => delivery === 'prepared' && !wire?.messages],
  pipeline: [({ delivery }) => delivery === 'pipeline'],
  literals: [text(/= 5/), isUpdate],
  'typed-parameters': [({ params, wire }) => params.length > 0 && !wire?.declared],
  'untyped-parameters': [({ wire }) => wire?.declared],
  'binary-parameters': [({ wire }) => wire?.parameters],
  'binary-results': [({ wire }) => wire?.results],
  'row-limit': [({ wire }) => wire?.fetchRows],
}

describe('a bug that needs one variation fails a case of the default suite, and the finding names it', () => {
  for (const { name, phrase } of VARIATIONS)
    test(name, name === 'final-semicolon' ? {} : { tags: 'slow' }, async () => {
      const [isHit, isWanted] = BUGS[name] ?? [({ wire }) => `messages-${wire?.messages}` === name]
      const { findings } = await run(repeat(findInSuite(name, isWanted)), isHit)
      const named = findings.filter(({ variations }) => variations?.at(-1)?.name === name)
      expect(named.flatMap(listNotes).join()).toContain(phrase)
    })
})

test('a bug that needs no variation is not blamed on one', async () => {
  const { findings } = await run(
    repeat(findInSuite('final-semicolon')),
    update(() => true),
  )
  expect(findings.map(({ variations }) => variations)).toEqual([undefined])
})

test('after its finding, a run avoids a variation, but only for that kind of statement', async () => {
  const plan = findInSuite('extended', isUpdate)
  const received: Received[] = []
  const isHit = (one: Received) =>
    received.push(one) && /\bupdate\b/i.test(one.sql) && one.delivery !== 'simple'
  const { hitsAtFinding } = await run(repeat(plan), isHit, { cases: 4 })
  expect(hitsAtFinding.at(-1)).toBe(hitsAtFinding.at(-2))
  expect(received.slice(-5).some(({ delivery }) => delivery !== 'simple')).toBe(true)
})

describe('a variation does not cost the plain basic', () => {
  const combinations = listRowWrites()
    .combinations.filter(
      ({ isBasic, parts }) =>
        isBasic && parts[2]?.name === 'autocommit' && parts[1]?.name !== 'sequence',
    )
    .slice(0, 24)
  const list = () => buildCaseList([{ name: 'rows', combinations, perCaseMax: 6 }], EVERYTHING)
  const workload = { ...typedMutations, list }
  const cases = getCaseList(workload, EVERYTHING).basics.length
  const isVaried = ({ sql, delivery }: Received) =>
    (delivery !== 'simple' || /^[^A-Z]|; [A-Z]|[;\s]$/.test(sql)) && /t_[a-z]/i.test(sql)

  test('the cases have variations', () => {
    const { plan, plain } = planOfRunCase(workload, EVERYTHING, { seed: 1n, index: 0 })
    expect(plan.steps).not.toEqual(plain?.steps)
  })

  test.each<[string, Outcome]>([
    [
      'rejects',
      { kind: 'error', errorClass: 'not-implemented', sqlstate: '0A000', message: 'not supported' },
    ],
    ['fails', BROKEN],
    ['closes the connection at', { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }],
  ])('if the server %s it', async (_, outcome) => {
    const { basics } = await run(workload, isVaried, { cases, outcome, reduceBudgetMs: 0 })
    expect(basics.length).toBeGreaterThanOrEqual(combinations.length)
    expect(basics.filter(({ result }) => result !== 'passed' && result !== 'failed')).toEqual([])
  })
})
