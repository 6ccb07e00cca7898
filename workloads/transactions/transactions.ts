import * as fc from 'fast-check'
import {
  defineWorkload,
  growWithIndex,
  type Plan,
  type Workload,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { stormClock } from '../attach-storm/at-once/clock.js'
import { computeBurstSize, planOfBurst } from '../write-bursts/burst.js'
import { countListsNeeded } from './progress.js'
import { transactionsReader } from './readers.js'
import { buildTableSetupSql } from './texts.js'
import { transactionsWriter } from './writer.js'

/** The number of transactions per session. */
const TRANSACTIONS = 10
/**
 * The pause after a read. It grows with the number of sessions, because reads then return more rows
 * and take longer.
 */
const PAUSE_MS = 20
const PAUSE_MS_PER_SESSION = 2

const DRAWN = fc.record({ seed: fc.nat(), serializable: fc.boolean() })

const base: Workload = {
  name: 'transactions',
  summary: 'Many sessions run concurrent transactions on the same rows to test isolation levels.',
  requires: ['multi-session', 'schemas', 'transactions'],
  features: [],
  programs: [transactionsWriter, transactionsReader, stormClock],
  ...growWithIndex((context, scale) =>
    DRAWN.map((drawn) => planOf(drawn, context, Math.floor(scale * TRANSACTIONS))),
  ),
}

export const transactions = defineWorkload({ ...base, atOnce: defineWorkload(base) })

interface Drawn {
  readonly seed: number
  /** Only affects PostgreSQL. */
  readonly serializable: boolean
}

function planOf(
  { seed, serializable }: Drawn,
  context: WorkloadContext,
  transactionsEach: number,
): Plan {
  const size = computeBurstSize(context, transactionsEach)
  const keys = size.sessions
  const lists = countListsNeeded(size.total, keys)
  const waitMs = PAUSE_MS + size.sessions * PAUSE_MS_PER_SESSION
  const reader = (number: number, writers = 0) => ({
    program: transactionsReader.name,
    // PostgreSQL's standbys have no serializable transactions.
    args: { writers, waitMs, keys, lists, serializable: serializable && number === 1 },
  })
  return planOfBurst({
    ...size,
    creation: buildTableSetupSql({ lists, others: keys }, context.supports('on-conflict')),
    writer: (number, transactions) => ({
      program: transactionsWriter.name,
      args: { seed: seed + number, transactions, keys, lists, serializable },
    }),
    watcher: (number) => reader(number, size.sessions),
    reader,
  })
}
