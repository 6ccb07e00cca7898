import { clipLine } from '../../src/core/clip.js'
import { percent } from '../parts/figures.js'
import type { Outcome } from './attacks.js'
import { isMiss, RESULTS } from './classify.js'
import type { Measurement } from './measure.js'
import type { ScriptedOutcome } from './scripted.js'

const SQL_LENGTH_MAX = 160
const EXPLANATION_LENGTH_MAX = 240

export function describeOutcome(outcome: Outcome): string {
  const { result, command, hasBugs, target, sabotage, effects, explanations = [] } = outcome
  const { sql = '', line } = target.statements[sabotage.at] ?? {}
  const file = `${hasBugs ? 'buggy' : 'healthy'}/${target.file}:${line}`
  const places = effects
    .map(({ place: { at, table = 'the catalog' }, columns }) => {
      const name = at === undefined ? table : `line ${target.statements[at]?.line}`
      return columns ? `${name} [${columns.join(' ')}]` : name
    })
    .join(', ')
  return [
    `${isMiss(outcome) ? `MISS, ${result}` : result}: ${command} ${file} (${outcome.mode}), ${sabotage.kind} in ${clipLine(sql, SQL_LENGTH_MAX)}`,
    `changes ${places}`,
    ...explanations.map((line) => clipLine(line, EXPLANATION_LENGTH_MAX)),
  ].join('\n    ')
}

export function formatMeasurement(measurement: Measurement): string {
  const { outcomes, ineffective, failingControls, statements, unrecognized, unapplied, costs } =
    measurement
  const groupings: readonly ((one: Outcome) => string)[] = [
    () => 'All',
    ({ command, hasBugs }) => `${command}, ${hasBugs ? 'recorded bugs' : 'healthy'}`,
    ({ mode }) => mode,
    ({ target }) => target.source,
    ({ sabotage }) => sabotage.kind,
  ]
  const distinct = new Set(
    outcomes.map(({ command, mode, target, sabotage }) =>
      [command, mode, target.index, sabotage.kind, sabotage.at].join(),
    ),
  )
  const rows = groupings.flatMap((name) =>
    [...Map.groupBy(outcomes, name)].toSorted(([a], [b]) => a.localeCompare(b)).map(formatRow),
  )
  return [
    ...outcomes
      .filter(({ result }) => result !== 'failed')
      .map(describeOutcome)
      .toSorted(),
    '',
    '| | Effective | Exit 1 | Inconclusive | Invisible | Missed in a gap | Missed silently | Failed the command |',
    '|---|---|---|---|---|---|---|---|',
    ...rows,
    '',
    `${outcomes.length - distinct.size} of them repeat an earlier one's kind, statement, command and mode.`,
    `${ineffective} more sabotages had no visible effect.`,
    `${unrecognized} of ${statements} statements could not be sabotaged, because the server could not recognize them.`,
    `Cases that fail without a sabotage, and were left out: ${formatList(failingControls)}`,
    `Sabotages whose statement never arrived, and that were left out: ${formatList(unapplied)}`,
    `CPU seconds: ${formatList([...costs.seconds].map(([phase, seconds]) => `${seconds.toFixed(0)} ${phase}`))}`,
  ].join('\n')
}

function formatList(lines: readonly string[]): string {
  return lines.map((line) => `\n    ${clipLine(line, EXPLANATION_LENGTH_MAX)}`).join('') || 'none'
}

function formatRow([name, group]: readonly [string, readonly Outcome[]]): string {
  const counts = RESULTS.map((result) => group.filter((one) => one.result === result).length)
  const [failed = 0] = counts
  return `| ${[name, group.length, ...counts, percent(failed, group.length)].join(' | ')} |`
}

export function formatScripted(outcomes: readonly ScriptedOutcome[]): string {
  const missed = outcomes.filter(({ exitCode }) => exitCode !== 1)
  const rows = [['All', outcomes] as const, ...Map.groupBy(outcomes, ({ group }) => group)].map(
    ([group, some]) =>
      `| ${group} | ${some.length} | ${some.filter((one) => !missed.includes(one)).length} |`,
  )
  return [
    ...missed.map(({ exitCode, command, name }) => `exit ${exitCode}: ${command}, ${name}`),
    '',
    '| | Sabotages | Exit 1 |',
    '|---|---|---|',
    ...rows,
  ].join('\n')
}
