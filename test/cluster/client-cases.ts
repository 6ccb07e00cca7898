import { buildTableSetupSql as buildListTables } from '../../workloads/transactions/texts.js'
import { buildTableSetupSql as buildBurstTables } from '../../workloads/write-bursts/texts.js'

// Case files with concurrent clients. The clients draw their own statements, so the tests that use
// these cases assert only what holds for every seed.

type Client = readonly [session: string, program: string, args: object]

const WRITER_NUMBERS = [1, 2, 3]

/** The sessions `s1` to `s3` use the writable nodes in turn, and the reader starts when the other clients have ended. */
function buildCase(setup: readonly string[], clients: readonly Client[], reader: Client): string {
  const declare = ([session]: Client) =>
    `-- @session ${session}${/^s\d$/.test(session) ? '\n-- @node writer' : ''}`
  const call = ([session, program, args]: Client) =>
    `-- @client ${session} ${program} ${JSON.stringify(args)}`
  return [
    '-- goldeneye case 1',
    ...[...clients, reader].map(declare),
    '-- @session home',
    ...setup.map((sql) => `${sql};`),
    ...clients.map(call),
    '-- @close home',
    `${call(reader)}\n`,
  ].join('\n')
}

const BURST_READER: Client = ['r1', 'burst-reader', { readers: 1 }]

/** Three writers increment the same counters. */
export const RACING = buildCase(
  buildBurstTables({ hasKeys: false, moreColumns: ', mixed BIGINT DEFAULT 1' }),
  WRITER_NUMBERS.map((number) => [
    `s${number}`,
    'racing-writer',
    { number, seed: number, writes: 20 },
  ]),
  BURST_READER,
)

const LIST_SIZES = { keys: 3, lists: 5 }

/** Three writers run transactions on the same rows. */
export const LISTS = buildCase(
  buildListTables({ lists: LIST_SIZES.lists, others: LIST_SIZES.keys }, true),
  WRITER_NUMBERS.map((number) => [
    `s${number}`,
    'transactions-writer',
    { ...LIST_SIZES, seed: number, transactions: 12 },
  ]),
  ['r1', 'transactions-reader', LIST_SIZES],
)

/** The names that the case files of 0.2 have. */
const SCRIPTS = { scripts: 'sequence alter-table bulk-writes merge view enum' }

/** The writers continue until the faults are over. `faults` are the arguments of the client that injects them. */
export function buildFaultCase(
  faults: { schedule: string } | { series: string },
  writerCount = 1,
): string {
  return buildCase(
    buildBurstTables({ hasKeys: false }),
    [
      ['f1', 'faults', { ...faults, before: 3, between: 2 }],
      ...('series' in faults ? [['ddl', 'schema-writer', SCRIPTS] as const] : []),
      // Writers with these numbers send simple queries.
      ...Array.from(
        { length: writerCount },
        (_, at): Client => [`s${at + 1}`, 'burst-writer', { number: 2 + 4 * at }],
      ),
    ],
    BURST_READER,
  )
}
