import { CHANGE_KINDS, type CheckChange, type CheckCounts } from '../checks/check-events.js'
import type { CheckSummary } from '../checks/check-summary.js'
import { formatCount } from '../numbers.js'
import type { RunSummary } from '../summary.js'
import {
  renderCard,
  renderCollapsible,
  renderEscapedLine,
  renderSection,
  renderTable,
} from './parts.js'
import { type Html, type HtmlFragment, html } from './template.js'

interface Category {
  readonly key: keyof CheckCounts
  readonly title: string
  readonly meaning: string
  readonly tone?: 'fail' | 'ok' | 'info'
  /** Whether its tile is shown even with a count of 0. */
  readonly isAlwaysShown?: boolean
}

const CATEGORIES: readonly Category[] = [
  {
    key: 'regression',
    title: 'New failures',
    meaning: 'fail now, but did not before',
    tone: 'fail',
    isAlwaysShown: true,
  },
  { key: 'unrecorded', title: 'Unrecorded', meaning: 'fail, and may be old or new', tone: 'info' },
  { key: 'fixed', title: 'Fixed', meaning: 'failed before', tone: 'ok', isAlwaysShown: true },
  { key: 'changed', title: 'Changed', meaning: 'fail differently', tone: 'info' },
  { key: 'exposed', title: 'Exposed', meaning: 'were masked before a fix', tone: 'info' },
  { key: 'flaky', title: 'Flaky', meaning: 'failed, but not in a rerun', tone: 'info' },
  {
    key: 'failedAsExpected',
    title: 'Unchanged failures',
    meaning: 'fail as before',
    isAlwaysShown: true,
  },
  { key: 'passed', title: 'Passed', meaning: 'have the correct result', isAlwaysShown: true },
  { key: 'unstable', title: 'Unstable', meaning: 'varied during recording' },
  { key: 'nondeterministic', title: 'Skipped', meaning: 'vary on the reference' },
  { key: 'unverified', title: 'Not verified', meaning: 'the reference failed', tone: 'info' },
]

/** A first recording has no earlier result, so its failures cannot be called unchanged. */
const RECORDED = { title: 'Recorded failures', meaning: 'are expected from now on' }

const INTRODUCTIONS: Readonly<Record<CheckSummary['mode'], string>> = {
  check: 'Compared with the expectations in',
  update: 'Recorded as the expectations in',
  baseline: 'Compared with the baseline',
}

/** The most rows in one table. */
const ROWS_MAX = 500

/** Renders the new, fixed and unchanged checks of `check` and `run --baseline`. */
export function renderChecks({ checks, findings }: RunSummary): HtmlFragment {
  if (!checks) return undefined
  const categories = CATEGORIES.map((one) =>
    checks.mode === 'update' && one.key === 'failedAsExpected' ? { ...one, ...RECORDED } : one,
  ).filter(({ key, isAlwaysShown }) => isAlwaysShown || checks.counts[key] > 0)
  const lists = categories.map(({ key, title }) => {
    const content = checks.counts[key] > 0 && renderList(checks, key)
    // Findings explain the new failures better, and a long list would push them off the screen.
    const isOpen = key === 'regression' && findings.length === 0
    return (
      content &&
      renderCollapsible(`${title} (${formatCount(checks.counts[key])})`, content, { isOpen })
    )
  })
  return renderSection(
    'Checks',
    renderCard(html`<p class="soft small">${INTRODUCTIONS[checks.mode]} <code>${renderEscapedLine(checks.source)}</code>.
A check is one property of a result, such as a value or a column type.</p>
<dl class="tiles">${categories.map((one) => renderTile(one, checks.counts[one.key]))}</dl>
${lists}`),
  )
}

function renderTile({ title, meaning, tone }: Category, count: number): Html {
  return html`<div class="${count > 0 && tone}"><dt>${title}</dt><dd><b>${formatCount(count)}</b>
<span class="soft">${meaning}</span></dd></div>\n`
}

function renderList(checks: CheckSummary, key: keyof CheckCounts): HtmlFragment {
  const kind = CHANGE_KINDS.find((one) => one === key)
  if (kind) return renderChanges(checks, kind)
  return key !== 'passed' && renderCountsByCase(checks, key)
}

function renderChanges({ cases, counts }: CheckSummary, kind: CheckChange['kind']): Html {
  const rows = cases
    .flatMap(({ name, changes }) =>
      changes.filter((change) => change.kind === kind).map((change) => ({ name, ...change })),
    )
    .slice(0, ROWS_MAX)
    .map(({ name, check, detail, sql }) => [
      name,
      check,
      html`${renderEscapedLine(detail)}${sql && html`<div class="sql">${renderEscapedLine(sql)}</div>`}`,
    ])
  return html`${renderTable({ heads: ['case', 'check', 'result'], rows })}${renderRest(counts[kind] - rows.length)}`
}

/** The event log has only a count per case for checks that did not change. */
function renderCountsByCase({ cases }: CheckSummary, key: keyof CheckCounts): Html {
  const affected = cases
    .filter(({ counts }) => counts[key] > 0)
    .sort((one, other) => other.counts[key] - one.counts[key])
  const rows = affected.slice(0, ROWS_MAX).map((one) => [one.name, formatCount(one.counts[key])])
  return html`${renderTable({ heads: ['case', 'checks'], rows, numbers: ['checks'] })}${renderRest(affected.length - rows.length)}`
}

function renderRest(count: number): HtmlFragment {
  return count > 0 && html`<p class="soft small">${formatCount(count)} more not shown.</p>`
}
