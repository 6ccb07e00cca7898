import {
  applyDdl,
  chooseSqlDialect,
  type Dice,
  type Driver,
  FAMILIES,
  isReferenced,
  type Language,
  listNames,
  Names,
  pickAny,
  pickSome,
  quoteIdentifier,
  type Relation,
  type Relations,
  reach,
  type Script,
  UNUSUAL_NAMES,
  Walker,
  type WorkloadContext,
} from '../../src/building-blocks.js'

export interface SchemaState {
  readonly script: Script
  readonly walker: Walker
  relations: Relations
  /** The names of the tables and views that were dropped or renamed. */
  readonly formerNames: string[]
}

export const DDL_SESSION = 'a'

const ATTEMPTS_MAX = 30
/** psql would escape a dot, so its query would differ from the recorded one. */
const NAMES = UNUSUAL_NAMES.filter((name) => !name.includes('.'))
const TRAITS = ['foreign-key', 'not-null', 'default-value', 'literal-without-cast']
const OPERATIONS = [...FAMILIES.alters.operations, ...FAMILIES.tables.operations]
const TYPE_SPELLINGS: Readonly<Record<string, readonly string[]>> = {
  VARCHAR: ['VARCHAR', 'TEXT', 'VARCHAR(30)'],
  'TIMESTAMP WITH TIME ZONE': ['TIMESTAMPTZ'],
}
/** Clauses that change what a catalog prints, in ways that the oracle does not model. */
const UNMODELLED = / (?:DESC|NULLS FIRST|ON DELETE|ON UPDATE|USING|CASCADE)\b/

export function createSchemaState(
  driver: Driver,
  context: WorkloadContext,
  dice: Dice,
): SchemaState {
  const shared = chooseSqlDialect({ ...context, supports: (one) => one !== 'duckdb-types' })
  const language: Language = {
    ...shared,
    types: shared.types.filter(({ name }) => !/^(?:JSON|TIME WITH)/.test(name)),
    inColumn: (type) => dice.pick(TYPE_SPELLINGS[type] ?? [shared.inColumn(type)]),
    cast: (value) => value.replace(/::[^']+$/, ''),
  }
  const walker = new Walker({
    ...{ context, dice, language, privacy: 'shared' },
    sessions: [{ name: DDL_SESSION, node: 'leader', driver }],
    names: new Names(language, dice, false, [NAMES]),
    hasTrait: (trait) => TRAITS.includes(trait),
    accepts: (sql) => followStatement(state.relations, sql) !== undefined,
  })
  const state: SchemaState = {
    script: walker.episode.script,
    walker,
    relations: new Map(),
    formerNames: [],
  }
  return state
}

/** Draws until the walk has sent a statement, which it does only if the oracle can follow the result. */
function addChange(state: SchemaState, draw: () => void): void {
  const { steps } = state.script
  const { length } = steps
  for (let left = ATTEMPTS_MAX; left > 0 && steps.length === length; left -= 1) draw()
  const step = steps[length]
  if (step?.kind !== 'statement') return
  const after = followStatement(state.relations, step.statement.sql) ?? state.relations
  steps[length] = { ...step, statement: { ...step.statement, expect: 'ok' } }
  state.formerNames.push(...[...state.relations.keys()].filter((name) => !after.has(name)))
  state.relations = after
}

function followStatement(before: Relations | undefined, sql: string): Relations | undefined {
  const after = before && !UNMODELLED.test(sql) && applyDdl(before, sql)
  if (!after) return undefined
  const breaksView = [...before.keys()].some(
    (name) => !after.has(name) && isReferenced(after, name),
  )
  return !breaksView && [...after.values()].every(isCheckable) ? after : undefined
}

/** Catalogs reformat other defaults. An index on a key's columns could be mistaken for the key's own index. */
function isCheckable({ columns, indexes, primaryKey, foreignKeys }: Relation): boolean {
  const keys = [...primaryKey, ...foreignKeys.flatMap((key) => key.columns)]
  return (
    columns.every(
      ({ type, defaultValue }) =>
        defaultValue === undefined ||
        (/^(?:\w+int|integer|varchar|text)\b/.test(type) && /^[\w ]{1,30}$/.test(defaultValue)),
    ) && !indexes.some((index) => index.columns.some((name) => keys.includes(name)))
  )
}

export function createTable(state: SchemaState): void {
  addChange(state, () => state.walker.createTable(DDL_SESSION))
}

/** Adds one of the walk's schema changes. */
export function changeTable(state: SchemaState, name: string): void {
  const { walker } = state
  const operation = OPERATIONS.find((one) => one.name === name)
  if (operation && (name !== 'drop-table' || walker.createTurn(DDL_SESSION).tables.length > 1))
    addChange(state, () => walker.run(operation, DDL_SESSION))
}

/** The oracle knows the columns of a view only if they come straight from a table. */
export function createOrDropView(state: SchemaState, dice: Dice): void {
  const [view] =
    pickAny(
      dice,
      [...state.relations].filter(([, { kind }]) => kind === 'view'),
    ) ?? []
  const turn = state.walker.takeTurn(DDL_SESSION)
  if (!turn) return
  const { table, names, send } = turn
  const isDropped = view !== undefined && dice.chance(1, 2)
  const query = `SELECT ${listNames(pickSome(dice, table.columns, 3)).join(', ')} FROM ${table.name}`
  const sql = isDropped
    ? `DROP VIEW ${quoteIdentifier(view)}`
    : `CREATE VIEW ${names.drawNew()} AS ${query}`
  addChange(state, () => send(sql) && reach(state, isDropped ? 'drop-view' : 'create-view'))
}
