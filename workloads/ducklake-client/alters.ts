import { drawDefault, drawSmallType, type LakeColumn, printType, widen } from './column-types.js'
import { type Actions, emit, qualify, replaceTable, type Turn } from './state.js'
import { defineColumn, drawColumnName, drawType, findFreeName } from './tables.js'

export const ALTERS: Actions = {
  'add-column': (turn) => {
    const { columns } = turn.table
    const column = { name: drawColumnName(columns, turn), type: drawType(turn) }
    alter(turn, `ADD COLUMN ${defineColumn(column, turn)}`, [...columns, column])
  },
  'drop-column': (turn) => {
    const column = pickColumn(turn, ({ name }) => name !== 'k')
    if (column) alter(turn, `DROP COLUMN ${column.name}`, replace(turn.table.columns, column))
  },
  'rename-column': (turn) => {
    const column = pickColumn(turn, ({ name }) => name !== 'k')
    if (!column) return
    const name = drawColumnName(turn.table.columns, turn)
    alter(
      turn,
      `RENAME COLUMN ${column.name} TO ${name}`,
      replace(turn.table.columns, column, { name }),
    )
  },
  'widen-column': (turn) => {
    const column = pickColumn(turn, ({ type }) => printType(widen(type)) !== printType(type))
    if (!column) return
    const type = widen(column.type)
    alter(
      turn,
      `ALTER ${column.name} TYPE ${printType(type)}`,
      replace(turn.table.columns, column, { type }),
    )
  },
  'set-default': (turn) => {
    const column = pickColumn(turn, ({ type }) => type.kind === 'small')
    if (!column) return
    const set = `SET DEFAULT ${drawDefault(column.type, turn.dice)}`
    alter(turn, `ALTER ${column.name} ${turn.dice.pick([set, set, 'DROP DEFAULT'])}`)
  },
  nullability: (turn) => {
    const column = turn.dice.pick(turn.table.columns)
    const isRequired = !column.isRequired
    alter(
      turn,
      `ALTER ${column.name} ${isRequired ? 'SET' : 'DROP'} NOT NULL`,
      replace(turn.table.columns, column, { isRequired }),
    )
  },
  'alter-field': alterField,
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
    alter(turn, turn.dice.chance(1, 6) ? 'RESET PARTITIONED BY' : `SET PARTITIONED BY (${keys})`)
  },
  sort: (turn) => {
    const keys = drawKeys(turn, ({ name }) => {
      const order = turn.dice.pick(['ASC', 'DESC', 'ASC NULLS FIRST', 'DESC NULLS FIRST'])
      const computed = name === 'k' ? ['(k % 3)', '(-k)'] : [`(${name} IS NULL)`]
      return [name, name, ...computed].map((key) => `${key} ${order}`)
    })
    alter(turn, turn.dice.chance(1, 6) ? 'RESET SORTED BY' : `SET SORTED BY (${keys})`)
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

function alterField(turn: Turn): void {
  const column = pickColumn(turn, ({ type }) => type.kind === 'struct')
  if (column?.type.kind !== 'struct') return
  const { fields: old } = column.type
  const [field, type] = [turn.dice.pick(old), drawSmallType(turn.dice)]
  const name = findFreeName(['x', 'y', 'z', 'w'], old)
  const forms: (readonly [string, readonly LakeColumn[]])[] = []
  if (old.length > 1) forms.push([`DROP COLUMN ${column.name}.${field.name}`, replace(old, field)])
  if (name)
    forms.push(
      [`ADD COLUMN ${column.name}.${name} ${printType(type)}`, [...old, { name, type }]],
      [`RENAME COLUMN ${column.name}.${field.name} TO ${name}`, replace(old, field, { name })],
    )
  const [action, fields] = turn.dice.pick(forms)
  alter(turn, action, replace(turn.table.columns, column, { type: { kind: 'struct', fields } }))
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
function replace(
  columns: readonly LakeColumn[],
  old: LakeColumn,
  change?: Partial<LakeColumn>,
): readonly LakeColumn[] {
  if (!change) return columns.filter((column) => column !== old)
  return columns.map((column) => (column === old ? { ...old, ...change } : column))
}

function alter(turn: Turn, action: string, columns = turn.table.columns): void {
  emit(turn, `ALTER TABLE ${qualify(turn.table)} ${action}`)
  replaceTable(turn, turn.table, { ...turn.table, columns })
}
