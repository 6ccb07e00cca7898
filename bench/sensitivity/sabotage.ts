import { unreachable } from '../../src/core/errors.js'
import { diceOf } from '../../src/generate/dice.js'
import { EngineError, type EngineResult } from '../../src/lab/engine.js'
import { changesRows, changesSchema } from '../../src/sql/statement-classes.js'
import { statementKind } from '../../src/sql/statement-kind.js'

export const SABOTAGE_KINDS = [
  'wrong cell',
  'lost row',
  'lost write',
  'write applied twice',
  'internal error',
  'dropped connection',
] as const

export type SabotageKind = (typeof SABOTAGE_KINDS)[number]

export interface Sabotage {
  readonly kind: SabotageKind
  /** An index into the case's `statements`. */
  readonly at: number
  /** Chooses the row, the column and other details. */
  readonly salt: number
  /** The statement's result without the sabotage. A lost write is acknowledged with it. */
  readonly honest: EngineResult | undefined
}

/** The statement under attack, in the session that received it. */
export interface Victim {
  readonly sql: string
  readonly execute: (sql?: string) => Promise<EngineResult>
  readonly dropConnection: () => void
}

/** Whether a statement with this result can suffer this kind of sabotage. */
export function canSabotage(
  kind: SabotageKind,
  sql: string,
  honest: EngineResult | undefined,
): boolean {
  const verb = statementKind(sql)
  switch (kind) {
    case 'wrong cell':
    case 'lost row':
      return (honest?.rows.length ?? 0) > 0
    case 'lost write':
      return (
        honest !== undefined &&
        (changesRows(verb) || changesSchema(verb) || ['COMMIT', 'ATTACH', 'DETACH'].includes(verb))
      )
    case 'write applied twice':
      return honest !== undefined && changesRows(verb)
    case 'internal error':
    case 'dropped connection':
      return true
    default:
      return unreachable(kind)
  }
}

/** Executes a statement wrongly. The server and the plain DuckDB that judges the effect both use this. */
export async function executeSabotaged(
  { kind, salt, honest }: Sabotage,
  { sql, execute, dropConnection }: Victim,
): Promise<EngineResult> {
  const dice = diceOf(salt)
  switch (kind) {
    case 'wrong cell':
      return changeCell(await execute(), salt)
    case 'lost row': {
      const result = await execute()
      const lost = dice.below(Math.max(1, result.rows.length))
      return { ...result, rows: result.rows.filter((_, at) => at !== lost) }
    }
    case 'lost write':
      if (statementKind(sql) === 'COMMIT') await execute('ROLLBACK')
      return honest ?? execute()
    case 'write applied twice': {
      const result = await execute()
      await execute().catch(() => undefined)
      return result
    }
    case 'internal error':
      throw new EngineError(
        'INTERNAL Error: Attempted to access index 3 within vector of size 3',
        'internal',
      )
    case 'dropped connection':
      if (dice.chance(1, 2)) await execute().catch(() => undefined)
      dropConnection()
      throw new EngineError('the connection was dropped', 'internal')
    default:
      return unreachable(kind)
  }
}

function changeCell(result: EngineResult, salt: number): EngineResult {
  const { rows, columns = [] } = result
  if (rows.length === 0) return result
  const dice = diceOf(salt)
  const [row, column] = [dice.below(rows.length), dice.below(columns.length)]
  const old = rows[row]?.[column] ?? null
  const other = rows.map((cells) => cells[column] ?? null).find((cell) => cell !== null) ?? null
  const wrong = old === null ? other : dice.chance(1, 4) ? null : changeValue(old)
  return {
    ...result,
    rows: rows.map((cells, at) =>
      cells.map((cell, of) => (at === row && of === column ? wrong : cell)),
    ),
  }
}

/** The fields in which node-api's dates, times, decimals and UUIDs keep their number. */
const NUMBER_FIELDS = ['days', 'micros', 'millis', 'nanos', 'seconds', 'value', 'hugeint']

/** Returns a nearby value of the same type, or NULL for a nested value. */
function changeValue(value: unknown): unknown {
  if (typeof value === 'boolean') return !value
  if (typeof value === 'string') return `${value}x`
  if (typeof value === 'bigint') return value ^ 1n
  if (typeof value === 'number') return value > 0 ? value - 1 : value + 1
  const fields = value as Record<string, unknown>
  const name = NUMBER_FIELDS.find((one) => ['number', 'bigint'].includes(typeof fields[one]))
  if (name === undefined) return null
  const copy = Object.create(Object.getPrototypeOf(value))
  return Object.assign(copy, value, { [name]: changeValue(fields[name]) })
}
