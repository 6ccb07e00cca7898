import { clip } from '../../../core/clip.js'
import type { FindingSummary } from '../../findings.js'
import { escapeInvisible } from '../../visible.js'
import { type Html, html } from '../template.js'
import { getSeverity, SEVERITIES } from './severity.js'

const LABEL_LENGTH_MAX = 80

/** Renders the severity and workload filters. The page's script shows them and applies them. */
export function renderFilters(findings: readonly FindingSummary[]): Html {
  const severities = SEVERITIES.map((name) =>
    renderOption(name, name, findings.filter((one) => getSeverity(one) === name).length),
  )
  const all = findings.flatMap(listWorkloads)
  const workloads = [...new Set(all)]
    .sort()
    .map((name) => renderOption(toToken(name), name, all.filter((one) => one === name).length))
  return html`<p class="filters" hidden>
<label>Severity <select name="severity"><option value="">all</option>${severities}</select></label>
<label>Workload <select name="workloads"><option value="">all</option>${workloads}</select></label>
<output class="soft"></output></p>`
}

/** Renders the attributes by which the filters select an element that shows this finding. */
export function renderFilterAttributes(finding: FindingSummary): Html {
  const workloads = listWorkloads(finding).map(toToken).join(' ')
  return html`data-severity="${getSeverity(finding)}" data-workloads="${workloads}"`
}

function renderOption(value: string, label: string, count: number): Html | false {
  const text = clip(escapeInvisible(label), LABEL_LENGTH_MAX)
  return count > 0 && html`<option value="${value}">${text} (${count})</option>`
}

/** Lists every workload in which the finding occurred. */
function listWorkloads({ seen }: FindingSummary): readonly string[] {
  return [...new Set(seen.map(({ workload }) => workload))]
}

/** A replayed file is a workload too, and its name may contain spaces or control characters. */
function toToken(workload: string): string {
  return Buffer.from(workload).toString('base64url')
}
