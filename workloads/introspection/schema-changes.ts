import {
  type Actor,
  applyDdl,
  chooseSqlDialect,
  createEmptyTable,
  createFreshName,
  createPlainWorld,
  type Dice,
  drawBlueprint,
  isReferenced,
  type Language,
  listNames,
  listTables,
  mapStatements,
  newScript,
  pickAny,
  pickSome,
  planFrom,
  quoteIdentifier,
  type Relation,
  type Relations,
  reach,
  runSchemaChange,
  type Script,
  send,
  shuffle,
  statementsOf,
  type Turn,
  type WorkloadContext,
  type WriteWorld,
} from '../../src/building-blocks.js'
import { UNUSUAL_NAMES } from '../unusual-names.js'

export interface SchemaState {
  readonly script: Script
  /** The shared generator, after the statements that were kept. */
  generator: WriteWorld
  relations: Relations
  /** The names of the tables and views that were dropped or renamed. */
  readonly formerNames: string[]
}

export const DDL_SESSION = 'a'

const ATTEMPTS_MAX = 30
/** psql would escape a dot, so its query would differ from the recorded one. */
const NAMES = UNUSUAL_NAMES.filter((name) => !name.includes('.'))
const TYPE_SPELLINGS: Readonly<Record<string, readonly string[]>> = {
  VARCHAR: ['VARCHAR', 'TEXT', 'VARCHAR(30)'],
  'TIMESTAMP WITH TIME ZONE': ['TIMESTAMPTZ'],
}
/** Clauses that change what a catalog prints, in ways that the oracle does not model. */
const UNMODELLED = / (?:DESC|NULLS FIRST|ON DELETE|ON UPDATE|USING|CASCADE)\b/

export function createSchemaState(
  script: Script,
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
  const generator = createPlainWorld({
    script,
    context,
    language,
    traits: ['primary-key', 'foreign-key', 'not-null', 'default-value'],
    decorateName: (name) =>
      dice.chance(2, 3) ? name : quoteIdentifier(name.replace(/^\D+/, dice.pick(NAMES))),
  })
  return { script, generator, relations: new Map(), formerNames: [] }
}

/** Draws from the shared generator until the oracle can follow the result, and adds that to the plan. */
function addChange(
  state: SchemaState,
  dice: Dice,
  feature: string,
  draw: (actor: Actor) => void,
): void {
  for (let left = ATTEMPTS_MAX; left > 0; left -= 1) {
    const world = {
      ...state.generator,
      script: newScript([]),
      tables: new Map(state.generator.tables),
    }
    draw({ world, session: DDL_SESSION, dice })
    const plan = mapStatements(planFrom(world.script), (one) => ({ ...one, expect: 'ok' }))
    const after = statementsOf(plan)
      .map(({ sql }) => sql)
      .reduce(followStatement, state.relations)
    if (!after || plan.steps.length === 0) continue
    state.formerNames.push(...[...state.relations.keys()].filter((name) => !after.has(name)))
    state.script.steps.push(...plan.steps)
    state.generator = world
    state.relations = after
    reach(state, feature, ...plan.features)
    return
  }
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

function pickTable(actor: Actor): Turn {
  return { ...actor, table: actor.dice.pick(listTables(actor)) }
}

export function createTable(state: SchemaState, dice: Dice): void {
  addChange(state, dice, 'create-table', (actor) => {
    const blueprint = drawBlueprint(actor.world.language, actor.world.style, dice)
    // A default on one of the other types would discard most tables.
    const columns = blueprint.columns.slice(0, 3 + dice.below(4)).map((one) => ({
      ...one,
      traits: new Set([...one.traits].filter((trait) => one.isSmall || trait !== 'default-value')),
    }))
    // Only columns with a tiny domain can be keys.
    columns.sort((a, b) => Number(b.isSmall) - Number(a.isSmall))
    const primaryKey = shuffle(dice, [0, 1]).slice(dice.below(3))
    createEmptyTable(actor, { ...blueprint, columns, primaryKey })
  })
}

/** Adds one of the shared generator's schema changes. */
export function changeTable(state: SchemaState, dice: Dice, name: string): void {
  if (name !== 'drop-table' || state.generator.tables.size > 1)
    addChange(state, dice, name, (actor) => runSchemaChange(pickTable(actor), name))
}

/** The oracle knows the columns of a view only if they come straight from a table. */
export function createOrDropView(state: SchemaState, dice: Dice): void {
  const [view] =
    pickAny(
      dice,
      [...state.relations].filter(([, { kind }]) => kind === 'view'),
    ) ?? []
  if (view && dice.chance(1, 2))
    addChange(state, dice, 'drop-view', ({ world }) =>
      send(world.script, DDL_SESSION, `DROP VIEW ${quoteIdentifier(view)}`),
    )
  else
    addChange(state, dice, 'create-view', (actor) => {
      const { world, table } = pickTable(actor)
      const query = `SELECT ${listNames(pickSome(dice, table.columns, 3)).join(', ')} FROM ${table.name}`
      send(world.script, DDL_SESSION, `CREATE VIEW ${createFreshName(actor, 'v')} AS ${query}`)
    })
}
