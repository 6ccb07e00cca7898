import {
  comparableRows,
  type Evidence,
  type Profile,
  type Row,
  type Rows,
} from '../../src/building-blocks.js'

interface Pair {
  readonly reference: Rows
  readonly subject: Rows
}

/** The columns that hold the snapshot at which a row begins or ends. */
const BEGINS = ['begin_snapshot', 'snapshot_id']
const ENDS = 'end_snapshot'

/**
 * Each row records the snapshots that created and ended it. Returns the earliest snapshot with such
 * an event that only one side has.
 */
export function findFirstDivergence(
  evidence: Evidence,
  from: number,
  { types }: Profile,
): number | undefined {
  const pairs = listReadsFrom(evidence, from).map((pair) => normalizeResultPair(pair, types))
  const files = new Map(pairs.flatMap(({ reference }) => [...mapFilesToBeginSnapshot(reference)]))
  const found = pairs.flatMap((pair) => listDivergentSnapshots(pair, files))
  return found.length === 0 ? undefined : found.reduce((a, b) => Math.min(a, b))
}

function listReadsFrom({ reference, subject }: Evidence, from: number): readonly Pair[] {
  return subject.records.slice(from).flatMap(({ stepIndex, outcomes }) => {
    const [left, right] = [reference.records[stepIndex]?.outcomes.at(-1), outcomes.at(-1)]
    return left?.kind === 'rows' && right?.kind === 'rows'
      ? [{ reference: left, subject: right }]
      : []
  })
}

function normalizeResultPair({ reference, subject }: Pair, types: Profile['types']): Pair {
  const both = comparableRows(reference, subject, types)
  return {
    reference: { ...reference, rows: both.reference },
    subject: { ...subject, rows: both.subject },
  }
}

/**
 * Maps each data file to the snapshot that created it. Rows that describe a file begin at the same
 * snapshot.
 */
function mapFilesToBeginSnapshot(result: Rows): ReadonlyMap<string, number> {
  const [file, begin] = ['data_file_id', 'begin_snapshot'].map((name) =>
    findColumnIndex(result, name),
  )
  const isFiles =
    findColumnIndex(result, 'footer_size') >= 0 && findColumnIndex(result, 'delete_count') < 0
  if (!isFiles || file === undefined || begin === undefined) return new Map()
  return new Map(result.rows.map((row) => [row[file] ?? '', Number(row[begin])]))
}

function findColumnIndex({ columns }: Rows, name: string): number {
  return columns.findIndex((column) => column.name === name)
}

function listDivergentSnapshots(
  { reference, subject }: Pair,
  files: ReadonlyMap<string, number>,
): readonly number[] {
  const places = findColumnIndices(reference)
  const counts = new Map<string, CountAtStep>()
  for (const [rows, sign] of [
    [reference.rows, 1],
    [subject.rows, -1],
  ] as const) {
    for (const row of rows)
      for (const event of listRowVersionEvents(row, places, files)) tallyRowEvent(event, sign)
  }
  return [...counts.values()].flatMap(({ count, at }) => (count === 0 ? [] : [at]))

  function tallyRowEvent({ at, key }: Event, sign: number): void {
    const tally = counts.get(key)
    if (tally) tally.count += sign
    else counts.set(key, { count: sign, at })
  }
}

interface CountAtStep {
  count: number
  readonly at: number
}

interface ColumnIndices {
  readonly begin: number
  readonly end: number
  readonly file: number
}

function findColumnIndices(result: Rows): ColumnIndices {
  const begins =
    BEGINS.map((name) => findColumnIndex(result, name)).find((place) => place >= 0) ?? -1
  return {
    begin: begins,
    end: findColumnIndex(result, ENDS),
    file: findColumnIndex(result, 'data_file_id'),
  }
}

interface Event {
  readonly at: number
  readonly key: string
}

function listRowVersionEvents(
  row: Row,
  { begin, end, file }: ColumnIndices,
  files: ReadonlyMap<string, number>,
): readonly Event[] {
  const ended = end < 0 ? null : (row[end] ?? null)
  const core = JSON.stringify(end < 0 ? row : row.toSpliced(end, 1))
  const born = begin >= 0 ? Number(row[begin]) : files.get(row[file] ?? '')
  return [
    ...(born === undefined ? [] : [{ at: born, key: `begins ${core}` }]),
    ...(ended === null ? [] : [{ at: Number(ended), key: `ends ${ended} ${core}` }]),
  ]
}
