import { clock } from '../../../config/surroundings.js'
import { clipLine } from '../../../core/clip.js'
import type { KnownMatch } from '../../../core/known.js'
import { type Plan, statementAt } from '../../../core/plan.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { NamedCase } from '../../../runner/cases/prepare-cases.js'
import { compareSpeed, SPEED_RUNS, type SpeedChange } from '../../../runner/compare-speed.js'
import { emitSubjectNote, type ReplayRun } from '../files/replay-run.js'
import { type ChangesSearch, findAllChanges } from './all-changes.js'
import { type Change, groupChangedSteps } from './changed-lines.js'
import { listSilentChangesBetween } from './silent-changes.js'

const STATEMENT_SHOWN_MAX = 160

type FileLines = { readonly name: string; readonly lines: readonly number[] | undefined }

const SEARCH_MS_MAX = 120_000

export async function reportVersionChanges(
  { name, loaded }: NamedCase,
  { evidence: { plan } }: Trial,
  { run, causes }: { readonly run: ReplayRun; readonly causes: readonly KnownMatch[] },
): Promise<void> {
  run.record.within(`${name}: finding all lines whose results change`)
  const { sides } = run.opened
  const silent = listSilentChangesBetween(sides.reference.facts.duckdb, sides.subject.facts.duckdb)
  const hidden = plan.steps.flatMap((step, stepIndex) =>
    silent
      .filter(({ isIn }) => step.kind === 'statement' && isIn(step.statement.sql))
      .map(({ says }) => ({ what: says, stepIndex })),
  )
  const changes = await findVersionChanges(
    plan,
    { ...createChangesSearch(run), causes },
    loaded.lines,
  )
  for (const change of [...changes, ...groupChangedSteps(hidden, loaded.lines)])
    run.record.emit({ type: 'version-change', what: name, ...change })
}

/** Lists all changes in a case, followed by the statements that differ only as a consequence of them. */
export async function findVersionChanges(
  plan: Plan,
  search: ChangesSearch,
  lines: readonly number[] | undefined,
): Promise<readonly Change[]> {
  const { changed, following } = await findAllChanges(plan, search)
  const rest = following.map((stepIndex) => ({ what: 'follows from these changes', stepIndex }))
  return [changed, rest].flatMap((steps) => groupChangedSteps(steps, lines))
}

export function createChangesSearch(
  run: Pick<ReplayRun, 'opened' | 'investigation' | 'known'>,
): ChangesSearch {
  const { oracles, signal, settings } = run.investigation
  const untilMs = clock.nowMs() + SEARCH_MS_MAX
  return {
    sides: run.opened.sides,
    // The other oracles do not compare statement results, and their checks are slow.
    oracles: oracles.filter(({ name }) => name === 'differential'),
    settings: { ...settings, signal },
    known: run.known,
    isOver: () => clock.nowMs() > untilMs,
  }
}

export async function reportSpeedChanges(
  { name, loaded }: NamedCase,
  { evidence }: Trial,
  run: ReplayRun,
): Promise<void> {
  const { plan } = evidence
  if (plan.clients || plan.steps.length === 0 || run.investigation.signal.aborted) return
  run.record.within(`${name}: comparing statement timings`)
  const { sides } = run.opened
  const settings = { ...run.investigation.settings, signal: run.investigation.signal }
  for (const change of await compareSpeed(evidence, sides, settings)) {
    const text = clipLine(statementAt(plan, change.stepIndex)?.sql ?? '', STATEMENT_SHOWN_MAX)
    const where = formatStepLocation({ name, lines: loaded.lines }, change.stepIndex)
    emitSubjectNote(run, `${where} ${formatSpeedChange(change)}: ${text}`)
  }
}

function formatStepLocation({ name, lines }: FileLines, step: number): string {
  const line = lines?.[step]
  return line === undefined ? name : `${name}:${line}`
}

/** Example: `takes 4.1 times as long: 12 ms became 49 ms`. */
function formatSpeedChange({ referenceMs, subjectMs }: SpeedChange): string {
  const isSlower = subjectMs > referenceMs
  const factor = isSlower ? subjectMs / referenceMs : referenceMs / subjectMs
  const change = `${referenceMs.toFixed(1)} ms → ${subjectMs.toFixed(1)} ms`
  const how = isSlower ? 'times as long' : 'times as fast'
  return `${isSlower ? 'takes' : 'is'} ${factor.toFixed(1)} ${how}: ${change}, medians of ${SPEED_RUNS} runs`
}
