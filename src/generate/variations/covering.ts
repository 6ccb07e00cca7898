import type { Plan } from '../../core/plan.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Combination } from '../combinations/combination.js'
import { buildListedPlan } from '../combinations/listed-plan.js'
import { type Dice, diceOf } from '../dice.js'
import type { Choice, Chooser } from './choose.js'
import { routePlan } from './route.js'
import { VARIATION_GROUPS } from './table.js'
import { classifyStatement } from './variation.js'
import { listTraits, varyPlan } from './vary.js'

const COMBINATIONS_PER_CASE = 3
/** Another sequence may undo a write, so the first cases, which cover the most, keep theirs. */
const PLAIN_SEQUENCE_CASES = 4
/** The search ends after this many cases in a row that add nothing. */
const IDLE_CASES_MAX = 12

const AXES = new Map(
  VARIATION_GROUPS.flatMap(({ axis, values }) => values.map(({ name }) => [name, axis] as const)),
)

/** A few statements of each class, written so that most variations suit them. */
function listStatements(table: string, { supports }: WorkloadContext): readonly string[] {
  const enclose = (...all: string[]) =>
    supports('transactions') ? ['BEGIN', ...all, 'COMMIT'] : all
  return [
    `CREATE TABLE ${table} (id INTEGER, n INTEGER)`,
    `INSERT INTO ${table} (id, n) VALUES (1, 10), (2, 20), (3, 30)`,
    ...enclose(`UPDATE ${table} SET n = 5 WHERE id <> 2`),
    `CREATE TABLE ${table}_copy AS SELECT id, n FROM ${table} WHERE id <> 1`,
    `INSERT INTO ${table}_copy SELECT n, id FROM ${table} WHERE id <> 3`,
    `DELETE FROM ${table} WHERE id = 3${supports('returning') ? ' RETURNING id, n' : ''}`,
    `ALTER TABLE ${table} ADD COLUMN added INTEGER`,
    `SELECT id, n FROM ${table} WHERE id <> 0 ORDER BY id, n`,
    `SELECT id, n FROM ${table}_copy WHERE id <> 0 ORDER BY id, n`,
  ]
}

/**
 * Builds the cases that give a suite each variation with each class of statement, and each pair of
 * variations from different axes. No seed changes them.
 */
export function listCoveringPlans(context: WorkloadContext): readonly Plan[] {
  const dice = diceOf(1)
  const workload = { requires: [] }
  const covered = new Set<string>()
  const plans: Plan[] = []
  for (let turn = 0, idle = 0; idle < IDLE_CASES_MAX; turn += 1) {
    const isAttached = turn % 2 === 1 && context.supports('attach-memory')
    const plain = buildPlainCase(
      { first: plans.length * COMBINATIONS_PER_CASE, isAttached },
      context,
    )
    const chooser = chooseUncovered(new Set(covered), dice)
    const routed = routePlan(plain, workload, turn)
    const plan = varyPlan(routed, {
      workload,
      context,
      depth: turn < PLAIN_SEQUENCE_CASES ? 'sql' : 'effect',
      chooser,
    })
    const added = listCoveredPairs(plan).filter((pair) => !covered.has(pair))
    for (const pair of added) covered.add(pair)
    if (added.length > 0) plans.push(plan)
    idle = added.length > 0 ? 0 : idle + 1
  }
  return plans
}

function buildPlainCase(
  { first, isAttached }: { readonly first: number; readonly isAttached: boolean },
  context: WorkloadContext,
): Plan {
  const lines = isAttached
    ? ["ATTACH ':memory:' AS ${db:d#}", ...listStatements('${db:d#}.main.t', context)]
    : listStatements('t#', context)
  const combinations = Array.from(
    { length: COMBINATIONS_PER_CASE },
    (_, at): Combination => ({
      parts: [{ name: `variations ${first + at + 1}` }],
      write: () => ({ lines }),
    }),
  )
  return buildListedPlan('variations', combinations)
}

/** Takes the choice that covers the most new pairs, and else favors those that still lack many. */
function chooseUncovered(covered: Set<string>, dice: Dice): Chooser {
  const listNew = ({ value }: Choice, traits: readonly string[]): readonly string[] =>
    traits.flatMap((trait) => namePair(value.name, trait) ?? []).filter((one) => !covered.has(one))
  return (_, choices, suits) => {
    const scored = choices.filter(suits).map((choice) => {
      const traits = choice.listTraits()
      const lacking = listNew(choice, [...AXES.keys()]).length
      const score = 2 * listNew(choice, traits).length + dice.below(2 + 2 * lacking)
      // Most other deliveries build on the heaviest value of their group.
      return { choice, score: score + dice.below(Math.min(choice.value.weight ?? 1, 8)) / 2 }
    })
    const best = scored.toSorted((one, other) => other.score - one.score)[0]?.choice
    for (const pair of best ? listNew(best, best.listTraits()) : []) covered.add(pair)
    return best
  }
}

/** Lists the pairs of variations, and of a variation and a class, that a plan has. */
export function listCoveredPairs(plan: Plan): readonly string[] {
  return plan.steps.flatMap((step, at) => {
    if (step.kind !== 'statement') return []
    const [kind = '', ...values] = listTraits(plan, at)
    const { names = [], omitted } = step.statement.varied ?? {}
    const withClass = values.map((name) => {
      if (AXES.get(name) !== 'sequence') return namePair(name, kind)
      const own = omitted === undefined ? kind : classifyStatement(omitted)
      return names.includes(name) && own ? namePair(name, own) : undefined
    })
    const pairs = values.flatMap((one) => values.map((other) => namePair(one, other)))
    return [...withClass, ...pairs].filter((pair) => pair !== undefined)
  })
}

function namePair(one: string, other: string): string | undefined {
  if (AXES.get(one) === AXES.get(other)) return undefined
  return one < other ? `${one} + ${other}` : `${other} + ${one}`
}
