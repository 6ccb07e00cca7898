import { type ClientCall, defineProgram, readArguments } from '../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  waitMilliseconds,
} from '../attach-storm/at-once/client-routines.js'
import { newStorm, runWithReconnects } from '../attach-storm/at-once/storm.js'
import { newProgress } from './progress.js'
import { BALANCE, buildSelectStatement } from './texts.js'
import { readTableRows, runInTransaction, sendTransactionStep } from './transaction.js'

const DEFAULTS = {
  /** Read the active keys until this many writers have finished. With 0, read everything once. */
  writers: 0,
  waitMs: 100,
  keys: 1,
  lists: 1,
  serializable: false,
}

export const transactionsReader = defineProgram({
  name: 'transactions-reader',
  summary: 'Reads lists, registers and accounts during and after concurrent writes.',
  connects: true,
  read: (args) => readArguments('transactions-reader', args, DEFAULTS),
  start: runTransactionReader,
})

function* runTransactionReader(args: typeof DEFAULTS, { share }: ClientCall): Client {
  const { writers, keys, lists, serializable: isSerializable } = args
  const [storm, progress] = [share(newStorm), share(newProgress)]
  let isRead = false
  const isOver = () => (writers === 0 ? isRead : storm.isOver || storm.ended >= writers)
  const readAll = () => {
    const first = progress.list(0, lists)
    return readTables(
      keys,
      writers === 0 ? undefined : `k BETWEEN ${first} AND ${first + keys - 1}`,
    )
  }
  yield* runWithReconnects(storm, isOver, function* () {
    do {
      isRead = yield* runInTransaction({ isSerializable, isKept: true }, readAll)
      yield* waitMilliseconds(args.waitMs)
    } while (isRead && !isOver())
  })
}

function* readTables(accounts: number, lists: string | undefined): ClientRoutine<void> {
  yield* readTableRows('registers')
  yield* sendTransactionStep(
    { kind: 'read', table: 'accounts', total: accounts * BALANCE },
    buildSelectStatement('accounts'),
  )
  yield* readTableRows('lists', lists)
}
