import type { SqlText } from '../sql-text.js'
import { type Definitions, readTableElement } from './definitions.js'

const COLUMN_ACTIONS = ['SET NOT NULL', 'DROP NOT NULL', 'SET DEFAULT', 'DROP DEFAULT'] as const
const LAYOUTS = ['PARTITIONED BY', 'SORTED BY'] as const

/** The action of an ALTER statement. Names and values are SQL, as the statement wrote them. */
export interface Alteration {
  readonly action:
    | 'ADD'
    | 'DROP'
    | 'RENAME'
    | 'RENAME TO'
    | 'TYPE'
    | (typeof COLUMN_ACTIONS)[number]
    | (typeof LAYOUTS)[number]
  /** The existing column or struct field that changes. */
  readonly column?: string
  /** The new name, type, default or key list. Empty if a layout is reset. */
  readonly value?: string
}

type Result = Partial<Definitions> & { readonly alteration?: Alteration }

/** Reads the text after `ALTER TABLE name`. A list of several actions is not read. */
export function readAlteration(sql: SqlText): Result {
  if (sql.split().length > 1) return { otherClauses: [sql.text] }
  const layout = LAYOUTS.find((one) => sql.isAt(1, one))
  if (layout) return { alteration: { action: layout, value: sql.slice(3) } }
  if (sql.isAt(0, 'RENAME TO')) return { alteration: { action: 'RENAME TO', value: sql.slice(2) } }
  const start = sql.skip(1, 'COLUMN', 'IF EXISTS', 'IF NOT EXISTS')
  const read = readColumnAction(sql.word(0), sql.part(start))
  if (!read) return { otherClauses: [sql.text] }
  const condition = sql.slice(sql.skip(1, 'COLUMN'), start)
  return { ...read, otherClauses: [condition, ...(read.otherClauses ?? [])] }
}

function readColumnAction(verb: string, sql: SqlText): Result | undefined {
  if (verb === 'ADD') return { ...readTableElement(sql), alteration: { action: verb } }
  if (sql.isAt(0, 'CONSTRAINT')) return undefined
  const { end } = sql.readPath(0)
  const column = sql.slice(0, end)
  if (verb === 'DROP')
    return { alteration: { action: verb, column }, otherClauses: [sql.slice(end)] }
  if (verb === 'RENAME') return { alteration: { action: verb, column, value: sql.slice(end + 1) } }
  return verb === 'ALTER' ? readColumnChange(column, sql.part(end)) : undefined
}

function readColumnChange(column: string, sql: SqlText): Result | undefined {
  const action = COLUMN_ACTIONS.find((one) => sql.isAt(0, one))
  if (action)
    return {
      alteration: { action, column, value: sql.slice(sql.skip(0, action)) || undefined },
      constraints: action === 'SET NOT NULL' ? [{ kind: 'not-null', terms: [column] }] : [],
    }
  const at = sql.skip(0, 'SET', 'DATA')
  if (!sql.isAt(at, 'TYPE')) return undefined
  const end = sql.has('USING') ? sql.find('USING') : sql.tokens.length
  return {
    alteration: { action: 'TYPE', column, value: sql.slice(at + 1, end) },
    otherClauses: [sql.slice(end)],
  }
}
