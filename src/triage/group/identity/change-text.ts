import { clip } from '../../../core/clip.js'
import type { Evidence } from '../../../core/history.js'
import type { Mismatch } from '../../../core/verdict.js'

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
    const verb = before?.kind === 'error' ? 'another error' : 'an error'
    return `${verb}: ${normalizeErrorSentence(after.message)}`
  }
  if (before?.kind === 'error')
    return `no error any more: ${normalizeErrorSentence(before.message)}`
  return CHANGE_DESCRIPTIONS[mismatch] ?? `another ${mismatch}`
}

function describeStatusChange(before: string | undefined, after: string | undefined): string {
  if (before === 'T' && after === 'E')
    return 'an error now aborts its transaction: nothing more is executed in it until ROLLBACK'
  if (before === 'E' && after === 'T') return 'an error does not abort its transaction any more'
  return 'another state of the transaction'
}

const CHANGE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  value: 'other values',
  'row-count': 'another number of rows',
  'affected-rows': 'another number of changed rows',
  'column-names': 'other names of columns',
  order: 'another order of the rows',
  type: 'another type',
  crash: 'a crash',
  hang: 'no answer in time',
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
    text = text.replaceAll(/ \((?!->\))[^()]*\)|\([^()]*[^()\s][^()]*\)(?=[^()]*\))/g, '')
  }
  return clip(text, MESSAGE_SHOWN_MAX)
}
