import { join } from 'node:path'
import { EVENTS_FILE } from '../src/report/event-log.js'
import { readEvents } from '../src/report/read-events.js'
import { createManagedFolder } from '../src/targets/processes/managed-folder.js'
import { startAsyncCluster } from '../test/cluster/async-cluster.js'
import { benchmark, count } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'

interface Options {
  readonly lag: number
  readonly forwardsWrites?: boolean
}

const options = benchmark(
  'lagging-followers',
  'Statements of a default run on a correct three-node cluster whose followers lag.',
)
  .option('--lag <ms>', 'how long a follower waits before it applies a statement', count, 1000)
  .option('--forwards-writes', 'followers accept writes, so that a session must wait for its own')
  .parse()
  .opts<Options>()

exitOnSignals()
const isReadOnly = !options.forwardsWrites
const cluster = await startAsyncCluster({ lagMs: options.lag, leader: 0, isReadOnly })
const folder = createManagedFolder('goldeneye-bench-')
try {
  const subject = `postgres://u@${cluster.hosts.join()}/db?sslmode=disable`
  const running = startCommand(['run', '--seed', '1', '--subject', subject], folder.path)
  const exitCode = await running.exited
  const events = readEvents(join(running.findRunFolder(), EVENTS_FILE))
  const cases = events.filter((event) => event.type === 'case-finished')
  console.log('| Workload | Cases | Statements |\n|---|---|---|')
  for (const [workload, own] of new Map([
    ...Map.groupBy(cases, (one) => one.workload),
    ['all', cases],
  ])) {
    const statements = own.reduce((total, one) => total + one.statements, 0)
    console.log(`| ${workload} | ${own.length} | ${statements} |`)
  }
  const workers = events.find((event) => event.type === 'workers-chosen')?.count ?? 1
  console.log(`\nWorkers: ${workers}. Exit code: ${exitCode}.`)
} finally {
  await folder.close()
  await cluster.close()
}
