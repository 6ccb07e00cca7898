import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import type { Outcome } from '../../../src/core/outcome.js'
import type { Plan } from '../../../src/core/plan.js'
import type { Workload } from '../../../src/core/workload.js'
import { planOf, planOfCase } from '../../../src/generate/sample.js'
import { LAB_ACTIONS } from '../../../src/lab/lab-control.js'
import { buildTrialSettings } from '../../../src/runner/build-trial-settings.js'
import { listRounds, reduceSeries } from '../../../src/triage/reduce/plans/fault-series.js'
import { failover, failoverFromLeaderSeries } from '../../../workloads/failover/failover.js'
import { listRunnable } from '../../../workloads/failover/series/combination-runs.js'
import { translateReleasedNames } from '../../../workloads/failover/series/released-names.js'
import { parseSeries } from '../../../workloads/failover/series/rounds.js'
import { SchemaChanges } from '../../../workloads/failover/series/schema-writer.js'

const MERGE = 'merge/primary-key/committed-transaction'
const faults = ['kill-leader', 'rebuild-follower', 'kill-all']

function generate(seed: bigint, hasQuorum: boolean): Plan {
  const nodes = { nodeActions: LAB_ACTIONS, nodeCount: 3, hasQuorum }
  return planOf(failover, { supports: () => true, maxSteps: 80, faults, ...nodes }, seed)
}

test.each([true, false])(
  'a series has every scenario, and a second fault only with a quorum: %s',
  (hasQuorum) => {
    for (let seed = 0n; seed < 10n; seed += 1n) {
      const rounds = listRounds(
        parseCase(printCase({ header: {}, plan: generate(seed, hasQuorum) }), 'case').plan,
      )
      const names = rounds.map((round) => round.split('+')[0])
      expect(new Set(names)).toEqual(new Set(faults))
      expect(names.filter((name) => name === 'kill-leader')).toHaveLength(3)
      const variants = parseSeries(rounds.join(' ')).flatMap(({ variant }) => variant ?? [])
      expect(variants.sort()).toEqual(
        hasQuorum ? ['again', 'leader', 'long', 'twice'] : ['long', 'twice'],
      )
    }
  },
)

function generateTurn(workload: Workload, names: readonly string[], index: number): Plan {
  const context = { supports: () => true, maxSteps: 80, nodeActions: LAB_ACTIONS, nodeCount: 3 }
  return planOfCase(workload, { ...context, faults: names }, { seed: 1n, index })
}

test('the leader series rebuilds a follower, then has a dozen short rounds, and repeats each scenario on one node', () => {
  const names = [...faults, 'pause-leader', 'rebuild-leader']
  const [first, ...later] = listRounds(generateTurn(failoverFromLeaderSeries, names, 0))
  expect(first).toBe('rebuild-follower')
  expect(later.toSorted()).toEqual(
    ['kill-leader', 'pause-leader'].flatMap((name) => [
      ...Array<string>(5).fill(`${name}+short`),
      `${name}+twice`,
    ]),
  )
})

test('the leader series never isolates a former leader, because that has no visible effect', () => {
  const rounds = listRounds(generateTurn(failoverFromLeaderSeries, ['isolate-leader'], 0))
  expect(new Set(rounds)).toEqual(new Set(['isolate-leader+short']))
})

test.each([
  [failover, 'kill-leader', 'long,split-brain,short,long'],
  [failoverFromLeaderSeries, 'kill-leader', 'short,split-brain,long,short'],
  [failoverFromLeaderSeries, 'kill-follower', 'split-brain,long,split-brain,long'],
])('the series and the other scenarios take turns (%#)', (workload, name, expected) => {
  const describeTurn = (index: number): string | undefined => {
    const plan = generateTurn(workload, ['split-brain', name], index)
    return /short|long/.exec(listRounds(plan).join())?.[0] ?? plan.features[0]
  }
  expect([0, 1, 2, 3].map(describeTurn).join()).toBe(expected)
})

test("a user's cluster is upgraded only once", () => {
  const names = ['rolling-upgrade', 'cut-connections']
  const turns = [0, 1, 2, 3].map((index) => generateTurn(failover, names, index).features[0])
  expect(turns).toEqual([...names, 'cut-connections', 'cut-connections'])
})

test.each([
  'rebuild-follower+leader',
  'kill-all+twice',
  'isolate-leader+twice',
  'corrupt-follower',
  'kill-leader+lnog',
  'constructor',
])('the round %s is rejected', (round) => {
  expect(() => parseSeries(round)).toThrow('cannot be a part of a series')
})

test("an effect is compared with the server's earlier one, and never with the text of the reference", () => {
  const changes = new SchemaChanges()
  const verify = (text: string): boolean => {
    changes.acknowledged.push({ name: 'one', statements: [], query: 'SELECT 1', cleanup: [] })
    const routine = changes.verify('recent')
    for (let next = routine.next(); ;) {
      if (next.done) return next.value
      let outcome: Outcome = { kind: 'done', affected: undefined }
      if (next.value.kind === 'send') {
        expect(next.value.statement.compare?.rows).toBe('count')
        outcome = { kind: 'rows', columns: [], rows: [[text]] }
      }
      next = routine.next({ outcomes: [outcome], status: 'I' })
    }
  }
  expect(['(0)', '(0)', '(1)'].map(verify)).toEqual([true, true, false])
})

test('reduction removes faults first, and then clients and their statements', async () => {
  const original = generate(1n, true)
  const { programs } = buildTrialSettings(1_000)
  const print = (plan: Plan) => printCase({ header: {}, plan })
  const sends = ({ clients = [] }: Plan, session: string, argument: string, name: string) =>
    clients.some(
      (one) =>
        one.session === session &&
        ((one.args as Record<string, string>)[argument] ?? name).split(' ').includes(name),
    )
  const stillFails = async (candidate: Plan) => {
    if (candidate.clients?.length !== original.clients?.length)
      expect(listRounds(candidate)).toHaveLength(1)
    expect(print(parseCase(print(candidate), 'case').plan)).toBe(print(candidate))
    return (
      listRounds(candidate).some((one) => one.startsWith('rebuild')) &&
      sends(candidate, 'ddl', 'scripts', MERGE) &&
      sends(candidate, 's3', 'kinds', 'delete')
    )
  }
  const plan = await reduceSeries(original, { roundsRun: Infinity, programs, stillFails })
  expect(listRounds(plan)).toEqual(['rebuild-follower'])
  expect(plan.clients?.filter(({ program }) => program.endsWith('-writer'))).toMatchObject([
    { session: 'ddl', args: { scripts: MERGE } },
    { session: 's3', args: { kinds: 'delete' } },
  ])
  expect(new Set(plan.steps.map(({ session }) => session))).toEqual(new Set(['home']))
  expect(new Set(plan.clients?.map(({ at }) => plan.steps.length - at))).toEqual(new Set([0, 1]))
})

test('each script that a series of 0.2 may name stands for combinations that exist', () => {
  const released = 'sequence add-column alter-table bulk-writes upsert merge view enum macro'
  const names = translateReleasedNames(released).split(' ')
  expect(names.filter((name) => !listRunnable().has(name))).toEqual([])
})
