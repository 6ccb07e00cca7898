import {
  type Comparison,
  type Dice,
  defineWorkload,
  freshNumber,
  planFrom,
  reach,
  type Statement,
  send,
  statement,
  story,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState, ONE_ROW, ORDERED, type PlanState } from '../plan-state.js'

type Reading = Pick<Statement, 'delivery' | 'wire'> & { readonly feature: string }

/** Typical client fetch sizes. Each is smaller than most results. */
const PAGES = [50, 100, 1000, 1024]

function drawReading({ context }: PlanState, dice: Dice): Reading {
  const delivery = dice.pick([
    ...(['simple', 'extended', 'prepared', 'pipeline'] as const),
    ...(context.supports('copy-to-stdout') ? (['copy'] as const) : []),
  ])
  const isBound = delivery === 'extended' || delivery === 'prepared'
  const hasPages = isBound && context.supports('portals') && dice.chance(1, 2)
  const isBinary =
    (isBound || delivery === 'pipeline') && context.supports('binary-results') && dice.chance(1, 3)
  const wire = {
    ...(hasPages && { fetchRows: dice.pick(PAGES) }),
    ...(isBinary && { results: 'binary' as const }),
  }
  const feature = [delivery, hasPages ? 'pages' : '', isBinary ? 'binary' : '']
  return {
    feature: feature.filter((part) => part !== '').join('-'),
    delivery,
    ...(Object.keys(wire).length > 0 && { wire }),
  }
}

/**
 * Row counts at which servers reach the end of a page, a vector or a counter. Each is also tried
 * with one less and one more.
 */
const ROW_COUNTS = [100, 1000, 1024, 2048, 4096, 10_000]
const ROWS_MOST = 65_536
const COLUMN_COUNTS = [255, 256, 257, 500, 1000, 1600]

function drawSizeNear(size: number, dice: Dice): number {
  return size - 1 + dice.below(3)
}

/**
 * Sends a query in several protocol modes. The server generates the rows, so that the case file
 * stays short.
 */
function addReadInSeveralModes(
  world: PlanState,
  dice: Dice,
  {
    sql,
    ways,
    compare,
  }: { readonly sql: string; readonly ways: number; readonly compare: Comparison },
): void {
  const same = ways > 1 ? `q${freshNumber(world)}` : undefined
  for (let way = 0; way < ways; way += 1) {
    const { feature, ...how } = drawReading(world, dice)
    reach(world, feature)
    send(world.script, 'a', statement(sql, { ...how, same, compare, expect: 'ok' }))
  }
}

function buildRowSeriesQuery(count: number): string {
  return `SELECT i, 'row ' || i AS v FROM generate_series(1, ${count}::BIGINT) AS r(i) ORDER BY i`
}

function addManyRowsRead(world: PlanState, dice: Dice): void {
  const size = dice.pick(ROW_COUNTS)
  reach(world, `rows-${size}`)
  const sql = buildRowSeriesQuery(drawSizeNear(size, dice))
  addReadInSeveralModes(world, dice, { sql, ways: 1 + dice.below(3), compare: ORDERED })
}

/** Reads the largest result in one mode only, because all results stay in memory until they are compared. */
function addLargestResultRead(world: PlanState, dice: Dice): void {
  reach(world, `rows-${ROWS_MOST}`)
  addReadInSeveralModes(world, dice, {
    sql: buildRowSeriesQuery(drawSizeNear(ROWS_MOST, dice)),
    ways: 1,
    compare: ORDERED,
  })
}

/** A few rows with hundreds of columns. PostgreSQL allows 1,664. */
function addWideRowRead(world: PlanState, dice: Dice): void {
  reach(world, 'wide-row')
  const count = dice.pick(COLUMN_COUNTS)
  const items = Array.from({ length: count - 1 }, (_, at) => `i + ${at} AS c${at}`)
  const from = 'FROM generate_series(1, 3::BIGINT) AS r(i) ORDER BY i'
  addReadInSeveralModes(world, dice, {
    sql: `SELECT i, ${items.join(', ')} ${from}`,
    ways: 1,
    compare: ORDERED,
  })
}

/** Cells of 64 KiB, a size that every client should handle. */
function add64KibCellRead(world: PlanState, dice: Dice): void {
  reach(world, 'cells-64-kib')
  addCellSizeBoundaryRead(world, dice, 65_536)
}

function add1MibCellRead(world: PlanState, dice: Dice): void {
  reach(world, 'cells-1-mib')
  addCellSizeBoundaryRead(world, dice, 1_048_576)
}

const PATTERN = '0123456789'

/** Reads a row with cells of `size - 1`, `size` and `size + 1` bytes, between two short cells. */
function addCellSizeBoundaryRead(world: PlanState, dice: Dice, size: number): void {
  const cells = [size - 1, size, size + 1].map((length, at) => {
    const times = Math.ceil(length / PATTERN.length)
    return `left(repeat('${PATTERN}', ${times}), ${length}) AS v${at}`
  })
  const sql = `SELECT 1 AS a, ${cells.join(', ')}, 2 AS b`
  addReadInSeveralModes(world, dice, { sql, ways: 1, compare: ONE_ROW })
}

/** Steps reserved for one more result in several modes, and for the large result at the end. */
const CLOSING_STEPS = 4

/** Only the last result is large, so that a cheap difference is found before an expensive one. */
export const largeResults = defineWorkload({
  name: 'large-results',
  summary: 'Results near buffer and page size limits: many rows, many columns, long values.',
  isLarge: true,
  requires: [],
  features: listWorkloadFeatures('large-results'),
  plan: (context) =>
    story<PlanState>({
      begin: () => createPlanState(context, { a: 'any' }),
      intents: [
        { weight: 4, act: addManyRowsRead },
        { weight: 1, act: addWideRowRead },
        { weight: 1, act: add64KibCellRead },
      ],
      length: { min: 2, max: 4 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: (world, dice) => {
        dice.pick([addLargestResultRead, add1MibCellRead])(world, dice)
        return planFrom(world.script)
      },
    }),
})
