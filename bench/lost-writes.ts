import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { STEPS_MAX } from '../src/commands/run/run.js'
import { findOwnerNumber } from '../src/core/combination.js'
import { isSuccess } from '../src/core/outcome.js'
import { listCombinations, mapStatements, type Plan, statementAt } from '../src/core/plan.js'
import { listReplicas } from '../src/core/replicas.js'
import { type Statement, statement } from '../src/core/statement.js'
import { executeOnTarget } from '../src/execute/both-sides/one-side.js'
import { findListedPlan, getCaseList } from '../src/generate/combinations/sequence.js'
import { diceOf } from '../src/generate/dice.js'
import { shuffle } from '../src/generate/swarm.js'
import { listFailingWithDuplicates } from '../src/report/findings.js'
import { readRun } from '../src/report/render.js'
import { selectOracles, selectWorkloads } from '../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../src/runner/tracks.js'
import { readNullVectors } from '../src/targets/duckdb/node-api-fixes.js'
import { listDifferingObjects } from '../src/values/compare/states.js'
import { benchmark, count } from './parts/arguments.js'
import { exitOnSignals, startCommand } from './parts/command.js'
import { withCluster } from './replication/cluster.js'
import { isLosable, LostWrite } from './replication/lost-write.js'
import { INVESTIGATION, openBoth } from './sides.js'

const options = benchmark(
  'lost-writes',
  'Whether a run fails, and names the combination, if one follower loses a write of it.',
)
  .option('--count <n>', 'of combinations', count, 200)
  .option('--seed <n>', 'chooses the combinations and their writes', count, 1)
  .option('--out <folder>', 'where the runs that miss are kept', 'reports/lost-writes')
  .parse()
  .opts<{ count: number; seed: number; out: string }>()

interface Candidate {
  readonly workload: string
  readonly index: number
  readonly plan: Plan
  readonly name: string
  readonly steps: readonly number[]
}

/** What a run detects on the benchmark's cluster, which has no folder for files. */
const CONTEXT = { supports: (one: string) => one !== 'attach-file', maxSteps: STEPS_MAX }
const dice = diceOf(options.seed)

exitOnSignals()
readNullVectors()
mkdirSync(options.out, { recursive: true })
const duckdb = await openBoth('duckdb', { reference: 'none' })
const lab = await openBoth('lab:nodes=2', { reference: 'none' })
const counts = { named: 0, unnamed: 0, missed: 0, 'not injected': 0, 'without a lasting effect': 0 }
try {
  for (const candidate of shuffle(dice, listCandidates())) {
    if (counts.named + counts.unnamed + counts.missed >= options.count) break
    const lost = await chooseLastingWrite(candidate)
    const result = lost ? await measure(candidate, lost) : 'without a lasting effect'
    counts[result] += 1
    console.log(`${result}: ${candidate.name}`)
  }
} finally {
  await duckdb.close()
  await lab.close()
}
console.log(
  Object.entries(counts)
    .map(([result, times]) => `${times} ${result}`)
    .join(', '),
)
if (counts.unnamed + counts.missed > 0) process.exitCode = 1

/** The basics, and the listed cases among as many that follow them. */
function listCandidates(): readonly Candidate[] {
  return selectWorkloads(MAIN_WORKLOADS).flatMap((workload) =>
    Array.from({ length: 2 * getCaseList(workload, CONTEXT).basics.length }).flatMap((_, index) => {
      const plan = findListedPlan(workload, CONTEXT, { seed: BigInt(options.seed), index })
      if (!plan) return []
      return [...listCombinations(plan)].map(([{ name }, steps]) => ({
        workload: workload.name,
        index,
        plan,
        name,
        steps,
      }))
    }),
  )
}

/** Picks one of a combination's writes. It has a lasting effect if a healthy server ends differently without it. */
async function chooseLastingWrite({ plan, steps }: Candidate): Promise<Statement | undefined> {
  const writes = steps.filter((at) => isLosable(statementAt(plan, at)?.sql ?? ''))
  if (writes.length === 0) return undefined
  const lost = dice.pick(writes)
  const side = {
    settings: INVESTIGATION.settings,
    oracles: selectOracles(['state']),
    profile: undefined,
  }
  // A cluster may reject a write of a clock or a random value, which then has no effect.
  const { sides } = plan.volatileColumns ? lab : duckdb
  const whole = await executeOnTarget(plan, sides.subject, side)
  if (!whole.records[lost]?.outcomes.some(isSuccess)) return undefined
  const without = mapStatements(plan, (_, at) => at === lost && statement('SELECT 1'))
  const { state } = await executeOnTarget(without, sides.subject, side)
  const differing = listDifferingObjects(listReplicas([...whole.state, ...state]))
  // The random values of other combinations differ between any two runs.
  const owners = [undefined, statementAt(plan, lost)?.combination?.number]
  const lasts = differing.some((key) => owners.includes(findOwnerNumber(key)))
  return lasts ? statementAt(plan, lost) : undefined
}

/** Runs the combination's whole case. A shard with as many parts as there are cases selects it. */
function measure(
  { workload, index, name }: Candidate,
  lost: Statement,
): Promise<keyof typeof counts> {
  const mistake = new LostWrite(lost)
  const folder = mkdtempSync(resolve(options.out, 'run-'))
  return withCluster({ mistake, hasFaults: false }, async ({ url }) => {
    // These nodes catch up before each statement, so a short lag is enough on any machine.
    const config = {
      targets: { bench: { kind: 'pg', url, cluster: { maxLag: '100ms' } } },
      subject: 'bench',
    }
    writeFileSync(join(folder, 'goldeneye.config.json'), JSON.stringify(config))
    const flags = `--seed ${options.seed} --cases ${index + 1} --shard ${index + 1}/${index + 1}`
    const run = startCommand(
      `run ${workload} ${flags} --reduce-budget 0 --confirm 1 --max-findings 1`.split(' '),
      folder,
    )
    const exitCode = await run.exited
    const findings = listFailingWithDuplicates(readRun(run.findRunFolder()).findings)
    const isNamed =
      exitCode === 1 && findings.some(({ combinations }) => combinations?.[0] === name)
    if (isNamed || !mistake.hasActed) rmSync(folder, { recursive: true })
    else console.log(folder)
    if (!mistake.hasActed) return 'not injected'
    if (exitCode !== 1) return 'missed'
    return isNamed ? 'named' : 'unnamed'
  })
}
