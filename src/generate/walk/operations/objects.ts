import { type Step, statementAt } from '../../../core/plan.js'
import { listIdentifiers, normalizeIdentifier, quoteString } from '../../../sql/identifiers.js'
import { ANY_ORDER, ONE_ROW } from '../../comparisons.js'
import { pickAny, pickSome } from '../../swarm.js'
import type { Operation, Turn } from '../operation.js'
import { drawCondition, drawExpression, typed } from '../pools/expressions.js'
import { type KnownObject, listNames, listStored, selectAll } from '../scene.js'
import { type Part, q, words } from '../sql.js'
import { INSERT, toOperation } from './writes.js'

/** What follows the name in CREATE, and what the walk remembers besides the name. */
type Definition = readonly [body: Part, more?: Partial<KnownObject>]

const KINDS: readonly string[] = ['VIEW', 'MACRO', 'MACRO TABLE', 'SEQUENCE', 'TYPE', 'SCHEMA']

export const CREATE_OBJECTS: readonly Operation[] = [
  defineCreation('view', 'VIEW', (turn) => [q`AS ${drawQuery(turn)}`]),
  defineCreation('macro', 'MACRO', defineMacro, ['duckdb-types']),
  defineCreation('table-macro', 'MACRO TABLE', (turn) => [q`() AS TABLE ${drawQuery(turn)}`], [
    'duckdb-types',
  ]),
  defineCreation('sequence', 'SEQUENCE', defineSequence, ['on-conflict']),
  defineCreation('user-type', 'TYPE', defineType, ['on-conflict']),
]

const USE_OBJECT: Operation = {
  name: 'use-object',
  kind: 'insert',
  weight: 4,
  run: (turn) => void useObject(turn, pickObject(turn)),
}

export const CREATE_SCHEMA: Operation = {
  name: 'schema',
  kind: 'ddl',
  weight: 3,
  run: whenAlone(createSchema),
}

export const OBJECT_OPERATIONS: readonly Operation[] = [
  ...CREATE_OBJECTS,
  USE_OBJECT,
  CREATE_SCHEMA,
  { name: 'drop-object', kind: 'ddl', weight: 3, run: whenAlone(dropObject) },
  { name: 'rename-object', kind: 'ddl', weight: 3, run: renameView },
  {
    name: 'trigger',
    kind: 'insert',
    weight: 4,
    needs: ['trigger', 'plain'],
    run: whenAlone(createTrigger),
  },
  {
    name: 'nested-schema',
    kind: 'ddl',
    weight: 2,
    needs: ['nested-schema', 'plain'],
    run: whenAlone(fillNestedSchema),
  },
]

/** A conflict between changes to objects can leave a schema that cannot be dropped. Only DETACH is certain to remove it. */
function whenAlone(run: Operation['run']): Operation['run'] {
  return (turn) =>
    turn.privacy === 'scratch' || turn.episode.open.size === 0 ? run(turn) : undefined
}

function spellKind({ dice }: Turn, kind: string): string {
  return kind === 'MACRO' && dice.chance(1, 3) ? 'FUNCTION' : kind
}

function pickObject({ objects, dice }: Turn): KnownObject | undefined {
  return pickAny(
    dice,
    objects.filter(({ kind }) => KINDS.includes(kind)),
  )
}

function defineCreation(
  feature: string,
  kind: string,
  define: (turn: Turn, name: string) => Definition,
  needs: Operation['needs'] = [],
): Operation {
  const create = (turn: Turn): void => {
    const { dice, privacy, language, objects } = turn
    const isScratch = privacy === 'scratch'
    const old =
      isScratch &&
      dice.chance(1, 3) &&
      pickAny(
        dice,
        objects.filter((one) => one.kind === kind && !one.isLasting),
      )
    const isTemporary =
      !old && language.has('plain') && kind !== 'TYPE' && turn.uses('temporary-object', 5)
    const name = old ? old.name : `${isTemporary ? '' : turn.drawPrefix()}${turn.names.drawNew()}`
    // Other sessions cannot resolve what a session has for itself.
    const lasting = objects.filter((one) => KINDS.includes(one.kind) && one !== old)
    const [body, more] = define({ ...turn, objects: lasting }, name)
    const head = [
      'CREATE',
      old && 'OR REPLACE',
      isTemporary && 'TEMP',
      spellKind(turn, kind).split(' ')[0],
    ]
    const isSecure =
      kind === 'VIEW' && !isTemporary && language.has('secure-view') && dice.chance(1, 3)
    if (!turn.send(words(...head.toSpliced(-1, 0, isSecure && 'SECURE'), name, body))) return
    const object = { kind, name, ...more }
    if (!isTemporary) turn.remember(object)
    if (isTemporary || dice.chance(1, 2)) useObject(turn, object)
  }
  return { name: feature, kind: 'ddl', weight: 2, needs, run: whenAlone(create) }
}

/** Outside a scratch database, no object may depend on a table that the walk keeps changing. */
function drawQuery(turn: Turn): Part {
  const { table, dice, privacy, objects } = turn
  if (privacy !== 'scratch')
    return q`SELECT ${turn.names.drawParts(1 + dice.below(2)).map((name) => q`${typed(turn.values.draw(turn.types.draw().type))} AS ${name}`)}`
  const view =
    dice.chance(1, 4) &&
    pickAny(
      dice,
      objects.filter(({ kind }) => kind === 'VIEW'),
    )
  if (view) return `SELECT * FROM ${view.name}`
  const list = dice.chance(1, 2) ? selectAll(turn) : listNames(pickSome(dice, table.columns))
  return words(
    q`SELECT ${list} FROM ${table.name}`,
    dice.chance(1, 2) && q`WHERE ${drawCondition(turn, table.columns)}`,
  )
}

function defineMacro(turn: Turn, name: string): Definition {
  const { dice, table, values, language } = turn
  const { type } = dice.pick(table.columns)
  const scope = turn.names
    .drawParts(1 + dice.below(2))
    .map((one) => ({ name: one, type, texts: () => [] }))
  const parameters = listNames(scope).map((one, at) =>
    at > 0 ? q`${one} := ${typed(values.draw(type))}` : one,
  )
  const call: KnownObject['call'] = (drawOperand) => q`${name}(${drawOperand()})`
  // The lake model has no macros, and would lose track of a table whose write has one.
  return [
    q`(${parameters}) AS ${drawExpression(turn, type, scope)}`,
    { type, call: language.isLake ? undefined : call },
  ]
}

/** No sequence runs out, because the values that a failed statement takes are not defined. */
function defineSequence({ dice, values }: Turn): Definition {
  const start = Math.abs(Number(values.draw('INTEGER', false).text)) || 1
  const cycles = dice.chance(1, 4) && `MAXVALUE ${start + 3} CYCLE`
  return [
    words(
      dice.chance(1, 2) && `INCREMENT BY ${1 + dice.below(3)}`,
      cycles,
      dice.chance(1, 2) && `START WITH ${start}`,
    ),
  ]
}

function defineType({ types, dice, language }: Turn): Definition {
  const type = language.isShared || dice.chance(1, 2) ? types.drawEnum() : types.draw().type
  // A column of it would need casts to the type's own name in PostgreSQL.
  return [`AS ${type}`, language.isShared ? {} : { type }]
}

/** Returns whether that succeeded. */
export function useObject(turn: Turn, object: KnownObject | undefined): boolean {
  const { values, send } = turn
  const { kind, name = '', type } = object ?? {}
  const select = (item: Part): boolean => send(q`SELECT ${item} AS x`, { compare: ONE_ROW })
  if (kind === 'VIEW' || kind === 'MACRO TABLE')
    return send(`SELECT * FROM ${name}${kind === 'VIEW' ? '' : '()'}`, { compare: ANY_ORDER })
  if (kind === 'SEQUENCE') {
    const next = `nextval(${quoteString(name)})`
    if (turn.language.has('setval') && turn.dice.chance(1, 3))
      select(`setval(${quoteString(name)}, ${next})`)
    return select(next)
  }
  if (!type) return false
  const value = typed(values.draw(type))
  return select(kind === 'MACRO' ? q`${name}(${value})` : q`CAST(${value} AS ${name})`)
}

function createSchema(turn: Turn): void {
  const database = /^\$\{db:\w+\}\./.exec(turn.drawPrefix())?.[0] ?? ''
  const name = `${database}${turn.names.drawPlaceholder('schema')}`
  if (turn.send(words('CREATE SCHEMA', turn.dice.chance(1, 4) && 'IF NOT EXISTS', name)))
    turn.remember({ kind: 'SCHEMA', name })
}

/** Whether a definition other than its own may name an object. DuckDB does not track most such uses. */
function isUsed({ episode: { script } }: Turn, { name }: KnownObject): boolean {
  const own = listIdentifiers(name).at(-1) ?? normalizeIdentifier(name)
  const isDefinition = (_: Step, at: number): boolean => {
    const sql = statementAt({ ...script, features: [] }, at)?.sql ?? ''
    return /\b(?:CREATE|ALTER)\b/.test(sql) && listIdentifiers(sql).includes(own)
  }
  return script.steps.filter(isDefinition).length > 1
}

function dropObject(turn: Turn): void {
  const { dice, episode, privacy } = turn
  const object = pickObject(turn)
  const isScratch = privacy === 'scratch'
  if (
    !object ||
    object.isLasting ||
    (!isScratch && object.kind !== 'SCHEMA' && isUsed(turn, object))
  )
    return
  // DuckDB 1.5 forgets that an altered table is in a schema, and drops both.
  const tables = episode.script.sessions.flatMap(({ name }) => episode.listTables(name) ?? [])
  if (
    !isScratch &&
    object.kind === 'SCHEMA' &&
    tables.some(({ definition }) => definition.includes(object.name.split('.').at(-1) ?? ''))
  )
    return
  const cascades =
    isScratch && dice.chance(1, 2) && (!turn.language.isLake || object.kind === 'SCHEMA')
  if (
    turn.send(
      words(
        'DROP',
        spellKind(turn, object.kind),
        dice.chance(1, 4) && 'IF EXISTS',
        object.name,
        cascades && 'CASCADE',
      ),
    )
  )
    episode.objects = episode.objects.filter((one) => one !== object)
}

function renameView(turn: Turn): void {
  const view = pickAny(
    turn.dice,
    turn.objects.filter(({ kind, isLasting }) => kind === 'VIEW' && !isLasting),
  )
  if (!view || turn.privacy !== 'scratch') return
  const name = turn.names.drawNew()
  const prefix = /^(?:(?:\$\{[^}]*\}|main)\.)*/.exec(view.name)?.[0]
  if (turn.send(`ALTER VIEW ${view.name} RENAME TO ${name}`))
    turn.remember({ ...view, name: `${prefix}${name}` })
}

/** Copies changed rows into a table without keys, which shows a trigger that fires twice or never. */
function createTrigger(turn: Turn): void {
  const { table, dice, names, send, privacy } = turn
  const [name, audit] = [names.drawNew(), `${table.prefix}${names.drawNew()}`]
  const columns = listNames(pickSome(dice, listStored(table), 3))
  const isKept = privacy === 'scratch'
  const verb = isKept ? dice.pick(['INSERT', 'UPDATE', 'DELETE']) : 'INSERT'
  const image = verb === 'DELETE' ? 'OLD' : 'NEW'
  const body =
    verb !== 'UPDATE' && turn.uses('row-trigger')
      ? q`FOR EACH ROW INSERT INTO ${audit} VALUES (${columns.map((one) => `${image}.${one}`)})`
      : q`REFERENCING ${image} TABLE AS changed FOR EACH STATEMENT INSERT INTO ${audit} SELECT ${columns} FROM changed`
  if (!send(q`CREATE TABLE ${audit} AS SELECT ${columns} FROM ${table.name} WITH NO DATA`)) return
  if (!send(q`CREATE TRIGGER ${name} AFTER ${verb} ON ${table.name} ${body}`)) return
  toOperation(INSERT).run(turn)
  if (!isKept) send(`DROP TRIGGER ${name} ON ${table.name}`)
}

/** Both schemas have the same name, so a server that knows only the innermost one merges them. */
function fillNestedSchema(turn: Turn): void {
  const { names, send, table } = turn
  const [schema, copy] = [names.drawNew(), names.drawNew()]
  if (turn.privacy === 'scratch') return
  for (const path of [`\${schema}.${schema}`, `\${schema}.${schema}.${schema}`])
    if (send(`CREATE SCHEMA ${path}`))
      send(q`CREATE TABLE ${path}.${copy} AS SELECT ${selectAll(turn)} FROM ${table.name}`)
}
