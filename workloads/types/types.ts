import {
  asParameter,
  COLUMN_TYPES,
  type Dice,
  defineWorkload,
  drawValue,
  filterSharedTypes,
  literal,
  NUL_TEXT,
  newScript,
  planFrom,
  type ScalarType,
  type Script,
  type Statement,
  send,
  statement,
  story,
  type TypedText,
  type WireForm,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'

/** The number of ordinary values per type, in addition to its boundary values. */
const ORDINARY = 2

/** Selects the boundary values of each type as a column, after a row of NULLs. A type with fewer values repeats them. */
function drawBoundaryRowsQuery(types: readonly ScalarType[], dice: Dice): Statement {
  return statement(`SELECT * FROM ${drawValuesClause(types, dice)} ORDER BY k`, { expect: 'ok' })
}

function drawBoundaryListsQuery(types: readonly ScalarType[], dice: Dice): Statement {
  const lists = types.map((_, at) => `list(x${at} ORDER BY k) AS l${at}`)
  return statement(`SELECT ${lists.join(', ')} FROM ${drawValuesClause(types, dice)}`, {
    expect: 'ok',
  })
}

/** Sends the boundary values as parameters and selects them back. Only a parameter can carry the NUL character. */
function drawParameterEchoQuery(types: readonly ScalarType[], dice: Dice): Statement {
  const values = types.flatMap((type): TypedText[] => [
    ...type.edges.map((text) => ({ type: type.name, text })),
    type.name === NUL_TEXT.type ? NUL_TEXT : drawValue(type, dice),
  ])
  const bound = values.map(asParameter)
  const list = bound.map(({ sql }, at) => `${sql(`$${at + 1}`)} AS x${at}`)
  const params = bound.map(({ parameter }) => parameter)
  return statement(`SELECT ${list.join(', ')}`, { params, delivery: 'extended', expect: 'ok' })
}

function drawValuesClause(types: readonly ScalarType[], dice: Dice): string {
  const columns = types.map((type) => [null, ...type.edges, ...drawOrdinaryValues(type, dice)])
  const height = Math.max(...columns.map(({ length }) => length))
  const rows = Array.from({ length: height }, (_, row) => {
    const cells = types.map((type, at) => formatCellLiteral(type, columns[at] ?? [], row))
    return `(${[row, ...cells].join(', ')})`
  })
  const names = types.map((_, at) => `x${at}`)
  return `(VALUES ${rows.join(', ')}) AS v(${['k', ...names].join(', ')})`
}

function drawOrdinaryValues(type: ScalarType, dice: Dice): readonly string[] {
  return Array.from({ length: ORDINARY }, () => type.ordinary(dice))
}

/** NULL is cast too, because the all-NULL first row determines the column types. */
function formatCellLiteral(
  type: ScalarType,
  values: readonly (string | null)[],
  row: number,
): string {
  const text = values[row % values.length] ?? null
  return text === null ? `NULL::${type.name}` : literal({ type: type.name, text })
}

/** The number of types per statement. It is small so that a reduced case is easy to read. */
const TYPES_TOGETHER = 4
const STEPS_TOGETHER_MAX = 5
const STATEMENTS_MAX = Math.ceil(COLUMN_TYPES.length / TYPES_TOGETHER)

interface World {
  readonly context: WorkloadContext
  readonly script: Script
  readonly waiting: ScalarType[]
  statements: number
}

export const types = defineWorkload({
  name: 'types',
  summary:
    'Boundary values of every type in text and binary format: as columns, in lists, and as parameters.',
  requires: ['duckdb-types'],
  features: listWorkloadFeatures('types'),
  plan: (context) =>
    story<World>({
      begin: (dice) => ({
        context,
        script: newScript([{ name: 'a', node: 'any' }]),
        waiting: shuffleList(filterSharedTypes(COLUMN_TYPES, context), dice),
        statements: 0,
      }),
      intents: [{ weight: 1, act: addQueriesForNextTypes }],
      length: { min: STATEMENTS_MAX, max: STATEMENTS_MAX },
      full: ({ script }) => script.steps.length > context.maxSteps - STEPS_TOGETHER_MAX,
      end: ({ script }) => planFrom(script),
    }),
})

function addQueriesForNextTypes(world: World, dice: Dice): void {
  const next = world.waiting.splice(0, TYPES_TOGETHER)
  if (next.length === 0) return
  for (const { feature } of next) world.script.features.add(feature)
  sendInAllFormats(world, 'in-rows', drawBoundaryRowsQuery(next, dice))
  if (dice.chance(1, 2)) sendInAllFormats(world, 'in-lists', drawBoundaryListsQuery(next, dice))
  else sendInAllFormats(world, 'as-parameters', drawParameterEchoQuery(next, dice))
}

/**
 * Sends a statement with text results and, if supported, also through COPY (for rows) and with
 * binary results and parameters.
 */
function sendInAllFormats(world: World, feature: string, statement: Statement): void {
  const { script, context } = world
  const same = `t${world.statements}`
  world.statements += 1
  script.features.add(feature)
  send(script, 'a', { ...statement, same })
  if (feature === 'in-rows' && context.supports('copy-to-stdout'))
    send(script, 'a', { ...statement, same, delivery: 'copy' })
  if (!context.supports('binary-results')) return
  const inBinary = statement.params.length > 0 && context.supports('binary-parameters')
  const wire: WireForm = { results: 'binary', ...(inBinary && { parameters: 'binary' }) }
  send(script, 'a', { ...statement, same, delivery: 'extended', wire })
}

function shuffleList<T>(list: readonly T[], dice: Dice): T[] {
  const left = [...list]
  return list.map(() => left.splice(dice.below(left.length), 1)[0] as T)
}
