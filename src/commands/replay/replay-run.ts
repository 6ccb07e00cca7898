import { resolveSearch } from '../../config/search-settings.js'
import { resolveSides } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import type { TargetFacts } from '../../core/target.js'
import { CHECKPOINTS_EVERYWHERE } from '../../execute/both-sides/one-side.js'
import { checkForLateCrash } from '../../runner/lifecycle/late-crash.js'
import { executeRun } from '../../runner/lifecycle/run.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import type { RunSpec } from '../../runner/lifecycle/run-spec.js'
import { ALL_DONE } from '../../runner/loop/run-loop.js'
import { openRestartedSides } from '../../runner/open-targets/restarted-sides.js'
import type { OpenedSides } from '../../runner/open-targets/sides.js'
import { selectOracles } from '../../runner/registry.js'
import { buildReplayInvestigation } from '../../runner/replay-investigation.js'
import { filterSupportedOracles } from '../../runner/supported.js'
import { duckdbGrammar } from '../../targets/duckdb/grammar.js'
import { readKnownFolder, startKnown } from '../known/known-folder.js'
import type { RunOptions } from '../shared/options.js'
import { resolveOutput } from '../shared/output.js'
import type { ReplayRun } from './files/replay-run.js'

export type ReplaySettings = ReturnType<typeof resolveReplaySettings>

/** Validates the options of a command that runs existing cases. Opens no target. Throws UsageError. */
export function resolveReplaySettings(flags: RunOptions) {
  const { config, ...specs } = resolveSides(flags)
  const given = {
    ...(flags.timeout && { timeout: flags.timeout }),
    ...(flags.reduceBudget && { reduceBudget: flags.reduceBudget }),
  }
  const search = resolveSearch({ ...given, seed: '0' }, config)
  const oracles = selectOracles(flags.oracle ?? [])
  return { flags, config, specs, search, oracles, output: resolveOutput(flags, config) }
}

export interface ReplayPlan {
  readonly verb: string
  readonly cases: readonly string[]
  /** The reference to name in the report, if it is not the target on which cases are rerun. */
  readonly reference?: TargetFacts
  /** Set if cases are selected by the subject's capabilities. Otherwise the probe sends no cancel request. */
  readonly needsCapabilities?: boolean
}

/** Executes a run whose `work` gets the known differences and the settings for existing cases. */
export async function executeReplayRun(
  settings: ReplaySettings,
  plan: ReplayPlan,
  work: (
    run: ReplayRun,
    openOtherSides: (specs: SideSpecs) => Promise<ReplayRun>,
  ) => Promise<unknown>,
): Promise<RunOutcome> {
  const { flags, config } = settings
  const folder = await readKnownFolder(flags, config.knownDifferences)
  return executeRun(buildRunSpec(settings, plan), async ({ opened, record, signal, failures }) => {
    const { emit } = record
    // A plan with its own reference can be judged even if there is no reference on which to rerun cases.
    const oracles = plan.reference
      ? settings.oracles
      : filterSupportedOracles(settings.oracles, opened.sides, emit)
    const investigation = buildInvestigation(opened, { ...settings, oracles }, signal)
    const run = {
      opened,
      record,
      investigation,
      known: startKnown(folder, opened, { oracles, emit }),
    }
    failures.known = run.known
    const others: OpenedSides[] = []
    const openOtherSides = async (specs: SideSpecs): Promise<ReplayRun> => {
      const other = await openRestartedSides(
        { ...specs, skipsCancelProbe: true },
        (incident) => emit({ type: 'incident', ...incident }),
        { signal },
      )
      others.push(other)
      const supported = filterSupportedOracles(settings.oracles, other.sides, emit)
      return {
        ...run,
        opened: other,
        investigation: buildInvestigation(other, { ...settings, oracles: supported }, signal),
      }
    }
    try {
      await work(run, openOtherSides)
    } finally {
      for (const other of others) await other.close()
    }
    return signal.aborted ? { kind: 'interrupted' } : checkForLateCrash(ALL_DONE, run)
  })
}

function buildInvestigation(
  opened: OpenedSides,
  { oracles, search }: ReplaySettings,
  signal: AbortSignal,
): ReplayRun['investigation'] {
  const basic = buildReplayInvestigation(opened, { oracles, signal, timeoutMs: search.timeoutMs })
  return {
    ...basic,
    settings: { ...basic.settings, checkpointsMax: CHECKPOINTS_EVERYWHERE },
    reduceBudgetMs: search.reduceBudgetMs,
    baseline: opened.baseline,
    grammar: duckdbGrammar,
  }
}

function buildRunSpec(
  { flags, specs, search, oracles, output }: ReplaySettings,
  { verb, cases, reference, needsCapabilities }: ReplayPlan,
): RunSpec {
  return {
    kind: 'replay',
    specs: { ...specs, skipsCancelProbe: !needsCapabilities },
    output,
    signal: flags.signal,
    description: {
      verb,
      reference,
      seed: search.seed,
      workloads: cases,
      oracles: oracles.map(({ name }) => name),
      budget: { cases: cases.length },
      settings: {
        reference: specs.reference,
        subject: specs.subject,
        baseline: specs.baseline,
        timeoutMs: search.timeoutMs,
        reduceBudgetMs: search.reduceBudgetMs,
        files: cases,
      },
    },
  }
}
