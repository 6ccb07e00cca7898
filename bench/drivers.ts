import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Argument } from 'commander'
import { planOf } from '../src/generate/sample.js'
import { caseSeed } from '../src/generate/seed.js'
import { type Plan, type Step, statementsOf } from '../src/model/plan.js'
import type { Oracle } from '../src/model/verdict.js'
import { ORACLES, WORKLOADS } from '../src/runner/registry.js'
import { filterSupportedOracles } from '../src/runner/supported.js'
import { isAbsent } from '../src/targets/absent.js'
import { contextOf, runBenchCampaign } from './mutant-runs/one-campaign.js'
import { benchmark, count } from './parts/arguments.js'
import { bareDuckDB, barePg } from './parts/bare.js'
import { cpuSeconds, median } from './parts/figures.js'
import { openBoth } from './sides.js'

/** A bare driver cannot run client programs, whose statements depend on earlier results. */
const able = WORKLOADS.filter(({ programs }) => !programs)
const command = benchmark(
  'drivers',
  'Statements per second of a run, beside those of the bare drivers, which compare nothing.',
)
  .addArgument(new Argument('[workload]').choices(able.map(({ name }) => name)).default('queries'))
  .option('--reference <target>', 'as of goldeneye run', 'duckdb')
  .option('--subject <target>', 'as of goldeneye run', 'duckdb')
  .option('--workers <n>', 'cases at a time, beside a run with one', count, 2)
  .option('--cases <n>', 'of the workload', count, 40)
  .option('--rounds <n>', 'each measures everything in turn', count, 5)
  .parse()
const { reference, subject, workers, cases, rounds } = command.opts<{
  readonly reference: string
  readonly subject: string
  readonly workers: number
  readonly cases: number
  readonly rounds: number
}>()
const [workloadName] = command.processedArgs as readonly string[]

const SEED = 1n

/** Statements per second of wall time and of processor time, over all processes. */
interface Rate {
  readonly perSecond: number
  readonly perCpuSecond: number
}

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-bench-'))
const opened = await openBoth(subject, { reference })
const isAlone = isAbsent(opened.sides.reference.facts)
const oracles = filterSupportedOracles(ORACLES, opened.sides, () => undefined)
try {
  for (const workload of able) if (workload.name === workloadName) await measure(workload)
} finally {
  await opened.close()
  rmSync(directory, { recursive: true, force: true })
}

async function measure(workload: (typeof WORKLOADS)[number]): Promise<void> {
  const context = contextOf(opened.sides)
  const sent = Array.from({ length: cases }, (_, index) =>
    sentFor(planOf(workload, context, caseSeed(SEED, workload.name, index))),
  )
  const statements = sent.flatMap((one) => statementsOf(one.subject)).length
  const lanes = await opened.lanes(workers)
  const runs: Readonly<Record<string, () => Promise<void>>> = {
    'the bare drivers': () => bare(sent),
    'one worker': () => campaign(workload, undefined),
    [`${workers} workers`]: () => campaign(workload, lanes),
  }
  for (const run of Object.values(runs)) await run() // Warm up, so that JIT compilation is not measured.
  const rates = Object.keys(runs).map(() => [] as Rate[])
  for (let round = 0; round < rounds; round += 1)
    for (const [at, run] of Object.values(runs).entries())
      rates[at]?.push(await rateOf(statements, run))
  console.log(`${workload.name}: ${statements} statements in ${cases} cases, ${rounds} rounds`)
  const [drivers = [], one = [], several = []] = rates
  for (const [at, name] of Object.keys(runs).entries()) report(name, rates[at] ?? [])
  report('one worker / the bare drivers', ratios(one, drivers))
  report(`${workers} workers / one worker`, ratios(several, one))
}

async function campaign(
  workload: (typeof WORKLOADS)[number],
  lanes: Awaited<ReturnType<typeof opened.lanes>> | undefined,
): Promise<void> {
  const request = { seed: SEED, cases, lanes, workloads: [workload], oracles }
  const { events } = await runBenchCampaign(opened, { ...request, confirm: 1, reduceBudgetMs: 0 })
  const findings = events.filter(({ type }) => type === 'finding-opened').length
  if (findings > 0)
    console.error(`${findings} findings: the figures below are not those of a clean run`)
}

/** Runs both bare drivers concurrently, as a campaign does. */
async function bare(cases: readonly Sent[]): Promise<void> {
  const subject = opened.endpoints ? barePg(opened) : await bareDuckDB(directory)
  const reference = isAlone ? undefined : await bareDuckDB(directory)
  const tag = Math.round(performance.now())
  for (const [index, sent] of cases.entries()) {
    const schema = `goldeneye_bare${tag}_c${index}`
    await Promise.all([reference?.run(sent.reference, schema), subject.run(sent.subject, schema)])
  }
  await reference?.close()
  await subject.close()
}

/** The statements that each driver sends: the plan plus the oracles' checks, which a campaign also runs. */
interface Sent {
  readonly reference: Plan
  readonly subject: Plan
}

function sentFor(plan: Plan): Sent {
  return {
    reference: withChecks(
      plan,
      oracles.filter(({ asksSubjectFirst }) => !asksSubjectFirst),
    ),
    subject: withChecks(plan, oracles),
  }
}

function withChecks(plan: Plan, asking: readonly Oracle[]): Plan {
  const checks = asking.flatMap((oracle) => oracle.checks?.(plan, 1, isAlone) ?? [])
  const askedAfter = (index: number) =>
    checks
      .filter(({ after, isRepeat }) => after === index && !isRepeat)
      .map(({ session, statement }): Step => ({ kind: 'statement', session, statement }))
  const steps = plan.steps.flatMap((step, index) => [step, ...askedAfter(index)])
  return { ...plan, steps: [...steps, ...askedAfter(plan.steps.length)] }
}

async function rateOf(statements: number, run: () => Promise<void>): Promise<Rate> {
  const [startedMs, startedCpu] = [performance.now(), cpuSeconds()]
  await run()
  const seconds = (performance.now() - startedMs) / 1000
  return {
    perSecond: statements / seconds,
    perCpuSecond: statements / (cpuSeconds() - startedCpu),
  }
}

function ratios(these: readonly Rate[], those: readonly Rate[]): readonly Rate[] {
  return these.map((one, round) => ({
    perSecond: one.perSecond / (those[round]?.perSecond ?? Number.NaN),
    perCpuSecond: one.perCpuSecond / (those[round]?.perCpuSecond ?? Number.NaN),
  }))
}

function report(name: string, rates: readonly Rate[]): void {
  const [wall, cpu] = (['perSecond', 'perCpuSecond'] as const).map((key) => {
    const middle = median(rates.map((rate) => rate[key]))
    return middle.toFixed(middle < 10 ? 2 : 0).padStart(6)
  })
  console.log(`  ${wall} per second  ${cpu} per second of processor time  ${name}`)
}
