import { listTargetFlags, toCommandLineArgs } from '../../config/settings.js'
import type { Case } from '../../core/case.js'
import { findUnusedPath } from '../../core/files/new-files.js'
import { formatCommand } from '../../core/launcher.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import type { CommandResult } from '../../report/command-result.js'
import type { RunEvent } from '../../report/events.js'
import { EVENT_VERSION } from '../../report/events.js'
import { formatResults } from '../../report/evidence/results.js'
import { formatScript, WRONG_WRITE } from '../../report/evidence/script.js'
import { groupFindings } from '../../report/findings.js'
import { buildTitle } from '../../report/headline/headline.js'
import { formatCount, formatDuration, pluralize } from '../../report/numbers.js'
import { splitStatements } from '../../sql/split.js'
import { isAgreement } from '../../targets/absent.js'
import type { ShrinkProgress } from '../../triage/confirm/investigation.js'
import type { Finding } from '../../triage/group/finding.js'
import { buildFindingEvents } from '../../triage/group/finding-events.js'
import type { CommandOptions } from '../shared/options.js'

const MATTERED_SHOWN_MAX = 6

export function summarizeReduction(
  finding: Finding,
  original: Case,
): Omit<CommandResult, 'exitCode'> {
  const { reduction, id, seen, of } = finding
  const { minimal = false, mattered = [] } = reduction ?? {}
  const [before, after] = [measurePlanSize(original.plan), measurePlanSize(finding.case.plan)]
  const change = (key: keyof typeof before, noun: string) =>
    `${formatCount(before[key])} → ${pluralize(after[key], noun)}`
  const sizes = [
    change('steps', 'step'),
    change('statements', 'statement'),
    change('bytes', 'byte'),
  ]
  const end = minimal ? 'the case is minimal' : 'not minimal, the reduction stopped early'
  const shown = mattered.slice(0, MATTERED_SHOWN_MAX)
  const more = mattered.length - shown.length
  const { finding: former = id, kind } = original.header
  const isSameKind = kind === undefined || kind === finding.case.header.kind
  const renamed = isSameKind
    ? `the input file has the id ${former}; ids are computed from the minimal case`
    : `${former} (${kind}) did not reproduce, so another mismatch of its case was reduced`
  const tried = shown.map(({ what, instead }) => `${what}: ${instead}`)
  return {
    conclusion: `${id}: ${sizes.join(', ')}; ${end}`,
    rows: [
      ...describeFinding(finding),
      ['note', former === id ? [] : [renamed]],
      ['flaky', finding.status === 'confirmed' ? [] : [`reproduced in ${seen} of ${of} runs`]],
      ['also tried', more > 0 ? [...tried, `and ${formatCount(more)} more`] : tried],
      ['effort', [formatReductionEffort(finding)]],
    ],
  }
}

/** The title and the results, as `replay` shows them. */
function describeFinding(finding: Finding): NonNullable<CommandResult['rows']> {
  const events = buildFindingEvents(finding, 'F1', { workload: 'reduce', index: 0 })
  const [logged] = groupFindings(
    events.map((one, seq) => ({ ...one, v: EVENT_VERSION, seq, t: 0 }) as RunEvent),
  ).findings
  if (!logged) return []
  const write = formatScript(logged).filter((line) => line.includes(WRONG_WRITE))
  return [
    ['finding', [buildTitle(logged)]],
    ['evidence', [...write, ...formatResults(logged)]],
  ]
}

function formatReductionEffort({ reduction, tiers }: Finding): string {
  const { executions = 0, recalled = 0, runs = 0 } = reduction ?? {}
  const parts = [
    pluralize(executions, 'execution'),
    ...(tiers && tiers.reference > 0
      ? [`${formatCount(tiers.reference)} ruled out on the reference`]
      : []),
    ...(recalled > 0 ? [`${formatCount(recalled)} more reused from the journal`] : []),
    ...(runs > executions ? [`${formatCount(runs - executions)} discarded`] : []),
  ]
  return parts.join(', ')
}

export function formatUnconfirmedReason({ of, instead }: Pick<Finding, 'of' | 'instead'>): string {
  const others = instead.filter((one) => !isAgreement(one))
  const runs = `${of} more runs`
  if (others.length === 0) return `the difference occurred once and did not reproduce in ${runs}`
  return `the case fails differently each time; the first difference did not reproduce in ${runs}; instead: ${others.join('; ')}`
}

/** The command that continues a reduction. `--output` gets the name of a file that does not exist yet. */
export function resumeCommand(name: string, flags: CommandOptions<'reduce'>): string {
  const { timeout, reduceBudget, maxExecutions, workers, journal, out } = flags
  const output = flags.output === undefined ? undefined : findUnusedPath(flags.output)
  const given = { timeout, reduceBudget, maxExecutions, workers, journal, out, output }
  return formatCaseCommand('reduce', name, flags, given)
}

/** Builds a command line for the same case on the same targets. */
export function formatCaseCommand(
  verb: string,
  name: string,
  flags: CommandOptions<'reduce'>,
  more = {},
): string {
  const others = toCommandLineArgs({ faults: flags.faults, ...more })
  return formatCommand(verb, name, ...listTargetFlags(flags), ...others)
}

export function measurePlanSize(plan: Plan) {
  const statements = statementsOf(plan)
  const bytes = statements.reduce((sum, { sql, params }) => {
    const values = params.map(({ type, text }) => type + (text ?? '')).join('')
    return sum + Buffer.byteLength(sql + values)
  }, 0)
  const { length } = statements.flatMap(({ sql }) => splitStatements(sql))
  return { steps: plan.steps.length, statements: length, bytes }
}

const PROGRESS_INTERVAL_MS = 1_000

export function reduceProgress(
  say: (text: string) => void,
  nowMs: () => number,
  startedMs = nowMs(),
) {
  let lastMs = nowMs()
  let hasResumed = false
  return ({ case: { plan }, executions, recalled }: ShrinkProgress): void => {
    const now = nowMs()
    // The case from which a reduction resumes is printed at once.
    const isResuming = !hasResumed && recalled > 0 && executions > 0
    if (!isResuming && now - lastMs < PROGRESS_INTERVAL_MS) return
    hasResumed ||= isResuming
    lastMs = now
    const known = recalled > 0 ? ` and ${formatCount(recalled)} from the journal` : ''
    const { steps, statements, bytes } = measurePlanSize(plan)
    const size = `${pluralize(steps, 'step')}, ${pluralize(statements, 'statement')}, ${pluralize(bytes, 'byte')}`
    const work = `${pluralize(executions, 'execution')}${known}, ${formatDuration(now - startedMs)}`
    say(`${size} after ${work}`)
  }
}
