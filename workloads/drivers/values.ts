import {
  type CopyData,
  type Dice,
  type Parameter,
  quoteString,
  type Statement,
} from '../../src/building-blocks.js'

/** Strings that clients and servers have misinterpreted, most often as NULL. */
const TEXTS = [
  '\\N',
  '\\\\N',
  '',
  'NULL',
  ' a b ',
  'a\tb',
  "O'Hara",
  '{1,2}',
  'ä ß 東京 🦆',
  '\\x00',
  '0',
]

const BY_TYPE: Readonly<Record<string, readonly string[]>> = {
  VARCHAR: TEXTS,
  BIGINT: ['0', '-1', '2147483648', '9223372036854775807', '-9223372036854775808'],
  DOUBLE: ['0', '-0.1', '1e-7', '12345678.9', '-1.5e300', '0.30000000000000004'],
  'DECIMAL(4,2)': ['0.00', '-0.01', '99.99', '-99.99', '10.00', '0.50'],
  DATE: ['1970-01-01', '1969-12-31', '2000-02-29', '9999-12-31', '0001-01-01'],
  TIMESTAMP: ['1970-01-01 00:00:00', '1969-12-31 23:59:59.999999', '2024-02-29 12:30:00.5'],
  BOOLEAN: ['true', 'false'],
}

/**
 * Replaces the recorded values with random ones. The keys of new rows, recorded as 100 and up, are
 * shifted to start at `first`.
 */
export function randomizeRecordedValues(recorded: Statement, first: number, dice: Dice): Statement {
  const key = (text: string) => String(Number(text) < 100 ? text : Number(text) - 100 + first)
  const name = dice.pick(TEXTS)
  const parameter = ({ type, text }: Parameter): Parameter => {
    const values = BY_TYPE[type]
    if (text === null) return { type, text }
    return { type, text: values ? dice.pick(values) : key(text) }
  }
  const { copyData } = recorded
  return {
    ...recorded,
    sql: recorded.sql
      .replaceAll("'mallard'", () => quoteString(name))
      .replaceAll(/\b1\d\d\b/g, key),
    params: recorded.params.map(parameter),
    ...(copyData && { copyData: rewriteCopyData(copyData, name, key) }),
  }
}

function rewriteCopyData(data: CopyData, name: string, key: (text: string) => string): CopyData {
  // In binary COPY, a key is a four-byte value that follows its length, 00000004.
  if ('hex' in data)
    return {
      hex: data.hex.replaceAll(/(?<=00000004)0000006[5-9ab]/g, (bytes) =>
        hexOf(key(`${Number(`0x${bytes}`)}`)),
      ),
    }
  const text = name.replaceAll('\\', '\\\\').replaceAll('\t', '\\t')
  return { text: data.text.replaceAll('mallard', () => text).replaceAll(/^1\d\d\b/gm, key) }
}

const hexOf = (number: string) => Number(number).toString(16).padStart(8, '0')
