import { quoteString } from '../../../sql/identifiers.js'
import { describeType } from '../../columns/types.js'
import type { Dice } from '../../dice.js'
import { pickAny } from '../../swarm.js'
import type { Language } from '../language.js'
import type { Names } from './names.js'
import type { Values } from './values.js'

export interface DrawnType {
  /** As DuckDB prints it. */
  readonly type: string
  /** As a column declares it. */
  readonly sql: string
}

/** PostgreSQL allows 63 bytes. */
const LABEL_LENGTH_MAX = 20

const COMMON = ['INTEGER', 'INTEGER', 'BIGINT', 'VARCHAR']

/** Other declarations of the same type. PostgreSQL gives most of them another meaning. */
const SPELLINGS: Readonly<Record<string, readonly string[]>> = {
  VARCHAR: ['TEXT', 'VARCHAR(10)', 'CHAR(4)', 'VARCHAR COLLATE NOCASE'],
  INTEGER: ['INT', 'INT4', 'INTEGER USING COMPRESSION rle'],
  BIGINT: ['INT8', 'BIGINT USING COMPRESSION bitpacking'],
  DOUBLE: ['DOUBLE PRECISION', 'DOUBLE USING COMPRESSION alp'],
  BLOB: ['BYTEA', 'VARBINARY'],
  TIMESTAMP: ['DATETIME', 'TIMESTAMP(6)'],
  'TIMESTAMP WITH TIME ZONE': ['TIMESTAMPTZ'],
}

/** Whether different texts are different values. The text of a time with a zone depends on the session. */
export function isExact(type: string): boolean {
  return describeType(type).exact === true && !type.includes('ZONE')
}

/** Whether both sides compare the values of a type in the same way. */
export function isComparable(type: string, { isShared }: Language): boolean {
  return !isShared || describeType(type).exact === true
}

/** Whether no value changes its meaning in another type, in DuckDB, PostgreSQL and DuckLake. */
export function isWidening(from: string, to: string): boolean {
  return [
    ['TINYINT', 'SMALLINT', 'INTEGER', 'BIGINT'],
    ['UTINYINT', 'USMALLINT', 'UINTEGER', 'UBIGINT'],
  ].some((chain) => chain.includes(from) && chain.indexOf(to) > chain.indexOf(from))
}

/** The types of one episode, for columns, elements, fields, parameters of macros and user types. */
export class Types {
  /** Most slots get one of these, so that columns can be compared and assigned to each other. */
  private readonly usual: readonly string[]

  constructor(
    private readonly language: Language,
    private readonly dice: Dice,
    private readonly pools: { readonly names: Names; readonly values: Values },
  ) {
    const rareCount = dice.pick([0, 2, 4, 8])
    this.usual = [
      ...['VARCHAR', dice.pick(COMMON), dice.pick(COMMON)],
      ...Array.from({ length: rareCount }, () => this.drawFresh(2)),
    ]
  }

  draw(): DrawnType {
    const { dice, language } = this
    const type = dice.chance(3, 4) ? dice.pick(this.usual) : this.drawFresh(2)
    const spelled = language.has('plain') && dice.chance(1, 6) && SPELLINGS[type]
    return { type, sql: spelled ? dice.pick(spelled) : language.inColumn(type) }
  }

  find(fits: (type: string) => boolean): string | undefined {
    return pickAny(this.dice, this.language.types.map(({ name }) => name).filter(fits))
  }

  drawEnum(): string {
    const texts = Array.from({ length: 2 + this.dice.below(3) }, () =>
      this.pools.values.drawText().slice(0, LABEL_LENGTH_MAX).toWellFormed(),
    )
    return `ENUM(${[...new Set(texts)].map(quoteString).join(', ')})`
  }

  private drawFresh(depth: number): string {
    const { dice, language } = this
    if (depth === 0 || !language.has('plain') || dice.chance(2, 3))
      return dice.pick(language.types).name
    const drawInner = (): string =>
      dice.chance(1, 3) ? dice.pick(COMMON) : this.drawFresh(dice.chance(1, 4) ? depth - 1 : 0)
    const drawFields = (): string =>
      this.pools.names
        .drawParts(1 + dice.below(3))
        .map((name) => `${name} ${drawInner()}`)
        .join(', ')
    const width = 1 + dice.below(38)
    return dice.pick([
      () => `${drawInner()}[]`,
      () => `${drawInner()}[]`,
      () => `${drawInner()}[${1 + dice.below(3)}]`,
      () => `STRUCT(${drawFields()})`,
      () => `UNION(${drawFields()})`,
      () => `MAP(${drawInner()}, ${drawInner()})`,
      () => `DECIMAL(${width},${dice.below(width + 1)})`,
      () => this.drawEnum(),
    ])()
  }
}
