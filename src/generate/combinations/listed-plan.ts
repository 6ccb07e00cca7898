import { type CombinationLabel, formatOwnerSuffix, PART_SEPARATOR } from '../../core/combination.js'
import {
  listCombinations,
  mapStatements,
  type NodeChoice,
  type Plan,
  SCRATCH_DATABASE,
  type Step,
} from '../../core/plan.js'
import { STORAGE_SESSION } from '../storage/storage-steps.js'
import {
  type Combination,
  KEYS_PER_COMBINATION,
  type Line,
  type ListSession,
  type SharedRows,
  sendIn,
  toStep,
  VOLATILE_COLUMN,
} from './combination.js'

const NODES: Readonly<Record<ListSession, NodeChoice>> = { a: 'leader', b: 'leader', peer: 'peer' }

export const SCRATCH = '${db:scratch}'

/** A plan without any feature would be taken for a user's own SQL. */
export const LISTED = 'listed'

export const NAMES_VOLATILE_COLUMN = new RegExp(`\\b${VOLATILE_COLUMN}\\b`)

export function nameCombination({ parts }: Pick<Combination, 'parts'>): string {
  return parts.map(({ name }) => name).join(PART_SEPARATOR)
}

/** Marks the statements among these steps as one combination. */
export function labelSteps(steps: readonly Step[], label: Omit<CombinationLabel, 'steps'>): Step[] {
  const combination = { ...label, steps: steps.filter(({ kind }) => kind === 'statement').length }
  return steps.map((step) =>
    step.kind === 'statement' ? { ...step, statement: { ...step.statement, combination } } : step,
  )
}

/** Updates the labels of a plan whose steps were rewritten for another kind of server. */
export function recountCombinations(plan: Plan): Plan {
  const labels = [...listCombinations(plan)].map(([label, { length }]) => ({
    ...label,
    steps: length,
  }))
  return mapStatements(plan, (one) => {
    const combination = labels.find(({ number }) => number === one.combination?.number)
    return combination && { ...one, combination }
  })
}

/** Builds one case. If any of its combinations needs a scratch database, all of them run there. */
export function buildListedPlan(family: string, combinations: readonly Combination[]): Plan {
  const scripts = combinations.map((one, at) => writeCombination(one, { family, number: at + 1 }))
  const { setup, reads } = shareTables(scripts.flatMap(({ shared }) => shared ?? []))
  const own = [...setup, ...orderByNode(scripts.map(({ steps }) => steps)), ...reads]
  const isScratch = combinations.some(({ needsScratch }) => needsScratch)
  return isScratch ? toListedPlan(moveToScratch(own), [SCRATCH_DATABASE]) : toListedPlan(own, [])
}

/** Declares the sessions and the volatile column that these steps use. */
export function toListedPlan(steps: readonly Step[], features: readonly string[]): Plan {
  const isVolatile = steps.some(
    (step) => step.kind === 'statement' && NAMES_VOLATILE_COLUMN.test(step.statement.sql),
  )
  return {
    sessions: Object.entries({ ...NODES, [STORAGE_SESSION]: 'leader' } as const)
      .filter(([name]) => steps.some(({ session }) => session === name))
      .map(([name, node]) => ({ name, node })),
    steps,
    ...(isVolatile && { volatileColumns: [VOLATILE_COLUMN] }),
    features: [LISTED, ...features],
  }
}

export function writeCombination(
  combination: Combination,
  { family, number }: Pick<CombinationLabel, 'family' | 'number'>,
): { readonly steps: readonly Step[]; readonly shared: SharedRows | undefined } {
  const firstKey = number * KEYS_PER_COMBINATION
  const { lines = [], shared } = combination.write(firstKey) ?? {}
  const steps = labelSteps(
    lines.map((line) => nameOwnObjects(toStep(line), number)),
    {
      name: nameCombination(combination),
      family,
      number,
      ...(shared && { rows: ['k', firstKey, firstKey + KEYS_PER_COMBINATION - 1] }),
      ...(combination.isBasic && { isBasic: true }),
    },
  )
  return { steps, shared }
}

export function nameOwnObjects(step: Step, number: number): Step {
  if (step.kind !== 'statement') return step
  const name = (text: string): string => text.replaceAll(/(?<=\w)#/g, formatOwnerSuffix(number))
  const { sql, postgres } = step.statement
  const named = { sql: name(sql), ...(postgres && { postgres: name(postgres) }) }
  return { ...step, statement: { ...step.statement, ...named } }
}

export function shareTables(
  all: readonly SharedRows[],
): Record<'setup' | 'reads', readonly Step[]> {
  const [setup, reads]: [string[], Line[]] = [[], []]
  for (const same of Map.groupBy(all, ({ table }) => table.name).values()) {
    const { name, create, columns, read, readVolatile } = (same[0] as SharedRows).table
    const rows = same.flatMap((one) => one.rows).join(', ')
    setup.push(...create, `INSERT INTO ${name} (${columns}) VALUES ${rows}`)
    reads.push(read, ...(readVolatile ? [readVolatile] : []))
  }
  return { setup: sendIn('a', ...setup), reads: sendIn('a', ...reads) }
}

/**
 * A case waits for replication whenever it changes nodes. So all combinations first send what comes
 * before their turn on the other node, then that turn, and then the rest. They share two waits.
 */
function orderByNode(scripts: readonly (readonly Step[])[]): readonly Step[] {
  const phases: Step[][] = []
  for (const steps of scripts) {
    let phase = 0
    for (const step of steps) {
      if ((step.session === 'peer') !== (phase % 2 === 1)) phase += 1
      phases[phase] ??= []
      phases[phase]?.push(step)
    }
  }
  return phases.flat()
}

/** Each connection switches to the scratch database before its first statement. */
function moveToScratch(steps: readonly Step[]): readonly Step[] {
  const moved = new Set<string>()
  const switched = steps.flatMap((step) => {
    if (step.kind === 'open') moved.delete(step.session)
    if (step.kind !== 'statement' || moved.has(step.session)) return step
    moved.add(step.session)
    return [{ ...toStep(`USE ${SCRATCH}`), session: step.session }, step]
  })
  return [toStep(`ATTACH ':memory:' AS ${SCRATCH}`), ...switched]
}
