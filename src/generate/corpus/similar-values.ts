import { columnType } from '../columns/types.js'
import type { Dice } from '../dice.js'

const SMALL_INTEGERS = ['0', '1', '-1', '2', '3', '10']
const BOUNDARIES =
  '127 -128 255 256 2047 2048 2049 32767 65536 2147483647 -2147483648 9223372036854775807'.split(
    ' ',
  )
const FRACTIONS = ['0.0', '-0.0', '0.5', '1.0', '-1.5', '0.999', '0.000001', '123456789.125']
/** DuckDB stores up to 12 bytes inline. No text here is a path or a placeholder. */
const TEXTS = ['', ' ', 'NULL', "it's", 'a,b', '"', '%', '_', 'é𝄞', 'twelve bytes', 'thirteen byte']

const TYPES_BY_SHAPE: readonly (readonly [RegExp, string])[] = [
  [/^\d{4}-\d\d?-\d\d?$/, 'DATE'],
  [/^\d{4}-\d\d?-\d\d?[ T]\d/, 'TIMESTAMP'],
  [/^\d\d:\d\d/, 'TIME'],
  [/^[\da-f]{8}-[\da-f-]{27}$/i, 'UUID'],
]

export function drawSimilarNumber(text: string, dice: Dice): string {
  if (!/^-?\d+$/.test(text)) return dice.pick(FRACTIONS)
  if (dice.chance(1, 3)) return String(BigInt(text) + dice.pick([-1n, 1n]))
  return dice.pick(dice.chance(2, 3) ? SMALL_INTEGERS : BOUNDARIES)
}

/** Draws a text that can probably be cast to the same type as this one. */
export function drawSimilarValue(text: string, dice: Dice): string {
  const type = TYPES_BY_SHAPE.find(([shape]) => shape.test(text))?.[1]
  if (type) return dice.pick(columnType(type).edges)
  // Numbers, intervals, lists and JSON keep their structure.
  if (/^[-\d[{]/.test(text) && /\d/.test(text))
    return text.replace(/-?\d+/, (digits) => drawSimilarNumber(digits, dice))
  if (dice.chance(1, 2)) return dice.pick(TEXTS)
  return dice.pick([text.toUpperCase(), `${text} `, `${text} with a long suffix`, `é${text}`])
}
