import type { ConfigFile } from '../config/config.js'
import type { RunVerdict } from '../report/conclusion.js'
import type { FindingSummary } from '../report/findings.js'
import type { GivenFlags } from './commands/flags.js'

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
}

/** Options of `goldeneye run`. Without `cases` or `durationMs`, a campaign runs for one minute. */
export interface CampaignOptions extends SidesOptions {
  readonly workloads?: readonly string[]
  readonly seed?: bigint | number
  readonly cases?: number
  readonly durationMs?: number
  readonly maxFindings?: number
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
  const { workloads, seed, cases, durationMs, maxFindings } = options
  const { runCampaignCommand: run } = await import('./commands/run/run.js')
  return runAndReadResult(options, (flags) =>
    run({
      ...flags,
      workload: workloads,
      seed: seed?.toString(),
      cases: cases?.toString(),
      duration: durationMs === undefined ? undefined : `${durationMs}ms`,
      maxFindings: maxFindings?.toString(),
    }),
  )
}

/** Runs case files, SQL files, traces or findings on both sides. Throws as `runCampaign` does. */
export async function replayCases(
  files: readonly string[],
  options: SidesOptions = {},
): Promise<RunResult> {
  const { runReplayCommand: replay } = await import('./commands/replay/replay.js')
  return runAndReadResult(options, (flags) => replay(files, flags))
}

async function runAndReadResult(
  options: SidesOptions,
  run: (flags: GivenFlags) => Promise<number>,
): Promise<RunResult> {
  const { getConfigPathFromEnv: configFromEnvironment, prepareConfig } = await import(
    '../config/find-config.js'
  )
  const { FILE_REPORTERS, readRun } = await import('../report/render.js')
  const { reference, subject, profile, config, oracles, out, isPrinted } = options
  await prepareConfig(config ?? configFromEnvironment())
  let folder: string | undefined
  const exitCode = await run({
    ...{ reference, subject, profile, config, out, oracle: oracles },
    ...(!isPrinted && { reporter: FILE_REPORTERS.join(','), quiet: true }),
    onFolder: (made) => {
      folder = made
    },
  })
  if (folder === undefined) return { ...NOTHING_RUN, exitCode }
  const { verdict, conclusion, findings } = readRun(folder)
  return { verdict, exitCode, conclusion, findings: findings.map(toRunFinding), folder }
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
