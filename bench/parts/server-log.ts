import { closeSync, openSync, writeSync } from 'node:fs'

/** The formats in which a generated log can be written. */
export const LOG_FORMATS = ['csv', 'json', 'log', 'jsonl'] as const

type LogFormat = (typeof LOG_FORMATS)[number]

export interface LogShape {
  readonly statements: number
  readonly sessions: number
  readonly format: LogFormat
}

interface LoggedText {
  readonly session: number
  readonly sql: string
}

/** A session recreates its table after this many statements, so that tables do not grow with the log. */
const TABLE_STATEMENTS = 500
const ITEMS = 50

/**
 * Generates the statements of an application with many sessions, deterministically. Each session
 * inserts into and updates its own table, partly in transactions, and reads it and a shared table.
 */
function* texts({ statements, sessions }: LogShape): Generator<LoggedText> {
  const values = Array.from({ length: ITEMS }, (_, id) => `(${id}, 'item ${id}', ${id}.25)`)
  yield { session: 0, sql: 'CREATE TABLE items (id INTEGER, name VARCHAR, price DECIMAL(9,2))' }
  yield { session: 0, sql: `INSERT INTO items VALUES ${values.join(', ')}` }
  const done = Array<number>(sessions).fill(0)
  for (let count = 2; count < statements; count += 1) {
    const session = (count * 7 + Math.floor(count / 13)) % sessions
    const step = done[session] ?? 0
    done[session] = step + 1
    yield { session, sql: textOf(session, step) }
  }
}

function textOf(session: number, step: number): string {
  const table = `orders_${session}`
  const at = step % TABLE_STATEMENTS
  const id = at - (at % 10)
  if (at === 0) return `DROP TABLE IF EXISTS ${table}`
  if (at === 1)
    return `CREATE TABLE ${table} (id INTEGER, item INTEGER, amount DECIMAL(9,2), note VARCHAR)`
  const row = `(${id}, ${step % ITEMS}, ${step % 97}.50, 'order ${step} of session ${session}')`
  switch (at % 10) {
    case 2:
    case 7:
      return `INSERT INTO ${table} VALUES ${row}`
    case 3:
      return 'BEGIN'
    case 4:
      return `UPDATE ${table} SET amount = amount + 1 WHERE id = ${id}`
    case 5:
      return `INSERT INTO ${table} VALUES ${row}, ${row}`
    case 6:
      return step % 50 === 6 ? 'ROLLBACK' : 'COMMIT'
    case 8:
      return `SELECT count(*), sum(amount) FROM ${table}`
    case 9:
      return `SELECT o.id, i.name, o.amount FROM ${table} o JOIN items i ON i.id = o.item WHERE o.id = ${id} ORDER BY ALL`
    default:
      return `SELECT note FROM ${table} WHERE id = ${id - 10} ORDER BY note`
  }
}

const BEGIN_MS = Date.UTC(2026, 0, 2)
const FLUSH_LENGTH = 1024 * 1024

/** Writes a log with this number of statements. Returns its size in bytes. */
export function writeServerLog(path: string, shape: LogShape): number {
  const file = openSync(path, 'w')
  let [bytes, count, text] = [0, 0, '']
  const flush = () => {
    bytes += writeSync(file, text)
    text = ''
  }
  for (const one of texts(shape)) {
    text += `${lineOf(one, BEGIN_MS + count, shape.format)}\n`
    count += 1
    if (text.length > FLUSH_LENGTH) flush()
  }
  flush()
  closeSync(file)
  return bytes
}

function lineOf({ session, sql }: LoggedText, timeMs: number, format: LogFormat): string {
  const time = new Date(timeMs).toISOString().replace('T', ' ').replace('Z', ' UTC')
  const id = `6956f000.${(4096 + session).toString(16)}`
  const message = `statement: ${sql}`
  switch (format) {
    case 'csv': {
      const fields = Array<string>(26).fill('')
      fields[0] = time
      fields[5] = id
      fields[11] = 'LOG'
      fields[12] = '00000'
      fields[13] = `"${message.replaceAll('"', '""')}"`
      return fields.join(',')
    }
    case 'json':
      return JSON.stringify({
        timestamp: time,
        session_id: id,
        error_severity: 'LOG',
        state_code: '00000',
        message,
      })
    case 'log':
      return `${time} [${4096 + session}] LOG:  ${message}`
    case 'jsonl':
      return JSON.stringify({ kind: 'sql', session: id, ts_us: timeMs * 1000, sql })
  }
}
