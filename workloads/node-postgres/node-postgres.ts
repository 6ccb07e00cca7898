import {
  COLUMN_TYPES,
  type Dice,
  defineWorkload,
  filterSharedTypes,
  freshNumber,
  literal,
  type Parameter,
  planFrom,
  reach,
  type Statement,
  send,
  statement,
  story,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState, type PlanState } from '../plan-state.js'
import { SHARED_TYPES, type SharedType, TEXT_ARRAYS } from './values.js'

interface TableState extends PlanState {
  /** The types of the columns c0, c1 and so on, which follow the key `id`. */
  readonly columns: readonly SharedType[]
  /** The keys of the rows that were inserted. Some have since been deleted. */
  readonly keys: number[]
}

/** The number of types in the table, and in each statement that selects parameters. */
const TYPES_TOGETHER = 4
/** Steps reserved for the longest action and the final read. */
const CLOSING_STEPS = 6

function query(state: PlanState, sql: string, more: Partial<Statement> = {}): void {
  const wire = { client: 'node-postgres' } as const
  send(state.script, 'a', statement(sql, { expect: 'ok', ...more, wire }))
}

function drawMode(dice: Dice): Pick<Statement, 'delivery'> {
  return { delivery: dice.pick(['extended', 'prepared', 'prepared']) }
}

function drawParameter({ name, values }: SharedType, dice: Dice): Parameter {
  return { type: name, text: dice.chance(1, 8) ? null : dice.pick(values) }
}

const toKey = (key: number): Parameter => ({ type: 'INTEGER', text: String(key) })

/** node-postgres declares no parameter types, so the casts tell the server what they are. */
const castParameter = ({ name, sql = name }: SharedType, number: number) => `$${number}::${sql}`

/** Creates the table, and then selects a value of every type so that each case runs every parser. */
function begin(context: WorkloadContext, dice: Dice): TableState {
  const types = [...filterSharedTypes(SHARED_TYPES, context)]
  const shuffled = [...types].map(() => types.splice(dice.below(types.length), 1)[0] as SharedType)
  const columns = shuffled.slice(0, TYPES_TOGETHER)
  const state = { ...createPlanState(context, { a: 'leader' }), columns, keys: [] }
  const definitions = columns.map(({ name, sql = name }, at) => `c${at} ${sql}`)
  query(state, `CREATE TABLE t (id INTEGER PRIMARY KEY, ${definitions.join(', ')})`)
  addInsert(state, dice)
  for (let at = 0; at < shuffled.length; at += TYPES_TOGETHER)
    addParameterEcho(state, shuffled.slice(at, at + TYPES_TOGETHER), dice)
  return state
}

function addParameterEcho(state: TableState, types: readonly SharedType[], dice: Dice): void {
  reach(state, 'parameters')
  const list = types.map((type, at) => `${castParameter(type, at + 1)} AS x${at}`)
  const params = types.map((type) => drawParameter(type, dice))
  query(state, `SELECT ${list.join(', ')}`, { ...drawMode(dice), params })
}

function sendInsert(state: TableState, dice: Dice, key: number, more?: Partial<Statement>): void {
  const casts = state.columns.map((type, at) => castParameter(type, at + 2))
  const params = [toKey(key), ...state.columns.map((type) => drawParameter(type, dice))]
  const returning = state.context.supports('returning') && dice.chance(1, 3) ? ' RETURNING *' : ''
  const sql = `INSERT INTO t VALUES ($1::INTEGER, ${casts.join(', ')})${returning}`
  query(state, sql, { ...drawMode(dice), params, ...more })
}

function addInsert(state: TableState, dice: Dice): void {
  reach(state, 'insert')
  const key = freshNumber(state)
  state.keys.push(key)
  sendInsert(state, dice, key)
}

/** node-postgres parses a named statement once, and then only binds it. The second result must be new. */
function addRepeatedLookup(state: TableState, dice: Dice): void {
  reach(state, 'named-twice')
  const key = freshNumber(state)
  const lookup = { delivery: 'prepared', params: [toKey(key)] } as const
  query(state, 'SELECT * FROM t WHERE id = $1', lookup)
  state.keys.push(key)
  sendInsert(state, dice, key)
  query(state, 'SELECT * FROM t WHERE id = $1', lookup)
}

function addUpdate(state: TableState, dice: Dice): void {
  reach(state, 'update')
  const type = dice.pick(state.columns)
  const change = `c${state.columns.indexOf(type)} = ${castParameter(type, 1)}`
  const params = [drawParameter(type, dice), toKey(dice.pick(state.keys))]
  query(state, `UPDATE t SET ${change} WHERE id >= $2`, { ...drawMode(dice), params })
}

function addDelete(state: TableState, dice: Dice): void {
  reach(state, 'delete')
  const params = [toKey(dice.pick(state.keys))]
  query(state, 'DELETE FROM t WHERE id = $1', { ...drawMode(dice), params })
}

function addArrayRead(state: TableState): void {
  reach(state, 'arrays')
  const arrays = state.columns.map((_, at) => `array_agg(c${at} ORDER BY id) AS a${at}`)
  query(state, `SELECT ${arrays.join(', ')} FROM t`)
}

/** node-postgres sends a JavaScript array in PostgreSQL's syntax. */
function addArrayParameters(state: TableState, dice: Dice): void {
  reach(state, 'array-parameters')
  const keys = [dice.pick(state.keys), null, dice.pick(state.keys)]
  const params = [
    { type: 'INTEGER[]', text: JSON.stringify(keys) },
    { type: 'VARCHAR[]', text: JSON.stringify(dice.pick(TEXT_ARRAYS)) },
  ]
  const sql = 'SELECT id, $2::VARCHAR[] AS texts FROM t WHERE id = ANY($1::INTEGER[]) ORDER BY id'
  query(state, sql, { ...drawMode(dice), params })
}

/** node-postgres returns an array of results for several statements. */
function addBatch(state: TableState, dice: Dice): void {
  reach(state, 'batch')
  const key = dice.pick(state.keys)
  const reads = [`SELECT * FROM t WHERE id = ${key}`, 'SELECT count(*) AS n FROM t']
  query(state, reads.join(`; UPDATE t SET c0 = NULL WHERE id = ${key}; `))
}

function addTransaction(state: TableState, dice: Dice): void {
  const key = freshNumber(state)
  const fails = dice.chance(1, 2)
  reach(state, fails ? 'error-in-transaction' : 'transaction')
  query(state, 'BEGIN')
  sendInsert(state, dice, key)
  if (fails) sendInsert(state, dice, key, { expect: 'constraint' })
  query(state, fails ? 'ROLLBACK' : 'COMMIT')
}

/** Reads the boundary values of any DuckDB type, as rows and as a list. */
function addBoundaryRead(state: TableState, dice: Dice): void {
  if (!state.context.supports('duckdb-types')) return
  reach(state, 'boundary-values')
  const { name, edges } = dice.pick(filterSharedTypes(COLUMN_TYPES, state.context))
  const rows = edges.map((text, at) => `(${at}, ${literal({ type: name, text }, true)})`)
  const source = `(VALUES ${rows.join(', ')}) AS v(k, x)`
  query(state, `SELECT x FROM ${source} ORDER BY k`)
  query(state, `SELECT list(x ORDER BY k) AS l FROM ${source}`)
}

export const nodePostgres = defineWorkload({
  name: 'node-postgres',
  summary: 'Reads and writes through the real node-postgres client, with its own type conversions.',
  requires: ['schemas', 'transactions'],
  leavesOut: { 'duckdb-types': 'types that only DuckDB has' },
  features: listWorkloadFeatures('node-postgres'),
  plan: (context) =>
    story<TableState>({
      begin: (dice) => begin(context, dice),
      intents: [
        { weight: 4, act: addInsert },
        { weight: 2, act: addRepeatedLookup },
        { weight: 2, act: addUpdate },
        { weight: 1, act: addDelete },
        { weight: 2, act: addArrayRead },
        { weight: 2, act: addArrayParameters },
        { weight: 1, act: addBatch },
        { weight: 2, act: addTransaction },
        { weight: 4, act: addBoundaryRead },
      ],
      length: { min: 10, max: 16 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: (state) => {
        query(state, 'SELECT * FROM t ORDER BY id')
        return planFrom(state.script)
      },
    }),
})
