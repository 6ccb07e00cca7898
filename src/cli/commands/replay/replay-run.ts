import { resolveSearch, resolveSides } from '../../../config/settings.js'
import { clock } from '../../../config/surroundings.js'
import { Interrupted, TargetLost } from '../../../model/errors.js'
import type { TargetFacts } from '../../../model/target.js'
import { classifyStopError } from '../../../report/conclusion.js'
import type { EventBody } from '../../../report/events.js'
import { emitLateServerReports } from '../../../runner/late-reports.js'
import { buildTrialSettings, listAllOracles, selectByName } from '../../../runner/registry.js'
import { filterSupportedOracles } from '../../../runner/supported.js'
import type { TargetIncident } from '../../../sides/opened-side.js'
import { openRestartedSides } from '../../../sides/restarted-sides.js'
import type { OpenedSides } from '../../../sides/sides.js'
import { duckdbGrammar } from '../../../targets/duckdb/grammar.js'
import type { KnownDifferences } from '../../../triage/accepted/known-differences.js'
import type { Investigation } from '../../../triage/investigate/investigate.js'
import { CHECKPOINTS_EVERYWHERE } from '../../../trial/trial.js'
import { Interrupt } from '../../interrupt.js'
import { openRecord, type RunRecord, resolveReporters } from '../../output/record.js'
import { withStartupNotice } from '../../output/starting.js'
import type { GivenFlags } from '../flags.js'
import { readKnownFolder, startKnown } from '../known/known-folder.js'

export const CONFIRM = 2

export type ReplaySettings = ReturnType<typeof replaySettings>

export function replaySettings(flags: GivenFlags) {
  const { config, ...specs } = resolveSides(flags)
  const given = {
    ...(flags.timeout && { timeout: flags.timeout }),
    ...(flags.reduceBudget && { reduceBudget: flags.reduceBudget }),
  }
  const search = resolveSearch({ ...given, seed: '0' }, config)
  const oracles = selectByName(listAllOracles(), flags.oracle ?? [], 'oracle')
  resolveReporters(flags)
  return { flags, config, specs, search, oracles }
}

export interface ReplayRun {
  readonly opened: OpenedSides
  readonly record: RunRecord
  readonly investigation: Investigation
  readonly known: KnownDifferences
  readonly interrupt: Interrupt
}

/** Logs a note about the subject. */
export function emitSubjectNote({ record, opened }: ReplayRun, detail: string): void {
  const target = opened.sides.subject.facts.name
  record.emit({ type: 'incident', kind: 'other', target, detail })
}

export interface ReplayPlan {
  readonly verb: string
  readonly cases: readonly string[]
  /** The reference to name in the report, if it is not the target on which cases are rerun. */
  readonly reference?: TargetFacts
  /** Set if cases are selected by the subject's capabilities. Otherwise the probe sends no cancel request. */
  readonly needsCapabilities?: boolean
}

/**
 * Opens both sides and the run record, calls `work`, and renders the reports even if a target is
 * lost. Returns the exit code.
 */
export async function replayRun(
  settings: ReplaySettings,
  plan: ReplayPlan,
  work: (run: ReplayRun) => Promise<void>,
): Promise<number> {
  const folder = await readKnownFolder(settings.flags, settings.config.knownDifferences)
  let record: RunRecord | undefined
  const interrupt = new Interrupt('stopping in the middle of the case')
  const early: TargetIncident[] = []
  const onIncident = (incident: TargetIncident) =>
    record ? record.emit({ type: 'incident', ...incident }) : void early.push(incident)
  const specs = { ...settings.specs, skipsCancelProbe: !plan.needsCapabilities }
  const opened = await withStartupNotice(specs, settings.flags, () =>
    openRestartedSides(specs, onIncident, interrupt.signal),
  )
  try {
    record = openRecord(settings.flags, buildRunFacts(settings, plan, opened))
    early.forEach(onIncident)
    const investigation = buildInvestigation(settings, { opened, record, interrupt }, plan)
    const emit = (event: EventBody) => record?.emit(event)
    const known = startKnown(folder, opened, { oracles: investigation.oracles, emit })
    await work({ opened, record, investigation, known, interrupt })
    await emitLateServerReports(opened.sides.subject, record.emit)
    return record.finish(interrupt.signal.aborted ? interrupt.ending : { kind: 'budget' })
  } catch (error) {
    if (error instanceof Interrupted && record) return record.finish(interrupt.ending)
    if (error instanceof TargetLost && record) return record.finish({ kind: 'lost', ...error })
    record?.finish(classifyStopError(error))
    throw error
  } finally {
    interrupt.close()
    await opened.close()
  }
}

function buildRunFacts(
  { config, specs, search, oracles }: ReplaySettings,
  { verb, cases, reference }: ReplayPlan,
  { sides, secrets }: OpenedSides,
) {
  return {
    config,
    verb,
    seed: search.seed,
    workloads: cases,
    oracles: oracles.map(({ name }) => name),
    budget: { cases: cases.length },
    facts: { reference: reference ?? sides.reference.facts, subject: sides.subject.facts },
    settings: {
      reference: specs.reference,
      subject: specs.subject,
      baseline: specs.baseline,
      timeoutMs: search.timeoutMs,
      files: cases,
    },
    secrets,
  }
}

function buildInvestigation(
  { search, oracles }: ReplaySettings,
  { opened, record, interrupt }: Omit<ReplayRun, 'investigation' | 'known'>,
  { reference }: ReplayPlan,
): Investigation {
  return {
    settings: { ...buildTrialSettings(search.timeoutMs), checkpointsMax: CHECKPOINTS_EVERYWHERE },
    // A plan with its own reference can be judged even if there is no reference on which to rerun cases.
    oracles: reference
      ? oracles
      : filterSupportedOracles(oracles, opened.sides, (event) => record.emit(event)),
    confirm: CONFIRM,
    reduceBudgetMs: search.reduceBudgetMs,
    nowMs: clock.nowMs,
    signal: interrupt.signal,
    perturbed: opened.perturbed,
    baseline: opened.baseline,
    grammar: duckdbGrammar,
    disturbances: opened.disturbances,
  }
}
