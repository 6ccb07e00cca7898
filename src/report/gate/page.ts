import { verdictOf } from '../conclusion.js'
import { targetText } from '../format.js'
import { renderPage } from '../html/frame.js'
import { card, command, details, fact, list, section, table, visibleHtml } from '../html/parts.js'
import { type Html, type HtmlFragment, html } from '../html/template.js'
import { formatCount, formatDuration, percent, plural } from '../numbers.js'
import { visible } from '../visible.js'
import type { GateChanges } from './compare.js'
import type { GateCommand, GateGroup, GateRecord, GateRun } from './record.js'
import { chipOf, formatGateConclusion } from './verdicts.js'

/** What changed since an earlier gate, and the name of its file. */
export interface ChangesSince extends GateChanges {
  readonly file: string
}

/** Renders a gate's HTML page, which is written next to the folders of its runs. */
export function renderGatePage(gate: GateRecord, exitCode: number, since?: ChangesSince): string {
  const runs = gate.groups.flatMap(({ commands }) => commands.flatMap(({ run }) => run ?? []))
  const sides = (side: 'reference' | 'subject') => [
    ...new Set(runs.map((run) => targetText(run[side]))),
  ]
  const images = Object.entries(gate.images).map(([name, text]) =>
    fact(`Image (${name})`, visibleHtml(text)),
  )
  const subjects = sides('subject').join(', ')
  const facts = [
    fact('Reference', visibleHtml(sides('reference').join(', '))),
    images,
    fact('Duration', formatDuration(gate.elapsedMs)),
  ]
  return renderPage({
    title: 'Release gate',
    tool: gate.tool,
    about: 'release gate',
    date: gate.startedAt,
    verdict: verdictOf(exitCode),
    conclusion: visibleHtml(formatGateConclusion(gate)),
    below: html`${subjects && html`<p class="soft">Subject: ${visibleHtml(subjects)}</p>`}
${since && html`<p>${since.worse.length === 0 ? 'No regressions' : plural(since.worse.length, 'regression')} since ${visibleHtml(since.file)}</p>`}`,
    content: html`${since && sinceSection(since)}
${section('Groups', card(html`${groupTable(gate)}<p class="soft small">${LEGEND}</p>`))}
${gate.groups.map(groupSection)}
${section('Gate details', card(html`<dl class="facts">${facts}</dl>`))}`,
  })
}

function sinceSection({ file, worse, other }: ChangesSince): HtmlFragment {
  const lists = [
    worse.length > 0 && section(`Regressions since ${visible(file)}`, card(list(worse))),
    other.length > 0 && section(`Other changes since ${visible(file)}`, card(list(other))),
  ]
  return html`${lists}`
}

const LEGEND = `goldeneye compares the subject (the server under test) with the reference. A group's verdict covers only the
statements that executed on both. Injected faults are node and connection failures that goldeneye caused on purpose. A canary is
a wrong result that goldeneye plants to verify that it detects mismatches.`

const NUMBERS = ['cases', 'statements', 'executed on both', 'injected faults', 'findings']

function groupTable({ groups }: GateRecord): Html {
  const rows = groups.map((group) => {
    const runs = group.commands.flatMap(({ run }) => run ?? [])
    const sum = (count: (run: GateRun) => number) =>
      runs.reduce((total, run) => total + count(run), 0)
    const statements = sum((run) => run.statements)
    return [
      html`<a href="#${anchorOf(group)}">${group.name}</a>`,
      chipOf(group.exitCode),
      formatCount(sum(({ cases }) => cases.length)),
      formatCount(statements + sum(({ clientStatements }) => clientStatements)),
      percent(
        sum(({ executedOnBoth }) => executedOnBoth),
        statements,
      ),
      formatCount(sum(({ faults }) => faults)),
      formatCount(sum(({ findings }) => findings.length)),
    ]
  })
  return table({ heads: ['group', 'verdict', ...NUMBERS], rows, numbers: NUMBERS })
}

function anchorOf({ name }: GateGroup): string {
  return `group-${name.replaceAll(/\W+/g, '-')}`
}

function groupSection(group: GateGroup): Html {
  const { name, exitCode, commands } = group
  return html`<h2 id="${anchorOf(group)}">${visibleHtml(name)} ${chipOf(exitCode)}</h2>
${commands.map((one) => card(commandPart(one)))}`
}

function commandPart({ again, conclusion, exitCode, elapsedMs, run }: GateCommand): Html {
  const report = run && html` · <a href="${run.folder}/index.html">full report</a>`
  return html`<p><b>${visibleHtml(conclusion)}</b></p>
<p class="soft">exit code ${exitCode} · ${formatDuration(elapsedMs)}${report}</p>
${run && renderFindingLinks(run)}<h4>Reproduce</h4>${command(again)}${run && runPart(run)}`
}

function renderFindingLinks({ folder, findings }: GateRun): HtmlFragment {
  const links = findings.map(
    ({ id, title }) =>
      html`<li id="${id}"><a href="${folder}/index.html#${id}">${id}</a> ${visibleHtml(title)}</li>`,
  )
  return links.length > 0 && html`<h4>Findings</h4><ul>${links}</ul>`
}

function runPart(run: GateRun): Html {
  const { refused, open, hashes, unequalNodes } = run
  const hashOr = (hash: string, isThere: (one: GateRun['cases'][number]) => unknown) =>
    run.cases.some(isThere) ? hash : 'none'
  const answers = hashOr(hashes.answers, (one) => one.answers)
  const nodes =
    unequalNodes.length === 0
      ? hashOr(hashes.states, ({ states }) => states.length)
      : `nodes differ after ${unequalNodes.join(', ')}`
  const digests = html`<p class="soft small">With the same seed, these hashes change only if the generated cases or the results change.</p>
<dl class="facts">${fact('Seed', html`<code>${run.seed}</code>`)}${fact('Plans', html`<code>${hashes.plans}</code>`)}
${fact('Results', html`<code>${answers}</code>`)}${fact('Final states', html`<code>${nodes}</code>`)}</dl>`
  return html`${open.length > 0 && html`<h4>Unresolved or not counted</h4>${list(open)}`}
${details('Seed and hashes', digests)}
${refused.length > 0 && details(`Skipped (${plural(refused.length, 'reason')})`, list(refused))}`
}
