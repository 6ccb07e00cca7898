import type { Statement, WireForm } from '../../core/statement.js'
import { splitStatements } from '../../sql/split.js'
import { isCommitOrRollback, isQuery, statementKind } from '../../sql/statement-kind.js'
import { inlineIntegers, parameterizeIntegers } from './parameters.js'
import { classifyStatement, type Variation } from './variation.js'

type Rule = Omit<Variation, 'name' | 'phrase'>

/** A server that routes a text by its first word takes a batch with this beginning for a read. */
const BATCH_START = 'SELECT 1 AS i; '
/** In a failed transaction, a query before the COMMIT would keep it from running. */
const BATCH_END = '; SELECT 1 AS i'

/** Each page costs a round trip, so only the `deliveries` workload fetches single rows. */
const FETCH_SIZES = [2, 7, 30] as const

export const asSimpleQuery: Rule = {
  isUsual: true,
  apply: (one) => (isSimple(one) && isSingle(one) ? one : undefined),
  remove: (one) => (isSimple(one) && isSingle(one) ? { ...one, delivery: 'extended' } : one),
}

export const asBatch: Rule = {
  depth: 'sql',
  apply: (one) => {
    const { sql, expect = 'ok', compare, copyData, postgres, waits, mayReject } = one
    if (compare || copyData || postgres || waits || mayReject || expect !== 'ok') return undefined
    if (!isSimple(one) || !isSingle(one) || !classifyStatement(sql)) return undefined
    if (statementKind(sql) === 'COPY' || splitStatements(sql)[0]?.text !== sql) return undefined
    // The rows of a shared table are read from the last result.
    return {
      ...one,
      sql: isCommitOrRollback(statementKind(sql)) ? sql + BATCH_END : BATCH_START + sql,
    }
  },
  remove: (one) => {
    const sql = one.sql.startsWith(BATCH_START)
      ? one.sql.slice(BATCH_START.length)
      : one.sql.replace(BATCH_END, '')
    return { ...one, sql }
  },
}

export const asExtended: Rule = {
  apply: (one) => (isSimple(one) && isSingle(one) ? { ...one, delivery: 'extended' } : undefined),
  remove: (one) =>
    one.delivery === 'extended' && !one.wire && one.params.length === 0
      ? { ...one, delivery: 'simple' }
      : one,
}

export const asPrepared: Rule = {
  apply: (one) => (one.delivery === 'extended' ? { ...one, delivery: 'prepared' } : undefined),
  remove: (one) => (one.delivery === 'prepared' ? { ...one, delivery: 'extended' } : one),
}

export const asPipeline: Rule = {
  apply: (one) => {
    // A listed batch tests the batch, and so does one that another variation has made.
    const isOwnBatch = isSimple(one) && !one.combination && splitStatements(one.sql).length > 1
    const suits = isOwnBatch ? !one.varied?.names.includes('batch') : one.delivery === 'extended'
    return suits && one.params.length === 0 ? { ...one, delivery: 'pipeline' } : undefined
  },
  remove: (one) => {
    if (one.delivery !== 'pipeline') return one
    return { ...one, delivery: isSingle(one) ? 'extended' : 'simple' }
  },
}

/** Without a Describe, a client would not know the columns of a result. */
export function withMessages(messages: string): Variation {
  return {
    name: `messages-${messages}`,
    phrase: `with the messages ${messages}`,
    ...(/B.*S/.test(messages) && { needs: 'portals' }),
    apply: (one) => {
      const { delivery, sql, copyData } = one
      if (delivery !== 'extended' || copyData || !classifyStatement(sql)) return undefined
      if (statementKind(sql) === 'COPY' || (isQuery(sql) && !messages.includes('D')))
        return undefined
      // A Sync may end the unnamed statement, so drivers that send one early use a name.
      return {
        ...one,
        delivery: messages.includes('S') ? 'prepared' : delivery,
        wire: { messages },
      }
    },
    remove: (one) =>
      one.wire?.messages ? { ...dropOption(one, 'messages'), delivery: 'extended' } : one,
  }
}

export const withLiterals: Rule = {
  depth: 'sql',
  isUsual: true,
  apply: (one) => (canBind(one) && parameterizeIntegers(one) ? one : undefined),
  remove: (one) => (canBind(one) && parameterizeIntegers(one)) || one,
}

export function withParameters(kind: 'typed' | 'untyped'): Rule {
  return {
    depth: 'sql',
    apply: (one, { integerColumns }) => {
      if (!canBind(one)) return undefined
      if (kind === 'typed') return parameterizeIntegers(one)
      const bound = parameterizeIntegers(one, integerColumns)
      return bound && addOptions(bound, { declared: '0'.repeat(bound.params.length) })
    },
    remove: (one) => inlineIntegers(dropOption(one, 'declared'), kind === 'untyped'),
  }
}

export const withBinaryParameters: Rule = {
  needs: 'binary-parameters',
  apply: (one) =>
    isParsed(one) && one.params.length > 0 && !one.wire?.declared
      ? addOptions(one, { parameters: 'binary' })
      : undefined,
  remove: (one) => dropOption(one, 'parameters'),
}

export const withBinaryResults: Rule = {
  needs: 'binary-results',
  apply: (one) =>
    one.delivery !== 'simple' && isSingle(one) && isQuery(one.sql)
      ? addOptions(one, { results: 'binary' })
      : undefined,
  remove: (one) => dropOption(one, 'results'),
}

export const withRowLimit: Rule = {
  needs: 'portals',
  apply: (one) =>
    isParsed(one) && statementKind(one.sql) === 'SELECT'
      ? addOptions(one, { fetchRows: FETCH_SIZES[one.sql.length % FETCH_SIZES.length] })
      : undefined,
  remove: (one) => dropOption(one, 'fetchRows'),
}

/** Whether the workload has left the protocol mode open. */
export function mayChangeDelivery({ wire, same, delivery }: Statement): boolean {
  return wire === undefined && same === undefined && delivery !== 'pipeline' && delivery !== 'copy'
}

function isSimple({ delivery, params }: Statement): boolean {
  return delivery === 'simple' && params.length === 0
}

function isParsed({ delivery }: Statement): boolean {
  return delivery === 'extended' || delivery === 'prepared'
}

/** The first test avoids tokenizing, which takes longer than generating the SQL. */
function isSingle({ sql }: Statement): boolean {
  return (/^[A-Z]/.test(sql) && !sql.includes(';')) || splitStatements(sql).length === 1
}

function canBind(one: Statement): boolean {
  const { params, postgres, expect = 'ok' } = one
  return isParsed(one) && params.length === 0 && postgres === undefined && expect === 'ok'
}

function addOptions(one: Statement, options: WireForm): Statement {
  return { ...one, wire: { ...one.wire, ...options } }
}

function dropOption({ wire: all = {}, ...one }: Statement, option: keyof WireForm): Statement {
  const { [option]: _, ...wire } = all
  return Object.keys(wire).length > 0 ? { ...one, wire } : one
}
