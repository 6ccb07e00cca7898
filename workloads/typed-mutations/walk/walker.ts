import {
  ANY_ORDER,
  type Dice,
  type Entry,
  type Line,
  type Named,
  type Statement,
  shuffle,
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
  /** Its definition has changed since its rows were last updated. */
  readonly isChanged?: boolean
}

type AppliedChange = Readonly<Record<'body' | 'probe', readonly Line[]>>

const RECREATED: WalkedTable = { shape: { allowsDdl: true, create: () => [] } }
const AUTOCOMMIT = CONTEXTS[0] as Named<Context>
/** The percentage of moves that are sent in another context than autocommit. */
const CONTEXT_PERCENT = 35

/** Turns the entries of the lists into moves on a few tables. Each move ends its transaction. */
export class Walker {
  private tables = new Map<string, WalkedTable>()
  private readonly shapes: Deck<Shape>
  private readonly writes: Deck<Named<RowWrite>>
  private readonly changes: Deck<TableChange>
  private readonly firstScans: readonly TableChange[]
  private readonly contexts: Deck<Context>
  private readonly texts: readonly Value[]

  constructor(
    private readonly subject: WorkloadContext,
    private readonly rules: WalkRules,
    private readonly dice: Dice,
  ) {
    const isSupported = ({ needs = [] }: Entry): boolean => needs.every(subject.supports)
    const createDeck = <T extends Entry>(entries: readonly T[], commonCount: number): Deck<T> => {
      const supported = entries.filter(isSupported)
      const repeat = (one: T): T[] => Array<T>(one.isCommon ? commonCount : 1).fill(one)
      return new Deck(supported.flatMap(repeat), dice)
    }
    // A failed write uses up values of a sequence, but only on its own node.
    const shapes = SHAPES.filter(
      (one) => !one.hasSequence && !one.isUnqualified && (one.allowsDdl || !one.nameTable),
    ).filter((one) => rules.isScratch || !hasRelatedObjects(one))
    this.shapes = createDeck(shapes, shapes.length - COMMON_SHAPES.length)
    this.texts = drawTexts(dice)
    // Only the walks that compare nodes can give these writes one key twice, so they send more of them.
    const weigh = (one: Named<RowWrite>): Named<RowWrite> =>
      rules.comparesOnlyNodes && one.joinsOnKey ? { ...one, isCommon: true } : one
    this.writes = createDeck(ROW_WRITES.map(weigh), 3)
    // An index would prevent the other scans. A private walk can create one later.
    const scans = shuffle(dice, TABLE_CHANGES).filter((one) => one.scansRows && isSupported(one))
    this.firstScans = [
      ...scans.filter((one) => !one.leavesIndex),
      ...scans.filter((one) => one.leavesIndex && !rules.isPrivate),
    ]
    this.changes = createDeck(TABLE_CHANGES, 3)
    this.contexts = createDeck(
      ALL_CONTEXTS.filter((one) => one !== AUTOCOMMIT && !one.needsOwnRows),
      2,
    )
  }

  has(name: string): boolean {
    return this.tables.has(name)
  }

  /**
   * Creates the tables, and makes each change that scans rows, which later writes might make fail or unsafe.
   * Every walk has a table with a key and one without.
   */
  start(): readonly (readonly Line[])[] {
    const kinds = [(one: Shape) => !one.key && !!one.allowsDdl, (one: Shape) => !!one.key]
    const moves = TABLE_NAMES.map((name, at) => this.create(name, kinds[at]))
    const probes: (readonly Line[])[] = []
    for (const change of this.firstScans) {
      const suited = shuffle(this.dice, TABLE_NAMES).filter((one) => this.suits(change, one))
      // DuckDB cannot alter a table that has an index, so one table gets all of them.
      const name = suited.find((one) => this.getTable(one).hasIndex) ?? suited[0]
      if (!name) continue
      const { body, probe } = this.apply(name, change, AUTOCOMMIT)
      moves.push(body)
      probes.push(probe)
    }
    // A probe may delete rows or repeat a key, so it follows the last scan.
    return [...moves, ...probes]
  }

  create(name: string, fits?: (shape: Shape) => boolean): readonly Line[] {
    const shape = (this.shapes.deal(fits) ?? this.shapes.deal()) as Shape
    this.tables.set(name, { shape, hasIndex: hasRelatedObjects(shape) })
    const rows = printRows(shape, [1, 2, 3], LONG_TEXT).join(', ')
    return [
      ...shape.create(name, 'o#'),
      `INSERT INTO ${name} (${listFilledColumns(shape)}) VALUES ${rows}`,
    ]
  }

  write(name: string): readonly Line[] {
    const { dice } = this
    const context = this.drawContext()
    const count = context.commitsEach ? 1 : 1 + dice.below(3)
    const writes = Array.from({ length: count }, () => this.drawWrite(name))
    const sent = sendInContext(context, writes)
    // The table may have lost its key, which PostgreSQL notices only at EXECUTE.
    const isPredictable =
      this.subject.supports('duckdb-types') ||
      !sent?.some(
        (one) => typeof one === 'object' && 'sql' in one && /^PREPARE .*ON CONFLICT/.test(one.sql),
      )
    return sent && isPredictable ? sent : writes.map(inline)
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

  change(name: string): readonly Line[] {
    const change = this.changes.deal(
      (one) => (!one.scansRows || this.rules.isPrivate) && this.suits(one, name),
    )
    if (!change) return []
    const last = this.useChange(name)
    const { body, probe } = this.apply(name, change, this.drawContext(CONTEXTS))
    return [...last, ...body, ...probe]
  }

  /** Makes a replica find and change every row of a changed table, before the next change can hide the last one. */
  useChange(name: string): readonly Line[] {
    const table = this.tables.get(name)
    if (!table?.isChanged) return []
    this.tables.set(name, { ...table, isChanged: false })
    return [`UPDATE ${name} SET n = n + 1`]
  }

  /** `probe` uses the change, and restores the columns that the writes need. */
  private apply(name: string, change: TableChange, context: Context): AppliedChange {
    const before = this.getTable(name)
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
    const room = taken && this.has(other) ? [...this.useChange(other), `DROP TABLE ${other}`] : []
    if (taken) this.tables.delete(other)
    const sent = sendInContext(context, writes)
    const body = [...room, ...(sent ?? writes)]
    if (sent && context.undoes) return { body, probe: [] }
    if (taken && taken !== 'copy') this.tables.delete(name)
    if (taken === 'old') this.tables.set(other, before)
    const after = describeChanged(before, table, change)
    this.tables.set(table.name, { ...after, isChanged: !change.changesRows })
    return { body, probe: [...(change.probe?.(table) ?? []), ...listRestoringChanges(table)] }
  }

  private getTable(name: string): WalkedTable {
    return this.tables.get(name) as WalkedTable
  }

  private suits(change: TableChange, name: string): boolean {
    if (change.leavesDecimal && !this.subject.supports('duckdb-types')) return false
    const table = this.getTable(name)
    const { shape, hasIndex } = table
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
    const { shape } = this.getTable(name)
    // Which of several rows has the highest `rowid` depends on how the server stores them.
    const fits = ({ only }: RowWrite): boolean =>
      !only || (only !== 'hasDuplicates' && !!shape[only])
    const write = this.writes.deal(fits) as Named<RowWrite>
    const one = write.print(this.drawRows(name, chooseReach(write))) as Statement
    const sql = this.dice.chance(1, 2) ? replaceValuesWithQuery(one.sql) : one.sql
    return { ...one, sql, expect: 'ok' }
  }

  private drawRows(name: string, reach: Reach): RandomRows {
    const { shape } = this.getTable(name)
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
