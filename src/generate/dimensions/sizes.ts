import { type Statement, statement } from '../../core/statement.js'
import type { Dice } from '../dice.js'
import { reach } from '../plan-state.js'
import { send } from '../script.js'
import { statementWriter } from '../writer.js'
import { printQuery } from '../writes/compile.js'
import { printTable } from '../writes/names.js'
import { readTable } from '../writes/reads.js'
import type { Trait } from '../writes/traits.js'
import { type Action, listStored, type Turn, type WriteStyle } from '../writes/world.js'
import type { Dimension } from './dimension.js'
import { drawPlainInsert, printInsertOf } from './ordinary-writes.js'

/** Sizes at common thresholds. */
interface Thresholds {
  readonly usual: readonly number[]
  /** Only one case in ten draws from these, because they take seconds. */
  readonly large: readonly number[]
  /** These can stall an ordinary server, so they replace `large` only if the user asks for them. */
  readonly extreme?: readonly number[]
}

/** DuckDB's overflow strings, socket buffers, storage blocks, and the usual limit of a log entry. */
const VALUE_BYTES: Thresholds = { usual: [4096, 8192, 16_384, 65_536, 262_144], large: [1_048_576] }
/** Counts that overflow one byte, the limit of 999 in some libraries, and a signed 16-bit count. */
const PARAMETERS: Thresholds = { usual: [130, 260, 1030], large: [1030], extreme: [32_770] }
const COLUMNS: Thresholds = { usual: [33, 65], large: [129, 257] }
const COPY_ROWS: Thresholds = { usual: [1025, 2049], large: [10_001] }
/** A cluster may commit each statement of a batch separately, and the batch has one timeout. */
const BATCH_STATEMENTS: Thresholds = { usual: [33, 65, 129], large: [257], extreme: [1025] }
/** DuckDB's row groups have 122,880 rows. */
const TABLE_ROWS: Thresholds = {
  usual: [65_537, 122_881],
  large: [122_881],
  extreme: [122_881, 245_761],
}

/** The listed combinations use the largest of each. */
export const SIZE_THRESHOLDS = {
  valueBytes: VALUE_BYTES,
  parameters: PARAMETERS,
  columns: COLUMNS,
  copyRows: COPY_ROWS,
  batchStatements: BATCH_STATEMENTS,
  tableRows: TABLE_ROWS,
}

function drawSize(sizes: Thresholds, { size = 'usual' }: WriteStyle, dice: Dice): number {
  return dice.pick(sizes[size] ?? sizes.large)
}

/** Actions whose cost is linear in the size of their table, and whose results are small. */
const LINEAR_ACTIONS = [
  ...['insert', 'update', 'delete', 'truncate', 'copy-in', 'aggregate'],
  ...['add-column', 'drop-column', 'rename-column', 'alter-type', 'alter-not-null'],
]
const BULK_TRAITS: readonly Trait[] = ['write-many', 'write-dozens']
/** These would reject nearly every large write, or return all of its rows. */
const STRICT_TRAITS: readonly Trait[] = [
  'foreign-key',
  'check',
  'unique',
  'index',
  'subquery',
  'returning',
]

/** A short case on tables whose types have enough values for many distinct keys. */
const MANY_KEYS: Partial<WriteStyle> = {
  isSmall: true,
  smallTypes: ['INTEGER', 'VARCHAR'].map((type) => ({ type })),
  awkwardFrom: undefined,
  stepCount: 12,
}

const MANY_ROWS = {
  allows: LINEAR_ACTIONS,
  enables: ['write-many'],
  disables: STRICT_TRAITS,
  avoidsScratch: true,
} as const

function defineWrite(name: string, kind: Action['kind'], write: (turn: Turn) => void): Action {
  const run = (turn: Turn): void => {
    write(turn)
    readTable(turn)
  }
  return { name, kind, weight: 1, run }
}

const LONG_VALUES: Dimension = {
  name: 'long-values',
  percent: 6,
  column: 'payload',
  actions: [defineWrite('long-value', 'change', writeLongValue)],
}

const ROW_GROUPS: Dimension = {
  ...MANY_ROWS,
  name: 'row-groups',
  percent: 1,
  actions: ['update', 'delete'],
  restyle: (style, dice) => ({ ...MANY_KEYS, bulkRowCounts: [drawSize(TABLE_ROWS, style, dice)] }),
}

export const SIZES: readonly Dimension[] = [
  LONG_VALUES,
  ROW_GROUPS,
  {
    ...MANY_ROWS,
    name: 'many-parameters',
    percent: 2,
    actions: [defineWrite('parameter-list', 'insert', insertManyParameters)],
    restyle: () => ({ ...MANY_KEYS, bulkRowCounts: [] }),
  },
  {
    ...MANY_ROWS,
    name: 'large-copy',
    percent: 2,
    allows: LINEAR_ACTIONS.filter((name) => name !== 'copy-in'),
    actions: ['copy-in'],
    restyle: (style, dice) => ({
      ...MANY_KEYS,
      bulkRowCounts: [],
      copyRowCount: drawSize(COPY_ROWS, style, dice),
    }),
  },
  {
    name: 'many-columns',
    percent: 2,
    allows: LINEAR_ACTIONS,
    disables: [...BULK_TRAITS, 'expression', 'subquery'],
    actions: ['update'],
    restyle: () => ({ stepCount: 10 }),
    widen: (_, style, dice) =>
      Array.from({ length: drawSize(COLUMNS, style, dice) }, () => ({
        ...dice.pick(style.smallTypes),
        isSmall: true,
        traits: new Set(),
      })),
  },
  {
    name: 'long-transaction',
    percent: 2,
    column: 'payload',
    disables: [...BULK_TRAITS, 'foreign-key'],
    actions: [defineWrite('long-batch', 'change', updateManyTimes)],
  },
]

/** Writes one long value, in one of the ways that it can reach a server, and sometimes extends it. */
function writeLongValue(turn: Turn): void {
  const { world, session, table, dice } = turn
  const length = drawSize(VALUE_BYTES, world.style, dice) - 1 + dice.below(3)
  const text = generateLongText(length, dice)
  const params = [{ type: 'VARCHAR', text }]
  const [feature, value, more] = dice.pick<readonly [string, string, Partial<Statement>?]>([
    ['long-literal', `'${text}'`],
    ['long-parameter', '$1::VARCHAR', { params, delivery: 'extended' }],
    ['long-parameter', '$1::VARCHAR', { params, delivery: 'prepared' }],
    ['long-expression', `repeat('é€', ${Math.ceil(length / 5)})`],
  ])
  reach(world, feature)
  send(world.script, session, statement(printInsertOf(turn, 'payload', value), more))
  if (dice.chance(1, 2)) send(world.script, session, `UPDATE ${printTable(table)} SET w = w || 'ä'`)
}

/** Builds a text of consecutive numbers, so that every part of it is distinct. */
function generateLongText(length: number, dice: Dice): string {
  const parts: string[] = []
  for (let at = 0, next = dice.below(1000); at < length; next += 1) {
    const part = `${next} `
    parts.push(part)
    at += part.length
  }
  return parts.join('').slice(0, length)
}

function insertManyParameters(turn: Turn): void {
  const { world, session, table, dice } = turn
  const rowCount = Math.ceil(drawSize(PARAMETERS, world.style, dice) / listStored(table).length)
  const writer = statementWriter('extended')
  const text = printQuery(drawPlainInsert(turn, rowCount), (value) =>
    world.language.cast(writer.value(value)),
  )
  world.rowEstimate += rowCount
  send(world.script, session, writer.done(text))
}

/** Each update hashes the previous value, so the result shows whether one was lost or repeated. */
function updateManyTimes({ world, session, table, dice }: Turn): void {
  const update = `UPDATE ${printTable(table)} SET w = md5(coalesce(w, ''))`
  const batch = Array<string>(drawSize(BATCH_STATEMENTS, world.style, dice)).fill(update)
  const mode = dice.pick<Partial<Statement>>([
    { delivery: 'simple' },
    { delivery: 'pipeline' },
    { delivery: 'pipeline', wire: { sync: 'each' } },
  ])
  send(world.script, session, statement(batch.join('; '), mode))
}
