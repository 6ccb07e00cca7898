import { describeOutcome, describeRows, quoteNullStrings } from '../../../compare/describe.js'
import type { StepRecord } from '../../../core/history.js'
import type { Outcome } from '../../../core/outcome.js'
import type { Step } from '../../../core/plan.js'
import type { Kept, Session, Shell } from '../../../core/target.js'
import type { Mismatch } from '../../../core/verdict.js'
import { escapeInvisible, escapeInvisibleLines } from '../../../report/visible.js'
import { formatStepText } from '../../../triage/explain/steps-shown.js'

export interface StepPosition {
  readonly name: string
  readonly line: number | undefined
  /** The 0-based index of the next step. Equals `count` after the last step. */
  readonly index: number
  readonly count: number
}

const INDENT = '    '

/** Formats a header such as `corpus/x.case.sql:7: step 3 of 12`, followed by the step that will be sent. */
export function formatNextStep({ name, line, index, count }: StepPosition, step: Step | undefined) {
  const where = `${escapeInvisible(name)}${line === undefined || !step ? '' : `:${line}`}`
  if (!step) return [`${where}: end of the case, nothing is cleaned up yet`]
  const what = formatStepText(step)
  const delivery = step.kind === 'statement' ? `, ${step.statement.delivery}` : ''
  return [
    `${where}: step ${index + 1} of ${count}, session ${escapeInvisible(step.session)}${delivery}`,
    ...escapeInvisibleLines(what).map((text) => `${INDENT}${text}`),
    ...formatStepParameters(step),
  ]
}

function formatStepParameters(step: Step): readonly string[] {
  if (step.kind !== 'statement') return []
  return step.statement.params.map(
    ({ type, text }, index) =>
      `${INDENT}$${index + 1} = ${text === null ? 'NULL' : `'${escapeInvisible(text)}'`} ${escapeInvisible(type)}`,
  )
}

export function formatStepResults(
  reference: StepRecord | undefined,
  subject: StepRecord | undefined,
  mismatch: Mismatch | undefined,
): readonly string[] {
  return [
    ...formatSideResult('reference', reference),
    ...formatSideResult('subject', subject),
    ...(mismatch ? [`  ✗ ${escapeInvisible(mismatch.summary)}`] : []),
  ]
}

function formatSideResult(side: string, record: StepRecord | undefined): readonly string[] {
  if (!record) return []
  const status = record.status === undefined ? '' : ` (${STATUS[record.status]})`
  const [first, ...rest] = record.outcomes
  if (!first) return [`  ${side.padEnd(9)}  ok${status}`]
  return [
    `  ${side.padEnd(9)}  ${escapeInvisible(describeOutcome(first))}${status}`,
    ...formatResultRows(first),
    ...rest.flatMap((one) => [
      `  ${' '.repeat(9)}  ${escapeInvisible(describeOutcome(one))}`,
      ...formatResultRows(one),
    ]),
  ]
}

const STATUS = { I: 'idle', T: 'in a transaction', E: 'in a failed transaction' } as const

function formatResultRows(outcome: Outcome): readonly string[] {
  if (outcome.kind !== 'rows') return []
  const lines = describeRows(outcome.columns, outcome.rows.map(quoteNullStrings)).split('\n')
  return lines.map((line) => `${INDENT}${INDENT}${escapeInvisible(line)}`)
}

export function formatSessionShells(
  side: string,
  sessions: ReadonlyMap<string, Session>,
): readonly string[] {
  return [...sessions].flatMap(([name, { shell }]) =>
    shell ? [`  ${side}, session ${escapeInvisible(name)}:`, ...formatShellCommand(shell)] : [],
  )
}

function formatShellCommand({ command, first }: Shell): readonly string[] {
  return [`${INDENT}${escapeInvisible(command)}`, `${INDENT}${escapeInvisible(first)}`]
}

export function formatKeptState(side: string, { shells, cleanUp, notes }: Kept): readonly string[] {
  return [
    ...(shells.length > 0 ? [`the state of the ${side} is kept; inspect it with`] : []),
    ...shells.flatMap(formatShellCommand),
    ...(cleanUp.length > 0 ? ['  and remove it with'] : []),
    ...cleanUp.map((command) => `${INDENT}${escapeInvisible(command)}`),
    ...notes.map((note) => `  ! ${side}: ${escapeInvisible(note)}`),
  ]
}
