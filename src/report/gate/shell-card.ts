import {
  renderBulletList,
  renderCollapsible,
  renderCopyableCommand,
  renderEscapedLine,
  renderEscapedLines,
} from '../html/parts.js'
import { type Html, type HtmlFragment, html } from '../html/template.js'
import { formatDuration, pluralize } from '../numbers.js'
import type { GateCommand, ShellEvidence, TestResults } from './record.js'

const TESTS_SHOWN = 500

/** Renders the result of a user's own command. */
export function renderShellResult(
  { again, conclusion, exitCode, elapsedMs }: GateCommand,
  { seed, output, junit }: ShellEvidence,
): Html {
  const isOpen = exitCode !== 0 && !junit?.tests?.failed.length
  return html`<p><b>${renderEscapedLine(conclusion)}</b></p>
<p class="soft">shell command · ${formatDuration(elapsedMs)} · GOLDENEYE_SEED=${seed}${junit && html` · JUnit file ${renderEscapedLine(junit.file)}`}</p>
${junit?.tests && renderFailedTests(junit.tests)}<h4>Reproduce</h4>${renderCopyableCommand(again)}
${output === '' ? html`<p class="soft">No output.</p>` : renderCollapsible('Output', renderText(output), { isOpen })}
${junit?.tests && renderSkippedTests(junit.tests)}`
}

function renderFailedTests({ failed }: TestResults): HtmlFragment {
  const items = failed
    .slice(0, TESTS_SHOWN)
    .map(
      ({ name, message }) =>
        html`<li>${renderEscapedLine(name)}${message && renderText(message)}</li>\n`,
    )
  return (
    items.length > 0 && html`<h4>Failed tests</h4><ul>${items}</ul>${renderRest(failed.length)}`
  )
}

function renderSkippedTests({ skipped }: TestResults): HtmlFragment {
  const list = html`${renderBulletList(skipped.slice(0, TESTS_SHOWN))}${renderRest(skipped.length)}`
  return (
    skipped.length > 0 && renderCollapsible(`Skipped (${pluralize(skipped.length, 'test')})`, list)
  )
}

function renderRest(total: number): HtmlFragment {
  return (
    total > TESTS_SHOWN &&
    html`<p class="soft small">gate.json lists ${pluralize(total - TESTS_SHOWN, 'more test')}.</p>`
  )
}

/** Tabs and trailing spaces are only layout here, so they are not shown as escapes. */
function renderText(text: string): Html {
  const lines = text
    .trimEnd()
    .split('\n')
    .map((line) => line.replaceAll('\t', '    ').trimEnd())
  return html`<pre class="tall">${renderEscapedLines(lines.join('\n'))}</pre>`
}
