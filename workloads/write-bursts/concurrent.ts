import * as fc from 'fast-check'
import {
  type ClientCall,
  type Dice,
  defineProgram,
  defineWorkload,
  diceOf,
  type ExpectedWrite,
  type Plan,
  type Reply,
  readArguments,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  isDone,
  withConnection,
} from '../attach-storm/at-once/client-routines.js'
import { newStorm } from '../attach-storm/at-once/storm.js'
import { planOfBurst, READERS } from './burst.js'
import { KEYS_PER_SESSION } from './own-rows.js'
import { burstReader, burstWatcher } from './readers.js'
import { buildTableSetupSql, COUNTERS, PLAIN, removeSchema } from './texts.js'

const WRITERS = 6
const WRITES_PER_WRITER = 12
/** Every second writer sends this many writes at once, so that writes of several nodes wait in a replica's queue together. */
const PIPELINED = 4

/** Cases that older versions stored have no `number`, and their tables have no columns for the accounting. */
const DEFAULTS = { number: 0, seed: 0, writes: 1, sequence: false, pipelined: 1 }
const OLDER_TABLES = { cells: '${schema}.cells', log: '${schema}.log', v: 'v', count: '', one: '' }
const TABLES = { cells: COUNTERS, log: PLAIN, v: 'mixed', count: ', n = n + 1', one: ', 1' }

type WriterArgs = typeof DEFAULTS
type DrawnWrite = readonly [sql: string, ExpectedWrite]

/** Each value depends on all earlier ones, so nodes that apply two writes in a different order never converge. */
function drawWrite(dice: Dice, key: string, { number, sequence }: WriterArgs): DrawnWrite {
  const { cells, log, v, count, one } = number > 0 ? TABLES : OLDER_TABLES
  const [k, n] = [dice.below(2), 1 + dice.below(999)]
  const update = (added: number | string): [string, ExpectedWrite] => [
    `UPDATE ${cells} SET ${v} = (${v} * 31 + ${added}) % 1000003${count} WHERE k = ${k}`,
    { kind: 'counts', counter: String(k) },
  ]
  const insert = (source: string): [string, ExpectedWrite] => [
    `INSERT INTO ${log} ${source}`,
    { kind: 'changes', rows: [{ key, before: null, after: '1' }], table: removeSchema(log) },
  ]
  return dice.pick([
    update(n),
    update(n),
    update(`(SELECT ${v} FROM ${cells} WHERE k = ${1 - k})`),
    insert(`SELECT ${key}${one}, count(*) FROM ${log}`),
    insert(`SELECT ${key}${one}, ${v} FROM ${cells} WHERE k = ${k}`),
    ...(sequence ? [insert(`VALUES (${key}${one}, nextval('\${schema}.ids'))`)] : []),
  ])
}

/** `decided` is the write that this statement commits. */
function* send(sql: string, decided?: ExpectedWrite): ClientRoutine<Reply> {
  if (decided) yield { kind: 'note', note: { kind: 'writes', writes: [decided] } }
  return yield { kind: 'send', statement: statement(sql) }
}

/** Conflicts and rejections are allowed, so a failure only ends the transaction. */
function* sendInTransaction(sql: string, write: ExpectedWrite | undefined): ClientRoutine<Reply> {
  const isWritten = isDone(yield* send('BEGIN')) && isDone(yield* send(sql))
  const reply = isWritten ? yield* send('COMMIT', write) : undefined
  return reply?.status === 'I' ? reply : yield* send('ROLLBACK')
}

function* sendPipeline(all: readonly DrawnWrite[]): ClientRoutine<Reply> {
  yield { kind: 'note', note: { kind: 'writes', writes: all.map(([, write]) => write) } }
  const sql = all.map(([text]) => text).join(';\n')
  return yield {
    kind: 'send',
    statement: statement(sql, { delivery: 'pipeline', wire: { sync: 'each' } }),
  }
}

function* runWriter(args: WriterArgs, { share }: ClientCall): Client {
  const dice = diceOf(args.seed)
  let nextKey = args.number * KEYS_PER_SESSION
  const draw = (): DrawnWrite => drawWrite(dice, String(nextKey++), args)
  const sendNext = (): ClientRoutine<Reply> => {
    if (args.pipelined > 1) return sendPipeline(Array.from({ length: args.pipelined }, draw))
    const sendWrite = dice.chance(1, 3) ? sendInTransaction : send
    const [sql, write] = draw()
    return sendWrite(sql, args.number > 0 ? write : undefined)
  }
  yield* withConnection(function* () {
    for (let done = 0; done < args.writes; done += Math.max(1, args.pipelined)) {
      const { status } = yield* sendNext()
      if (status !== 'I') return
    }
  })
  share(newStorm).ended += 1
}

const racingWriter = defineProgram({
  name: 'racing-writer',
  summary: 'Sends writes whose result depends on their order.',
  connects: true,
  read: (args) => readArguments('racing-writer', args, DEFAULTS),
  start: runWriter,
})

export const replicationConcurrent = defineWorkload({
  name: 'replication-concurrent',
  summary: 'Sessions on all writable nodes send concurrent updates that do not commute.',
  requires: ['replicas', 'multi-session', 'schemas', 'transactions'],
  features: [],
  programs: [racingWriter],
  plan: (context) => fc.nat().map((seed) => buildPlan(seed, context)),
})

function buildPlan(seed: number, { supports }: WorkloadContext): Plan {
  // A DuckLake has neither keys nor sequences.
  const sequence = supports('on-conflict')
  return planOfBurst({
    sessions: WRITERS,
    total: WRITERS * WRITES_PER_WRITER,
    hasClock: false,
    creation: [
      ...(sequence ? ['CREATE SEQUENCE ${schema}.ids'] : []),
      ...buildTableSetupSql({ hasKeys: false, moreColumns: ', mixed BIGINT DEFAULT 1' }),
    ],
    writer: (number, writes) => ({
      program: racingWriter.name,
      args: {
        number,
        seed: seed + number,
        writes,
        sequence,
        pipelined: number % 2 === 0 ? PIPELINED : 1,
      },
    }),
    watcher: () => ({ program: burstWatcher.name, args: { writers: WRITERS } }),
    reader: () => ({ program: burstReader.name, args: { readers: READERS } }),
    readsEachNode: true,
  })
}
