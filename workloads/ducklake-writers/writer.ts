import {
  type ClientCall,
  clip,
  defineProgram,
  diceOf,
  readArguments,
} from '../../src/building-blocks.js'
import { newStorm, type Storm } from '../attach-storm/at-once/storm.js'
import {
  type Client,
  type ClientRoutine,
  emitFactNote,
  waitMilliseconds,
} from './client-routines.js'
import { isRetried } from './conflict.js'
import { getLedgerFactory, type Ledger, OLD_LAKE } from './ledger.js'
import {
  type CommitResult,
  type LakeWriterState,
  type PendingOperation,
  runCommitAttempt,
} from './operate.js'

/** The arguments of a writer. Most defaults are those of the DuckLake extension. */
const DEFAULTS = {
  /** Distinguishes the writers of a run in UUIDs, paths and keys. */
  number: 0,
  seed: 0,
  commits: 8,
  attempts: 10,
  /** The ducklake_retry_wait_ms setting. Plans with few writers lower it to save time. */
  waitMs: 100,
  backoff: 1.5,
  /**
   * The longest pause before an operation. It is scaled up after operations that needed many
   * attempts, to reduce contention.
   */
  thinkMs: 0,
  tables: 8,
  reads: 1,
  lake: OLD_LAKE,
  /** The number of the operation that migrates the lake from 1.0 to 1.1, or 0 for none. */
  migratesAt: 0,
  /** The endpoint makes writers block each other, so the migration first waits for all others. */
  waits: false,
}

type WriterArgs = typeof DEFAULTS

/** The operation budget per requested commit. It exceeds 1 because some operations abort. */
const OPERATIONS_PER_COMMIT_MAX = 5
const OPERATIONS_MIN = 20

/** A writer stops after this many consecutive operations without a usable result: see isUnanswered. */
const UNANSWERED_MAX = 10

/**
 * After an operation with more attempts than this, the writer doubles its pause, up to
 * PAUSE_FACTOR_MAX times `thinkMs`.
 */
const ATTEMPTS_FEW = 2
const PAUSE_FACTOR_MAX = 16
const OPERATIONS_PER_SLOWDOWN = 10
const HELD_FACTOR_MAX = 4
const THINK_POLL_MS = 500

/** Each writer numbers its operations in a separate range. */
const NUMBERS_PER_WRITER = 1_000_000

export const ducklakeWriter = defineProgram({
  name: 'ducklake-writer',
  summary: 'Commits one operation at a time and retries on conflicts, like a DuckLake client.',
  // The reference replays each attempt, and commit-protocol judges its races.
  expects: ['rejection'],
  read: (args) => readArguments('ducklake-writer', args, DEFAULTS),
  start: runLakeWriter,
})

function* runLakeWriter(args: WriterArgs, call: ClientCall): Client {
  const ledger = call.share(getLedgerFactory(args.lake))
  try {
    yield* commitAll(args, call, ledger)
  } finally {
    ledger.ended += 1
  }
}

function* commitAll(
  args: WriterArgs,
  { session, share }: ClientCall,
  ledger: Ledger,
): ClientRoutine<void> {
  const storm = share(newStorm)
  const writer: LakeWriterState = {
    ledger,
    dice: diceOf(args.seed),
    tablesMax: args.tables,
    reads: args.reads,
    waits: args.waits,
    seen: 0,
  }
  const operationsMax = args.commits * OPERATIONS_PER_COMMIT_MAX + OPERATIONS_MIN
  let [committed, unanswered, openAt, pauseFactor] = [0, 0, 0, 1]
  for (let n = 1; storm.isHeld || n <= operationsMax; n += 1) {
    // Whether an unanswered commit succeeded is decided once a writer has seen a snapshot with its id or a later one.
    if (!storm.isHeld && committed >= args.commits && writer.seen >= openAt) return
    const goal = {
      key: `{"op":"${session}.${n}"}`,
      number: args.number * NUMBERS_PER_WRITER + n,
      migrates: n === args.migratesAt,
    }
    // Every commit is replayed and checked afterward, so they get rarer in a long series of faults.
    const heldFactor = 1 + n / OPERATIONS_PER_SLOWDOWN
    const thinkMs = storm.isOver
      ? 0
      : args.thinkMs * (storm.isHeld ? Math.min(heldFactor, HELD_FACTOR_MAX) : pauseFactor)
    yield* think((thinkMs * writer.dice.below(1001)) / 1000, storm)
    const { ending, attempts } = yield* commitOperationWithRetries(writer, goal, args)
    // The pause shrinks as fast as it grows, so that the last remaining writer does not wait needlessly.
    pauseFactor =
      attempts > ATTEMPTS_FEW
        ? Math.min(pauseFactor * 2, PAUSE_FACTOR_MAX)
        : Math.max(pauseFactor / 2, 1)
    if (ending.kind === 'committed') committed += 1
    if (ending.kind === 'unknown') openAt = Math.max(openAt, ending.position)
    unanswered = isUnanswered(ending) ? unanswered + 1 : 0
    if (unanswered >= UNANSWERED_MAX && !storm.isHeld) {
      return yield* emitFactNote(
        'client-ended',
        `${UNANSWERED_MAX} consecutive operations committed nothing`,
      )
    }
  }
  yield* emitFactNote('client-ended', `${operationsMax} operations were not enough`)
}

/** The pauses during a series of faults are long, so they end with the series. */
function* think(ms: number, storm: Storm): ClientRoutine<void> {
  if (!storm.isHeld) return yield* waitMilliseconds(ms)
  for (let left = ms; left > 0 && storm.isHeld; left -= THINK_POLL_MS)
    yield* waitMilliseconds(Math.min(left, THINK_POLL_MS))
}

/** Whether COMMIT got no response, the error is not retryable, or the catalog is unknown. */
function isUnanswered(ending: CommitResult): boolean {
  if (ending.kind === 'unknown') return true
  if (ending.kind === 'given-up') return ending.isLost === true
  return ending.kind === 'failed' && !isRetried(ending.message)
}

interface Operated {
  readonly ending: CommitResult
  readonly attempts: number
}

function* commitOperationWithRetries(
  writer: LakeWriterState,
  goal: PendingOperation,
  args: WriterArgs,
): ClientRoutine<Operated> {
  for (let number = 0; ; number += 1) {
    const ending = yield* runCommitAttempt(writer, goal, number)
    const because = yield* recordAttemptEnd(ending, number + 1 >= args.attempts)
    if (because !== undefined || ending.kind !== 'failed') {
      if (because !== undefined) yield* emitFactNote('gave-up', because)
      if (isUnanswered(ending)) yield* waitMilliseconds(args.waitMs)
      return { ending, attempts: number + 1 }
    }
    const share = (500 + writer.dice.below(501)) / 1000
    yield* waitMilliseconds(args.waitMs * share * args.backoff ** number)
  }
}

/** Records how an attempt ended. Returns the reason if the client aborts. */
function* recordAttemptEnd(
  ending: CommitResult,
  isLast: boolean,
): ClientRoutine<string | undefined> {
  switch (ending.kind) {
    case 'committed':
      if (ending.warning !== undefined)
        yield* emitFactNote('commit-at-risk', summarizeMessage(ending.warning))
      return undefined
    case 'given-up':
      return ending.because
    case 'unknown':
      yield* emitFactNote('unknown-commit', summarizeMessage(ending.message))
      return isRetried(ending.message)
        ? 'COMMIT outcome unknown, and a DuckLake client would retry it'
        : 'COMMIT outcome unknown'
    case 'failed':
      if (!isRetried(ending.message)) {
        return `a non-retryable error, at ${ending.at}: ${summarizeMessage(ending.message)}`
      }
      yield* emitFactNote('lost-race', `at ${ending.at}`)
      return isLast ? 'every attempt lost a conflict' : undefined
  }
}

const SHOWN_MAX = 100

/** The first line of a message, with `n` for numbers, so that similar messages are counted together. */
function summarizeMessage(message: string): string {
  const [line = ''] = message.trimStart().split('\n', 1)
  return clip(line.replaceAll(/\d+/g, 'n'), SHOWN_MAX)
}
