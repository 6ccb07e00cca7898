import { verdictOf } from '../conclusion.js'
import { targetText } from '../format.js'
import { renderPage } from '../html/frame.js'
import { card, command, details, fact, list, section, table, visibleHtml } from '../html/parts.js'
import { type Html, type HtmlFragment, html } from '../html/template.js'
import { formatCount, formatDuration, percent, plural } from '../numbers.js'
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
    fact(`image of ${name}`, visibleHtml(text)),
  )
  return renderPage({
    title: 'release gate',
    tool: gate.tool,
    about: 'release gate',
    date: gate.startedAt,
    verdict: verdictOf(exitCode),
    conclusion: visibleHtml(formatGateConclusion(gate)),
    below:
      since &&
      html`<p>${since.worse.length === 0 ? 'nothing' : plural(since.worse.length, 'thing')} became worse since ${visibleHtml(since.file)}</p>`,
    content: html`<dl class="facts">
${fact('reference', visibleHtml(sides('reference').join(', ')))}${fact('subject', visibleHtml(sides('subject').join(', ')))}
${images}${fact('took', formatDuration(gate.elapsedMs))}</dl>
${since && sinceSection(since)}
${section('Groups', card(html`${groupTable(gate)}<p class="soft small">${LEGEND}</p>`))}
${gate.groups.map(groupSection)}`,
  })
}

function sinceSection({ file, worse, other }: ChangesSince): HtmlFragment {
  const lists = [
    worse.length > 0 && section(`Worse since ${file}`, card(list(worse))),
    other.length > 0 && section(`Different since ${file}`, card(list(other))),
  ]
  return html`${lists}`
}

const LEGEND = `The subject is the server under test, and the reference says what is right. A group agrees if the subject did nothing wrong in
what was executed on both; the rest was not tested. A finding is one thing that it does wrong. Injected faults are nodes and connections
that were broken on purpose, and the canary is a wrong answer that is put in to prove that it would be noticed.`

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
  const report = run && html` · <a href="${run.folder}/index.html">the whole report</a>`
  return html`<p><b>${visibleHtml(conclusion)}</b></p>
<p class="soft">exit code ${exitCode} · ${formatDuration(elapsedMs)}${report}</p>
<h4>Run it again</h4>${command(again)}${run && runPart(run)}`
}

function runPart(run: GateRun): Html {
  const { folder, findings, refused, open, hashes, unequalNodes } = run
  const links = findings.map(
    ({ id, title }) =>
      html`<li id="${id}"><a href="${folder}/index.html#${id}">${id}</a> ${visibleHtml(title)}</li>`,
  )
  const hashOr = (hash: string, isThere: (one: GateRun['cases'][number]) => unknown) =>
    run.cases.some(isThere) ? hash : 'none'
  const answers = hashOr(hashes.answers, (one) => one.answers)
  const nodes =
    unequalNodes.length === 0
      ? hashOr(hashes.states, ({ states }) => states.length)
      : `different on the nodes after ${unequalNodes.join(', ')}`
  return html`${links.length > 0 && html`<h4>Findings</h4><ul>${links}</ul>`}
<h4>Hashes: with this seed, the next release has the same ones unless its answers change</h4>
<dl class="facts">${fact('seed', html`<code>${run.seed}</code>`)}${fact('plans', html`<code>${hashes.plans}</code>`)}
${fact('answers', html`<code>${answers}</code>`)}${fact('final states', html`<code>${nodes}</code>`)}</dl>
${open.length > 0 && html`<h4>Not decided, or not counted</h4>${list(open)}`}
${refused.length > 0 && details(`${plural(refused.length, 'reason')} why something was left out`, list(refused))}`
}
