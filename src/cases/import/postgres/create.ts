import type { CreateStmt, Node, RangeVar } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import { printColumn, translateColumnDefinition } from './columns.js'
import { omitConstraint, printConstraint, readConstraint } from './constraints.js'
import type { Context } from './context.js'
import type { Column, TableConstraint } from './definitions.js'
import { createSequence } from './sequences.js'
import {
  type DialectTexts,
  findNodes,
  joinTexts,
  type Source,
  type Translation,
  unwrapNode,
} from './source.js'
import type { Table } from './tables.js'

type Elements = Pick<Table, 'columns' | 'constraints'>

/** Translates CREATE TABLE. The sequences of its columns are created first. */
export function createTable(source: Source, node: CreateStmt, context: Context): Translation {
  const { relation, tableElts = [], inhRelations = [] } = node
  const open = source.nameEnd(source.at(relation?.location))
  const isListed = source.word(open) === '(' && !node.ofTypename
  const parts = isListed ? source.parts(open) : []
  const columns: Column[] = []
  const constraints: TableConstraint[] = []
  const add = (more: Elements): void => {
    columns.push(...more.columns)
    constraints.push(...more.constraints)
  }
  for (const parent of inhRelations) add(copyElements(parent, context))
  const isKept = parts.map((part, at) => {
    const [constraint, def] = [
      unwrapNode('Constraint', tableElts[at]),
      unwrapNode('ColumnDef', tableElts[at]),
    ]
    if (constraint) {
      const read = readConstraint(source, { ...part, constraint, relation }, context)
      if (read) constraints.push(read)
      return !omitConstraint(constraint, context)
    }
    const own = def && translateColumnDefinition(source, { def, to: part.to, relation }, context)
    add(own ? { ...own, columns: [own.column] } : copyElements(tableElts[at], context))
    return true
  })
  source.removeParts(parts, isKept)
  const end = isListed ? findClosingBracket(source.tokens, open) + 1 : open
  source.replace({ from: end, to: source.tokens.length }, '')
  if (inhRelations.length > 0 || node.partspec)
    context.note('partitions and inherited tables are independent tables')
  if (/DROP|DELETE/.test(node.oncommit ?? '')) context.note('ON COMMIT actions are omitted')
  const table = { ...createEmptyTable(source, relation, context), columns, constraints }
  const exists = context.tables.list().some(({ key }) => key === table.key)
  if (!exists || !node.if_not_exists) context.tables.save(table)
  const copies =
    inhRelations.length > 0 || tableElts.some((one) => unwrapNode('TableLikeClause', one))
  return [
    ...columns.flatMap(({ sequence }) => (sequence ? createSequence(sequence) : [])),
    copies
      ? joinTexts([source.written({ from: 0, to: open }), printElements(table)])
      : source.written(),
  ]
}

export function defineView(
  source: Source,
  relation: RangeVar | undefined,
  context: Context,
): Translation {
  const { tables } = context
  const reads = findNodes('RangeVar', source.tree).map((one) => tables.keyOf(one))
  const create = source.written()
  tables.save({ ...createEmptyTable(source, relation, context), view: { create, reads } })
  return [create]
}

/** The parenthesized list of a CREATE TABLE. */
export function printElements({ columns, constraints }: Elements): DialectTexts {
  const kept = constraints.filter(({ isOmitted }) => !isOmitted)
  return joinTexts(
    ['(', joinTexts([...columns.map(printColumn), ...kept.map(printConstraint)], ', '), ')'],
    '',
  )
}

function createEmptyTable(
  source: Source,
  relation: RangeVar | undefined,
  { tables }: Context,
): Table {
  return {
    key: tables.keyOf(relation, true),
    name: relation?.relname ?? '',
    written: source.name(relation?.location),
    isTemporary: relation?.relpersistence === 't',
    columns: [],
    constraints: [],
    indexes: [],
  }
}

/** The bits of LIKE ... INCLUDING in PostgreSQL's parse tree. */
const INCLUDING = { constraints: 4, defaults: 8, generated: 16, indexes: 64 } as const
const INHERITED = INCLUDING.constraints | INCLUDING.defaults | INCLUDING.generated

/** The columns and constraints that a table gets from a parent or a LIKE clause. */
function copyElements(node: Node | undefined, { tables }: Context): Elements {
  const like = unwrapNode('TableLikeClause', node)
  const { columns = [], constraints = [] } =
    tables.find(like?.relation ?? unwrapNode('RangeVar', node)) ?? {}
  const includes = (what: keyof typeof INCLUDING): boolean =>
    ((like ? (like.options ?? 0) : INHERITED) & INCLUDING[what]) !== 0
  return {
    columns: columns.map((column) => ({
      ...column,
      sequence: undefined,
      default: includes('defaults') ? column.default : undefined,
      generated: includes('generated') ? column.generated : undefined,
    })),
    constraints: constraints.filter(
      ({ kind }) =>
        kind !== 'FOREIGN KEY' && includes(kind === 'CHECK' ? 'constraints' : 'indexes'),
    ),
  }
}
