import { parseCatalogQuery } from '../../core/catalog-query.js'
import { FAULT_SESSION, hasFaultSteps } from '../../core/fault-step.js'
import { mapStatements, type Plan, type Step, statementAt, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { usesSecondLogin } from '../../core/tenants.js'
import type { WorkloadContext } from '../../core/workload.js'
import { splitStatements } from '../../sql/split.js'
import { recountCombinations } from '../combinations/listed-plan.js'
import { STORAGE_SESSION } from '../storage/storage-steps.js'
import type { Chooser } from './choose.js'
import { mayChangeDelivery } from './delivery.js'
import { readDeclaredNames } from './names.js'
import { findPlainKind } from './remove.js'
import { listSequences } from './sequence.js'
import { VARIATION_GROUPS } from './table.js'
import {
  classifyStatement,
  DEPTHS,
  type Depth,
  listMarks,
  markStatement,
  type Surroundings,
  type VariationGroup,
  type VariedWorkload,
} from './variation.js'

interface VaryOptions {
  readonly workload: VariedWorkload
  readonly context: WorkloadContext
  /** The most that the caller lets the variations change. */
  readonly depth: Depth
  readonly chooser: Chooser
}

/** Longer statements test a size, and take long to read. */
const VARIED_LENGTH_MAX = 20_000

/** Applies the variations other than the route to a plan, and marks each statement with its own. */
export function varyPlan(plan: Plan, options: VaryOptions): Plan {
  const { workload, context, chooser } = options
  // Both tenants must send the same text, and a recorded catalog query is sent as its client sends it.
  if (workload.isVerbatim || usesSecondLogin(plan) || statementsOf(plan).some(parseCatalogQuery))
    return plan
  const groups = selectGroups(plan, options)
  const survey = (one: Plan): Surroundings => ({ ...readDeclaredNames(one), ...context })
  let varied = plan
  for (const group of groups.filter(({ values }) => values[0]?.applyToPlan))
    varied = rename(varied, group, chooser)
  const around = survey(varied)
  for (const group of groups.filter(({ axis }) => axis === 'sequence'))
    varied = varySequences(varied, { group, around, chooser })
  const others = groups.filter(({ axis, values }) => axis !== 'sequence' && values[0]?.apply)
  return varyStatements(varied, others, { around, chooser })
}

function selectGroups(plan: Plan, { workload, context, depth }: VaryOptions): VariationGroup[] {
  // The DuckLake client runs in process, and chooses its own protocol for the catalog.
  const isInProcess = workload.requires.includes('ducklake-client')
  const isFromFile = plan.source !== undefined
  // The oracles of these plans, or their reports, rely on the SQL as it was generated.
  const keepsSql =
    workload.isCustom || workload.makesLakes || isInProcess || isFromFile || plan.clients
  const deepest = DEPTHS.indexOf(keepsSql || hasFaultSteps(plan) ? 'sending' : depth)
  return VARIATION_GROUPS.filter(({ axis }) => axis !== 'delivery' || !isInProcess).map(
    (group) => ({
      ...group,
      values: group.values.filter(
        ({ depth: own = 'sending', needs }) =>
          DEPTHS.indexOf(own) <= deepest &&
          // A user's SQL can have values that no binary format holds, such as DuckDB's earliest dates.
          (!needs || (context.supports(needs) && !(isFromFile && needs.startsWith('binary-')))),
      ),
    }),
  )
}

function rename(plan: Plan, group: VariationGroup, chooser: Chooser): Plan {
  const choices = group.values.map((value) => ({ value, listTraits: () => [] }))
  const listChanged = (changed: Plan): readonly number[] =>
    [...plan.steps.keys()].filter((at) => statementAt(changed, at) !== statementAt(plan, at))
  const suits = ({ value }: (typeof choices)[number]): boolean =>
    listChanged(value.applyToPlan?.(plan) ?? plan).length > 0
  const { value } = chooser(group, choices, suits) ?? {}
  const renamed = value?.applyToPlan?.(plan)
  if (!value || !renamed) return plan
  const changed = new Set(listChanged(renamed))
  return mapStatements(renamed, (one, at) => changed.has(at) && markStatement(one, value.name))
}

interface Varying {
  readonly around: Surroundings
  readonly chooser: Chooser
}

/** Changes at most one step of each combination. From there on, only the reference knows what to expect. */
function varySequences(
  plan: Plan,
  { group, around, chooser }: Varying & { readonly group: VariationGroup },
): Plan {
  if (group.values.length === 0) return plan
  const replaced = new Map<number, readonly Statement[]>()
  const read = (at: number): Statement => statementAt(plan, at) as Statement
  for (const own of listSequences(plan, around)) {
    const choices = own.flatMap((at) =>
      group.values.map((value) => ({ value, at, listTraits: () => listTraits(plan, at) })),
    )
    const chosen = chooser(
      group,
      choices,
      ({ value, at }) =>
        (value.name !== 'left-out' || at !== own.at(-1)) && !!value.apply?.(read(at), around),
    )
    if (!chosen) continue
    const { value, at } = chosen
    const later = own.filter((index) => index > at)
    for (const index of later) replaced.set(index, [dropExpectation(read(index))])
    const changed = markStatement(
      dropExpectation(value.apply?.(read(at), around) ?? read(at)),
      value.name,
    )
    if (value.name !== 'left-out')
      replaced.set(at, value.name === 'twice' ? [read(at), changed] : [changed])
    else {
      const next = markStatement(dropExpectation(read(later[0] as number)), value.name)
      replaced.set(at, [])
      replaced.set(later[0] as number, [
        { ...next, varied: { names: listMarks(next), omitted: changed.sql } },
      ])
    }
  }
  if (replaced.size === 0) return plan
  const steps = plan.steps.flatMap(
    (step, at): readonly Step[] =>
      replaced
        .get(at)
        ?.map((statement) => ({ kind: 'statement', session: step.session, statement })) ?? [step],
  )
  return recountCombinations({ ...plan, steps })
}

function dropExpectation({ expect: _, ...one }: Statement): Statement {
  return one
}

function varyStatements(
  plan: Plan,
  groups: readonly VariationGroup[],
  { around, chooser }: Varying,
): Plan {
  const prepared = statementsOf(plan).filter(({ delivery }) => delivery === 'prepared')
  const hasBasics = statementsOf(plan).some(({ combination }) => combination?.isBasic)
  return mapStatements(plan, (plain, at) => {
    // Many servers mishandle batches. Among the basics, each such case would have to run twice to show why.
    if (hasBasics && splitStatements(plain.sql).length > 1) return undefined
    const session = plan.steps[at]?.session
    // Another text would be another prepared statement.
    const isReused = prepared.filter(({ sql }) => sql === plain.sql).length > 1
    if (session === FAULT_SESSION || isReused) return undefined
    const isOpen = mayChangeDelivery(plain) && session !== STORAGE_SESSION
    let one = plain
    for (const group of groups) {
      if (group.axis === 'delivery' ? !isOpen : plain.sql.length > VARIED_LENGTH_MAX) continue
      const before = one
      const choices = group.values
        .filter(({ depth }) => !depth || plain.sql.length <= VARIED_LENGTH_MAX)
        .map((value) => ({ value, listTraits: () => listTraits(plan, at, before) }))
      const chosen = chooser(group, choices, ({ value }) => !!value.apply?.(before, around))
      const changed = chosen?.value.apply?.(before, around)
      if (chosen && changed) one = markStatement(changed, chosen.value.name)
    }
    return one !== plain && one
  })
}

/** A variation of the sequence counts for every statement of its combination. */
export function listTraits(
  plan: Plan,
  stepIndex: number,
  one = statementAt(plan, stepIndex) as Statement,
): readonly string[] {
  const { node } = plan.sessions.find(({ name }) => name === plan.steps[stepIndex]?.session) ?? {}
  const sequence = statementsOf(plan)
    .filter(({ combination }) => combination?.number === one.combination?.number)
    .flatMap(listMarks)
    .filter((name) => SEQUENCE_NAMES.includes(name))
  return [
    classifyStatement(findPlainKind(one)) ?? 'other',
    String(node),
    ...sequence,
    ...listMarks(one),
  ]
}

const SEQUENCE_NAMES = VARIATION_GROUPS.flatMap(({ axis, values }) =>
  axis === 'sequence' ? values.map(({ name }) => name) : [],
)
