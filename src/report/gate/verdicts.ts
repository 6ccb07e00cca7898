import { mapExitCodeToVerdict, type RunVerdict, VERDICT_STYLES } from '../conclusion.js'
import { type Html, html } from '../html/template.js'
import { pluralize } from '../numbers.js'
import type { GateRecord } from './record.js'

/**
 * Exit codes from best to worst. A finding ranks last, because it says more about the server than a
 * failure to run.
 */
const FROM_GOOD_TO_BAD = [0, 3, 2, 4, 1]

/** Combines the exit codes of several commands. A signal ranks worst, because then not all commands ran. */
export function pickWorstExitCode(exitCodes: readonly number[]): number {
  const badness = (code: number) => {
    const at = FROM_GOOD_TO_BAD.indexOf(code)
    return at < 0 ? code : at
  }
  return exitCodes.reduce((worst, code) => (badness(code) > badness(worst) ? code : worst), 0)
}

const WORDS: Readonly<Record<RunVerdict, string>> = {
  agree: 'passed',
  findings: 'findings',
  inconclusive: 'inconclusive',
  usage: 'usage error',
  'our-bug': 'stopped by a bug in goldeneye',
  interrupted: 'interrupted',
}

export function formatVerdict(exitCode: number): string {
  return WORDS[mapExitCodeToVerdict(exitCode)]
}

export function renderVerdictChip(exitCode: number): Html {
  const { tone, glyph } = VERDICT_STYLES[mapExitCodeToVerdict(exitCode)]
  return html`<span class="chip tone ${tone}">${glyph} ${formatVerdict(exitCode)}</span>`
}

/** Example: `2 of 3 groups passed; durability: findings`. */
export function formatGateConclusion({ groups }: Pick<GateRecord, 'groups'>): string {
  const passed = groups.filter(({ exitCode }) => exitCode === 0).length
  const others = groups.filter(({ exitCode }) => exitCode !== 0)
  const said = others.map(({ name, exitCode }) => `${name}: ${formatVerdict(exitCode)}`)
  const count = `${others.length > 0 ? `${passed} of ` : ''}${pluralize(groups.length, 'group')} passed`
  return [count, ...said].join('; ')
}
