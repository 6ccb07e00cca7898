import {
  drawDefault,
  drawSmallType,
  type LakeColumn,
  printType,
  widenLakeType,
} from './column-types.js'
import { type Actions, emitStatement, qualifyTableName, replaceTable, type Turn } from './state.js'
import { defineColumn, drawColumnName, drawType, findFreeName } from './tables.js'

export const ALTERS: Actions = {
  'add-column': (turn) => {
    const { columns } = turn.table
    const column = { name: drawColumnName(columns, turn), type: drawType(turn) }
    emitAlterTable(turn, `ADD COLUMN ${defineColumn(column, turn)}`, [...columns, column])
  },
  'drop-column': (turn) => {
    const column = pickColumn(turn, ({ name }) => name !== 'k')
    if (column)
      emitAlterTable(
        turn,
        `DROP COLUMN ${column.name}`,
        replaceOrRemoveColumn(turn.table.columns, column),
      )
  },
  'rename-column': (turn) => {
    const column = pickColumn(turn, ({ name }) => name !== 'k')
    if (!column) return
    const name = drawColumnName(turn.table.columns, turn)
    emitAlterTable(
      turn,
      `RENAME COLUMN ${column.name} TO ${name}`,
      replaceOrRemoveColumn(turn.table.columns, column, { name }),
    )
  },
  'widen-column': (turn) => {
    const column = pickColumn(
      turn,
      ({ type }) => printType(widenLakeType(type)) !== printType(type),
    )
    if (!column) return
    const type = widenLakeType(column.type)
    emitAlterTable(
      turn,
      `ALTER ${column.name} TYPE ${printType(type)}`,
      replaceOrRemoveColumn(turn.table.columns, column, { type }),
    )
  },
  'set-default': (turn) => {
    const column = pickColumn(turn, ({ type }) => type.kind === 'small')
    if (!column) return
    const set = `SET DEFAULT ${drawDefault(column.type, turn.dice)}`
    emitAlterTable(turn, `ALTER ${column.name} ${turn.dice.pick([set, set, 'DROP DEFAULT'])}`)
  },
  nullability: (turn) => {
    const column = turn.dice.pick(turn.table.columns)
    const isRequired = !column.isRequired
    emitAlterTable(
      turn,
      `ALTER ${column.name} ${isRequired ? 'SET' : 'DROP'} NOT NULL`,
      replaceOrRemoveColumn(turn.table.columns, column, { isRequired }),
    )
  },
  'alter-field': alterStructField,
}

export const LAYOUTS: Actions = {
  partition: (turn) => {
    const keys = drawKeys(turn, ({ name, type }) => {
      const isTime = /^(?:DATE|TIMESTAMP)/.test(printType(type))
      if (isTime) return [name, ...['year', 'month', 'day'].map((part) => `${part}(${name})`)]
      // Partitioning by k itself makes one file per row, which is slow.
      if (name === 'k') return ['bucket(2, k)', 'bucket(3, k)', 'bucket(4, k)', 'k']
      return [name, name, `bucket(2, ${name})`]
    })
    emitAlterTable(
      turn,
      turn.dice.chance(1, 6) ? 'RESET PARTITIONED BY' : `SET PARTITIONED BY (${keys})`,
    )
  },
  sort: (turn) => {
    const keys = drawKeys(turn, ({ name }) => {
      const order = turn.dice.pick(['ASC', 'DESC', 'ASC NULLS FIRST', 'DESC NULLS FIRST'])
      const computed = name === 'k' ? ['(k % 3)', '(-k)'] : [`(${name} IS NULL)`]
      return [name, name, ...computed].map((key) => `${key} ${order}`)
    })
    emitAlterTable(turn, turn.dice.chance(1, 6) ? 'RESET SORTED BY' : `SET SORTED BY (${keys})`)
  },
}

function drawKeys(
  { table, dice }: Turn,
  listForms: (column: LakeColumn) => readonly string[],
): string {
  const scalars = table.columns.filter(({ type }) => !/STRUCT|MAP|\[/.test(printType(type)))
  const chosen = new Set(Array.from({ length: dice.pick([1, 1, 2]) }, () => dice.pick(scalars)))
  return [...chosen].map((column) => dice.pick(listForms(column))).join(', ')
}

function alterStructField(turn: Turn): void {
  const column = pickColumn(turn, ({ type }) => type.kind === 'struct')
  if (column?.type.kind !== 'struct') return
  const { fields: old } = column.type
  const [field, type] = [turn.dice.pick(old), drawSmallType(turn.dice)]
  const name = findFreeName(['x', 'y', 'z', 'w'], old)
  const forms: (readonly [string, readonly LakeColumn[]])[] = []
  if (old.length > 1)
    forms.push([`DROP COLUMN ${column.name}.${field.name}`, replaceOrRemoveColumn(old, field)])
  if (name)
    forms.push(
      [`ADD COLUMN ${column.name}.${name} ${printType(type)}`, [...old, { name, type }]],
      [
        `RENAME COLUMN ${column.name}.${field.name} TO ${name}`,
        replaceOrRemoveColumn(old, field, { name }),
      ],
    )
  const [action, fields] = turn.dice.pick(forms)
  emitAlterTable(
    turn,
    action,
    replaceOrRemoveColumn(turn.table.columns, column, { type: { kind: 'struct', fields } }),
  )
}

/** Prefers the newest column, so that several ALTERs meet on one. */
function pickColumn(
  { table, dice }: Turn,
  fits: (column: LakeColumn) => boolean,
): LakeColumn | undefined {
  const columns = table.columns.filter(fits)
  return columns.length === 0 || dice.chance(1, 2) ? columns.at(-1) : dice.pick(columns)
}

/** Without `change`, removes the column. */
function replaceOrRemoveColumn(
  columns: readonly LakeColumn[],
  old: LakeColumn,
  change?: Partial<LakeColumn>,
): readonly LakeColumn[] {
  if (!change) return columns.filter((column) => column !== old)
  return columns.map((column) => (column === old ? { ...old, ...change } : column))
}

function emitAlterTable(turn: Turn, action: string, columns = turn.table.columns): void {
  emitStatement(turn, `ALTER TABLE ${qualifyTableName(turn.table)} ${action}`)
  replaceTable(turn, turn.table, { ...turn.table, columns })
}
