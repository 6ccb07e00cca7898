import type { Basic } from '../basics/basics-summary.js'
import { getDisplayGroup } from '../display-group.js'
import { formatResults } from '../evidence/results.js'
import type { FindingSummary } from '../findings.js'
import { buildTitle } from '../headline/headline.js'
import { type Html, type HtmlFragment, html } from './template.js'

export type ResultRenderer = (basic: Basic) => HtmlFragment

const LIMITS = { columns: 100, linesPerSideMax: 4 }
const LINKS_MAX = 3

/** Returns a function that renders what went wrong in a basic, with links to its findings. */
export function createResultRenderer(findings: readonly FindingSummary[]): ResultRenderer {
  const bySymptom = Map.groupBy(findings, ({ mismatch, steps }) =>
    getDisplayGroup(mismatch, steps[mismatch.stepIndex ?? -1]?.text ?? ''),
  )
  const renderLinks = (label: string, members: readonly FindingSummary[]): readonly Html[] =>
    findings
      .filter(({ id }) => members.some((one) => (one.cause ?? one.id) === id))
      .slice(0, LINKS_MAX)
      .map((one) => html`<p>${label} <a href="#${one.id}">${one.id}: ${buildTitle(one)}</a></p>`)
  return ({ name, result, difference }) => {
    if (result !== 'failed' && result !== 'minor difference') return false
    const own = findings.filter(({ combinations }) => combinations?.includes(name))
    // Triage does not list every repetition of a finding, and an equal symptom proves no equal cause.
    const alike =
      difference && bySymptom.get(getDisplayGroup(difference.mismatch, difference.statement ?? ''))
    const links =
      own.length > 0 ? renderLinks('Finding', own) : renderLinks('Same symptom as', alike ?? [])
    const shown = difference ?? own.find(({ combinations }) => combinations?.[0] === name)
    return html`${shown && html`<p><b>${buildTitle(shown)}</b></p><pre>${formatResults(shown, LIMITS).join('\n')}</pre>`}${links.length > 0 ? links : html`<p class="soft">No finding names this combination. It may be a known difference, or follow from an earlier mismatch of its case.</p>`}`
  }
}
