import type { FindingSummary } from '../report/findings.js'
import type { RunOutcome } from '../runner/lifecycle/run-record.js'
import { type CallResult, prepareOptions, SIDES_TYPES, type SidesOptions } from './call.js'
import { checkOptions, checkType, type OptionTypes, TEXTS } from './check-options.js'

/** Options of `goldeneye run`. Without `cases` or `durationMs`, a campaign runs for one minute. */
export interface CampaignOptions extends SidesOptions {
  readonly workloads?: readonly string[]
  /** Restricts the `failover` workload to these scenarios, like `--faults`. */
  readonly faults?: readonly string[]
  readonly seed?: bigint | number
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
  /** How many cases run concurrently. By default, goldeneye chooses. */
  readonly workers?: number
}

/** Numbers are validated later, together with their range. */
const CAMPAIGN_TYPES: OptionTypes<CampaignOptions> = {
  ...SIDES_TYPES,
  workloads: TEXTS,
  faults: TEXTS,
  seed: undefined,
  cases: undefined,
  durationMs: undefined,
  maxFindings: undefined,
  workers: undefined,
}

/** A mismatch that was confirmed and reduced. */
export interface RunFinding
  extends Pick<FindingSummary, 'id' | 'status' | 'oracle' | 'workload' | 'index'> {
  readonly summary: string
  /** The reference's result; `subject` holds the subject's. */
  readonly reference: string
  readonly subject: string
  /** The reduced case that reproduces the finding, in the case file format. */
  readonly case: string
}

export interface RunResult extends CallResult {
  readonly findings: readonly RunFinding[]
  /** The folder with the reports and the event log. */
  readonly folder: string
}

/** Runs a campaign. Throws UsageError for invalid options and TargetLost if a target becomes unreachable. */
export async function runCampaign(options: CampaignOptions = {}): Promise<RunResult> {
  const { workloads: workload, seed, cases, durationMs, maxFindings, workers } = options
  const numbers = { seed, cases, durationMs, maxFindings, workers }
  const { searchForBugs } = await import('../commands/run/run.js')
  checkOptions(options, CAMPAIGN_TYPES)
  const prepared = await prepareOptions(options)
  const faults = options.faults?.join(',')
  return toRunResult(await searchForBugs({ ...prepared, workload, faults, numbers }))
}

/** Runs case files, SQL files, traces or findings on both sides. Throws as `runCampaign` does. */
export async function replayCases(
  files: readonly string[],
  options: SidesOptions = {},
): Promise<RunResult> {
  checkType('the list of files', files, TEXTS)
  checkOptions(options, CAMPAIGN_TYPES)
  const { replayInputs } = await import('../commands/replay/replay.js')
  return toRunResult(await replayInputs(files, await prepareOptions(options)))
}

export function toRunResult({ exitCode, report }: RunOutcome): RunResult {
  if (!report) return { ...NOTHING_RUN, exitCode }
  const { verdict, conclusion, findings } = report.summary
  return {
    verdict,
    exitCode,
    conclusion,
    findings: findings.map(toRunFinding),
    folder: report.folder,
  }
}

const NOTHING_RUN = {
  verdict: 'interrupted',
  conclusion: 'interrupted before the first case',
  findings: [],
  folder: '',
} as const

function toRunFinding({ mismatch, case: smallest, ...finding }: FindingSummary): RunFinding {
  const { id, status, oracle, workload, index } = finding
  const { summary, reference, subject } = mismatch
  return { id, status, oracle, workload, index, summary, reference, subject, case: smallest }
}
