import {
  type ClientCall,
  type Delivery,
  type Dice,
  defineProgram,
  diceOf,
  type ExpectedWrite,
  isNoAnswer,
  type Reply,
  readArguments,
  type Statement,
  type StatementWriter,
  statement,
  statementWriter,
} from '../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  sendCheckedQuery,
} from '../attach-storm/at-once/client-routines.js'
import {
  isBusy,
  newStorm,
  pauseIfThrottled,
  runWithReconnects,
  type Storm,
} from '../attach-storm/at-once/storm.js'
import { parseNameList } from './name-list.js'
import { OwnRows } from './own-rows.js'
import { buildSessionSumsSql, COUNTERS, COUNTERS_MAX, KEYED, PLAIN, removeSchema } from './texts.js'

interface WritePlace {
  readonly table: string
  readonly rows: OwnRows
  readonly dice: Dice
  readonly hasKey: boolean
  readonly canReturn: boolean
  readonly kinds: readonly string[]
}

interface DrawnWrite {
  readonly statement: Statement
  readonly expected: ExpectedWrite
}

const ROWS_MAX = 4
const VALUE_MAX = 9

type Draw = (place: WritePlace, writer: StatementWriter) => DrawnWrite

const KINDS = ['insert', 'violation', 'update', 'delete', 'counter']

/** Rows are inserted whatever the `kinds` are, because the other writes need them. */
function drawWrite(place: WritePlace, delivery: Delivery): DrawnWrite {
  const { dice, rows, canReturn, kinds } = place
  const ifListed = (kind: string, ...draws: Draw[]) => (kinds.includes(kind) ? draws : [])
  const choices: readonly Draw[] = [
    ...[drawInsert, drawInsert, drawInsert, ...ifListed('violation', insertRefused)],
    ...(rows.count > 0 ? ifListed('update', drawUpdate, drawUpdate, drawUpdate) : []),
    ...(rows.count > 0 ? ifListed('delete', drawDelete) : []),
    ...(canReturn ? ifListed('counter', drawCounterIncrement) : []),
  ]
  return dice.pick(choices)(place, statementWriter(delivery))
}

function drawInsert(place: WritePlace, writer: StatementWriter): DrawnWrite {
  const { table, rows, dice } = place
  const changed = Array.from({ length: 1 + dice.below(ROWS_MAX) }, () => ({
    key: rows.newKey(),
    before: null,
    after: String(1 + dice.below(VALUE_MAX)),
  }))
  const values = changed.map(({ key, after }) => formatRowTuple(writer, key, after))
  return buildRowChangeWrite(place, writer, {
    sql: `INSERT INTO ${table} VALUES ${values.join(', ')}`,
    changed,
  })
}

function drawUpdate(place: WritePlace, writer: StatementWriter): DrawnWrite {
  const { table, rows, dice } = place
  const more = 1 + dice.below(VALUE_MAX)
  const changed = rows.take(dice, ROWS_MAX).map(([key, value]) => ({
    key,
    before: String(value),
    after: String(value + more),
  }))
  const added = writer.value({ type: 'INTEGER', text: String(more) })
  return buildRowChangeWrite(place, writer, {
    sql: `UPDATE ${table} SET v = v + ${added} WHERE k IN (${formatKeyList(writer, changed)})`,
    changed,
  })
}

function drawDelete(place: WritePlace, writer: StatementWriter): DrawnWrite {
  const { table, rows, dice } = place
  const changed = rows.take(dice, ROWS_MAX).map(([key, value]) => ({
    key,
    before: String(value),
    after: null,
  }))
  return buildRowChangeWrite(place, writer, {
    sql: `DELETE FROM ${table} WHERE k IN (${formatKeyList(writer, changed)})`,
    changed,
  })
}

interface Change {
  readonly sql: string
  readonly changed: Extract<ExpectedWrite, { kind: 'changes' }>['rows']
}

function buildRowChangeWrite(
  { table, dice, canReturn }: WritePlace,
  writer: StatementWriter,
  { sql, changed }: Change,
): DrawnWrite {
  const returns = canReturn && dice.chance(1, 2)
  return {
    statement: writer.done(returns ? `${sql} RETURNING k, v` : sql),
    expected: {
      kind: 'changes',
      rows: changed,
      table: removeSchema(table),
      ...(returns && { returns }),
    },
  }
}

function insertRefused(
  { table, rows, dice, hasKey }: WritePlace,
  writer: StatementWriter,
): DrawnWrite {
  const [first, last] = [rows.newKey(), rows.newKey()]
  const known = hasKey ? rows.someKey(dice) : undefined
  const flaw =
    known === undefined
      ? formatRowTuple(writer, rows.newKey(), null)
      : formatRowTuple(writer, known, '1')
  const values = [formatRowTuple(writer, first, '1'), flaw, formatRowTuple(writer, last, '1')]
  return {
    statement: writer.done(`INSERT INTO ${table} VALUES ${values.join(', ')}`),
    expected: { kind: 'violates', keys: [first, last] },
  }
}

function drawCounterIncrement({ dice }: WritePlace, writer: StatementWriter): DrawnWrite {
  const counter = String(dice.below(COUNTERS_MAX))
  const key = writer.value({ type: 'INTEGER', text: counter })
  return {
    statement: writer.done(`UPDATE ${COUNTERS} SET n = n + 1 WHERE k = ${key} RETURNING n`),
    expected: { kind: 'counts', counter },
  }
}

function formatRowTuple(writer: StatementWriter, key: string, value: string | null): string {
  const [k, v] = [
    writer.value({ type: 'BIGINT', text: key }),
    writer.value({ type: 'INTEGER', text: value }),
  ]
  return `(${k}, ${v})`
}

function formatKeyList(writer: StatementWriter, changed: Change['changed']): string {
  return changed.map(({ key }) => writer.value({ type: 'BIGINT', text: key })).join(', ')
}

const DEFAULTS = {
  number: 0,
  seed: 0,
  writes: 1,
  /** Whether the endpoint supports unique keys, RETURNING, and binary parameters. */
  keys: false,
  returning: false,
  binary: false,
  kinds: KINDS.join(' '),
}

type WriterArgs = Omit<typeof DEFAULTS, 'kinds'> & Pick<WritePlace, 'kinds'>

/**
 * The number of protocol modes that sessions use. Within each mode, every second session writes to
 * the keyed table.
 */
const MODE_COUNT = 4
/** A pipelining session sends this many writes before it reads the first response. */
const PIPELINED = 5
/** A session reads its own rows about once per this many requests. */
const READS_EVERY = 25

export const burstWriter = defineProgram({
  name: 'burst-writer',
  summary: 'Writes its own rows and shared counters as fast as the server responds.',
  connects: true,
  reducible: { argument: 'kinds', names: KINDS },
  // The oracle acknowledged-writes knows which writes violate a constraint.
  expects: ['constraint'],
  read: (given): WriterArgs => {
    const args = readArguments('burst-writer', given, DEFAULTS)
    return { ...args, kinds: parseNameList(args.kinds, KINDS) }
  },
  start: runBurstWriter,
})

interface Writing {
  readonly args: WriterArgs
  readonly place: WritePlace
  readonly storm: Storm
  left: number
}

function* runBurstWriter(args: WriterArgs, { share }: ClientCall): Client {
  const storm = share(newStorm)
  const hasKey = args.keys && Math.floor(args.number / MODE_COUNT) % 2 === 0
  const place = {
    table: hasKey ? KEYED : PLAIN,
    rows: new OwnRows(args.number),
    dice: diceOf(args.seed),
    hasKey,
    canReturn: args.returning,
    kinds: args.kinds,
  }
  const writing: Writing = { args, place, storm, left: args.writes }
  const isOver = () => !isBusy(writing)
  yield* runWithReconnects(storm, isOver, () => sendWriteBurst(writing))
  storm.ended += 1
}

function* sendWriteBurst(writing: Writing): ClientRoutine<void> {
  const { args, place } = writing
  const { rows, dice, table } = place
  while (isBusy(writing)) {
    yield* pauseIfThrottled(writing.storm, 'bursts')
    const { request, drawn } = drawWriteRequest(writing)
    yield { kind: 'note', note: { kind: 'writes', writes: drawn.map(({ expected }) => expected) } }
    const reply: Reply = yield { kind: 'send', statement: request }
    const { outcomes } = reply
    writing.left -= drawn.length
    for (const [at, { expected }] of drawn.entries()) rows.answered(expected, outcomes[at], reply)
    if (outcomes.length < drawn.length || outcomes.some(isNoAnswer)) return
    if (!dice.chance(1, READS_EVERY)) continue
    const { row, except } = rows.sums
    yield* sendCheckedQuery('own rows', buildSessionSumsSql(table, args.number, except), row)
  }
}

interface DrawnRequest {
  readonly request: Statement
  readonly drawn: readonly DrawnWrite[]
}

function drawWriteRequest({ args, place, left }: Writing): DrawnRequest {
  const binary = args.binary ? ({ wire: { parameters: 'binary' } } as const) : {}
  const one = (write: DrawnWrite, more: Partial<Statement> = {}) => ({
    request: { ...write.statement, ...more },
    drawn: [write],
  })
  switch (args.number % MODE_COUNT) {
    case 0:
      return one(drawWrite(place, 'prepared'), binary)
    case 1:
      return one(drawWrite(place, 'extended'))
    case 2:
      return one(drawWrite(place, 'simple'))
    default: {
      const length = Math.min(PIPELINED, Math.max(1, left))
      const drawn = Array.from({ length }, () => drawWrite(place, 'simple'))
      const sql = drawn.map((write) => write.statement.sql).join(';\n')
      const request = statement(sql, { delivery: 'pipeline', wire: { sync: 'each' } })
      return { request, drawn }
    }
  }
}
