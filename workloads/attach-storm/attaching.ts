import {
  type Dice,
  freshNumber,
  reach,
  statement,
  transactionOf,
} from '../../src/building-blocks.js'
import { areAllSessionsIdle } from '../plan-state.js'
import { listDatabases } from './catalog-reads.js'
import {
  type AttachedDatabase,
  type AttachPlanState,
  addStatement,
  buildSucceedingStatement,
  getSessionState,
  isHeld,
  pickAttachedDatabase,
  pickUsableSession,
} from './world.js'

const MEMORY_ALIASES = ['m0', 'm1', 'm2', 'm3']
const FILE_ALIASES = ['f0', 'f1', 'f2']
const FILES = ['first', 'second']

/**
 * Never reuses an alias while an open transaction uses its previous database, because DuckDB 1.5.6
 * then raises an INTERNAL error.
 */
export function attachInMemoryDatabase(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session) return
  const alias = dice.pick(MEMORY_ALIASES)
  if (world.attached.has(alias)) {
    attachUsedAlias(world, session, { alias, dice })
    return
  }
  if (isHeld(world, alias)) return
  reach(world, 'attach')
  addStatement(world, session, buildSucceedingStatement(`ATTACH ':memory:' AS \${db:${alias}}`))
  world.attached.set(alias, { alias, file: undefined, readOnly: false, tables: [] })
  addTable(world, session, alias)
  if (dice.chance(1, 3)) listDatabases(world, dice)
}

interface Collision {
  readonly alias: string
  readonly dice: Dice
}

/**
 * Attaches an alias that is in use. Plain ATTACH fails, IF NOT EXISTS does nothing, and OR REPLACE
 * keeps the database because the path is the same.
 */
function attachUsedAlias(
  world: AttachPlanState,
  session: string,
  { alias, dice }: Collision,
): void {
  const how = dice.pick(['', '', 'IF NOT EXISTS ', 'OR REPLACE '] as const)
  const sql = `ATTACH ${how}':memory:' AS \${db:${alias}}`
  if (how === '') {
    reach(world, 'alias-collision')
    addStatement(world, session, statement(sql, { expect: 'binder' }))
    return
  }
  reach(world, how === 'OR REPLACE ' ? 'attach-or-replace' : 'attach-if-not-exists')
  addStatement(world, session, buildSucceedingStatement(sql))
}

export function addTable(world: AttachPlanState, session: string, alias: string): void {
  const table = `t${freshNumber(world)}`
  const name = `\${db:${alias}}.${table}`
  addStatement(
    world,
    session,
    buildSucceedingStatement(`CREATE TABLE ${name} (i INTEGER PRIMARY KEY, v VARCHAR)`),
  )
  addStatement(world, session, buildSucceedingStatement(`INSERT INTO ${name} VALUES (0, 'first')`))
  world.attached.get(alias)?.tables.push(table)
}

export function attachFile(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session || !world.context.supports('attach-file')) return
  const free = FILE_ALIASES.filter((alias) => !world.attached.has(alias) && !isHeld(world, alias))
  const alias = free[0]
  if (!alias) return
  const { file, readOnly } = pickFileAndMode(world, dice)
  const options = readOnly ? ' (READ_ONLY)' : ''
  const sql = `ATTACH '\${dir:files}/${file}.duckdb' AS \${db:${alias}}${options}`
  const attachment = { alias, file, readOnly, sql }
  const obstacle = findAttachObstacle(world, attachment)
  if (obstacle === undefined) attachFreeFile(world, session, attachment)
  else {
    reach(world, obstacle)
    addStatement(world, session, statement(sql, { expect: 'binder' }))
  }
}

/** Picks a file and a mode. If a file is already attached read-only, picks it again half of the time. */
function pickFileAndMode(
  world: AttachPlanState,
  dice: Dice,
): Pick<FileAttachment, 'file' | 'readOnly'> {
  const read = [...world.attached.values()].find(({ readOnly }) => readOnly)?.file
  if (read !== undefined && dice.chance(1, 2)) return { file: read, readOnly: true }
  const file = dice.pick(FILES)
  return { file, readOnly: dice.chance(1, world.files.has(file) ? 2 : 8) }
}

/**
 * Returns why the ATTACH will fail, if it will. A detached file stays in use while an open
 * transaction uses it.
 */
function findAttachObstacle(
  world: AttachPlanState,
  { file, readOnly }: FileAttachment,
): string | undefined {
  const holders = [...world.attached.values()].filter((other) => other.file === file)
  if (holders.some((other) => !(readOnly && other.readOnly))) return 'same-file-twice'
  if (holders.length > 0) reach(world, 'two-readers')
  if (isHeld(world, writerOf(file))) return 'attach-file-still-held'
  return !readOnly && isHeld(world, readerOf(file)) ? 'attach-file-still-held' : undefined
}

const writerOf = (file: string): string => `file ${file}`
const readerOf = (file: string): string => `file ${file} as a reader`

interface FileAttachment {
  readonly alias: string
  readonly file: string
  readonly readOnly: boolean
  readonly sql: string
}

function attachFreeFile(world: AttachPlanState, session: string, attachment: FileAttachment): void {
  const { alias, file, readOnly, sql } = attachment
  const known = world.files.get(file)
  if (readOnly && !known) {
    reach(world, 'read-only-without-file')
    addStatement(world, session, statement(sql, { expect: 'io' }))
    return
  }
  reach(world, readOnly ? 'attach-read-only' : 'attach-file')
  if (known) reach(world, 'attach-file-again')
  addStatement(world, session, buildSucceedingStatement(sql))
  const tables = known ?? []
  world.files.set(file, tables)
  world.attached.set(alias, { alias, file, readOnly, tables })
  if (!known) addTable(world, session, alias)
}

export function detachRandomDatabase(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  if (!session) return
  const database = dice.chance(1, 12) ? undefined : pickDatabaseToDetach(world, dice)
  if (!database) {
    reach(world, 'detach-unknown')
    addStatement(world, session, statement('DETACH ${db:nobody}', { expect: 'binder' }))
    return
  }
  detachDatabaseInSession(world, session, database)
  if (dice.chance(1, 3)) listDatabases(world, dice)
}

function pickDatabaseToDetach(world: AttachPlanState, dice: Dice): AttachedDatabase | undefined {
  const sessions = [...world.sessions.values()]
  const used = [...world.attached.values()].filter(({ alias }) =>
    sessions.some(({ touched, home }) => touched.has(alias) || home === alias),
  )
  return used.length > 0 && dice.chance(1, 2) ? dice.pick(used) : pickAttachedDatabase(world, dice)
}

function detachDatabaseInSession(
  world: AttachPlanState,
  session: string,
  { alias }: AttachedDatabase,
): void {
  const sql = `DETACH \${db:${alias}}`
  if (getSessionState(world, session).home === alias) {
    reach(world, 'detach-own-default')
    addStatement(world, session, statement(sql, { expect: 'binder' }))
    return
  }
  const others = [...world.sessions.values()]
  if (others.some(({ touched }) => touched.has(alias))) reach(world, 'detach-while-busy')
  if (others.some(({ home }) => home === alias)) reach(world, 'detach-default-of-another')
  if (others.every(({ touched, home }) => !touched.has(alias) && home !== alias)) {
    reach(world, 'detach')
  }
  addStatement(world, session, buildSucceedingStatement(sql))
  world.attached.delete(alias)
}

/** ATTACH inside a transaction. ROLLBACK undoes it, COMMIT keeps it. */
export function attachInTransaction(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  const alias = MEMORY_ALIASES.find((name) => !world.attached.has(name) && !isHeld(world, name))
  if (!session || !alias) return
  const commits = dice.chance(1, 2)
  reach(world, commits ? 'attach-commit' : 'attach-rollback')
  addStatement(world, session, buildSucceedingStatement('BEGIN'))
  addStatement(world, session, buildSucceedingStatement(`ATTACH ':memory:' AS \${db:${alias}}`))
  world.attached.set(alias, { alias, file: undefined, readOnly: false, tables: [] })
  addTable(world, session, alias)
  addStatement(world, session, buildSucceedingStatement(commits ? 'COMMIT' : 'ROLLBACK'))
  if (!commits) world.attached.delete(alias)
  listDatabases(world, dice)
}

/**
 * Replaces an attached file with an in-memory database. The file's tables become unreachable, and
 * the file can be attached again.
 */
export function replaceFile(world: AttachPlanState, dice: Dice): void {
  const session = pickUsableSession(world, dice)
  const files = [...world.attached.values()].filter(({ file }) => file !== undefined)
  if (!session || files.length === 0 || !areAllSessionsIdle(world)) return
  const { alias } = dice.pick(files)
  reach(world, 'replace-file')
  addStatement(
    world,
    session,
    buildSucceedingStatement(`ATTACH OR REPLACE ':memory:' AS \${db:${alias}}`),
  )
  world.attached.set(alias, { alias, file: undefined, readOnly: false, tables: [] })
  addTable(world, session, alias)
}

export function markDatabaseInUse(
  world: AttachPlanState,
  session: string,
  database: AttachedDatabase,
): void {
  const { alias, file, readOnly } = database
  if (transactionOf(world.script, session) === 'idle') return
  const { touched } = getSessionState(world, session)
  touched.add(alias)
  if (file !== undefined) touched.add(readOnly ? readerOf(file) : writerOf(file))
}
