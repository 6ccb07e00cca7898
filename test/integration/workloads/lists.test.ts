import { expect, test } from 'vitest'
import { CHANGING, NOT_EXECUTED, NOT_LISTED } from '../../../bench/parts/changing-statements.js'
import { ownRules, rulesUsed } from '../../../bench/parts/grammar-rules.js'
import { findTransactionSteps, type History } from '../../../src/core/history.js'
import { isSuccess } from '../../../src/core/outcome.js'
import { type Plan, statementAt } from '../../../src/core/plan.js'
import { executeOnTarget } from '../../../src/execute/both-sides/one-side.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { selectWorkloads } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/time-shares.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const duckdbs = twoDuckDBs('lists', 1)
const LISTS = selectWorkloads(MAIN_WORKLOADS).map((one) => getCaseList(one, EVERYTHING))

function execute(plan: Plan) {
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  return executeOnTarget(plan, duckdbs.reference, { settings, oracles: [], profile: undefined })
}

/** Lists the statements that did not end as their combination expects, and its writes that matched no row. */
function listSurprises(plan: Plan, { records }: History) {
  return records.flatMap(({ stepIndex, outcomes }) => {
    const [sent, last] = [statementAt(plan, stepIndex), outcomes.at(-1)]
    if (!sent || !last) return []
    const ending = isSuccess(last) ? 'ok' : last.kind === 'error' ? last.errorClass : last.kind
    const isIdle =
      last.kind === 'done' &&
      last.affected === 0 &&
      /^(?:INSERT|UPDATE|DELETE|MERGE) (?!.*ducklake_)/s.test(sent.sql)
    return isIdle || ending !== (sent.expect ?? 'ok')
      ? `${sent.combination?.name}: ${JSON.stringify(last).slice(0, 200)}`
      : []
  })
}

function listCommittedSql(plan: Plan, history: History) {
  const hasWorked = (at: number) => history.records[at]?.outcomes.every(isSuccess)
  return history.records.flatMap(({ stepIndex }) => {
    const sent = statementAt(plan, stepIndex)
    const transaction = findTransactionSteps(history, stepIndex)
    const commits =
      transaction.length === 0 ||
      /^(?:COMMIT|END)/.test(statementAt(plan, transaction.at(-1))?.sql ?? '')
    if (!sent || !commits || ![stepIndex, ...transaction].every(hasWorked)) return []
    return sent.delivery === 'copy' ? `COPY (${sent.sql}) TO STDOUT` : sent.sql
  })
}

test('the basics do what they expect, and commit every grammar rule of writes and DDL that has no excuse', async () => {
  const grammar = (await duckdbGrammar()) ?? expect.unreachable()
  const used = new Set<string>()
  for (const plan of LISTS.flatMap(({ basics }) => basics).filter(({ clients }) => !clients)) {
    const history = await execute(plan)
    expect(listSurprises(plan, history)).toEqual([])
    for (const sql of listCommittedSql(plan, history))
      for (const rule of rulesUsed(sql, grammar).flatMap((rules) => [...rules])) used.add(rule)
  }
  const split = (reasons: object) => Object.values(reasons).flatMap((rules) => rules.split(' '))
  const missing = [...ownRules(grammar, Object.values(CHANGING).flat())].filter(
    (rule) => !used.has(rule) && !split(NOT_EXECUTED).includes(rule),
  )
  expect(missing.sort()).toEqual(split(NOT_LISTED).sort())
})

const PARTS = [0, 1, 2, 3, 4, 5]

test.for(PARTS)(
  'part %i of the other combinations does what it expects',
  { tags: 'rotating' },
  async (part) => {
    const surprises: string[] = []
    for (const build of LISTS.flatMap(({ listRest }) => listRest(1)).filter(
      (_, at) => at % PARTS.length === part,
    )) {
      const plan = build()
      surprises.push(...listSurprises(plan, await execute(plan)))
    }
    expect(surprises).toEqual([])
  },
)
