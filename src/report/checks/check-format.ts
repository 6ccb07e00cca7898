import { formatCount, pluralize } from '../numbers.js'
import type { Remarks } from '../remarks.js'
import { escapeInvisible } from '../visible.js'
import { CHANGE_KINDS, type CheckChange } from './check-events.js'
import { type CheckSummary, hasFailed } from './check-summary.js'

/** Example: `12 checks regressed in 3 cases`. */
export function formatCheckVerdict(checks: CheckSummary): string {
  const { mode, counts, cases, death, source } = checks
  if (mode === 'update') return `recorded the expectations in ${source}`
  const regressed = cases.filter((one) => one.counts.regression > 0).length
  if (regressed > 0)
    return `${pluralize(counts.regression, 'check')} regressed in ${pluralize(regressed, 'case')}`
  if (death !== undefined) return `the subject stopped responding (${death})`
  return hasFailed(checks) ? 'results differ from the expectations (--strict)' : 'no regressions'
}

export function formatCheckCounts({ mode, counts, cases }: CheckSummary): string {
  const failing = {
    check: 'failed as expected',
    update: 'failed',
    baseline: 'also in the baseline',
  }
  const parts = [
    [counts.failedAsExpected, failing[mode]],
    [mode === 'update' ? counts.regression : 0, 'worse than before'],
    [counts.fixed, 'fixed'],
    [counts.changed, 'changed'],
    [counts.flaky, 'flaky'],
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
  if (checks.death !== undefined) return 'look for the crash in the server log'
  if (counts.regression > 0)
    return 'fix the regressions, or accept them by running this command with --update'
  return counts.fixed + counts.changed > 0
    ? 'run this command with --update to record the changes'
    : undefined
}

export function formatChange(name: string, { check, detail, sql }: CheckChange): string {
  return escapeInvisible(`${name} ${check}: ${detail}${sql ? `, in ${sql}` : ''}`)
}

const TITLES: Readonly<Record<CheckChange['kind'], string>> = {
  regression: 'Regressed checks',
  fixed: 'Fixed checks',
  changed: 'Wrong results that changed',
  flaky: 'Failures that did not reproduce',
  unstable: 'Unstable checks',
}

export function listCheckRemarks(checks: CheckSummary | undefined): readonly Remarks[] {
  if (!checks) return []
  return CHANGE_KINDS.flatMap((kind) => {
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
}
