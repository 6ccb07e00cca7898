import { parseDuration } from '../src/config/duration.js'
import { MUTANTS } from '../src/mutants/mutants.js'
import { findMutant } from '../src/mutants/stack.js'
import { failover } from '../workloads/failover/failover.js'
import { protocolRobustness } from '../workloads/protocol-robustness/protocol-robustness.js'
import { protocolStates } from '../workloads/protocol-states/protocol-states.js'
import { MutantSides } from './mutant-runs/mutant-sides.js'
import { runBenchCampaign } from './mutant-runs/one-campaign.js'
import { benchmark, read } from './parts/arguments.js'
import { cpuSeconds, median } from './parts/figures.js'

const command = benchmark('mutants', 'How long a run takes until it sees each mutant of the lab.')
  .argument('[mutants...]', 'their names; without any: all but those that need many sessions')
  .option(
    '--duration <time>',
    'the longest run',
    read((text) => parseDuration(text, 'the time')),
    60_000,
  )
  .parse()
const { duration } = command.opts<{ readonly duration: number }>()
const chosen = command.args.map(read(findMutant))

const SEED = 1n
const REDUCE_BUDGET_MS = 8_000

const places = await MutantSides.open()
const times: number[] = []
console.log('  seconds  of processors  mutant')
for (const { name, area } of MUTANTS) {
  if (
    chosen.length > 0 ? !chosen.includes(name) : ['session', 'tenant', 'fault-steps'].includes(area)
  )
    continue
  const opened = await places.opened(name)
  const [startedMs, startedCpu] = [performance.now(), cpuSeconds()]
  let seen = [Number.NaN, Number.NaN]
  const { events } = await runBenchCampaign(opened, {
    seed: SEED,
    durationMs: duration,
    maxFindings: 1,
    reduceBudgetMs: REDUCE_BUDGET_MS,
    ...(area === 'recovery' && { workloads: [failover] }),
    ...(area === 'robustness' && { workloads: [protocolRobustness, protocolStates] }),
    onEvent: ({ type }) => {
      if (type === 'mismatch-seen' && Number.isNaN(seen[0]))
        seen = [(performance.now() - startedMs) / 1000, cpuSeconds() - startedCpu]
    },
  })
  const found = events.find(
    (event) => event.type === 'finding-closed' && event.status !== 'unconfirmed',
  )
  const what = found?.type === 'finding-closed' ? found.mismatch.mismatch : 'not found'
  const [wall = '', cpu = ''] = seen.map((seconds) => seconds.toFixed(1))
  console.log(`${wall.padStart(9)}  ${cpu.padStart(13)}  ${name}: ${what}`)
  if (found) times.push(seen[0] ?? Number.NaN)
}
await places.close()
console.log(`found ${times.length}, half of them within ${median(times).toFixed(1)} seconds`)
