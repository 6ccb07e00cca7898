import { type ClientCall, defineProgram, readArguments } from '../../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  sendOrThrow,
  waitMilliseconds,
  withConnection,
} from './client-routines.js'
import { newStorm } from './storm.js'

const DEFAULTS = {
  number: 0,
  /** The writer stops after this many commits, or when the storm ends. */
  commits: 1,
  pauseMs: 200,
}

const ROWS_PER_WRITER = 1_000_000

export const stormWriter = defineProgram({
  name: 'storm-writer',
  summary: 'Commits one row at a time while other sessions connect and disconnect.',
  connects: true,
  // The oracle no-stall judges its waits.
  expects: ['timeout'],
  read: (args) => readArguments('storm-writer', args, DEFAULTS),
  start: runHomeTableWriter,
})

function* runHomeTableWriter(args: typeof DEFAULTS, { share }: ClientCall): Client {
  const storm = share(newStorm)
  let count = 0
  const isDone = () => count >= args.commits || storm.isOver || storm.isAway
  while (!isDone()) {
    yield* withConnection(function* () {
      while (!isDone()) {
        count += 1
        yield* insertAndCommit(args.number * ROWS_PER_WRITER + count)
        yield* waitMilliseconds(args.pauseMs)
      }
    })
    yield* waitMilliseconds(args.pauseMs)
  }
  storm.ended += 1
}

function* insertAndCommit(key: number): ClientRoutine<void> {
  yield* sendOrThrow('BEGIN')
  yield* sendOrThrow(`INSERT INTO \${schema}.home VALUES (${key})`)
  yield* sendOrThrow('COMMIT')
}
