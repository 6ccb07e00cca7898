import {
  COLUMN_TYPES,
  columnType,
  type Dice,
  filterSharedTypes,
  reach,
  type ScalarType,
  type TypedText,
} from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'

/** Its first column is the key `k`. */
export interface Table {
  readonly name: string
  readonly columns: readonly { readonly name: string; readonly type: string }[]
  readonly hasIndex?: boolean
}

/** Types that clients send in every format. Half of all draws pick one of these. */
const COMMON = [
  ...['VARCHAR', 'VARCHAR', 'BIGINT', 'INTEGER', 'SMALLINT', 'DOUBLE', 'FLOAT', 'BOOLEAN'],
  ...['DECIMAL(18,2)', 'DECIMAL(38,10)', 'TIMESTAMP', 'TIMESTAMP WITH TIME ZONE', 'DATE', 'TIME'],
  ...['INTERVAL', 'UUID', 'BLOB', 'JSON', 'INTEGER[]', 'VARCHAR[]', 'BOOLEAN[]'],
]

export function drawType(world: PlanState, dice: Dice): ScalarType {
  const type = dice.chance(1, 2)
    ? columnType(dice.pick(COMMON))
    : dice.pick(filterSharedTypes(COLUMN_TYPES, world.context))
  reach(world, type.feature)
  return type
}

/** Lists the columns other than the key `k`. */
export function listPlainColumns({ columns }: Table): Table['columns'] {
  return columns.slice(1)
}

/** Expressions for values that cannot be produced by casting a string. */
export const BY_EXPRESSION: Readonly<Record<string, readonly string[]>> = {
  VARIANT: [
    '42::VARIANT',
    '1.50::DECIMAL(9,2)::VARIANT',
    '[1, NULL, 3]::VARIANT',
    "{'a': 1, 'b': [true, NULL]}::VARIANT",
    "DATE '2024-02-29'::VARIANT",
    'true::VARIANT',
  ],
  'UNION(num INTEGER, str VARCHAR)': [
    'union_value(num := 7)::UNION(num INTEGER, str VARCHAR)',
    "union_value(str := '7')::UNION(num INTEGER, str VARCHAR)",
    'union_value(num := NULL)::UNION(num INTEGER, str VARCHAR)',
  ],
}

export function selectList({ columns }: Table): string {
  return columns.flatMap(({ name, type }) => [name, ...buildTypeTagColumns(name, type)]).join(', ')
}

function buildTypeTagColumns(name: string, type: string): readonly string[] {
  if (type.startsWith('UNION')) return [`union_tag(${name}) AS ${name}_tag`]
  return type === 'VARIANT' ? [`variant_typeof(${name}) AS ${name}_type`] : []
}

const KEY_TYPES = ['INTEGER', 'INTEGER', 'BIGINT', 'BIGINT', 'SMALLINT', 'DECIMAL(18,2)', 'DOUBLE']

export function drawTypedKey(key: number, dice: Dice): TypedText {
  return { type: dice.pick(KEY_TYPES), text: String(key) }
}
