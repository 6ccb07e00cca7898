// Run this in a copy of its folder. It prints what each function returned, as JSON.
import { mkdirSync, writeFileSync } from 'node:fs'
import {
  type CallOptions,
  type CallResult,
  type CampaignOptions,
  type CheckedCase,
  type CheckOptions,
  type CheckResult,
  checkSuite,
  type KeptCase,
  type MinimizeOptions,
  type MinimizeResult,
  minimizeCorpus,
  type ReducedCase,
  type ReduceOptions,
  type ReduceResult,
  type RunFinding,
  type RunResult,
  reduceCase,
  replayCases,
  runCampaign,
  type SidesOptions,
  TargetLost,
  type TargetOptions,
  UsageError,
} from 'goldeneye'

const call: CallOptions = { out: 'reports', isPrinted: false, signal: new AbortController().signal }
const healthy: TargetOptions = { ...call, subject: 'lab:nodes=1', reference: 'duckdb' }
const broken: SidesOptions = {
  ...call,
  subject: 'lab:nodes=1,mutant=rollback-ignored',
  oracles: ['total-stays'],
}
const summarize = ({ verdict, exitCode }: CallResult) => `${verdict} ${exitCode}`

const campaign: CampaignOptions = { ...broken, seed: 1, cases: 1, maxFindings: 1 }
const run: RunResult = await runCampaign(campaign)
const finding: RunFinding | undefined = run.findings[0]
mkdirSync('corpus')
writeFileSync('corpus/a.case.sql', finding?.case ?? '')
writeFileSync('corpus/b.case.sql', finding?.case ?? '')

const replayed = await replayCases(['corpus/a.case.sql'], healthy)

const reduction: ReduceOptions = broken
const reduceResult: ReduceResult = await reduceCase('corpus/a.case.sql', reduction)
const reduced: ReducedCase | undefined = reduceResult.reduced

const minimization: MinimizeOptions = call
const minimized: MinimizeResult = await minimizeCorpus(['corpus'], minimization)
const kept: readonly KeptCase[] = minimized.kept

const recording: CheckOptions = { ...healthy, update: true, workloads: ['none'], runs: 2 }
await checkSuite(recording)
const checked: CheckResult = await checkSuite(healthy)
const cases: readonly CheckedCase[] = checked.cases

const error: unknown = await runCampaign({ subject: 'no-such-target' }).catch((one) => one)

console.log(
  JSON.stringify({
    run: [summarize(run), finding?.oracle],
    replay: summarize(replayed),
    reduce: [summarize(reduceResult), reduced?.oracle, reduced?.isMinimal],
    minimize: [summarize(minimized), kept.length + minimized.redundant.length],
    check: [summarize(checked), cases.length > 0],
    error: [error instanceof UsageError, error instanceof TargetLost],
  }),
)
