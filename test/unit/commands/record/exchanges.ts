import { serialize } from 'pg-protocol/dist/serializer.js'
import type { MessageWriter } from '../../../../src/wire/server/message-writer.js'
import { buildWireMessage, serializeMessage } from '../../../../src/wire/server/messages.js'

export const message = (type: string, write?: (writer: MessageWriter) => MessageWriter) =>
  serializeMessage(buildWireMessage(type, write))
export const ready = message('Z', (writer) => writer.uint8('I'.charCodeAt(0)))
export const done = message('C', (writer) => writer.cstring('SELECT 1'))
const prepared = Buffer.concat([message('1'), message('2')])
const copyIn = message('G', (writer) => writer.uint8(0).int16(0))
const copyData = (text: string) => message('d', (writer) => writer.utf8(text))
const copyFail = (reason: string) => message('f', (writer) => writer.cstring(reason))
export const error = (sqlstate: string) =>
  message('E', (writer) => writer.uint8(67).cstring(sqlstate).uint8(0))

export const { query } = serialize
const { sync } = serialize
const parse = (name: string, text: string, types: number[]) =>
  serialize.parse({ name, text, types })
const bind = (statement: string, values: Buffer[], results: 'text' | 'binary') =>
  serialize.bind({ statement, values, binary: results === 'binary' })
const describe = (name: string) => serialize.describe({ type: 'S', name })
const execute = (rows: number) => serialize.execute({ rows })

/** The client's bytes, and the server's response. */
type Exchange = readonly [client: Buffer, server: Buffer]

export const pack = (...messages: readonly Buffer[]) => Buffer.concat(messages)
const five = Buffer.from([0, 0, 0, 5])

export const exchanges: Readonly<Record<string, readonly Exchange[]>> = {
  simple: [[query('SELECT 1'), pack(done, ready)]],
  refused: [[query('SELEC 1'), pack(error('42601'), ready)]],
  bound: [
    [
      pack(parse('', 'SELECT $1', [23]), bind('', [five], 'binary'), execute(0), sync()),
      pack(prepared, done, ready),
    ],
  ],
  described: [
    [
      pack(parse('s', 'SELECT $1', []), describe('s'), sync()),
      pack(
        message('1'),
        message('t', (writer) => writer.uint16(1).uint32(23)),
        message('n'),
        ready,
      ),
    ],
    [pack(bind('s', [five], 'text'), execute(0), sync()), pack(message('2'), done, ready)],
  ],
  pages: [
    [
      pack(parse('', 'SELECT 2', []), bind('', [], 'text'), execute(1), sync()),
      pack(prepared, message('s'), ready),
    ],
  ],
  pipeline: [
    [
      pack(
        ...['INSERT INTO t VALUES (1)', 'SELECT nosuch', 'SELECT 3'].flatMap((sql) => [
          parse('', sql, []),
          bind('', [], 'text'),
          execute(0),
        ]),
        sync(),
      ),
      pack(prepared, done, error('42703'), ready),
    ],
  ],
  copy: [
    [
      pack(parse('', 'COPY t FROM STDIN', []), bind('', [], 'text'), execute(0), sync()),
      pack(prepared, copyIn),
    ],
    [pack(copyData('1\tü\n'), copyData('2\tb\n'), message('c'), sync()), pack(done, ready)],
  ],
  broken: [
    [query('COPY t FROM STDIN'), copyIn],
    [pack(copyData('1'), copyFail('no more')), pack(error('57014'), ready)],
  ],
}

const rowsOf = (text: string) => pack(copyData(text), message('c'))
const copied = pack(copyIn, done, ready)
const extended = (sql: string) => pack(parse('', sql, []), bind('', [], 'text'), execute(0), sync())

/**
 * Clients that send COPY data before the server asks for it. Each loads `a` into table a and `b`
 * into table b.
 */
export const earlyRows: Readonly<Record<string, readonly Exchange[]>> = {
  'one COPY after the other': [
    [pack(query('COPY a FROM STDIN'), rowsOf('a\n')), copied],
    [pack(query('COPY b FROM STDIN'), copyData('b')), copyIn],
    [rowsOf('\n'), pack(done, ready)],
  ],
  'both before the first response': [
    [
      pack(query('COPY a FROM STDIN'), rowsOf('a\n'), query('COPY b FROM STDIN'), rowsOf('b\n')),
      pack(copied, copied),
    ],
  ],
  'over the extended protocol': [
    [
      pack(
        ...['a', 'b'].flatMap((t) => [extended(`COPY ${t} FROM STDIN`), rowsOf(`${t}\n`), sync()]),
      ),
      pack(prepared, copied, prepared, copied),
    ],
  ],
  'after a rejected COPY': [
    [pack(query('COPY nosuch FROM STDIN'), rowsOf('lost\n')), pack(error('42P01'), ready)],
    [pack(query('COPY a FROM STDIN'), rowsOf('a\n')), copied],
    [pack(query('COPY b FROM STDIN'), rowsOf('b\n')), copied],
  ],
}

const keeps = (unheeded: Buffer, sqlstate: string): readonly Exchange[] => [
  [pack(parse('s', 'SELECT 1', []), sync()), pack(message('1'), ready)],
  [pack(unheeded, sync()), pack(error(sqlstate), ready)],
  [pack(bind('s', [], 'text'), execute(0), sync()), pack(message('2'), done, ready)],
]

/** Exchanges after which the executed statement name still means `SELECT 1` on the server. */
export const keptStatements: Readonly<Record<string, readonly Exchange[]>> = {
  'a Parse that fails': keeps(parse('s', 'SELECT 2', []), '42P05'),
  'a Close and a Parse that are skipped': keeps(
    pack(
      parse('', 'SELEC', []),
      serialize.close({ type: 'S', name: 's' }),
      parse('s', 'SELECT 2', []),
    ),
    '42601',
  ),
}
