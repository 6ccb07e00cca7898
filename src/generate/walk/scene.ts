import { identifierName } from '../../sql/identifiers.js'
import type { Dice } from '../dice.js'
import type { StoredDatabase } from '../storage/storage-steps.js'
import type { Language } from './language.js'
import { Names } from './pools/names.js'
import { Types } from './pools/types.js'
import { Values } from './pools/values.js'
import type { Part } from './sql.js'

export interface Column {
  /** As SQL. */
  readonly name: string
  /** As DuckDB prints it. */
  readonly type: string
  readonly isRequired?: boolean
  readonly isGenerated?: boolean
  readonly hasDefault?: boolean
  /** Some of its values other than NULL. */
  readonly texts: () => readonly string[]
  /** The only texts that may be written to it, if something besides its type limits them. */
  readonly allowed?: readonly string[]
}

export interface Table {
  /** As SQL, qualified as far as the session needs it. */
  readonly name: string
  /** The start of `name` up to its last dot, which other objects of its schema need too. */
  readonly prefix: string
  /** Without the volatile column. */
  readonly columns: readonly Column[]
  /** The columns of each primary key, UNIQUE constraint and unique index. */
  readonly keys: readonly (readonly string[])[]
  /** DuckDB's CREATE TABLE statement for it. */
  readonly definition: string
  readonly isTemporary?: boolean
  /** It has a column that no statement may read, so `*` cannot stand for its columns. */
  readonly isVolatile?: boolean
  /** Counts up to `MANY_ROWS`. */
  readonly countRows: () => number
}

/** A table with this many rows is neither copied nor fetched. */
export const MANY_ROWS = 40

/** Anything but a table that a statement has once created. DuckDB decides whether it still exists. */
export interface KnownObject {
  /** The keyword after DROP, `DATABASE` or `VARIABLE`. */
  readonly kind: string
  readonly name: string
  /** The type that it defines or returns. */
  readonly type?: string
  /** No operation drops or replaces it. */
  readonly isLasting?: boolean
  /** For a database file that is attached for writing. */
  readonly stored?: Omit<StoredDatabase, 'tables'>
  /** Uses it in an expression. */
  readonly call?: (drawOperand: () => Part) => Part
}

/** Every slot of every statement draws from these. */
export interface Pools {
  readonly language: Language
  readonly dice: Dice
  readonly names: Names
  readonly types: Types
  readonly values: Values
  /** Decides whether to use an optional part here. Its name is a feature of the plan. */
  readonly uses: (trait: string, oneIn?: number) => boolean
}

export interface PoolOptions {
  readonly names?: Names
  /** Decides once for each trait whether the episode has it. By default, it has two thirds of them. */
  readonly hasTrait?: (trait: string) => boolean
  readonly onTrait?: (trait: string) => void
}

export function createPools(language: Language, dice: Dice, options: PoolOptions = {}): Pools {
  const { names = new Names(language, dice, false), hasTrait = () => dice.chance(2, 3) } = options
  const values = new Values(language, dice)
  const traits = new Map<string, boolean>()
  const uses = (trait: string, oneIn = 3): boolean => {
    const isUsed = traits.getOrInsertComputed(trait, hasTrait) && dice.chance(1, oneIn)
    if (isUsed) options.onTrait?.(trait)
    return isUsed
  }
  const types = new Types(language, dice, { names, values })
  return { language, dice, names, values, types, uses }
}

/** What a session sees when it draws a statement about one table. */
export interface Scene extends Pools {
  readonly table: Table
  readonly tables: readonly Table[]
  readonly objects: readonly KnownObject[]
  /** Only the nodes are compared, so a statement may have several right results. */
  readonly allowsTies?: boolean
}

export function listStored({ columns }: Table): readonly Column[] {
  return columns.filter(({ isGenerated }) => !isGenerated)
}

export function listNames(columns: readonly Column[]): readonly string[] {
  return columns.map(({ name }) => name)
}

export function isInKey({ keys }: Table, { name }: Column): boolean {
  return keys.some((key) => key.includes(name))
}

export function hasForeignKey({ definition }: Table): boolean {
  return definition.includes('FOREIGN KEY')
}

/** DuckDB prints the name with quotes only if it needs them. */
export function isReferencing({ definition }: Table, { name }: Column): boolean {
  return [name, identifierName(name)].some((one) => definition.includes(`FOREIGN KEY (${one})`))
}

export function hasSequence({ definition }: Table): boolean {
  return definition.includes('nextval(')
}

export function qualify(alias: string, columns: readonly Column[]): readonly Column[] {
  return columns.map((one) => ({ ...one, name: `${alias}.${one.name}` }))
}

/** The select list for all columns. */
export function selectAll({ table, language }: Pick<Scene, 'table' | 'language'>): Part {
  // In PostgreSQL, a named statement fails if the meaning of its `*` has changed.
  return table.isVolatile || language.isShared ? listNames(table.columns) : '*'
}
