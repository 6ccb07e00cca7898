import { pickAny, pickSome } from '../../swarm.js'
import { defineStatement, mayMoveTable, type Operation, type Turn } from '../operation.js'
import { drawExpression, drawFilter } from '../pools/expressions.js'
import { listNames, MANY_ROWS } from '../scene.js'
import { type Part, q, words } from '../sql.js'
import { drawTableElements, listIndexable } from './definitions.js'

const TABLES_MAX = 4

export const CREATE_TABLE: Operation = defineStatement(
  'create-table',
  (turn) => turn.tables.length < TABLES_MAX && drawCreate(turn, drawTableElements),
  { weight: 3 },
)

export const CREATE_TABLE_AS: Operation = defineStatement(
  'create-table-as',
  (turn) => turn.tables.length < TABLES_MAX && drawCreate(turn, () => drawCopy(turn)),
)

export const TABLE_OPERATIONS: readonly Operation[] = [
  CREATE_TABLE,
  CREATE_TABLE_AS,
  defineStatement('table-replaced', drawReplacement, { needs: ['duckdb-types'] }),
  defineStatement('drop-table', drawDrop, { weight: 3 }),
  {
    name: 'index',
    kind: 'ddl',
    weight: 2,
    scansRows: true,
    needs: ['on-conflict'],
    run: createIndex,
  },
  defineStatement(
    'drop-index',
    ({ objects, dice }) => {
      const index = pickAny(
        dice,
        objects.filter(({ kind }) => kind === 'INDEX'),
      )
      return index && words('DROP INDEX', dice.chance(1, 3) && 'IF EXISTS', index.name)
    },
    { weight: 3 },
  ),
]

function drawCreate(turn: Turn, drawBody: (turn: Turn, prefix: string) => Part): Part {
  const { dice, language, names } = turn
  const isTemporary = !language.isLake && turn.tables.length > 0 && turn.uses('temporary-table', 4)
  const prefix = isTemporary ? '' : turn.drawPrefix()
  const head = ['CREATE', isTemporary && 'TEMP', 'TABLE', dice.chance(1, 8) && 'IF NOT EXISTS']
  // DuckDB 1.5 lets a temporary table reference a stored one, whose writes then fail with an internal error.
  const own = isTemporary ? { ...turn, tables: [] } : turn
  return words(...head, `${prefix}${names.drawNew()}`, drawBody(own, prefix))
}

function drawCopy(turn: Turn): Part {
  const { table, dice, language } = turn
  const columns = pickSome(dice, table.columns)
  // PostgreSQL derives other types and collations from expressions.
  const items = columns.map(({ name, type }) =>
    language.isShared || dice.chance(2, 3)
      ? name
      : q`${drawExpression(turn, type, table.columns)} AS ${name}`,
  )
  const filter =
    (table.countRows() >= MANY_ROWS || dice.chance(1, 2)) && q`WHERE ${drawFilter(turn)}`
  return words(
    q`AS SELECT ${items} FROM ${table.name}`,
    filter,
    dice.chance(1, 10) && 'WITH NO DATA',
  )
}

function drawReplacement(turn: Turn): Part {
  const { table, dice, privacy } = turn
  if (privacy === 'shared' || !mayMoveTable(turn)) return undefined
  const body = dice.chance(1, 2)
    ? drawCopy(turn)
    : drawTableElements({ ...turn, tables: [] }, table.prefix)
  return words('CREATE OR REPLACE', table.isTemporary && 'TEMP', 'TABLE', table.name, body)
}

function drawDrop({ table, dice, language }: Turn): Part {
  const cascades = !language.isLake && dice.chance(1, 4)
  return words('DROP TABLE', dice.chance(1, 3) && 'IF EXISTS', table.name, cascades && 'CASCADE')
}

function createIndex(turn: Turn): void {
  const { table, dice, language } = turn
  const columns = pickSome(dice, listIndexable(turn, table.columns), dice.pick([1, 1, 3]))
  if (columns.length === 0) return
  const isComputed = !language.isShared && turn.uses('expression-index')
  const bare = { ...turn, objects: [] }
  const terms = isComputed
    ? columns.map(({ type }) => q`(${drawExpression(bare, type, columns)})`)
    : listNames(columns).map((name) => (turn.uses('descending-index') ? `${name} DESC` : name))
  const name = turn.names.drawNew()
  const head = words(
    'CREATE',
    dice.chance(1, 3) && 'UNIQUE',
    'INDEX',
    dice.chance(1, 8) && 'IF NOT EXISTS',
  )
  if (turn.send(q`${head} ${name} ON ${table.name} (${terms})`))
    turn.remember({ kind: 'INDEX', name: `${table.prefix}${name}` })
}
