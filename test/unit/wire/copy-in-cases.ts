import { canonicalizeRows } from '../../../src/compare/rows/cells.js'
import type { Reply } from '../../../src/core/outcome.js'
import { type CopyData, type Statement, statement } from '../../../src/core/statement.js'
import type { Session } from '../../../src/core/target.js'

/** A table, a COPY into it, and a query that reads what was stored. */
export interface CopyInCase {
  readonly name: string
  readonly table: string
  readonly copy: string
  readonly data: CopyData
  /** Defaults to all columns of `t`, unordered. */
  readonly read?: string
}

const text = (...lines: readonly string[]): CopyData => ({ text: `${lines.join('\n')}\n` })

/** One field of a binary row: null, or its bytes in hex with optional spaces for readability. */
type BinaryField = string | null

function binary(...rows: readonly (readonly BinaryField[])[]): CopyData {
  const header = `${Buffer.from('PGCOPY\n\xff\r\n\0', 'latin1').toString('hex')}0000000000000000`
  const int = (value: number, digits: number) =>
    (value < 0 ? value + 16 ** digits : value).toString(16).padStart(digits, '0')
  const field = (hex: BinaryField) => {
    if (hex === null) return int(-1, 8)
    const bytes = hex.replaceAll(' ', '')
    return int(bytes.length / 2, 8) + bytes
  }
  const lines = rows.map((row) => int(row.length, 4) + row.map(field).join(''))
  return { hex: `${header}${lines.join('')}ffff` }
}

const utf8 = (value: string) => Buffer.from(value).toString('hex')

const TWO = 'a INTEGER, b VARCHAR'

/** Cases that both PostgreSQL and DuckDB support, using types that both have. */
export const COPY_IN_CASES: readonly CopyInCase[] = [
  {
    name: 'NULL, empty text, escapes',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: text('1\t\\N', '2\t', '3\tx\\ty\\nz\\\\q\\b\\f\\r\\v', '4\t\\\\N', '\\N\tN'),
  },
  {
    name: 'bytes that are written as numbers',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: text('1\t\\303\\244\\x41\\x7', '2\t\\101b', '3\t\\xc3\\xa4\\q'),
  },
  {
    name: 'an escaped line end and an escaped tab',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: { text: '1\ta\\\nb\n2\tc\\\td\n' },
  },
  {
    name: 'multibyte characters split across messages',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: text(...Array.from({ length: 300 }, (_, at) => `${at}\tä€𝄞${'ö'.repeat(at % 7)}`)),
  },
  {
    name: 'the end-of-data marker',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: text('1\tone', '\\.'),
  },
  {
    name: 'CRLF line endings and an unterminated last line',
    table: TWO,
    copy: 'COPY t FROM STDIN',
    data: { text: '1\tone\r\n2\ttwo' },
  },
  {
    name: 'a different line ending inside quotes',
    table: TWO,
    copy: 'COPY t FROM STDIN CSV',
    data: { text: '1,"one\nmore"\r\n2,two\r\n' },
  },
  { name: 'no row', table: TWO, copy: 'COPY t FROM STDIN', data: { text: '' } },
  {
    name: 'some columns, in a different order',
    table: 'a INTEGER DEFAULT 7, b VARCHAR, c INTEGER',
    copy: 'COPY t (c, b) FROM STDIN;',
    data: text('1\tone', '2\ttwo'),
  },
  {
    name: 'options of the text format',
    table: TWO,
    copy: "COPY t FROM STDIN (DELIMITER '|', NULL 'none')",
    data: text('1|none', '2|\\N', 'none|a\\|b'),
  },
  {
    name: 'options in the old syntax',
    table: TWO,
    copy: "COPY t FROM STDIN WITH DELIMITER AS ',' NULL AS ''",
    data: text('1,', ',b'),
  },
  {
    name: 'CSV',
    table: TWO,
    copy: 'COPY t FROM STDIN (FORMAT csv)',
    data: text('1,', '2,""', '3,"a,b""c', 'd"', '4,\\N', '5, x ', '6,a"b,c"d', ',"\\."'),
  },
  {
    name: 'CSV with options',
    table: 'a VARCHAR, b VARCHAR, c VARCHAR',
    copy: `COPY t FROM STDIN (FORMAT csv, HEADER, DELIMITER ';', QUOTE '''', ESCAPE '\\', NULL 'x', FORCE_NULL (a), FORCE_NOT_NULL (b))`,
    data: text('c;b;a', "'x';x;'x'", "x;'it\\'s';x", "'\\\\';;\\n"),
  },
  {
    name: 'CSV in the old syntax',
    table: TWO,
    copy: 'COPY t FROM STDIN CSV HEADER',
    data: text('b,a', '1,one'),
  },
  {
    name: 'types in text',
    table:
      'a BOOLEAN, b SMALLINT, c BIGINT, d DOUBLE PRECISION, e DECIMAL(9,2), f DATE, g TIMESTAMP, h INTERVAL, i UUID',
    copy: 'COPY t FROM STDIN',
    data: text(
      't\t-32768\t9223372036854775807\t-1.5e-300\t1.50\t2024-02-29\t2024-02-29 12:34:56.789\t1 year 2 mons -3 days 04:05:06.5\t00000000-0000-4000-8000-0123456789ab',
      'f\t0\t-1\tNaN\t-0.01\t0044-03-15 BC\t0044-03-15 12:00:00 BC\t-1 days\t00000000-0000-4000-8000-0123456789AB',
      'true\t1\t0\tInfinity\t0\tinfinity\t-infinity\t00:00:00\t\\N',
    ),
  },
  {
    name: 'arrays in text',
    table: 'a INTEGER[], b VARCHAR[]',
    copy: 'COPY t FROM STDIN',
    data: text('{1,NULL,3}\t{a,"b c",NULL,"NULL",""}', '{}\t{"x\\\\"y"}', '\\N\t\\N'),
  },
  {
    name: 'binary',
    table: TWO,
    copy: 'COPY t FROM STDIN (FORMAT binary)',
    data: binary(['00000001', utf8('ä€𝄞')], ['ffffffff', ''], [null, null]),
  },
  {
    name: 'binary in the old syntax, without a row',
    table: TWO,
    copy: 'COPY t FROM STDIN BINARY',
    data: binary(),
  },
  {
    name: 'types in binary',
    table:
      'a BOOLEAN, b SMALLINT, c BIGINT, d DOUBLE PRECISION, e DECIMAL(9,2), f DATE, g TIMESTAMP, h INTERVAL, i UUID, j REAL',
    copy: 'COPY t (a, b, c, d, e, f, g, h, i, j) FROM STDIN WITH (FORMAT "binary")',
    data: binary(
      [
        ...['01', '8000', '7fffffffffffffff', '3ff8000000000000', '0002 0000 4000 0002 0001 1388'],
        ...['00000001', '00000000000f4240', '00000000000f4240 00000002 00000003'],
        ...['00000000000040008000 0123456789ab', '3fc00000'],
      ],
      [
        '00',
        null,
        null,
        'fff0000000000000',
        null,
        '7fffffff',
        '8000000000000000',
        null,
        null,
        null,
      ],
    ),
  },
  {
    name: 'an array in binary',
    table: 'a INTEGER[]',
    copy: 'COPY t FROM STDIN (FORMAT binary)',
    data: binary(['00000001 00000001 00000017 00000002 00000001 00000004 00000005 ffffffff']),
  },
]

/** Data that every server must reject without storing any of it. */
export const WRONG_COPY_DATA: readonly CopyInCase[] = [
  ['a text for an INTEGER', 'COPY t FROM STDIN', text('1\tone', 'x\ttwo')],
  ['a field too few', 'COPY t FROM STDIN', text('1\tone', '2')],
  ['a field too many', 'COPY t FROM STDIN', text('1\tone', '2\ttwo\t')],
  ['an open quote', 'COPY t FROM STDIN CSV', text('1,one', '2,"two')],
  ['mixed line endings', 'COPY t FROM STDIN', text('1\tone\r', '2\ttwo')],
  ['mixed line endings in CSV', 'COPY t FROM STDIN CSV', text('1,one', '2,two\r')],
  ['binary data that is text', 'COPY t FROM STDIN BINARY', text('1\tone')],
  ['a binary row too short', 'COPY t FROM STDIN BINARY', binary(['00000001'])],
  ['an INTEGER of three bytes', 'COPY t FROM STDIN BINARY', binary(['000001', ''])],
  ['a duplicate key', 'COPY t FROM STDIN', text('1\tone', '2\ttwo', '1\tthree')],
  ['an end-of-data marker inside a row', 'COPY t FROM STDIN', text('1\\.\tone')],
  ['invalid UTF-8', 'COPY t FROM STDIN', text('1\t\\303')],
].map(([name, copy, data]) => ({
  name: name as string,
  table: 'a INTEGER PRIMARY KEY, b VARCHAR',
  copy: copy as string,
  data: data as CopyData,
}))

/** Runs a COPY on both sides, and returns each side's response and table contents in a comparable form. */
export async function playCopy(
  { subject, reference }: { readonly subject: Session; readonly reference: Session },
  { table, copy, data, read = 'SELECT * FROM t' }: CopyInCase,
  delivery: Statement['delivery'],
): Promise<{ readonly subject: CopyResult; readonly reference: CopyResult }> {
  const send = (session: Session, sql: string, more: Partial<Statement> = {}) =>
    session.send(statement(sql, more), { timeoutMs: 20_000 })
  const played = async (session: Session) => {
    await send(session, `DROP TABLE IF EXISTS t`)
    await send(session, `CREATE TABLE t (${table})`)
    const copied = await send(session, copy, { copyData: data, delivery })
    return { copied, stored: await send(session, read) }
  }
  const [theirs, ours] = [await played(subject), await played(reference)]
  return { subject: resultOf(theirs, ours), reference: resultOf(ours, ours) }
}

export interface CopyResult {
  /** The number of rows, or `error`. */
  readonly answer: string
  readonly rows: readonly string[]
}

interface Played {
  readonly copied: Reply
  readonly stored: Reply
}

function resultOf({ copied, stored }: Played, twin: Played): CopyResult {
  const [outcome] = copied.outcomes
  const answer = outcome?.kind === 'done' ? `${outcome.tag} ${outcome.affected}` : outcome?.kind
  const [rows] = stored.outcomes
  const [own] = twin.stored.outcomes
  if (rows?.kind !== 'rows' || own?.kind !== 'rows')
    throw new Error(`the table cannot be read: ${JSON.stringify(rows)}`)
  const cells = rows === own ? rows.rows : canonicalizeRows(rows, own.columns)
  return {
    answer: `${answer}, ${copied.outcomes.length} outcome, ${copied.status}`,
    rows: cells.map((row) => JSON.stringify(row)).toSorted(),
  }
}
