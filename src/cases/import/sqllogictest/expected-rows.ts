import type { Rows } from '../../../core/outcome.js'

/** Hashes, patterns, files and loop variables. */
const INDIRECT = /values hashing to|<!?REGEX>|<FILE>|<slt:ignore>|\$?\{\w+\}/
/** The types that every runner prints alike. */
const PLAIN_TYPE =
  /^(?:"?NULL"?|BOOLEAN|U?(?:TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\b.*\)|VARCHAR|DATE|UUID)$/
const SYNONYMS: Readonly<Record<string, string>> = { true: '1', t: '1', false: '0', f: '0' }
/** DuckDB's runner accepts this relative error, and SQLite's prints three decimals. */
const TOLERANCE = { relative: 0.01, absolute: 0.001 }

/**
 * Whether the text below a query's `----` may stand for these rows, in any order. Runners print values differently,
 * so this is false only for a clear contradiction.
 */
export function matchesExpectedRows(expected: string, { columns, rows }: Rows): boolean {
  const isPlain = columns.every(({ type }) => type.kind === 'duckdb' && PLAIN_TYPE.test(type.name))
  const cells = rows.flat().map((cell) => cell ?? 'NULL')
  if (!isPlain || INDIRECT.test(expected) || cells.some((cell) => /[^ -~]/.test(cell))) return true
  const actual = listValues(cells.join(' '))
  const [header = '', ...body] = expected.split('\n')
  const hasHeader =
    String(listValues(header)) === String(listValues(columns.map(({ name }) => name).join(' ')))
  return [expected, ...(hasHeader ? [body.join('\n')] : [])].some((text) => {
    const values = listValues(text)
    return values.length === actual.length && values.every((one, at) => isAlike(one, actual[at]))
  })
}

function listValues(text: string): readonly (string | number)[] {
  const words = text.toLowerCase().split(/[\s|,]+/)
  const values = words
    .filter((word) => !/^(?:\(empty\)|[-+]*)$/.test(word))
    .map((word) => (Object.hasOwn(SYNONYMS, word) ? (SYNONYMS[word] as string) : word))
    .map((word) => word.replace(/^(-?inf)inity$/, '$1'))
  const isNumber = (word: string): boolean => Number.isFinite(Number(word))
  return [
    ...values
      .filter(isNumber)
      .map(Number)
      .sort((a, b) => a - b),
    ...values.filter((word) => !isNumber(word)).sort(),
  ]
}

function isAlike(expected: string | number, actual: string | number | undefined): boolean {
  if (typeof expected !== 'number' || typeof actual !== 'number') return expected === actual
  if (Number.isInteger(expected) && Number.isInteger(actual) && Number.isSafeInteger(actual))
    return expected === actual
  const allowed = Math.max(TOLERANCE.absolute, TOLERANCE.relative * Math.abs(expected))
  // SQLite's runner truncates a number in a column of type I.
  return Math.abs(expected - actual) <= allowed || expected === Math.trunc(actual)
}
