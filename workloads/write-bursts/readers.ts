import { type ClientCall, defineProgram, readArguments } from '../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  sendCheckedQuery,
  waitMilliseconds,
  withConnection,
} from '../attach-storm/at-once/client-routines.js'
import { newStorm, runWithReconnects } from '../attach-storm/at-once/storm.js'
import { ALL_COUNTERS, ALL_ROWS, SUMS_BY_SESSION, TOTALS } from './texts.js'

const WATCH = {
  /** The watcher stops once this many writers have finished. */
  writers: 1,
  waitMs: 100,
}

export const burstWatcher = defineProgram({
  name: 'burst-watcher',
  summary: 'Repeatedly counts the rows that each session has written, while the writers run.',
  connects: true,
  read: (args) => readArguments('burst-watcher', args, WATCH),
  start: pollSessionSums,
})

function* pollSessionSums({ writers, waitMs }: typeof WATCH, { share }: ClientCall): Client {
  const storm = share(newStorm)
  const isOver = () => storm.isOver || storm.ended >= writers
  yield* runWithReconnects(storm, isOver, function* () {
    while (!isOver()) {
      yield* sendCheckedQuery('sums by session', SUMS_BY_SESSION)
      yield* waitMilliseconds(waitMs)
    }
  })
}

const READ = {
  /** The number of readers, each on a different node. */
  readers: 1,
  /** The maximum number of polls while waiting for followers to catch up. */
  tries: 100,
  waitMs: 100,
}

export const burstReader = defineProgram({
  name: 'burst-reader',
  summary: 'Reads every row that was written, after the writers have finished.',
  connects: true,
  read: (args) => readArguments('burst-reader', args, READ),
  start: function* (args, call): Client {
    for (let left = args.tries; left > 0; left -= 1) {
      const isRead = yield* withConnection(function* () {
        yield* waitForNodesToAgree(args, call)
        yield* sendCheckedQuery('all rows', ALL_ROWS)
        yield* sendCheckedQuery('all counters', ALL_COUNTERS)
      })
      if (isRead) return
      yield* waitMilliseconds(args.waitMs)
    }
  },
})

function* waitForNodesToAgree(
  { readers, tries, waitMs }: typeof READ,
  { share, session }: ClientCall,
): ClientRoutine<void> {
  const { lists } = share(newStorm)
  for (let left = tries; left > 0; left -= 1) {
    const last = (yield* sendCheckedQuery('totals', TOTALS)).outcomes.at(-1)
    lists.set(session, last?.kind === 'rows' ? JSON.stringify(last.rows) : '')
    if (lists.size >= readers && new Set(lists.values()).size === 1) return
    yield* waitMilliseconds(waitMs)
  }
}
