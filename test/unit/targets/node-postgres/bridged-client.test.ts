import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { readDelivery } from '../../../../src/cases/wire-form.js'
import type { Outcome } from '../../../../src/core/outcome.js'
import { BridgedClient } from '../../../../src/targets/postgres-protocol/node-postgres/bridged-client.js'
import { applyResponse } from '../../../../src/targets/postgres-protocol/node-postgres/observed-outcomes.js'
import { toApplicationValue } from '../../../../src/targets/postgres-protocol/node-postgres/parameter-values.js'
import { columnReader } from '../../../../src/values/postgres/column-reader.js'
import { parseDuckType } from '../../../../src/values/types/duck-type.js'
import { ARRAY_OIDS, OID } from '../../../../src/values/types/sql-types.js'
import { readMessage } from '../../../../src/wire/client/backend-message.js'

function buildMessage(type: string, body: Buffer | string): Buffer {
  const message = Buffer.concat([Buffer.from(`${type}\0\0\0\0`), Buffer.from(body)])
  message.writeInt32BE(message.length - 1, 1)
  return message
}

const READY = buildMessage('Z', 'I')
const QUERY = { text: 'SELECT v', values: [], rowMode: 'array' } as const

/** Sends one cell to a real client, and returns the outcome that goldeneye records. */
function observeCell(oid: number, text: string): Outcome | undefined {
  const description = Buffer.concat([Buffer.from('\0\x01v\0'), Buffer.alloc(18)])
  description.writeInt32BE(oid, 10)
  const row = Buffer.concat([Buffer.from('\0\x01\0\0\0\0'), Buffer.from(text)])
  row.writeInt32BE(row.length - 6, 2)
  const client = new BridgedClient()
  client.query(QUERY)
  client.receive(buildMessage('T', description))
  client.receive(buildMessage('D', row))
  client.receive(buildMessage('C', 'SELECT 1\0'))
  client.receive(READY)
  const columns = [{ name: 'v', type: { kind: 'pg', oid, modifier: -1 } }] as const
  const sent: Outcome = { kind: 'rows', columns, rows: [[text]], tag: 'SELECT', count: 1 }
  return applyResponse([sent], client.response)[0]
}

function readCell(type: string, oid: number, text: string) {
  const outcome = observeCell(oid, text)
  const column = outcome?.kind === 'rows' ? outcome.columns[0] : undefined
  return column && columnReader(parseDuckType(type), column.type)(text)
}

afterEach(() => vi.unstubAllEnvs())

test.each([
  ['TIMESTAMP', 1114, '1969-12-31 23:59:59.999999', '1969-12-31 23:59:59.999999'],
  ['DATE', 1082, '5874897-12-31', '5874897-12-31'],
  ['INTERVAL', 1186, '1 year 2 mons -00:00:00.000001', '14 months 0 days -1 microseconds'],
  ['DECIMAL(20,2)[]', 1231, '{123456789012345678.50}', '["123456789012345678.50"]'],
  ['JSON', 114, 'null', 'null'],
  ['JSON', 114, '{"constructor":null}', '{"constructor":null}'],
])('what node-postgres always loses of a %s is not a mismatch', (type, oid, text, canonical) => {
  expect(readCell(type, oid, text)?.replaceAll('"', '')).toBe(canonical.replaceAll('"', ''))
})

test.each([
  ['VARCHAR[]', 1009, '{"a b",null}', "['a b', 'null']"],
  ['INTERVAL', 1186, '3 days 1 year', '{"days":3}'],
  ['TIMESTAMP', 1114, '2026-07-10T01:02:03', 'null'],
])('a %s that node-postgres returns wrongly shows the returned value', (type, oid, text, read) => {
  expect(readCell(type, oid, text)).toBe(`not ${type} (node-postgres reads ${read}): ${text}`)
})

test('an exception in a type parser is a violation that shows the row', () => {
  expect(observeCell(114, 'NaN')).toEqual({
    kind: 'violation',
    what: 'node-postgres fails with a SyntaxError',
    hex: '440000000d0001000000034e614e',
  })
})

test.each([
  [17, 'a\\x00'],
  [1001, '{"a\\\\x00"}'],
])('a value of OID %i on which the bytea parser never returns is a violation', (oid, text) => {
  expect(observeCell(oid, text)).toMatchObject({ what: expect.stringContaining('endless loop') })
})

test('every type parser returns or throws for any text', async () => {
  const oids = Object.values(OID).concat(ARRAY_OIDS)
  const parts = fc.constantFrom(...'\\\\\\{{}}[]=",x01-: ', '001', 'NULL', '2020-01-01', ' mons')
  const texts = fc.string({ unit: parts })
  const oid = fc.oneof(fc.constantFrom(...oids), fc.constantFrom(17, 1001))
  await fc.assert(
    fc.property(oid, texts, (one, text) => {
      expect(['rows', 'violation']).toContain(observeCell(one, text)?.kind)
    }),
    { numRuns: 300 },
  )
})

test('an error event is a violation', () => {
  const client = new BridgedClient()
  client.query(QUERY)
  client.receive(buildMessage('E', 'SERROR\0C42601\0Mno\0\0'))
  client.receive(buildMessage('C', 'SELECT 0\0'))
  expect(applyResponse([], client.response)).toMatchObject([
    { kind: 'violation', what: expect.stringContaining('unexpected commandComplete') },
  ])
})

function isWellFormed(buffer: Buffer): boolean {
  try {
    readMessage({ type: buffer.readUInt8(), buffer, start: 0, body: 5, end: buffer.length })
    return true
  } catch {
    return false
  }
}

test('no sequence of messages that the connection accepts makes the client throw', async () => {
  const message = fc
    .tuple(fc.constantFrom(...'TDCEZ12nsINSAHdc'), fc.uint8Array({ maxLength: 8, max: 2 }))
    .map(([type, body]) => buildMessage(type, Buffer.from(body)))
  await fc.assert(
    fc.property(fc.array(message, { minLength: 20 }), (messages) => {
      const client = new BridgedClient()
      client.query(QUERY)
      for (const one of [...messages.filter(isWellFormed), READY]) client.receive(one)
      expect(client.response).toBeDefined()
    }),
  )
})

test('a named statement is parsed once, whatever the PG* variables are', () => {
  vi.stubEnv('PGSSLMODE', 'require')
  vi.stubEnv('PGSSLNEGOTIATION', 'direct')
  const client = new BridgedClient()
  const named = { ...QUERY, name: 'goldeneye_1' }
  expect(client.query(named).toString('latin1', 0, 1)).toBe('P')
  for (const type of '12nI') client.receive(buildMessage(type, ''))
  client.receive(READY)
  expect(client.query(named).toString('latin1', 0, 1)).toBe('B')
})

test.each([
  ['BOOLEAN', 'false', false],
  ['INTEGER', '0', 0],
  ['BIGINT', '9007199254740993', 9007199254740993n],
  ['DOUBLE', '-0', '-0'],
  ['BLOB', '\\x00ff', Buffer.from([0, 255])],
  ['TIMESTAMPTZ', '2024-02-29 12:30:00.5+00', new Date('2024-02-29T12:30:00.500Z')],
  ['TIMESTAMPTZ', '2024-02-29 12:30:00.000001+00', '2024-02-29 12:30:00.000001+00'],
  ['TIMESTAMPTZ', '2023-02-29 12:30:00+00', '2023-02-29 12:30:00+00'],
  ['JSON', '{"a":1}', { a: 1 }],
  ['JSON', '{"a": 1.0}', '{"a": 1.0}'],
  ['INTEGER[]', '[1, null]', [1, null]],
  ['VARCHAR[]', '["a\\n"]', '["a\\n"]'],
])('the %s parameter %s is converted only if nothing is lost', (type, text, value) => {
  expect(toApplicationValue({ oid: 0, type, text })).toEqual(value)
})

test.each(['copy', 'pipeline', 'extended results=binary', 'prepared fetch=2'])(
  'a case file cannot combine the client with %s',
  (mode) => {
    expect(readDelivery(mode)).toBeDefined()
    expect(readDelivery(`${mode} client=node-postgres`)).toBeUndefined()
  },
)
