import {
  cross,
  type Entry,
  type Family,
  listEntries,
  statement,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { selectContexts, sendInContext } from './contexts.js'
import { COMMON_SHAPES } from './shapes.js'
import { readUnlessStateIsRead } from './table-combinations.js'
import { copyIn, integer, text, type Write } from './writes.js'

const SIZES_MAX = {
  /** The usual limit of a log entry. */
  valueBytes: 1_048_576,
  /** Some libraries allow 999. */
  parameters: 1030,
  columns: 257,
  copyRows: 10_001,
  /** A cluster may commit each statement of a batch separately, and the batch has one timeout. */
  batchStatements: 257,
  /** DuckDB's row groups have 122,880 rows. */
  tableRows: 122_881,
}

/** These can stall an ordinary server, so only a user who names `large-writes` gets them. */
const EXTREME_SIZES = { parameters: 32_770, batchStatements: 1025, tableRows: 245_761 }

/** Just above the usual intervals of heartbeats, leases and background flushes. */
const IDLE_MS_MAX = 5500

/** Writes to the table `t#` that exceed a usual limit of buffers, log entries or idle time. */
interface Size extends Entry {
  readonly write: (sizes: Readonly<typeof SIZES_MAX>) => readonly Write[]
}

const INSERT = 'INSERT INTO t# (k, v)'
const EXTENDED = { delivery: 'extended', expect: 'ok' } as const

const SIZES = listEntries<Size>({
  'large COPY in the extended protocol': {
    needs: ['copy-from-stdin'],
    write: ({ copyRows }) => [{ ...copyManyRows(copyRows), delivery: 'extended' }],
  },
  'long literal': {
    write: ({ valueBytes }) => [`${INSERT} VALUES (1, '${countUpTo(valueBytes)}')`],
  },
  'long parameter': {
    write: ({ valueBytes }) => [
      statement(`${INSERT} VALUES (1, $1)`, { ...EXTENDED, params: [text(countUpTo(valueBytes))] }),
    ],
  },
  'long computed value': {
    write: ({ valueBytes }) => [
      `${INSERT} VALUES (1, repeat('é€', ${Math.ceil(valueBytes / 5)}))`,
      'UPDATE t# SET n = 1',
    ],
  },
  'many rows': {
    write: ({ tableRows }) => [
      `${INSERT} SELECT i, 'a' FROM generate_series(1, ${tableRows}) AS s(i)`,
      'UPDATE t# SET n = k WHERE k % 3 > 0',
      'DELETE FROM t# WHERE k % 100 > 0',
    ],
  },
  'many parameters': {
    write: ({ parameters }) => [
      statement(
        `INSERT INTO t# (k) VALUES ${repeat(parameters, (at) => `($${at + 1})`).join(', ')}`,
        { ...EXTENDED, params: repeat(parameters, integer) },
      ),
    ],
  },
  'many columns': {
    write: ({ columns }) => [
      `CREATE TABLE wide# AS SELECT ${repeat(columns, (at) => `${at} AS x${at}`).join(', ')}`,
      `UPDATE wide# SET x${columns - 1} = -1`,
      `INSERT INTO t# (k) SELECT x${columns - 1} FROM wide#`,
    ],
  },
  'large COPY': {
    needs: ['copy-from-stdin'],
    write: ({ copyRows }) => [copyManyRows(copyRows)],
  },
  // Each update hashes the previous value, so the result shows whether one was lost or repeated.
  'long batch': {
    write: ({ batchStatements }) => [
      [
        `${INSERT} VALUES (1, '')`,
        ...repeat(batchStatements - 1, () => 'UPDATE t# SET v = md5(v)'),
      ].join('; '),
    ],
  },
  'idle time': {
    write: () => [
      `${INSERT} VALUES (1, 'a')`,
      statement('UPDATE t# SET n = 1', { expect: 'ok', wire: { idleMs: IDLE_MS_MAX } }),
    ],
  },
})

const READ =
  'SELECT count(*) AS row_count, max(k) AS k_max, count(n) AS n_count, max(md5(v)) AS v_hash FROM t#'

/** The basics send every size once. The idle time is within a transaction, which a server is most likely to time out. */
export function listSizes(subject: WorkloadContext): Family {
  const contexts = selectContexts('autocommit', 'committed transaction')
  const combinations = cross(SIZES, COMMON_SHAPES, contexts).map(([size, shape, context]) => {
    const isBasic = !shape.key && (size.name === 'idle time') !== (context.commitsEach === true)
    const write = () => {
      const body = sendInContext(context, size.write(chooseSizes(subject, isBasic)))
      return (
        body && {
          lines: [...shape.create('t#', 't#'), ...body, ...readUnlessStateIsRead(READ, subject)],
        }
      )
    }
    return { parts: [size, shape, context], isBasic, write }
  })
  return { name: 'sizes', combinations, repeatsEntries: true, perCaseMax: 4 }
}

/** The longest batch would be a sixth of all the statements of the basics. */
const BASIC_BATCH_STATEMENTS = 65

function chooseSizes(
  { hasExtremeSizes }: WorkloadContext,
  isBasic: boolean,
): Parameters<Size['write']>[0] {
  if (hasExtremeSizes) return { ...SIZES_MAX, ...EXTREME_SIZES }
  return { ...SIZES_MAX, ...(isBasic && { batchStatements: BASIC_BATCH_STATEMENTS }) }
}

function copyManyRows(count: number): ReturnType<typeof copyIn> {
  return copyIn('COPY t# (k, v) FROM STDIN', repeat(count, (at) => `${at}\té${at}\n`).join(''))
}

function repeat<T>(length: number, build: (at: number) => T): readonly T[] {
  return Array.from({ length }, (_, at) => build(at))
}

const BLOCK_BYTES = 64

/** Builds a text that is one byte longer than `bytes`, and in which no block repeats. */
function countUpTo(bytes: number): string {
  return `${repeat(bytes / BLOCK_BYTES, (at) => String(at).padEnd(BLOCK_BYTES, '.')).join('')}!`
}
