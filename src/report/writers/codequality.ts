import { elsewhereText, withCause } from '../findings.js'
import type { RunSummary } from '../summary.js'
import { placeOf, titleOf } from '../words.js'

/**
 * Writes a GitLab code quality report. GitLab compares fingerprints, so finding ids show what is
 * new in a merge request.
 */
export function codeQuality(summary: RunSummary, folder: string): string {
  const failing = new Set(withCause(summary.findings))
  const issues = summary.findings.map((finding) => {
    const { file, line = 1 } = placeOf(finding, summary, folder)
    const elsewhere = elsewhereText(finding)
    return {
      description: `${titleOf(finding)}${elsewhere === undefined ? '' : ` (${elsewhere})`}`,
      check_name: finding.oracle,
      fingerprint: finding.id,
      severity: failing.has(finding) ? 'critical' : 'info',
      location: { path: file, lines: { begin: line } },
    }
  })
  return `${JSON.stringify(issues, null, 2)}\n`
}
