import type { MissingEvidence } from '../claims.js'
import { formatCount, pluralize } from '../numbers.js'
import type { Remarks } from '../remark-list.js'
import { escapeInvisible } from '../visible.js'
import { wrapText } from '../wrap-text.js'
import { CHANGE_KINDS, type CheckChange } from './check-events.js'
import { type CheckSummary, hasFailed } from './check-summary.js'

/** Example: `12 checks regressed in 3 cases`. */
export function formatCheckVerdict(checks: CheckSummary): string {
  const { mode, counts, cases, death, source } = checks
  if (mode === 'update') return `recorded the expectations in ${source}`
  if (checks.changedSettings) return escapeInvisible(checks.changedSettings.join('; '))
  const regressed = cases.filter((one) => one.counts.regression > 0).length
  if (regressed > 0)
    return `${pluralize(counts.regression, 'check')} regressed in ${pluralize(regressed, 'case')}`
  if (death !== undefined) return `the subject stopped responding (${death})`
  return hasFailed(checks) ? 'results differ from the expectations (--strict)' : 'no regressions'
}

/** Nothing shows whether a failure without a recorded result is new, so the job neither passes nor fails. */
export function explainUnrecorded({ counts, cases }: CheckSummary): MissingEvidence | undefined {
  if (counts.unrecorded === 0) return undefined
  // Without that flag, an update keeps the cases with faults as they are.
  const hasFaults = cases.some((one) => one.counts.unrecorded > 0 && one.name.startsWith('faults/'))
  return {
    reason: `the suite is too old to tell whether ${pluralize(counts.unrecorded, 'failure is', 'failures are')} new`,
    next: `review the unrecorded failures, and record the suite again with check --update${hasFaults ? ' and the same --faults' : ''}`,
  }
}

export function formatCheckCounts({ mode, counts, cases, accepted }: CheckSummary): string {
  const failing = {
    check: 'failed as expected',
    update: accepted ? `failed in ${pluralize(accepted.length, 'group')}` : 'failed',
    baseline: 'also in the baseline',
  }
  const parts = [
    [counts.failedAsExpected, failing[mode]],
    [mode === 'update' ? counts.regression : 0, 'worse than before'],
    [counts.fixed, 'fixed'],
    [counts.changed, 'changed'],
    [counts.exposed, 'exposed by a fix'],
    [counts.flaky, 'flaky'],
    [counts.version, 'changed with the DuckDB version'],
    [counts.unrecorded, 'failed without a recorded result'],
    [counts.unstable, 'unstable'],
    [counts.nondeterministic, 'skipped as nondeterministic'],
  ] as const
  const others = parts.flatMap(([count, label]) =>
    count > 0 ? `${formatCount(count)} ${label}` : [],
  )
  return [
    pluralize(cases.length, 'case'),
    `${pluralize(counts.passed, 'check')} passed`,
    ...others,
  ].join(', ')
}

export function suggestNextStep(checks: CheckSummary): string | undefined {
  const { mode, source, counts } = checks
  if (mode === 'update') return `review and commit ${source}`
  if (mode === 'baseline') return hasFailed(checks) ? 'fix the regressions' : undefined
  if (checks.changedSettings)
    return 'restore the setting, or record the suite again with check --update'
  if (checks.death !== undefined) return 'look for the cause in the server log'
  if (counts.regression > 0)
    return 'fix the regressions and run check --last-failed, or accept them with check --last-failed --update'
  if (counts.version + counts.unrecorded > 0)
    return 'record the whole suite again with check --update'
  return counts.fixed + counts.changed > 0
    ? 'record the changes with check --last-failed --update'
    : undefined
}

export function formatFailure({
  name,
  detail,
  sql,
}: Record<'name' | 'detail' | 'sql', string>): string {
  return escapeInvisible(`${name}: ${detail}${sql && `, in ${sql}`}`)
}

/** One line for each group of failures that a recording accepted. */
function listAcceptedFailures({ accepted = [] }: CheckSummary): readonly string[] {
  return accepted.map(
    ({ cases, ...example }) =>
      `${formatFailure(example)}${cases > 1 ? ` (${pluralize(cases, 'case')})` : ''}`,
  )
}

const ACCEPTED_TITLE = 'Accepted failures, most severe first'

/** Numbers as many accepted failures as fit into `linesMax` lines. */
export function formatAcceptedFailures(
  checks: CheckSummary | undefined,
  { columns, linesMax }: { readonly columns: number; readonly linesMax: number },
): readonly string[] {
  const all = checks ? listAcceptedFailures(checks) : []
  if (all.length === 0) return []
  const lines = [`${ACCEPTED_TITLE}:`]
  for (const [at, text] of all.entries()) {
    const number = `${at + 1}. `.padStart(5)
    const entry = wrapText(text, columns - number.length)
    if (lines.length + entry.length >= linesMax)
      return [...lines, `and ${pluralize(all.length - at, 'more group')} in the report`]
    lines.push(
      ...entry.map((line, index) => (index === 0 ? number : '').padEnd(number.length) + line),
    )
  }
  return lines
}

export function formatChange(name: string, { check, detail, sql }: CheckChange): string {
  return escapeInvisible(`${name} ${check}: ${detail}${sql ? `, in ${sql}` : ''}`)
}

const TITLES: Readonly<Record<CheckChange['kind'], string>> = {
  regression: 'Regressed checks',
  fixed: 'Fixed checks',
  changed: 'Wrong results that changed',
  exposed: 'Old failures that a fix has exposed',
  flaky: 'Failures that did not reproduce',
  version: "Results that changed with the server's DuckDB version",
  unrecorded: 'Failures for which the outdated suite has no recorded result',
  unstable: 'Unstable checks',
}

/** Cases with the same regression share one finding, which names only one of them. */
function nameRegressedCases({ mode, cases }: CheckSummary): readonly string[] {
  const names = cases.filter(({ counts }) => counts.regression > 0).map(({ name }) => name)
  return mode === 'check' && names.length > 1 ? [escapeInvisible(names.join(', '))] : []
}

export function listCheckRemarks(checks: CheckSummary | undefined): readonly Remarks[] {
  if (!checks) return []
  const accepted = listAcceptedFailures(checks)
  const changed = CHANGE_KINDS.flatMap((kind) => {
    const lines = checks.cases.flatMap(({ name, changes, counts }) => {
      const listed = changes
        .filter((change) => change.kind === kind)
        .map((change) => formatChange(name, change))
      const more = counts[kind] - listed.length
      return more > 0
        ? [...listed, `${escapeInvisible(name)}: and ${formatCount(more)} more`]
        : listed
    })
    // On a terminal, findings already show the regressions, and unstable checks are news only when recorded.
    const isPrinted = checks.mode === 'update' || (kind !== 'regression' && kind !== 'unstable')
    return lines.length > 0
      ? [{ title: TITLES[kind], lines, mark: isPrinted ? `${kind}: ` : undefined }]
      : []
  })
  return [
    { title: ACCEPTED_TITLE, lines: accepted },
    { title: 'Regressed cases', lines: nameRegressedCases(checks), mark: 'regressed: ' },
    ...changed,
  ].filter(({ lines }) => lines.length > 0)
}
