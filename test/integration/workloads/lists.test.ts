import { expect, test } from 'vitest'
import type { History } from '../../../src/core/history.js'
import { isSuccess } from '../../../src/core/outcome.js'
import { type Plan, statementAt } from '../../../src/core/plan.js'
import { executeOnTarget } from '../../../src/execute/both-sides/one-side.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { selectWorkloads } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { EVERYTHING } from '../../unit/workloads/samples.js'

const duckdbs = twoDuckDBs('lists', 1)
const LISTS = selectWorkloads(MAIN_WORKLOADS).map((one) => getCaseList(one, EVERYTHING))

function execute(plan: Plan) {
  const settings = { ...duckdbs.settings, timeoutMs: 600_000 }
  return executeOnTarget(plan, duckdbs.reference, { settings, oracles: [], profile: undefined })
}

/** Lists the statements that did not end as their combination expects, and the writes that match no row, unless that is their purpose. */
function listSurprises(plan: Plan, { records }: History) {
  return records.flatMap(({ stepIndex, outcomes }) => {
    const [sent, last] = [statementAt(plan, stepIndex), outcomes.at(-1)]
    if (!sent || !last) return []
    // Only the reference knows which DDL it accepts for the wrong kind of object.
    if (!sent.expect && sent.combination?.family === 'wrong kinds of object') return []
    const ending = isSuccess(last) ? 'ok' : last.kind === 'error' ? last.errorClass : last.kind
    const isIdle =
      last.kind === 'done' &&
      last.affected === 0 &&
      /^(?:INSERT|UPDATE|DELETE|MERGE) (?!.*ducklake_)/s.test(sent.sql)
    const mustBeIdle =
      /\bupdate-none\b/.test(sent.combination?.name ?? '') &&
      /^UPDATE .* < 0$/.test(sent.sql) &&
      last.kind === 'done'
    return isIdle !== mustBeIdle || ending !== (sent.expect ?? 'ok')
      ? `${sent.combination?.name}: ${JSON.stringify(last).slice(0, 200)}`
      : []
  })
}

test('the basics do what they expect', async () => {
  for (const plan of LISTS.flatMap(({ basics }) => basics).filter(({ clients }) => !clients))
    expect(listSurprises(plan, await execute(plan))).toEqual([])
})

const PARTS = [0, 1, 2, 3, 4, 5]

test.for(PARTS)(
  'part %i of the other combinations does what it expects',
  { tags: 'slow' },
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
