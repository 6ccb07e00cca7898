import {
  asParameter,
  type CopyFormat,
  copyRows,
  type Entry,
  hasCopyForm,
  listEntries,
  literal,
  type Parameter,
  type Statement,
  statement,
  type TypedText,
} from '../../../../src/building-blocks.js'

export type Rows = readonly (readonly TypedText[])[]

export interface Way extends Entry {
  /** By default, it can carry every type. */
  readonly carries?: (type: string) => boolean
}

/** A way for values to get from a client into the table `t#`. */
export interface WayIn extends Way {
  readonly write: (rows: Rows) => Statement
}

/** A way for the rows of a query to get to a client. */
export interface WayOut extends Way {
  readonly form: Pick<Statement, 'delivery' | 'wire'>
}

/** The lists whose elements need no quotes, so that braces turn DuckDB's text into PostgreSQL's. */
const PLAIN_LIST = /^(?:INTEGER|BOOLEAN)\[\d*\]$/

/** The types that PostgreSQL's binary format cannot hold, even as a wider type. */
const WITHOUT_BINARY = /^(?:ENUM|STRUCT|MAP|UNION|VARIANT|GEOMETRY|TIME_NS|TIMESTAMP_NS)|\]\[/

export const WAYS_IN = listEntries<WayIn>({
  literals: { write: (rows) => statement(printInsert(rows, literal), { expect: 'ok' }) },
  'text parameters': { write: (rows) => insertParameters(rows, asParameter) },
  'binary parameters': {
    needs: ['binary-parameters'],
    carries: (type) => !WITHOUT_BINARY.test(type),
    write: (rows) => ({
      ...insertParameters(rows, (parameter) => ({
        parameter,
        sql: (name) => `${name}::${parameter.type}`,
      })),
      wire: { parameters: 'binary' },
    }),
  },
  'COPY FROM as text': copyAsText('text'),
  'COPY FROM as CSV': copyAsText('csv'),
  'COPY FROM as binary': {
    needs: ['copy-from-stdin-binary'],
    carries: hasBinaryCopyForm,
    write: (rows) => copyFrom('binary', rows),
  },
})

const BINARY = { results: 'binary' } as const

export const WAYS_OUT = listEntries<WayOut>({
  'text results': { form: { delivery: 'simple' } },
  'binary results': { needs: ['binary-results'], form: { delivery: 'extended', wire: BINARY } },
  'COPY TO as text': { needs: ['copy-to-stdout'], form: { delivery: 'copy' } },
  'COPY TO as CSV': {
    needs: ['copy-to-stdout'],
    form: { delivery: 'copy', wire: { syntax: 'csv' } },
  },
  'COPY TO as binary': {
    needs: ['copy-to-stdout', 'copy-binary', 'binary-results'],
    carries: (type) => hasBinaryCopyForm(type) && type !== 'BIT',
    form: { delivery: 'copy', wire: BINARY },
  },
})

/** A binary COPY names no types, so client and server agree only on those that PostgreSQL has. */
function hasBinaryCopyForm(type: string): boolean {
  return hasCopyForm(type, 'binary') || type === 'INTEGER[]'
}

export function printValues(rows: Rows, print: (value: TypedText) => string): string {
  return `VALUES ${rows.map((row) => `(${row.map((value) => print(value)).join(', ')})`).join(', ')}`
}

function printInsert(rows: Rows, print: (value: TypedText) => string): string {
  return `INSERT INTO t# ${printValues(rows, print)}`
}

function insertParameters(rows: Rows, bind: typeof asParameter): Statement {
  const params: Parameter[] = []
  const sql = printInsert(rows, (value) => {
    const bound = bind(value)
    return bound.sql(`$${params.push(bound.parameter)}`)
  })
  return statement(sql, { params, delivery: 'extended', expect: 'ok' })
}

/** Clients write a list as a PostgreSQL array. Types that PostgreSQL lacks have only DuckDB's text. */
function copyAsText(format: CopyFormat): WayIn {
  const toArray = ({ type, text }: TypedText): TypedText => ({
    type,
    text:
      text !== null && PLAIN_LIST.test(type) ? `{${text.slice(1, -1).replaceAll(' ', '')}}` : text,
  })
  return {
    needs: ['copy-from-stdin'],
    carries: (type) => !type.endsWith(']') || PLAIN_LIST.test(type),
    write: (rows) =>
      copyFrom(
        format,
        rows.map((row) => row.map(toArray)),
      ),
  }
}

function copyFrom(format: CopyFormat, rows: Rows): Statement {
  const copyData = copyRows(format, rows)
  return statement(`COPY t# FROM STDIN (FORMAT ${format})`, { copyData, expect: 'ok' })
}
