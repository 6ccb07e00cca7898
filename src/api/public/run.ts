import type { ConfigFile } from '../../config/config.js'
import type { RunVerdict } from '../../report/conclusion.js'
import type { FindingSummary } from '../../report/findings.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import type { RunOptions } from '../options.js'
import { checkFileList, checkOptions } from './check-options.js'

/** Gives `goldeneye.config.ts` its types. */
export function defineConfig(config: ConfigFile): ConfigFile {
  return config
}

/** Options shared by campaigns and replays. Targets use the same syntax as on the command line. */
export interface SidesOptions {
  readonly reference?: string
  readonly subject?: string
  readonly profile?: string
  /** Path of a config file. Defaults to the file that the command line would read. */
  readonly config?: string
  /** Names of the oracles to use. Defaults to all of them. */
  readonly oracles?: readonly string[]
  /** The folder in which reports are written. */
  readonly out?: string
  /** Whether to print what the command line prints. */
  readonly isPrinted?: boolean
  /** Stops the run like Ctrl-C: it cleans up, writes its reports, and has the verdict `interrupted`. */
  readonly signal?: AbortSignal
}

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

export interface RunResult {
  readonly verdict: RunVerdict
  /** The exit code that the same run has on the command line. */
  readonly exitCode: number
  readonly conclusion: string
  readonly findings: readonly RunFinding[]
  /** The folder with the reports and the event log. */
  readonly folder: string
}

/** Runs a campaign. Throws UsageError for invalid options and TargetLost if a target becomes unreachable. */
export async function runCampaign(options: CampaignOptions = {}): Promise<RunResult> {
  const { workloads: workload, seed, cases, durationMs, maxFindings, workers } = options
  const numbers = { seed, cases, durationMs, maxFindings, workers }
  const { searchForBugs } = await import('../run/run.js')
  const prepared = await prepareOptions(options)
  const faults = options.faults?.join(',')
  return toRunResult(await searchForBugs({ ...prepared, workload, faults, numbers }))
}

/** Runs case files, SQL files, traces or findings on both sides. Throws as `runCampaign` does. */
export async function replayCases(
  files: readonly string[],
  options: SidesOptions = {},
): Promise<RunResult> {
  checkFileList(files)
  const { replayInputs } = await import('../replay/replay.js')
  return toRunResult(await replayInputs(files, await prepareOptions(options)))
}

/** Imports an executable config file, because settings are read synchronously afterwards. */
async function prepareOptions(options: SidesOptions): Promise<RunOptions> {
  checkOptions(options)
  const { getConfigPathFromEnv, prepareConfig } = await import('../../config/find-config.js')
  const { reference, subject, profile, config, oracles, out, isPrinted, signal } = options
  await prepareConfig(config ?? getConfigPathFromEnv())
  return { reference, subject, profile, config, out, signal, oracle: oracles, isSilent: !isPrinted }
}

function toRunResult({ exitCode, report }: RunOutcome): RunResult {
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
