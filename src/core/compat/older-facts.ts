/** Completes the mismatches of older event logs and custom oracles, so that reports need only a code and facts. */
import { firstLine } from '../clip.js'
import type { MismatchCode, MismatchFacts } from '../mismatch-code.js'
import { createLookupTable } from '../word-table.js'
import { type AnyMismatch, type DecodedMismatch, decodeMismatch } from './mismatches.js'
import { parseError } from './outcomes.js'
import { translateChange } from './wording.js'

export interface UpgradedMismatch extends DecodedMismatch {
  /** What to show if the facts do not describe the mismatch. */
  readonly summary: string
}

/** For display only: ids use `decodeMismatch`. Facts that the mismatch already has are kept. */
export function upgradeMismatch(mismatch: AnyMismatch): UpgradedMismatch {
  const { code = inferCode(mismatch), facts } = decodeMismatch(mismatch)
  const summary = facts.divergence?.summary ?? mismatch.summary
  const isChange = code !== undefined && CHANGE_CODES.includes(code)
  return {
    code,
    facts: { ...recoverFacts(mismatch, { code, facts }), ...facts },
    summary: isChange ? translateChange(summary) : summary,
  }
}

/** The codes whose summary was `X became Y`. */
const CHANGE_CODES: readonly MismatchCode[] = [
  'wrong-value',
  'wrong-row-count',
  'wrong-affected-rows',
]

const CODES_BY_KIND = createLookupTable<MismatchCode>({
  value: 'wrong-value',
  'row-count': 'wrong-row-count',
  'affected-rows': 'wrong-affected-rows',
  order: 'wrong-order',
  status: 'wrong-status',
})

function inferCode({
  mismatch = '',
  summary,
  reference,
  subject,
}: AnyMismatch): MismatchCode | undefined {
  if (mismatch === 'tag') return summary.startsWith('the command tag ') ? 'wrong-tag' : undefined
  if (mismatch !== 'outcome') return CODES_BY_KIND[mismatch]
  if (parseError(subject)) return 'unexpected-error'
  return parseError(reference) && 'missing-error'
}

function recoverFacts(
  { reference = '', subject = '' }: AnyMismatch,
  { code, facts }: DecodedMismatch,
): MismatchFacts {
  // The sides of a comparison between protocol modes start with a label.
  if (facts.modes) return {}
  switch (code) {
    case 'wrong-value':
      return { type: readColumnType(reference, facts) }
    case 'wrong-tag':
    case 'wrong-column-name':
    case 'wrong-column-type':
    case 'lost-precision':
      return { expected: reference, actual: subject }
    case 'unexpected-error':
      return { detail: parseError(subject)?.message }
    case 'missing-error':
      return { detail: parseError(reference)?.message }
    case 'wrong-error-class':
    case 'unexpected-internal-error':
      return { detail: readWrongError(subject, facts) }
    case 'wrong-final-state':
    case 'nodes-diverge':
      return { expected: readObject(reference, facts), actual: readObject(subject, facts) }
    default:
      return {}
  }
}

/** If the message has the expected class, only the SQLSTATE is wrong, so the class that it stands for is shown. */
function readWrongError(outcome: string, { expected, actual }: MismatchFacts): string | undefined {
  const { errorClass, text } = parseError(outcome) ?? {}
  return actual && expected && errorClass === expected ? text?.replace(expected, actual) : text
}

/** Reads the type of the first wrong cell from the heading of the reference's rows. */
function readColumnType(
  rows: string,
  { expectedRow = [], actualRow = [] }: MismatchFacts,
): string | undefined {
  const at = expectedRow.findIndex((cell, index) => cell !== actualRow[index])
  const column = firstLine(rows).split(' | ')[at] ?? ''
  return /^(?:\w+|.*?\)) ([A-Z][A-Z_ ]*(?:\(.*\))?(?:\[\d*\])*)$/.exec(column)?.[1]
}

/** Reads an object's definition or row count from one side of a final state, without its digest. */
function readObject(side: string, { variant, name }: MismatchFacts): string {
  const start = `${variant}:${name}: `
  const line = side.split('\n').find((one) => one.startsWith(start)) ?? ''
  return line
    .slice(start.length)
    .replace(/^(\d+) rows?[ ,].*/, (_, count) => `${count} row${count === '1' ? '' : 's'}`)
}
