import {
  cross,
  type Dice,
  type Entry,
  formatTextLiteral,
  listEntries,
  type ScalarType,
  type StagedScript,
  type StoredFamily,
  shuffle,
} from '../../../src/building-blocks.js'
import { ARRANGEMENTS, type Pair } from './arrangements.js'

/** The table `t#` has the value `stored` in its column `x`. `others` are the type's other edge values. */
interface Values {
  readonly type: string
  readonly stored: string
  readonly others: readonly string[]
}

/** Two statements that give a column values which its statistics do not cover. */
interface ValueChange extends Entry {
  readonly print: (values: Values) => readonly [first: string, second: string]
}

const VALUE_CHANGES = listEntries<ValueChange>({
  'insert and delete': { print: (values) => [insertOthers(values), 'DELETE FROM t# WHERE k = 1'] },
  'update to another value and to NULL': {
    print: ({ stored, others: [other = stored] }) => [
      `UPDATE t# SET x = ${other} WHERE k = 1`,
      'UPDATE t# SET x = NULL WHERE k = 2',
    ],
  },
  'add the column again': {
    print: (values) => [
      'ALTER TABLE t# DROP COLUMN x',
      `ALTER TABLE t# ADD COLUMN x ${values.type}`,
    ],
  },
  'insert and copy': {
    print: (values) => [insertOthers(values), 'CREATE OR REPLACE TABLE t# AS SELECT * FROM t#'],
  },
})

export function listStoredTypes(types: readonly ScalarType[]): StoredFamily['combinations'] {
  return cross(types, VALUE_CHANGES).map(([type, change]) => (dice): StagedScript => {
    const arrangement = dice.pick(ARRANGEMENTS.filter(({ isCommon }) => isCommon))
    const stages = arrangement.arrange(writeValues(type, change, dice))
    return { parts: [type, change, arrangement], stages }
  })
}

function writeValues(type: ScalarType, change: ValueChange, dice: Dice): Pair {
  const [stored = 'NULL', ...others] = shuffle(dice, type.edges).map(
    (edge) => `${formatTextLiteral(edge)}::${type.name}`,
  )
  const values = { type: type.name, stored, others }
  const bounds = type.nested ? undefined : ([stored, stored] as const)
  const table = { name: 't#', columns: [{ name: 'x', bounds, isInexact: !type.exact }] }
  const [first, second] = change.print(values)
  const rows = [1, 2, 3].map((key) => `(${key}, ${stored})`)
  return {
    create: [`CREATE TABLE t# (k INTEGER, x ${type.name})`],
    fill: { lines: [`INSERT INTO t# VALUES ${rows.join(', ')}`], table },
    first: { lines: [first], table },
    second: { lines: [second], table },
    probe: () => [insertOthers(values)],
  }
}

function insertOthers({ others }: Values): string {
  const rows = [...others, 'NULL'].map((value, at) => `(${10 + at}, ${value})`)
  return `INSERT INTO t# VALUES ${rows.join(', ')}`
}
