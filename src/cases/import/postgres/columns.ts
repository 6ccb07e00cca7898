import type { CollateClause, ColumnDef, Constraint, RangeVar, TypeName } from 'libpg-query'
import { omitConstraint, readConstraint } from './constraints.js'
import type { Context } from './context.js'
import { makeDefaultDeterministic } from './defaults.js'
import type { Column, ColumnType, TableConstraint } from './definitions.js'
import { extractNameParts } from './names.js'
import {
  printNextvalCall,
  resolveSequenceName,
  type Sequence,
  translateSequenceOptions,
} from './sequences.js'
import { type DialectTexts, joinTexts, type Range, type Source, unwrapNode } from './source.js'
import { findTypeEnd } from './types.js'

interface ColumnPlace {
  readonly def: ColumnDef
  /** The index of the token after the definition. */
  readonly to: number
  readonly relation: RangeVar | undefined
}

interface ColumnDefinition {
  readonly column: Column
  readonly constraints: readonly TableConstraint[]
}

/** Translates a column definition in place, and returns what it defines. */
export function translateColumnDefinition(
  source: Source,
  { def, to, relation }: ColumnPlace,
  context: Context,
): ColumnDefinition {
  const { typeName = {}, colname: name = '' } = def
  const typeEnd = findTypeEnd(source, typeName)
  const clauses = listColumnClauses(source, def, to)
  const sequence = { name: resolveSequenceName(relation, name), options: '' }
  const saysNotNull = clauses.some(({ constraint }) =>
    /NOTNULL|PRIMARY/.test(constraint?.contype ?? ''),
  )
  let column: Column = {
    name,
    written: source.name(def.location),
    isRequired: saysNotNull,
    ...readType(source, typeName),
  }
  const numberBy = (own: Sequence): string => {
    column = { ...column, sequence: own, default: { sql: printNextvalCall(own) }, isRequired: true }
    return `DEFAULT ${printNextvalCall(own)}${saysNotNull ? '' : ' NOT NULL'}`
  }
  if (/^(?:small|big)?serial[248]?$/.test(extractNameParts(typeName.names).at(-1) ?? ''))
    source.insert(typeEnd, ` ${numberBy(sequence)}`)
  // STORAGE and COMPRESSION precede the other clauses.
  source.replace({ from: typeEnd, to: clauses[0]?.from ?? to }, '')
  const constraints = clauses.flatMap(
    ({ constraint, ...range }) =>
      (constraint &&
        readConstraint(source, { ...range, constraint, relation, column: name }, context)) ??
      [],
  )
  for (const { constraint, ...range } of clauses) {
    if (!constraint && keepsCollation(def.collClause, context))
      column = { ...column, collation: source.written(range).sql }
    else if (!constraint || omitConstraint(constraint, context)) source.replace(range, '')
    else if (constraint.contype === 'CONSTR_IDENTITY') {
      const options = translateSequenceOptions(source, constraint.options, range.to - 1)
      source.replace(range, numberBy({ ...sequence, options }))
    } else if (constraint.contype === 'CONSTR_DEFAULT') {
      const place = { ...range, expression: constraint.raw_expr, type: column.type, sequence }
      column = { ...column, ...makeDefaultDeterministic(source, place, context) }
    } else if (constraint.contype === 'CONSTR_GENERATED') {
      if (source.word(range.to - 1) === 'STORED')
        source.replace({ from: range.to - 1, to: range.to }, '', 'duckdb')
      column = { ...column, generated: source.written(range) }
    }
  }
  return { column, constraints }
}

export function readType(source: Source, type: TypeName): ColumnType {
  const name = extractNameParts(type.names).at(-1)
  return {
    type: source.written({ from: source.at(type.location), to: findTypeEnd(source, type) }).sql,
    isList: type.arrayBounds !== undefined,
    isBytes: name === 'bytea',
    hasZone: name === 'timestamptz',
  }
}

export function printColumn(column: Column): DialectTexts {
  const { written, type, collation, generated, isRequired } = column
  const preset = column.default && joinTexts(['DEFAULT', column.default])
  return joinTexts([written, type, collation, preset, generated, isRequired && 'NOT NULL'])
}

const DUCKDB_COLLATION = /^(?:nocase|noaccent|nfc|[a-z]{2}(?:_[a-z]{2})?)$/

function keepsCollation(clause: CollateClause | undefined, context: Context): boolean {
  const isKept =
    !context.origin.isPostgres &&
    extractNameParts(clause?.collname).every((name) => DUCKDB_COLLATION.test(name))
  if (!isKept) context.note('collations are omitted')
  return isKept
}

interface Clause extends Range {
  readonly constraint: Constraint | undefined
}

function listColumnClauses(
  source: Source,
  { constraints = [], collClause }: ColumnDef,
  end: number,
) {
  const starts = constraints.flatMap((node) => {
    const constraint = unwrapNode('Constraint', node)
    return constraint ? [{ constraint, from: source.at(constraint.location) }] : []
  })
  const collation = collClause && { constraint: undefined, from: source.at(collClause.location) }
  const all = [...starts, ...(collation ? [collation] : [])].toSorted((a, b) => a.from - b.from)
  return all.map((clause, at): Clause => ({ ...clause, to: all[at + 1]?.from ?? end }))
}
