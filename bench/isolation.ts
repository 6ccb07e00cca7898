import { judgeTransactions } from '../oracles/isolation/isolation.js'
import { transactionsIn } from '../src/compare/transactions.js'
import { benchmark, count } from './parts/arguments.js'
import { cpuSeconds } from './parts/figures.js'
import { runInMemory } from './parts/transactions-in-memory.js'

const { transactions: commits, sessions } = benchmark(
  'isolation',
  'How many transactions the oracle isolation judges in a second of a processor.',
)
  .option('--transactions <n>', 'of all sessions', count, 100_000)
  .option('--sessions <n>', 'at once', count, 20)
  .parse()
  .opts<{ readonly transactions: number; readonly sessions: number }>()

const ROUNDS = 5

const events = runInMemory('snapshot', { seed: 1, sessions, commits })
for (let round = 0; round < ROUNDS; round += 1) {
  const started = cpuSeconds()
  const all = transactionsIn(events)
  const sight = { isApart: () => false, mayLag: false, isSerializable: false }
  const [found] = judgeTransactions(all, sight)
  const seconds = cpuSeconds() - started
  const perSecond = Math.round(all.length / seconds).toLocaleString('en')
  console.log(
    `${perSecond} transactions a second of a processor, ${events.length} events: ${found?.summary ?? 'no finding'}`,
  )
}
