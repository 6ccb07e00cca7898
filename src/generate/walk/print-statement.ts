import type { Statement } from '../../core/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import { literal, statementWriter } from '../writer.js'
import type { Pools } from './scene.js'
import { type Part, printSql, type Value } from './sql.js'

/** Prints the values of a statement as parameters, or as literals with or without their casts. */
export function printStatement(sql: Part, pools: Pools, hasParameters: boolean): Statement {
  const { dice, language } = pools
  const writer = statementWriter(hasParameters ? dice.pick(['extended', 'prepared']) : 'simple')
  const omitsCasts = pools.uses('literal-without-cast', 2)
  const printLiteral = (value: Value): string => {
    const { type, text, isTyped } = value
    if (text === null) return isTyped ? `NULL::${type}` : 'NULL'
    const plain = literal(value, isTyped && type !== 'INTEGER')
    if (isTyped || !plain.startsWith("'") || !(omitsCasts || type === 'VARCHAR')) return plain
    return language.has('plain') && !/^\{|\$/.test(text) && pools.uses('dollar-quotes', 12)
      ? `$$${text}$$`
      : quoteString(text)
  }
  const text = printSql(sql, (value) =>
    language.cast(hasParameters ? writer.value(value) : printLiteral(value)),
  )
  return writer.done(text)
}
