import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Episode, SendOptions } from './episode.js'
import type { Need } from './language.js'
import { hasForeignKey, type KnownObject, type Scene } from './scene.js'
import type { Part } from './sql.js'

/** Who else uses the database of an episode. See "The walk" in what-is-tested.md. */
export type Privacy = 'shared' | 'disposable' | 'scratch'

export type Annotations = SendOptions & Partial<Omit<Statement, 'sql'>>

/** One session's turn to act on one table. */
export interface Turn extends Scene {
  readonly context: WorkloadContext
  readonly episode: Episode
  readonly session: string
  readonly privacy: Privacy
  /** Returns whether the statement succeeded on the model. */
  readonly send: (sql: Part, annotations?: Annotations) => boolean
  /** Draws the start of a new object's name: its database and schema, or nothing. */
  readonly drawPrefix: () => string
  readonly remember: (object: KnownObject) => void
}

export interface Operation {
  /** The feature that reports count. */
  readonly name: string
  /** Among the operations of its family. */
  readonly weight: number
  /** `change` may delete or replace rows, and `ddl` takes an exclusive lock in PostgreSQL. */
  readonly kind: 'read' | 'insert' | 'change' | 'ddl'
  readonly needs?: readonly Need[]
  /** It builds an index, validates a constraint or converts a column. */
  readonly scansRows?: true
  /** Sends nothing if it does not suit the table. */
  readonly run: (turn: Turn) => void
}

/** A write that depends on nothing but its scene, so that any workload can draw it for its tables. */
export interface Write extends Omit<Operation, 'run'> {
  /** Undefined if it does not suit the table. */
  readonly draw: (scene: Scene) => DrawnWrite | undefined
}

export interface DrawnWrite extends Pick<Statement, 'compare'> {
  readonly sql: Part
}

/** Renaming or replacing either side of a foreign key can leave DuckDB with a table that cannot be dropped, and with checkpoints and exports that never end. */
export function mayMoveTable({ tables }: Turn): boolean {
  return !tables.some(hasForeignKey)
}

/** Defines an operation that sends one statement, or nothing if `draw` returns nothing. */
export function defineStatement(
  name: string,
  draw: (turn: Turn) => Part,
  more: Partial<Operation> = {},
): Operation {
  const run = (turn: Turn): void => {
    const sql = draw(turn)
    if (sql) turn.send(sql)
  }
  return { name, kind: 'ddl', weight: 1, run, ...more }
}
