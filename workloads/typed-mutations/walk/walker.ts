import {
  ANY_ORDER,
  type Dice,
  type Entry,
  type Line,
  type Named,
  type Statement,
  statement,
  toStatement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { CONTEXTS, type Context, sendInContext } from '../list/contexts.js'
import { ALL_CONTEXTS } from '../list/row-combinations.js'
import { ROW_WRITES, type RowWrite } from '../list/row-writes.js'
import { COMMON_SHAPES, listFilledColumns, printRows, SHAPES, type Shape } from '../list/shapes.js'
import { type OwnedTable, TABLE_CHANGES, type TableChange } from '../list/table-changes.js'
import { inline, type Value, type Write } from '../list/writes.js'
import { Deck } from './deck.js'
import { drawTexts, KEY_COUNT, LONG_TEXT, RandomRows, type Reach } from './random-rows.js'

export const TABLE_NAMES: readonly string[] = ['t1', 't2', 't3']

export interface WalkRules {
  readonly isScratch: boolean
  /** No other client has transactions in its database, so it may scan deleted rows. See `canValidate`. */
  readonly isPrivate: boolean
  /** Only the nodes are compared, so a write may have several right results. */
  readonly comparesOnlyNodes: boolean
}

/** All that a walk remembers of a table. If a failed statement makes it wrong, both sides reject some later ones. */
interface WalkedTable {
  readonly shape: Shape
  readonly hasIndex?: boolean
}

const RECREATED: WalkedTable = { shape: { allowsDdl: true, create: () => [] } }
const AUTOCOMMIT = CONTEXTS[0] as Named<Context>
/** The percentage of moves that are sent in another context than autocommit. */
const CONTEXT_PERCENT = 35
/** With this many for each table, a walk starts with most of the changes that scan rows. */
const FIRST_SCANS = 2

/** Turns the entries of the lists into moves on a few tables. Each move ends its transaction. */
export class Walker {
  private tables = new Map<string, WalkedTable>()
  private readonly shapes: Deck<Shape>
  private readonly writes: Deck<Named<RowWrite>>
  private readonly changes: Deck<TableChange>
  private readonly contexts: Deck<Context>
  private readonly texts: readonly Value[]

  constructor(
    private readonly subject: WorkloadContext,
    private readonly rules: WalkRules,
    private readonly dice: Dice,
  ) {
    const createDeck = <T extends Entry>(entries: readonly T[], commonCount: number): Deck<T> => {
      const supported = entries.filter(({ needs = [] }) => needs.every(subject.supports))
      const repeat = (one: T): T[] => Array<T>(one.isCommon ? commonCount : 1).fill(one)
      return new Deck(supported.flatMap(repeat), dice)
    }
    // A failed write uses up values of a sequence, but only on its own node.
    const shapes = SHAPES.filter(
      (one) => !one.hasSequence && !one.isUnqualified && (one.allowsDdl || !one.nameTable),
    ).filter((one) => rules.isScratch || !hasRelatedObjects(one))
    this.shapes = createDeck(shapes, shapes.length - COMMON_SHAPES.length)
    this.texts = drawTexts(dice)
    this.writes = createDeck(ROW_WRITES, 3)
    this.changes = createDeck(TABLE_CHANGES, 3)
    this.contexts = createDeck(
      ALL_CONTEXTS.filter((one) => one !== AUTOCOMMIT && !one.needsOwnRows),
      2,
    )
  }

  has(name: string): boolean {
    return this.tables.has(name)
  }

  /** Creates and fills a table. If that is safe, two changes then scan its rows, which later writes might make fail. */
  create(name: string, isFirst: boolean): readonly Line[] {
    const shape = this.shapes.deal() as Shape
    this.tables.set(name, { shape, hasIndex: hasRelatedObjects(shape) })
    const rows = printRows(shape, [1, 2, 3], LONG_TEXT).join(', ')
    const scanCount = isFirst || this.rules.isPrivate ? FIRST_SCANS : 0
    const scans = Array.from({ length: scanCount }, () => this.change(name, true))
    return [
      ...shape.create(name, 'o#'),
      `INSERT INTO ${name} (${listFilledColumns(shape)}) VALUES ${rows}`,
      ...scans.flat(),
    ]
  }

  write(name: string): readonly Line[] {
    const { dice } = this
    const context = this.drawContext()
    const count = context.commitsEach ? 1 : 1 + dice.below(3)
    const writes = Array.from({ length: count }, () => this.drawWrite(name))
    return sendInContext(context, writes) ?? writes.map(inline)
  }

  read(name: string): readonly Line[] {
    const { keyIs, current } = this.drawRows(name, 'wide')
    const sql = this.dice.pick([
      `SELECT * FROM ${name}`,
      `SELECT k, v, n FROM ${name} WHERE ${keyIs} $1`,
      `SELECT count(*) AS rows, count(v) AS texts, max(n) AS most FROM ${name} WHERE ${keyIs} $1`,
    ])
    const read = statement(sql, { params: sql.includes('$1') ? [current] : [], compare: ANY_ORDER })
    return [this.dice.chance(1, 2) ? inline(read) : { ...read, delivery: 'extended' }]
  }

  /** Changes a table, uses the change, and restores the columns that the writes need. */
  change(name: string, scansNewRows = false): readonly Line[] {
    const before = this.tables.get(name) as WalkedTable
    const change = this.changes.deal((one) =>
      scansNewRows
        ? !!one.scansRows && this.suits(one, before)
        : (!one.scansRows || this.rules.isPrivate) && this.suits(one, before),
    )
    if (!change) return []
    const other = this.dice.pick(TABLE_NAMES.filter((one) => one !== name))
    let taken: string | undefined
    const table: OwnedTable = {
      ...describeTable(name, before),
      next: () => 1 + this.dice.below(KEY_COUNT),
      takeName: (purpose) => {
        taken = purpose
        return other
      },
    }
    const writes: readonly Write[] = change.apply(table) ?? []
    const room = taken && this.tables.delete(other) ? [`DROP TABLE ${other}`] : []
    const wanted = scansNewRows ? AUTOCOMMIT : this.drawContext(CONTEXTS)
    const body = sendInContext(wanted, writes)
    if (body && wanted.undoes) return [...room, ...body]
    if (taken && taken !== 'copy') this.tables.delete(name)
    if (taken === 'old') this.tables.set(other, before)
    this.tables.set(table.name, describeChanged(before, table, change))
    // A probe may delete rows, after which no further table could be scanned safely.
    const probe = scansNewRows && !this.rules.isPrivate ? [] : (change.probe?.(table) ?? [])
    return [...room, ...(body ?? writes), ...probe, ...listRestoringChanges(table)]
  }

  private suits(change: TableChange, table: WalkedTable): boolean {
    if (change.leavesDecimal && !this.subject.supports('duckdb-types')) return false
    const { shape, hasIndex } = table
    const name = TABLE_NAMES[0] as string
    const trial = { ...describeTable(name, table), next: () => 1, takeName: () => name }
    const all = change.apply(trial)?.map((one) => toStatement(one).sql)
    // The changes compare the key with integers, and a copy would keep its type.
    if (!all || (shape.toKey && (!trial.isRecreated || trial.lacksText))) return false
    const alters = all.some((sql) => sql.startsWith('ALTER'))
    // Without DuckDB, an ALTER that the reference rejects might succeed.
    const isPredictable = shape.allowsDdl || this.subject.supports('duckdb-types')
    return !alters || (!hasIndex && isPredictable === true)
  }

  private drawContext(among: readonly Context[] = ALL_CONTEXTS): Context {
    if (!this.dice.chance(CONTEXT_PERCENT, 100)) return AUTOCOMMIT
    return this.contexts.deal((one) => among.includes(one)) ?? AUTOCOMMIT
  }

  private drawWrite(name: string): Statement {
    const { shape } = this.tables.get(name) as WalkedTable
    // Which of several rows has the highest `rowid` depends on how the server stores them.
    const fits = ({ only }: RowWrite): boolean =>
      !only || (only !== 'hasDuplicates' && !!shape[only])
    const write = this.writes.deal(fits) as Named<RowWrite>
    const one = write.print(this.drawRows(name, chooseReach(write))) as Statement
    const sql = this.dice.chance(1, 2) ? replaceValuesWithQuery(one.sql) : one.sql
    return { ...one, sql, expect: 'ok' }
  }

  private drawRows(name: string, reach: Reach): RandomRows {
    const { shape } = this.tables.get(name) as WalkedTable
    const repeatsKeys = this.rules.comparesOnlyNodes
    return new RandomRows(name, shape, this.dice, { reach, repeatsKeys, texts: this.texts })
  }
}

function chooseReach({ name, joinsOnKey }: Named<RowWrite>): Reach {
  if (joinsOnKey) return 'equality'
  return name.startsWith('update') ? 'wide' : 'narrow'
}

/** If a reduction removed its CREATE TABLE, its index would be built on an older table with deleted rows. */
function hasRelatedObjects(shape: Shape): boolean {
  return shape.create('t', 'o#').some((sql) => sql.includes('o#'))
}

function describeTable(
  name: string,
  { shape }: WalkedTable,
): Omit<OwnedTable, 'next' | 'takeName'> {
  return { name, k: 'k', n: 'n', hasKey: shape.key !== undefined }
}

function describeChanged(before: WalkedTable, table: OwnedTable, change: TableChange): WalkedTable {
  if (table.isRecreated) return RECREATED
  const key = before.shape.key ?? (table.hasKey ? 'k' : undefined)
  return { shape: { ...before.shape, key }, hasIndex: before.hasIndex || change.leavesIndex }
}

function listRestoringChanges({ name, k, n, lacksText }: OwnedTable): readonly string[] {
  return [
    ...(k === 'k' ? [] : [`RENAME COLUMN ${k} TO k`]),
    ...(n === 'n' ? [] : [`RENAME COLUMN ${n} TO n`]),
    ...(lacksText ? ['ADD COLUMN IF NOT EXISTS v VARCHAR'] : []),
  ].map((action) => `ALTER TABLE ${name} ${action}`)
}

/** The two rows of an INSERT may also come from a query. */
function replaceValuesWithQuery(sql: string): string {
  const row = String.raw`\(((?:[^()]|\([^()]*\))*)\)`
  const values = new RegExp(String.raw`^(INSERT .*?\)) VALUES ${row}, ${row}`)
  return sql.replace(values, '$1 SELECT $2 UNION ALL SELECT $3')
}
