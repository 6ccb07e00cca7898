import { createTextFieldReader } from '../../targets/duckdb/copy-in/cell-readers.js'
import { OID } from '../../values/types/sql-types.js'
import type { Bind } from '../../wire/server/frontend-message.js'
import { decodeUtf8 } from '../../wire/server/message-reader.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import type { EngineParameter } from '../engine.js'
import {
  chooseNumericType,
  decodeBinaryParameter,
  getDuckDBTypeForOid,
  getParameterOid,
} from './formats/parameters.js'
import { formatOf, type PreparedStatement } from './portal.js'

export function bindParameters(bind: Bind, statement: PreparedStatement): EngineParameter[] {
  const { parameters, parameterFormats: formats } = bind
  const count = statement.parameterTypes.length
  if (formats.length > 1 && formats.length !== parameters.length) {
    throw buildProtocolViolation(
      `bind message has ${formats.length} parameter formats but ${parameters.length} parameters`,
    )
  }
  if (parameters.length !== count) {
    throw buildProtocolViolation(
      `bind message supplies ${parameters.length} parameters, ` +
        `but prepared statement "${bind.statement}" requires ${count}`,
    )
  }
  return parameters.map((bytes, index) =>
    decodeParameter(bytes, formatOf(formats, index), index, statement),
  )
}

function decodeParameter(
  bytes: Buffer | null,
  format: 0 | 1,
  index: number,
  { parameterOids, parameterTypes }: PreparedStatement,
): EngineParameter {
  const oid = parameterOids[index] ?? 0
  const found = parameterTypes[index]
  const known = getDuckDBTypeForOid(oid) ?? (found === 'UNKNOWN' ? undefined : found)
  if (bytes === null) return { type: known, text: null }
  const text =
    format === 1
      ? decodeBinaryParameter(bytes, oid === 0 ? getParameterOid(found ?? 'UNKNOWN') : oid)
      : decodeUtf8(bytes)
  const type = known ?? (oid === OID.numeric ? chooseNumericType(text) : undefined)
  // A JSON list is first parsed as a list of strings (see castTexts).
  const written = type?.replace(/^JSON\b/, 'VARCHAR')
  return { type, text: written === undefined ? text : createTextFieldReader(written)(text) }
}

/** A non-fatal protocol error, after which the client's messages are still readable. */
export function buildProtocolViolation(message: string): ProtocolError {
  return new ProtocolError(message, '08P01', false)
}
