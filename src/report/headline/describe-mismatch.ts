import { clip } from '../../core/clip.js'
import type { AnyMismatch, MismatchCode, MismatchFacts } from '../../core/mismatch-code.js'
import { createLookupTable } from '../../core/word-table.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import { expandMessageTypeBytes } from '../message-names.js'
import { formatCount } from '../numbers.js'
import { collapseToOneLine } from '../visible.js'
import {
  clipAroundDifference,
  formatCellPair,
  formatExpected,
  joinCells,
  resolvePgTypeName,
  shortenObjectName,
  shortenTypeName,
  simplifyPlaceholders,
} from './change-format.js'
import { completeMismatch } from './complete-mismatch.js'

const LENGTH_MAX = 200
const ERROR_LENGTH_MAX = 280

/** The two halves of `wrong row count: expected 1 row, got 0`. */
interface MismatchText {
  readonly problem: string
  readonly detail?: string
}

/** Describes a mismatch for a log or an expectation file, on one line and without its statement: `Wrong DATE value: expected X, got Y`. */
export function describeMismatch(mismatch: AnyMismatch): string {
  const sentence = joinText(renderMismatch(mismatch))
  return capitalize(fitToLine(sentence, mismatch)) + formatPrevious(mismatch)
}

/** Renders a mismatch from its code and facts. If they do not describe it, uses the oracle's summary. */
function renderMismatch(mismatch: AnyMismatch): MismatchText {
  const { code, facts, summary } = completeMismatch(mismatch)
  const text = code && RENDERERS[code]?.(facts)
  if (text && facts.modes && text.detail)
    return { ...text, detail: `between protocol modes, ${text.detail}` }
  const problem = PROBLEMS_BY_KIND[mismatch.mismatch ?? '']
  return text ?? (problem ? { problem, detail: summary } : { problem: summary })
}

function joinText({ problem, detail }: MismatchText): string {
  return `${problem}${detail === undefined ? '' : `: ${detail}`}`
}

function fitToLine(sentence: string, { mismatch, code }: AnyMismatch): string {
  const text = mismatch === 'protocol' ? expandMessageTypeBytes(sentence) : sentence
  const lengthMax = code === 'unexpected-error' ? ERROR_LENGTH_MAX : LENGTH_MAX
  return clip(collapseToOneLine(simplifyPlaceholders(text)), lengthMax)
}

/** Only a plain word is capitalized, so that a name such as `n1` or `sum(c0)` keeps its spelling. */
export function capitalize(sentence: string): string {
  return sentence.replace(/^[a-z](?=[a-z]*[ :,])/, (first) => first.toUpperCase())
}

/** For a regression, the suffix that says what the recorded server returned. */
function formatPrevious({ facts }: AnyMismatch): string {
  const text = collapseToOneLine(simplifyPlaceholders(facts?.previous ?? ''))
  return text && `; previously ${clip(text, LENGTH_MAX / 2)}`
}

const PROBLEMS_BY_KIND = createLookupTable({
  value: 'wrong value',
  'row-count': 'wrong row count',
  'affected-rows': 'wrong affected-row count',
  'column-names': 'wrong column name',
  status: 'wrong transaction status',
})

/** Returns undefined if a fact that it needs is missing. */
type Renderer = (facts: MismatchFacts) => MismatchText | undefined

type PairFormat = (expected: string, actual: string) => readonly [string, string]

function renderChange(problem: string, format: PairFormat = (...pair) => pair): Renderer {
  return ({ expected, actual }) =>
    expected === undefined || actual === undefined
      ? undefined
      : { problem, detail: formatExpected(...format(expected, actual || 'none')) }
}

const RENDERERS: Readonly<Partial<Record<MismatchCode, Renderer>>> = {
  'wrong-value': renderValue,
  'wrong-varying-value': renderChange('wrong varying value'),
  'wrong-order': () => ({ problem: 'wrong row order' }),
  'wrong-row-count': renderChange('wrong row count', formatRowCounts),
  'wrong-affected-rows': renderChange('wrong affected-row count', (...counts) => {
    const [expected, actual] = formatRowCounts(...counts)
    return [`${expected} changed`, actual]
  }),
  'wrong-column-count': renderChange('wrong column count'),
  'wrong-column-name': renderChange('wrong column name', clipAroundDifference),
  'wrong-column-type': renderChange('wrong column type', (expected, actual) => [
    resolvePgTypeName(expected) ?? expected,
    resolvePgTypeName(actual) ?? actual,
  ]),
  'wrong-type-modifier': renderChange('wrong type modifier'),
  'wrong-type-size': renderChange('wrong type size'),
  'lost-precision': ({ expected }) => ({
    problem: 'missing precision in the column type',
    detail: `expected ${expected}`,
  }),
  'wrong-tag': renderChange('wrong command tag'),
  'wrong-status': ({ expected, actual }) => {
    const detail = actual && (expected ? formatExpected(expected, actual) : `got ${actual}`)
    return detail ? { problem: 'wrong transaction status', detail } : undefined
  },
  'unexpected-error': ({ detail }) =>
    detail === undefined
      ? undefined
      : { problem: 'unexpected error', detail: detail || NO_MESSAGE },
  'missing-error': ({ detail, actual }) =>
    detail === undefined
      ? undefined
      : {
          problem: actual ? 'an error arrives as data' : 'missing error',
          detail: formatExpected(`"${detail || NO_MESSAGE}"`, actual ?? 'success'),
        },
  'wrong-error-class': renderErrorClass,
  'unexpected-internal-error': renderErrorClass,
  'protocol-violation': ({ detail = '', name, violation }) => ({
    problem: 'protocol violation',
    detail: `${violation?.text ?? detail}${name ? `; no response to ${name}` : ''}`,
  }),
  'wrong-final-state': (facts) => renderObject(facts, 'wrong final state of', formatExpected),
  'nodes-diverge': renderNodes,
}

export const NO_MESSAGE = '(no message)'

function formatRowCounts(expected: string, actual: string): readonly [string, string] {
  const format = (count: string) => (/^\d+$/.test(count) ? formatCount(Number(count)) : count)
  return [`${format(expected)} row${expected === '1' ? '' : 's'}`, format(actual)]
}

function renderValue(facts: MismatchFacts): MismatchText | undefined {
  const { type, cell, expectedRow, actualRow, modes } = facts
  const problem = type ? `wrong ${shortenTypeName(type)} value` : 'wrong value'
  if (!cell) {
    if (!expectedRow || !actualRow || modes) return undefined
    return { problem, detail: formatExpected(joinCells(expectedRow), joinCells(actualRow)) }
  }
  const marked = type ? parseMarked(cell.actual ?? '', type) : undefined
  if (marked?.reads && marked.text === cell.expected)
    return { problem, detail: `${marked.text} is not PostgreSQL's spelling (${marked.reads})` }
  const change = formatExpected(...formatCellPair(cell.expected, marked?.text ?? cell.actual))
  return { problem, detail: marked ? `${change} (${marked.reads ?? 'unparsable'})` : change }
}

function renderErrorClass(facts: MismatchFacts): MismatchText | undefined {
  return renderChange('wrong error class')({
    ...facts,
    actual: facts.detail ?? facts.actual ?? 'another error',
  })
}

function renderNodes(facts: MismatchFacts): MismatchText | undefined {
  const { name = '', detail, nodes = [], variant = '', expected, actual } = facts
  const [lacking, having] = expected === 'absent' ? nodes : nodes.toReversed()
  if (detail === undefined && [expected, actual].includes('absent')) {
    const object = `${variant} ${variant.endsWith('s') ? 'of ' : ''}${shortenObjectName(name)}`
    return { problem: `node ${lacking} lacks the ${object}, which ${having} has` }
  }
  if (detail === undefined)
    return renderObject(facts, `nodes ${nodes.join(' and ')} differ in`, (a, b) => `${a} vs. ${b}`)
  return { problem: `node ${detail} lacks the table ${shortenObjectName(name)}` }
}

function renderObject(
  { variant, name, expected, actual, effect = 'changed' }: MismatchFacts,
  lead: string,
  formatPair: (one: string, other: string) => string,
): MismatchText | undefined {
  if (variant === undefined || name === undefined) return undefined
  const pair = clipAroundDifference(expected || 'present', actual || 'present')
  return {
    problem: `${lead} the ${variant} ${variant.endsWith('s') ? 'of ' : ''}${shortenObjectName(name)}`,
    detail:
      expected === actual
        ? `different ${effect === 'changed' ? 'values' : 'rows'}`
        : formatPair(...pair),
  }
}
