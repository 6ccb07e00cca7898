import type { FlagTable } from '../config/options/commands.js'
import type { ApiOptions } from '../config/options/flag.js'
import type { FindingSummary } from '../report/findings.js'
import type { RunOutcome } from '../runner/lifecycle/run-record.js'
import type { CallResult, SidesOptions } from './call.js'

/** Options of `goldeneye run`. Without `cases` or `durationMs`, a campaign runs for one minute. */
export interface CampaignOptions extends SidesOptions, ApiOptions<FlagTable<'run'>> {}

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
  const flags = await (await import('./read-options.js')).readOptions('run', options)
  const { searchForBugs } = await import('../commands/run/run.js')
  return toRunResult(await searchForBugs(flags))
}

/** Runs case files, SQL files, traces or findings on both sides. Throws as `runCampaign` does. */
export async function replayCases(
  files: readonly string[],
  options: SidesOptions = {},
): Promise<RunResult> {
  const { readOptions, requireList } = await import('./read-options.js')
  requireList('the list of files', files)
  // A program may pass the options of its campaign.
  const flags = await readOptions('replay', options, 'run')
  const { replayInputs } = await import('../commands/replay/replay.js')
  return toRunResult(await replayInputs(files, flags))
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
