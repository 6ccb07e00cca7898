import { formatBuild } from '../../core/build.js'
import { sumBy } from '../case-tables.js'
import { mapExitCodeToVerdict } from '../conclusion.js'
import { formatTargetAndVersion } from '../format.js'
import { renderPage } from '../html/frame.js'
import {
  renderBulletList,
  renderCard,
  renderCollapsible,
  renderCopyableCommand,
  renderDefinition,
  renderEscapedLine,
  renderSection,
  renderTable,
} from '../html/parts.js'
import { type Html, type HtmlFragment, html } from '../html/template.js'
import { formatCount, formatDuration, formatPercent, pluralize } from '../numbers.js'
import { escapeInvisible } from '../visible.js'
import type { GateChanges } from './changes.js'
import type { GateCommand, GateGroup, GateRecord, GateRun } from './record.js'
import { renderShellResult } from './shell-card.js'
import { countExecutedTests } from './shell-text.js'
import { formatGateConclusion, renderVerdictChip } from './verdicts.js'

/** What changed since an earlier gate, and the name of its file. */
export interface ChangesSince extends GateChanges {
  readonly file: string
}

/** Renders a gate's HTML page, which is written next to the folders of its runs. */
export function renderGatePage(gate: GateRecord, exitCode: number, since?: ChangesSince): string {
  const runs = gate.groups.flatMap(({ commands }) => commands.flatMap(({ run }) => run ?? []))
  const sides = (side: 'reference' | 'subject') => [
    ...new Set(runs.map((run) => formatTargetAndVersion(run[side]))),
  ]
  const images = Object.entries(gate.images).map(([name, text]) =>
    renderDefinition(`Image (${name})`, renderEscapedLine(text)),
  )
  const subjects = sides('subject').join(', ')
  const facts = [
    runs.length > 0 &&
      renderDefinition('Reference', renderEscapedLine(sides('reference').join(', '))),
    images,
    renderDefinition('Duration', formatDuration(gate.elapsedMs)),
  ]
  return renderPage({
    title: 'Release gate',
    tool: formatBuild(gate),
    about: 'release gate',
    date: gate.startedAt,
    verdict: mapExitCodeToVerdict(exitCode),
    conclusion: renderEscapedLine(formatGateConclusion(gate)),
    below: html`${subjects && html`<p class="soft">Subject: ${renderEscapedLine(subjects)}</p>`}
${since && html`<p>${since.worse.length === 0 ? 'No regressions' : pluralize(since.worse.length, 'regression')} since ${renderEscapedLine(since.file)}</p>`}`,
    content: html`${since && renderChangesSince(since)}
${renderSection('Groups', renderCard(html`${groupTable(gate)}<p class="soft small">${LEGEND}</p>`))}
${gate.groups.map(groupSection)}
${renderSection('Gate details', renderCard(html`<dl class="facts">${facts}</dl>`))}`,
  })
}

function renderChangesSince({ file, worse, other }: ChangesSince): HtmlFragment {
  const lists = [
    worse.length > 0 &&
      renderSection(
        `Regressions since ${escapeInvisible(file)}`,
        renderCard(renderBulletList(worse)),
      ),
    other.length > 0 &&
      renderSection(
        `Other changes since ${escapeInvisible(file)}`,
        renderCard(renderBulletList(other)),
      ),
  ]
  return html`${lists}`
}

const LEGEND = `goldeneye compares the subject (the server under test) with the reference. A group's verdict covers only the
statements that executed on both. Injected faults are node and connection failures that goldeneye caused on purpose. A canary is
a wrong result that goldeneye plants to verify that it detects mismatches.`

const NUMBERS = ['cases', 'statements', 'executed on both', 'injected faults', 'findings']

function groupTable({ groups }: GateRecord): Html {
  const hasTests = groups.some(({ commands }) => commands.some(({ shell }) => shell?.junit))
  const numbers = hasTests ? [...NUMBERS, 'JUnit tests'] : NUMBERS
  const rows = groups.map((group) => {
    const runs = group.commands.flatMap(({ run }) => run ?? [])
    const sum = (count: (run: GateRun) => number) =>
      runs.reduce((total, run) => total + count(run), 0)
    const statements = sum((run) => run.statements)
    const counts = [
      formatCount(sum(({ cases }) => cases.length)),
      formatCount(statements + sum(({ clientStatements }) => clientStatements)),
      formatPercent(
        sum(({ executedOnBoth }) => executedOnBoth),
        statements,
      ),
      formatCount(sum(({ faults }) => faults)),
      formatCount(sum(({ findings }) => findings.length)),
    ]
    const isShellOnly = group.commands.every(({ shell }) => shell)
    return [
      html`<a href="#${buildGroupAnchor(group)}">${group.name}</a>`,
      renderVerdictChip(group.exitCode),
      ...(isShellOnly ? counts.map(() => '–') : counts),
      ...(hasTests ? [formatTestTotal(group)] : []),
    ]
  })
  return renderTable({ heads: ['group', 'verdict', ...numbers], rows, numbers })
}

function formatTestTotal({ commands }: GateGroup): string {
  const files = commands.flatMap(({ shell }) => shell?.junit?.tests ?? [])
  return files.length === 0 ? '–' : formatCount(sumBy(files, countExecutedTests))
}

function buildGroupAnchor({ name }: GateGroup): string {
  return `group-${name.replaceAll(/\W+/g, '-')}`
}

function groupSection(group: GateGroup): Html {
  const { name, exitCode, commands } = group
  return html`<h2 id="${buildGroupAnchor(group)}">${renderEscapedLine(name)} ${renderVerdictChip(exitCode)}</h2>
${commands.map((one) => renderCard(one.shell ? renderShellResult(one, one.shell) : renderCommandResult(one)))}`
}

function renderCommandResult({ again, conclusion, exitCode, elapsedMs, run }: GateCommand): Html {
  const report = run && html` · <a href="${run.folder}/index.html">full report</a>`
  return html`<p><b>${renderEscapedLine(conclusion)}</b></p>
<p class="soft">exit code ${exitCode} · ${formatDuration(elapsedMs)}${report}</p>
${run && renderFindingLinks(run)}<h4>Reproduce</h4>${renderCopyableCommand(again)}${run && runPart(run)}`
}

function renderFindingLinks({ folder, findings }: GateRun): HtmlFragment {
  const links = findings.map(
    ({ id, title }) =>
      html`<li id="${id}"><a href="${folder}/index.html#${id}">${id}</a> ${renderEscapedLine(title)}</li>`,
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
<dl class="facts">${renderDefinition('Seed', html`<code>${run.seed}</code>`)}${renderDefinition('Plans', html`<code>${hashes.plans}</code>`)}
${renderDefinition('Results', html`<code>${answers}</code>`)}${renderDefinition('Final states', html`<code>${nodes}</code>`)}</dl>`
  return html`${open.length > 0 && html`<h4>Unresolved or not counted</h4>${renderBulletList(open)}`}
${renderCollapsible('Seed and hashes', digests)}
${refused.length > 0 && renderCollapsible(`Skipped (${pluralize(refused.length, 'reason')})`, renderBulletList(refused))}`
}
