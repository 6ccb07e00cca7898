import {
  changesSchema,
  type Ddl,
  endsTransaction,
  listDdl,
  listStatementKinds,
  type Plan,
  SqlText,
  type Step,
  splitStatements,
  statementKind,
} from '../../src/building-blocks.js'
import { sampleEvenly } from '../contradictions/contradiction-oracle.js'

/** A point between two steps at which constraints are checked. */
export interface Checkpoint {
  readonly after: number
  readonly session: string
  /** The normalized names of the tables to check. Undefined selects all. */
  readonly tables?: readonly string[]
}

const INNER_CHECKPOINTS_MAX = 8

/**
 * A violation lasts until its rows or its constraint are removed. So a table is checked at the end,
 * before DDL that can remove a constraint, and after DDL that has to validate existing rows.
 */
export function listCheckpoints(plan: Plan): readonly Checkpoint[] {
  const first = plan.steps.findIndex((step) => listDdl(getSql(step)).some(declaresConstraint))
  if (first < 0) return []
  const idle = listIdlePoints(plan).filter(({ after }) => after >= first)
  const last = idle.at(-1)
  const idleAt = new Map(idle.map((point) => [point.after, point]))
  const lastAttach = plan.steps.findLastIndex((step) => listKinds(step).includes('ATTACH'))
  const following = listNextIdlePoints(plan, idleAt)
  let before: Checkpoint | undefined
  const wanted = plan.steps.flatMap((step, at): readonly Checkpoint[] => {
    before = idleAt.get(at - 1) ?? before
    const next = following[at]
    if (before && listKinds(step).includes('DETACH') && at > lastAttach) return [before]
    return listDdl(getSql(step)).flatMap((ddl) => {
      const point = validatesRows(ddl) ? next : mayRemoveConstraint(ddl) && before
      return point ? [{ ...point, tables: listChangedTables(ddl) }] : []
    })
  })
  const inner = [...Map.groupBy(wanted, ({ after }) => after).values()]
    .flatMap(mergeCheckpoints)
    .filter(({ after }) => after !== last?.after)
  return [...sampleEvenly(inner, INNER_CHECKPOINTS_MAX), ...(last ? [last] : [])]
}

function declaresConstraint({ constraints }: Ddl): boolean {
  return constraints.some(({ kind }) => kind !== 'index')
}

function validatesRows(ddl: Ddl): boolean {
  return (
    ddl.alteration?.action === 'TYPE' || (ddl.kind !== 'CREATE TABLE' && declaresConstraint(ddl))
  )
}

function mayRemoveConstraint({ kind, isReplacing, alteration }: Ddl): boolean {
  if (kind === 'ALTER TABLE') return /^DROP(?: NOT NULL)?$/.test(alteration?.action ?? 'DROP')
  return kind === 'CREATE TABLE' ? isReplacing : /^DROP (?:TABLE|INDEX|SCHEMA)$/.test(kind)
}

function listChangedTables({ kind, table }: Ddl): readonly string[] | undefined {
  return /^DROP (?:INDEX|SCHEMA)$/.test(kind) ? undefined : new SqlText(table).listNames().slice(-1)
}

/** For each step, the first idle point of its session from that step on. */
function listNextIdlePoints(
  { steps }: Plan,
  idleAt: ReadonlyMap<number, Checkpoint>,
): readonly (Checkpoint | undefined)[] {
  const bySession = new Map<string, Checkpoint | undefined>()
  const backwards = [...steps.entries()].reverse().map(([at, { session }]) => {
    bySession.set(session, idleAt.get(at) ?? bySession.get(session))
    return bySession.get(session)
  })
  return backwards.reverse()
}

function mergeCheckpoints(same: readonly Checkpoint[]): readonly Checkpoint[] {
  const isAll = same.some(({ tables }) => !tables)
  const tables = isAll ? undefined : same.flatMap((one) => one.tables ?? [])
  return same.slice(0, 1).map((one) => ({ ...one, tables }))
}

/** The statements after which their own session can send a check. */
function listIdlePoints(plan: Plan): readonly Checkpoint[] {
  const idleAfter = traceIdleSessions(plan)
  return plan.steps.flatMap(({ kind, session }, after) =>
    kind === 'statement' && idleAfter[after]?.includes(session) ? [{ after, session }] : [],
  )
}

/**
 * For each step, the sessions that are connected and outside a transaction after it. There are none
 * while a transaction holds an exclusive lock, for which a query would wait on PostgreSQL.
 */
export function traceIdleSessions({ sessions, steps }: Plan): readonly (readonly string[])[] {
  const connected = new Set(sessions.map(({ name }) => name))
  const [open, locking] = [new Set<string>(), new Set<string>()]
  return steps.map((step) => {
    const { session } = step
    if (step.kind === 'open') connected.add(session)
    if (step.kind === 'close') connected.delete(session)
    for (const { text } of splitStatements(step.kind === 'close' ? 'ROLLBACK' : getSql(step))) {
      const kind = statementKind(text)
      if (kind === 'BEGIN') open.add(session)
      if (open.has(session) && (changesSchema(kind) || /^(?:TRUNCATE|LOCK)$/.test(kind)))
        locking.add(session)
      if (endsTransaction(text)) for (const set of [open, locking]) set.delete(session)
    }
    return locking.size === 0 ? [...connected].filter((name) => !open.has(name)) : []
  })
}

export function listKinds(step: Step): readonly string[] {
  return listStatementKinds(getSql(step))
}

function getSql(step: Step): string {
  return step.kind === 'statement' && !step.statement.wire?.describeOnly ? step.statement.sql : ''
}
