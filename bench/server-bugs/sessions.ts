import { isDeepStrictEqual } from 'node:util'
import { DelegatingSession } from '../../src/lab/delegating-session.js'
import type {
  EngineError,
  EngineParameter,
  EngineResult,
  EngineSession,
} from '../../src/lab/engine.js'
import { changesNothing } from '../../src/sql/effects.js'
import { statementKind } from '../../src/sql/statement-kind.js'
import { applyTextEdits, type TextEdit } from '../../src/sql/text-edits.js'
import type { Description } from '../../src/targets/duckdb/describe.js'
import type { ServerBug } from './bug.js'
import { type Nodes, parseNodes } from './syntax.js'

export interface Statement {
  readonly sql: string
  readonly nodes: Nodes
  readonly parameters: readonly EngineParameter[]
  /** The healthy session. */
  readonly session: EngineSession
}

/** The message with which an edit fails a statement that would never end. DuckDB may raise it as it binds. */
export const ENDLESS = 'the statement never ends'

type Execute = (statement: Statement, acted: () => void) => Promise<EngineResult | undefined>

/** A bug that executes some statements in its own way, and returns undefined for the others. */
export function executing(execute: Execute): ServerBug['infect'] {
  return (session, acted) =>
    new (class extends DelegatingSession {
      override async execute(
        sql: string,
        parameters: readonly EngineParameter[],
      ): Promise<EngineResult> {
        const statement = { sql, nodes: parseNodes(sql), parameters, session }
        return (await execute(statement, acted)) ?? super.execute(sql, parameters)
      }
    })(session)
}

/** A bug that fails some statements when they are executed. */
export function refusing(
  findError: (statement: Statement) => Promise<EngineError | undefined> | EngineError | undefined,
): ServerBug['infect'] {
  return executing(async (statement, acted) => {
    const error = await findError(statement)
    if (!error) return undefined
    acted()
    throw error
  })
}

/**
 * A bug that computes something else than the statement says. The edits must not show otherwise,
 * so the columns keep their names, and edits that DuckDB cannot bind to the same types are dropped.
 * A read counts as acted on only if its result changes.
 */
export function rewriting(
  findEdits: (statement: Statement) => readonly TextEdit[] | Promise<readonly TextEdit[]>,
): ServerBug['infect'] {
  return executing(async (statement, acted) => {
    const { sql, parameters, session } = statement
    const edits = computesRows(statement) ? await findEdits(statement) : []
    if (edits.length === 0) return undefined
    const edited = applyTextEdits(sql, edits)
    const fail = (error: unknown): never => {
      acted()
      throw error
    }
    const before = await tryDescribe(statement, sql)
    const after = before && (await tryDescribe(statement, edited).catch(fail))
    if (!before || !after || formatTypes(before) !== formatTypes(after)) return undefined
    const isPure = statementKind(sql) === 'SELECT' && changesNothing(sql)
    const right = isPure ? await session.execute(sql, parameters) : undefined
    const wrong = await session.execute(edited, parameters).catch(fail)
    if (!right || !hasSameRows(right, wrong)) acted()
    const columns = wrong.columns?.map((column, at) => {
      return { ...column, name: before.columns?.[at]?.name ?? column.name }
    })
    return right ? { ...right, rows: wrong.rows } : { ...wrong, columns }
  })
}

/** Whether it runs its expressions now. A definition would store the edits, and EXPLAIN print them. */
export function computesRows({ sql, nodes }: Statement): boolean {
  const kind = statementKind(sql)
  if (kind === 'CREATE TABLE') return nodes.some(({ word }) => word === 'AS')
  return ['SELECT', 'INSERT', 'UPDATE', 'DELETE', 'MERGE'].includes(kind)
}

/** Undefined if DuckDB cannot parse or bind the text. Throws if that aborts the transaction. */
export function tryDescribe(
  { session, parameters }: Statement,
  sql: string,
): Promise<Description | undefined> {
  const types = parameters.map(({ type }) => type)
  const status = session.status()
  return session.describe(sql, types).catch((error: unknown) => {
    if (session.status() !== status || String(error).includes(ENDLESS)) throw error
    return undefined
  })
}

export function hasSameRows(a: Pick<EngineResult, 'rows'>, b: Pick<EngineResult, 'rows'>): boolean {
  return isDeepStrictEqual(a.rows, b.rows)
}

function formatTypes({ parameters, columns }: Description): string {
  return [parameters.length, ...(columns ?? []).map(({ type }) => type)].join()
}
