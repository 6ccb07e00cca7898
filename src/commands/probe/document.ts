import { clip } from '../../core/clip.js'
import { createPainter, type Paint, type TextColour } from '../../report/console/paint.js'
import { renderPage } from '../../report/html/frame.js'
import {
  renderBothResults,
  renderCard,
  renderCopyableCommand,
  renderDefinition,
  renderEscapedLine,
  renderSection,
  renderTableSection,
} from '../../report/html/parts.js'
import { type Html, type HtmlFragment, html } from '../../report/html/template.js'
import type { ReportTable } from '../../report/report-table.js'
import { escapeInvisible } from '../../report/visible.js'
import type { ProbeReportHeader } from './report.js'

export interface ProbeDocument {
  readonly header: ProbeReportHeader
  readonly about: string
  readonly settings: readonly string[]
  readonly table: { readonly lines: (paint: Paint) => readonly string[]; readonly html: Html }
  /** Most severe first. */
  readonly findings: readonly ProbeFinding[]
  readonly lists: readonly ReportTable[]
  readonly more?: HtmlFragment
  readonly verdict: ReturnType<typeof probeVerdict>
  readonly conclusion: string
}

/** `ended` is set if the probe stopped early. The absence of differences is then inconclusive. */
export function probeVerdict(differences: number, ended?: string) {
  if (differences > 0) return 'findings'
  return ended === undefined ? 'agree' : 'inconclusive'
}

export interface ProbeFinding {
  readonly tone: TextColour
  readonly mark: string
  readonly title: string
  readonly details: readonly string[]
  readonly facts: readonly (readonly [name: string, text: string | undefined])[]
  readonly reference?: string
  readonly subject?: string
  readonly run?: string
}

const VALUE_LENGTH_MAX = 200
const TEXT_LENGTH_MAX = 4000

/**
 * Formats the report for a terminal. The end is read first, so the most severe finding comes
 * last, just above the summary.
 */
export function probeText(document: ProbeDocument, color: boolean): string {
  const paint = createPainter(color)
  const { endpoint, reference, date } = document.header
  const lists = document.lists.filter(({ rows }) => rows.length > 0)
  const lines = [
    paint('strong', `${formatEndpointName(endpoint)} against DuckDB ${reference}`),
    paint('soft', [`profile ${endpoint.profile}`, date, ...document.settings].join(' · ')),
    '',
    ...document.table.lines(paint),
    ...document.findings.toReversed().flatMap((finding) => formatFindingLines(finding, paint)),
    ...lists.flatMap(({ title, rows }) => [
      '',
      title,
      ...rows.map((cells) => `    ${cells.map((cell) => escapeAndClip(cell)).join('  ')}`),
    ]),
  ]
  return `${lines.join('\n')}\n`
}

export function formatEndpointName({ name, version }: { name: string; version: string }): string {
  return `${escapeInvisible(name)} ${escapeInvisible(version)}`
}

function escapeAndClip(text: string, lengthMax = VALUE_LENGTH_MAX): string {
  return clip(escapeInvisible(text), lengthMax)
}

function formatFindingLines(finding: ProbeFinding, paint: Paint): readonly string[] {
  const { tone, mark, title, details, facts, reference, subject, run } = finding
  const fields = [...facts, ['reference', reference], ['subject', subject], ['run', run]] as const
  return [
    '',
    `${paint(tone, mark)} ${[escapeAndClip(title), ...details].join('  ')}`,
    ...fields.flatMap(([name, text]) => {
      const isValue = name === 'reference' || name === 'subject'
      const lengthMax = isValue ? VALUE_LENGTH_MAX : TEXT_LENGTH_MAX
      return text === undefined ? [] : [`    ${name.padEnd(10)} ${escapeAndClip(text, lengthMax)}`]
    }),
  ]
}

/** Renders a self-contained HTML page. `tool` is goldeneye's version. */
export function probePage(document: ProbeDocument, tool: string): string {
  const { header, about, settings, findings, lists, verdict } = document
  const { endpoint, reference, date } = header
  const facts = [
    renderDefinition('endpoint', renderEscapedLine(`${endpoint.name} ${endpoint.version}`)),
    renderDefinition('reference', renderEscapedLine(`DuckDB ${reference}`)),
    renderDefinition('profile', renderEscapedLine(endpoint.profile)),
    settings.length > 0 && renderDefinition('settings', settings.join(', ')),
  ]
  return renderPage({
    title: html`${renderEscapedLine(endpoint.name)}: ${about}`,
    tool,
    about,
    date,
    verdict,
    conclusion: renderEscapedLine(document.conclusion),
    below: html`<p class="soft">Every result is compared with that of standalone DuckDB.</p>`,
    content: html`<dl class="facts">${facts}</dl>
${renderSection('Results', renderCard(document.table.html))}
${findings.length > 0 && renderSection('Differences', findings.map(renderFindingArticle))}
${lists.map(renderTableSection)}${document.more}`,
  })
}

function renderFindingArticle(finding: ProbeFinding): Html {
  const { tone, mark, title, details, facts, reference, subject, run } = finding
  const hasBoth = reference !== undefined && subject !== undefined
  return html`<article class="finding ${tone}">
<p class="chips"><span class="chip tone">${mark}</span>
${details.map((text) => html`<span class="chip">${text}</span>\n`)}</p>
<h3>${renderEscapedLine(title)}</h3>
${facts.map(
  ([name, text]) =>
    text !== undefined &&
    html`<p class="small"><span class="soft">${name}</span> ${renderEscapedLine(text, TEXT_LENGTH_MAX)}</p>\n`,
)}${hasBoth && renderBothResults(reference, subject)}
${run !== undefined && html`<h4>Run it</h4>\n${renderCopyableCommand(clip(run, TEXT_LENGTH_MAX))}`}
</article>
`
}
