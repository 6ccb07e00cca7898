import { statement } from '../../../core/statement.js'
import { ANY_ORDER, ONE_ROW } from '../../comparisons.js'
import { reach } from '../../plan-state.js'
import { drawStorageSteps, STORAGE_SESSION, VOLATILE_ROWS } from '../../storage/storage-steps.js'
import { pickAny, shuffle } from '../../swarm.js'
import type { Operation, Turn } from '../operation.js'
import type { KnownObject, Pools } from '../scene.js'
import { words } from '../sql.js'
import { CREATE_SCHEMA } from './objects.js'

/** The catalog views that list databases: the column with the name, and the source. */
const CATALOGS = [
  ['database_name', 'duckdb_databases()'],
  ['catalog_name', 'information_schema.schemata'],
  ['table_catalog', 'information_schema.tables'],
  ['datname', 'pg_catalog.pg_database'],
] as const

const NEEDS = ['plain', 'attach-memory', 'duckdb-catalog'] as const

export const ATTACH: Operation = {
  name: 'attach',
  kind: 'ddl',
  weight: 5,
  needs: NEEDS,
  run: attach,
}

export const DATABASE_OPERATIONS: readonly Operation[] = [
  ATTACH,
  CREATE_SCHEMA,
  { name: 'detach', kind: 'ddl', weight: 3, needs: NEEDS, run: detach },
  { name: 'use', kind: 'read', weight: 4, needs: NEEDS, run: use },
  { name: 'search-path', kind: 'ddl', weight: 4, needs: NEEDS, run: useSchemas },
  { name: 'use-home', kind: 'read', weight: 2, needs: NEEDS, run: useHome },
  { name: 'copy-database', kind: 'ddl', weight: 1, needs: NEEDS, run: copyDatabase },
  { name: 'list-databases', kind: 'read', weight: 2, needs: NEEDS, run: listDatabases },
]

export const STORAGE: Operation = {
  name: 'storage',
  kind: 'ddl',
  weight: 3,
  needs: ['plain', 'attach-file', 'multi-session'],
  run: exerciseStorage,
}

/** Small blocks keep files small, and small row groups let a few thousand rows fill several. */
export function drawFileOptions({ dice }: Pick<Pools, 'dice'>): readonly string[] {
  return ['ROW_GROUP_SIZE 2048', 'BLOCK_SIZE 16384', "STORAGE_VERSION 'latest'"].filter(() =>
    dice.chance(3, 4),
  )
}

function pickDatabase({ objects, dice, names }: Turn): Pick<KnownObject, 'name'> {
  const known =
    dice.chance(11, 12) &&
    pickAny(
      dice,
      objects.filter(({ kind }) => kind === 'DATABASE'),
    )
  return known || { name: names.drawPlaceholder('db') }
}

function attach(turn: Turn): void {
  const { dice, names, language, send } = turn
  const name = names.drawPlaceholder('db')
  const how = dice.pick(['', '', '', 'IF NOT EXISTS', 'OR REPLACE'])
  const file = language.has('attach-file') && dice.chance(1, 2) ? `file${dice.below(2)}` : undefined
  const isReadOnly = file !== undefined && turn.uses('attach-read-only')
  const options = isReadOnly ? ['READ_ONLY'] : file ? drawFileOptions(turn) : []
  const path = file ? `'\${dir:files}/${file}.duckdb'` : "':memory:'"
  if (
    !send(words('ATTACH', how, path, 'AS', name, options.length > 0 && `(${options.join(', ')})`))
  )
    return
  if (file) reach(turn.episode, 'attach-file')
  // With these forms, the name may still be that of another database.
  const stored =
    file && !isReadOnly && !how ? { alias: name.slice(5, -1), file, options } : undefined
  turn.remember({ kind: 'DATABASE', name, stored })
}

function detach(turn: Turn): void {
  const { episode, dice } = turn
  const { name } = pickDatabase(turn)
  if (turn.send(words('DETACH', dice.chance(1, 4) && 'DATABASE IF EXISTS', name)))
    episode.objects = episode.objects.filter((one) => one.name !== name)
}

function use(turn: Turn): void {
  const { name } = pickDatabase(turn)
  if (turn.send(turn.dice.chance(2, 3) ? `USE ${name}` : `SET search_path = '${name}.main'`))
    turn.send(`SELECT current_database() = '${name}' AS is_default`, { compare: ONE_ROW })
}

/** Moves a session to a schema, or to a path of several. */
function useSchemas(turn: Turn): void {
  const { dice, episode, send } = turn
  const listSchemas = (): readonly string[] =>
    episode.objects
      .filter(({ kind, name }) => kind === 'SCHEMA' && !name.includes('db:'))
      .map(({ name }) => name)
  if (listSchemas().length === 0) CREATE_SCHEMA.run(turn)
  const path = shuffle(dice, [...listSchemas(), '${schema}']).slice(0, dice.pick([1, 2, 3]))
  send(path.length === 1 && dice.chance(1, 2) ? `USE ${path}` : `SET search_path = '${path}'`)
}

/** USE alone looks for the schema in the current default database, so the search path is reset first. */
export function useHome({ send }: Pick<Turn, 'send'>): void {
  if (send('RESET search_path')) send('USE ${schema}')
}

function copyDatabase(turn: Turn): void {
  const [from, to] = [pickDatabase(turn), pickDatabase(turn)]
  if (from.name !== to.name) turn.send(`COPY FROM DATABASE ${from.name} TO ${to.name}`)
}

/** The views read every database, so an open transaction would then hold them all. */
function listDatabases({ dice, send, episode, session }: Turn): void {
  const [name, source] = dice.pick(CATALOGS)
  const query = `SELECT substr(${name}, length('\${schema}_') + 1) AS name FROM ${source} WHERE starts_with(${name}, '\${schema}_')`
  if (!episode.open.has(session)) send(query, { compare: ANY_ORDER })
}

/** Checkpoints, reopens or exports an attached file, which other sessions may have as their default database. */
function exerciseStorage({ episode, objects, dice, session }: Turn): void {
  const object = pickAny(
    dice,
    objects.filter(({ stored }) => stored),
  )
  if (!object?.stored) return
  // Unlike the other steps, this one also runs while transactions are open.
  if (episode.open.size > 0) {
    if (!episode.open.has(session))
      episode.send(STORAGE_SESSION, statement(`CHECKPOINT ${object.name}`))
    return
  }
  const start = `${object.name}.`
  const tables = (episode.listTables(STORAGE_SESSION) ?? []).filter(({ name }) =>
    name.startsWith(start),
  )
  const names = tables.slice(0, 2).map(({ name }) => name.slice(start.length))
  const drawn = drawStorageSteps(
    { ...object.stored, tables: names },
    episode.script.steps.length,
    dice,
  )
  const isVolatile = tables.some((one) => one.isVolatile)
  const statements = drawn.statements.map((one) =>
    isVolatile && one.sql.startsWith('SELECT * ') ? { ...one, compare: VOLATILE_ROWS } : one,
  )
  if (!episode.canRewind || !episode.sendAll(STORAGE_SESSION, statements)) return
  reach(episode, ...drawn.features)
  const stored = { ...object.stored, file: drawn.file }
  episode.objects = objects.map((one) => (one === object ? { ...one, stored } : one))
}
