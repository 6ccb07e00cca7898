import { clip } from '../../core/clip.js'
import type { Evidence } from '../../core/history.js'
import type { Mismatch } from '../../core/verdict.js'

const MESSAGE_SHOWN_MAX = 120

/**
 * Describes a change between two DuckDB versions independently of the statement. Statements with
 * the same description share a cause. Example: `an error: Binder Error: Deprecated lambda arrow
 * (->) detected`.
 */
export function describeVersionChange(
  { mismatch, stepIndex = -1 }: Pick<Mismatch, 'mismatch' | 'stepIndex'>,
  { reference, subject }: Pick<Evidence, 'reference' | 'subject'>,
): string {
  const [left, right] = [reference.records[stepIndex], subject.records[stepIndex]]
  if (mismatch === 'status') return describeStatusChange(left?.status, right?.status)
  const [before, after] = [left?.outcomes.at(-1), right?.outcomes.at(-1)]
  if (after?.kind === 'error') {
    const verb = before?.kind === 'error' ? 'a different error' : 'an error'
    return `${verb}: ${normalizeErrorSentence(after.message)}`
  }
  if (before?.kind === 'error')
    return `no longer an error: ${normalizeErrorSentence(before.message)}`
  return CHANGE_DESCRIPTIONS[mismatch] ?? `a different ${mismatch}`
}

/** Returns the subject's error, if the reference has none. */
export function findNewError(
  { stepIndex = -1 }: Pick<Mismatch, 'stepIndex'>,
  { reference, subject }: Evidence,
): string | undefined {
  const [before, after] = [reference, subject].map(({ records }) =>
    records[stepIndex]?.outcomes.at(-1),
  )
  const isNew = after?.kind === 'error' && before?.kind !== 'error'
  return isNew ? normalizeErrorSentence(after.message) : undefined
}

function describeStatusChange(before: string | undefined, after: string | undefined): string {
  if (before === 'T' && after === 'E')
    return 'an error now aborts its transaction: nothing more is executed in it until ROLLBACK'
  if (before === 'E' && after === 'T') return 'an error does not abort its transaction any more'
  return 'a different transaction status'
}

const CHANGE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  value: 'different values',
  'row-count': 'a different row count',
  'affected-rows': 'a different affected-row count',
  'column-names': 'different column names',
  order: 'a different row order',
  type: 'a different type',
  crash: 'a crash',
  hang: 'a timeout',
}

const NAMES_BUILTIN =
  /\bFunction with name |\bconfiguration parameter |\bType with name |\bNo function matches /

/** Returns the first sentence of an error message, without statement-specific expressions and names. */
export function normalizeErrorSentence(message: string): string {
  const [line = ''] = message.trim().split('\n', 1)
  const [sentence = ''] = line.split(/(?<=[^.])\. /, 1)
  // Keep the names of DuckDB's own functions, settings and types, which identify the cause. Remove
  // the user's table and column names.
  let text = NAMES_BUILTIN.test(sentence)
    ? sentence.replaceAll(/'([\w.]+)\([^']*\)'/g, '$1')
    : sentence.replaceAll(/"[^"]*"|'[^']*'/g, '...').replaceAll(/(?<=\bwith name )[^\s!]+/g, '...')
  for (let before = ''; before !== text;) {
    before = text
    text = text.replaceAll(/ \((?!->\))[^()]*\)|\(\s*[^()\s][^()]*\)(?=[^()]*\))/g, '')
  }
  return clip(text, MESSAGE_SHOWN_MAX)
}
