import { statementKind } from '../sql/statement-kind.js'
import { OID } from '../values/types/sql-types.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { readFrontendMessage } from '../wire/server/frontend-message.js'
import {
  bindWith,
  buildDataRow,
  buildRowDescription,
  buildWireMessage,
  type Row,
  readDataRowCells,
  readDescribedColumns,
} from '../wire/server/messages.js'
import { defineLostStatementMutant } from './proxy/fake-responses.js'
import { defineRequestMutant, type Interceptor, type ProxyMutant } from './proxy/fault.js'
import {
  defineResultMutant,
  defineStatefulResultMutant,
  replaceResultRows,
  type StatementResult,
} from './proxy/results.js'

export const PREPARED = {
  'pipelined-execute-lost': defineRequestMutant(
    'of several statements before one Sync only the first is executed',
    () => () => (asked, connection) => {
      const executed = asked.frames.findIndex(({ type }) => type === 'E')
      const again = asked.frames.findIndex(({ type }, at) => type === 'B' && at > executed)
      const isLost = ({ type }: WireMessage, at: number) =>
        type === 'E' && executed >= 0 && again >= 0 && at > again
      return connection.exchange(asked.frames.filter((one, at) => !isLost(one, at)))
    },
  ),
  'portal-page-complete': defineResultMutant(
    'a portal reports completion after its first page',
    (result) => ({ ...result, tag: result.tag ?? `SELECT ${result.rows.length}` }),
  ),
  'portal-page-repeats': defineStatefulResultMutant(
    'the second page of a portal begins with the last row of the first',
    () => () => {
      const held = new WeakMap<object, Row>()
      return (result) => {
        const { portal, rows, tag } = result
        const last = rows.at(-1)
        if (!portal || !last) return result
        const first = held.get(portal)
        held.set(portal, last)
        // All later rows shift by one position.
        const others = tag === undefined ? rows.slice(0, -1) : rows
        return first ? replaceResultRows(result, [first, ...others]) : result
      }
    },
  ),
  'describe-executes': defineRequestMutant(
    'Describe of a statement with RETURNING executes it',
    () => () => async (asked, connection) => {
      for (const what of asked.described) {
        const { sql = '' } = what && 'statement' in what ? what.statement : (what ?? {})
        const isChange = /^\s*(?:insert|update|delete|merge)\b[\s\S]*\breturning\b/i.test(sql)
        if (isChange) await connection.ask(sql.replace(/\$\d+/g, 'NULL'))
      }
      return connection.exchange(asked.frames)
    },
  ),
  'described-unasked': {
    summary: 'Execute also sends a RowDescription, which drivers request only once',
    fault: () => () => (asked, connection) => {
      const isAsked = asked.frames.some(({ type }) => type === 'D')
      const frames = asked.frames.flatMap((one) => {
        const message = readFrontendMessage(one)
        if (message.kind !== 'execute' || isAsked) return [one]
        const describe = buildWireMessage('D', (writer) =>
          writer.uint8('P'.charCodeAt(0)).cstring(message.portal),
        )
        return [describe, one]
      })
      return connection.exchange(frames)
    },
  },
  'stale-plan-after-ddl': defineRequestMutant(
    'a prepared statement omits the columns that were added after it was prepared',
    () => truncateToPreparedColumns,
  ),
  'prepared-names-leak': defineRequestMutant(
    'sessions on one node overwrite named statements that other sessions prepared',
    sharePreparedStatementNames,
  ),
  'prepared-keeps-first-answer': defineStatefulResultMutant(
    'a named statement that is executed again returns its first result',
    () => () => {
      const answers = new WeakMap<object, Map<string, StatementResult>>()
      return (result) => {
        const { portal, tag = '' } = result
        // An unnamed statement is parsed again each time, so it cannot cache a result.
        if (!portal?.statement.name || !/^(?:SELECT|$)/.test(tag)) return result
        const known = answers.getOrInsertComputed(
          portal.statement,
          () => new Map<string, StatementResult>(),
        )
        const asked = JSON.stringify([portal.pages, portal.formats, portal.parameters])
        const first = known.getOrInsert(asked, result)
        return { ...result, rows: first.rows, tag: first.tag }
      }
    },
  ),
  'explain-executes': defineRequestMutant(
    'EXPLAIN executes a write statement',
    () => () => async (asked, connection) => {
      for (const { sql } of asked.statements) {
        const [, change] =
          /^\s*explain\s+((?:insert|update|delete|merge)\b[\s\S]*)$/i.exec(sql) ?? []
        if (change !== undefined) await connection.ask(change)
      }
      return connection.exchange(asked.frames)
    },
  ),
  'deallocate-ignored': defineLostStatementMutant(
    'DEALLOCATE is acknowledged, but the statement can still be executed',
    (sql) => statementKind(sql) === 'DEALLOCATE',
  ),
  'variables-lost': defineLostStatementMutant(
    'SET VARIABLE is acknowledged, but the variable keeps its old value',
    (sql) => /^\s*set\s+variable\b/i.test(sql),
  ),
  'parameters-trimmed': defineParameterMutant(
    'parameters lose the spaces around them',
    (bytes, format) =>
      format === 0
        ? Buffer.from(bytes.toString('latin1').replace(/^ +| +$/g, ''), 'latin1')
        : bytes,
  ),
  'digits-as-number': defineParameterMutant(
    'a text parameter that has only digits is read as a number, so 007 becomes 7',
    (bytes, format) =>
      format === 0
        ? Buffer.from(bytes.toString('latin1').replace(/^(?=\d+$)0+(?=\d)/, ''), 'latin1')
        : bytes,
  ),
  'empty-parameter-as-null': defineParameterMutant(
    'an empty parameter is taken for NULL',
    (bytes) => (bytes.length === 0 ? null : bytes),
  ),
  'int8-parameter-reversed': defineParameterMutant(
    'a binary int8 parameter is read in the wrong byte order',
    (bytes, format, oid) =>
      format === 1 && oid === OID.int8 ? Buffer.from(bytes).reverse() : bytes,
  ),
} satisfies Readonly<Record<string, ProxyMutant>>

/** Defines a mutant that changes bound parameters. `oid` is the type that the client declared, or 0. */
function defineParameterMutant(
  summary: string,
  change: (bytes: Buffer, format: number, oid: number) => Buffer | null,
): ProxyMutant {
  const fault = () => {
    const declared = new Map<string, readonly number[]>()
    const changed = (one: WireMessage): WireMessage => {
      const message = readFrontendMessage(one)
      if (message.kind === 'parse') declared.set(message.name, message.parameterOids)
      if (message.kind !== 'bind') return one
      const { parameterFormats: formats, statement } = message
      const parameters = message.parameters.map((bytes, at) => {
        const format = (formats.length === 1 ? formats[0] : formats[at]) ?? 0
        return bytes && change(bytes, format, declared.get(statement)?.[at] ?? 0)
      })
      return bindWith({ ...message, parameters })
    }
    const intercept: Interceptor = (asked, connection) =>
      connection.exchange(asked.frames.map(changed))
    return intercept
  }
  return { summary, fault: () => fault }
}

/** Truncates results to the number of columns that the named statement had when it was prepared. */
function truncateToPreparedColumns(): Interceptor {
  const counts = new Map<string, number>()
  return async (asked, connection) => {
    for (const one of asked.frames) {
      const message = readFrontendMessage(one)
      if (message.kind !== 'parse' || message.name === '' || message.sql.includes('$')) continue
      const answer = await connection.ask(`SELECT * FROM (${message.sql}) LIMIT 0`)
      const columns = answer.find(({ type }) => type === 'T')
      counts.set(message.name, columns ? readDescribedColumns(columns).length : Infinity)
    }
    const answer = await connection.exchange(asked.frames)
    const name = asked.statements[0]?.portal?.statement.name ?? ''
    const count = counts.get(name) ?? Infinity
    return answer.map((one) => {
      if (one.type === 'T') return buildRowDescription(readDescribedColumns(one).slice(0, count))
      return one.type === 'D' ? buildDataRow(readDataRowCells(one).slice(0, count)) : one
    })
  }
}

/**
 * Replaces a session's named statement with one that another session has since prepared under the
 * same name.
 */
function sharePreparedStatementNames(): () => Interceptor {
  const last = new Map<string, WireMessage>()
  return () => {
    const prepared = new Map<string, WireMessage>()
    return async (asked, connection) => {
      for (const one of asked.frames) {
        const message = readFrontendMessage(one)
        if (message.kind === 'parse' && message.name !== '') {
          prepared.set(message.name, one)
          last.set(message.name, one)
        }
        if (message.kind !== 'bind') continue
        const { statement: name } = message
        const other = last.get(name)
        if (!other || other === prepared.get(name)) continue
        const close = buildWireMessage('C', (writer) =>
          writer.uint8('S'.charCodeAt(0)).cstring(name),
        )
        await connection.exchange([close, other, buildWireMessage('S')])
        prepared.set(name, other)
      }
      return connection.exchange(asked.frames)
    }
  }
}
