import { type Dice, type DuckType, getBaseTypeName } from '../../../src/building-blocks.js'

const BITS: Readonly<Record<string, number>> = {
  TINYINT: 8,
  SMALLINT: 16,
  INTEGER: 32,
  BIGINT: 64,
  HUGEINT: 128,
}
const BIGNUM_DIGITS = 60

/**
 * Returns a generator for the type's full range, as workloads store only small values. Undefined if
 * theirs is enough.
 */
export function createFullRangeGenerator(type: DuckType): ((dice: Dice) => string) | undefined {
  const key = getBaseTypeName(type)
  const bits = BITS[key.replace(/^U/, '')]
  if (bits !== undefined) return (dice) => drawInteger(dice, bits, key.startsWith('U'))
  if (type.id === 'DECIMAL') return (dice) => drawDecimal(dice, type.width, type.scale)
  if (key === 'BIGNUM') return (dice) => drawDecimal(dice, BIGNUM_DIGITS, 0)
  if (key === 'FLOAT') return (dice) => drawFloat(dice, (view) => view.getFloat32(0))
  if (key === 'DOUBLE') return (dice) => drawFloat(dice, (view) => view.getFloat64(0))
  if (key === 'VARCHAR') return drawText
  return key === 'JSON'
    ? (dice) => JSON.stringify({ [drawText(dice)]: [drawText(dice)] })
    : undefined
}

/** Every length is equally likely, so that small numbers occur, too. */
function drawInteger(dice: Dice, bits: number, isUnsigned: boolean): string {
  const length = dice.below(isUnsigned ? bits + 1 : bits)
  let size = 0n
  for (let at = 0; at < length; at += 1) size = size * 2n + BigInt(dice.below(2))
  return String(isUnsigned || dice.chance(1, 2) ? size : -size - 1n)
}

function drawDecimal(dice: Dice, width: number, scale: number): string {
  const length = 1 + dice.below(width)
  const digits = Array.from({ length }, () => dice.below(10))
    .join('')
    .padStart(scale, '0')
  const point = digits.length - scale
  const fraction = scale === 0 ? '' : `.${digits.slice(point)}`
  return `${dice.pick(['', '-'])}${digits.slice(0, point)}${fraction}`
}

/** Interprets random bits as a float. Falls back to a short decimal for NaN and infinity. */
function drawFloat(dice: Dice, read: (view: DataView) => number): string {
  const view = new DataView(new ArrayBuffer(8))
  for (const at of [0, 4]) view.setUint32(at, dice.below(2 ** 32))
  const number = read(view)
  return Number.isFinite(number) ? String(number) : `${dice.below(1_000_000)}e-3`
}

/** Ranges of characters, each equally likely: ASCII, control characters, accents, and characters of two UTF-16 units. */
const RANGES = [
  [0x20, 0x7e],
  [0x01, 0x1f],
  [0x7f, 0x5ff],
  [0x2000, 0x206f],
  [0x4e00, 0x9fff],
  [0x1f300, 0x1faff],
] as const
const SPECIAL = [...`"'\\{}[](),=: ;`, 'NULL', '$1']
const TEXT_LENGTH_MAX = 16

/** Any text without NUL, which a statement cannot contain. */
function drawText(dice: Dice): string {
  const characters = Array.from({ length: dice.below(TEXT_LENGTH_MAX) }, () => {
    if (dice.chance(1, 4)) return dice.pick(SPECIAL)
    const [first, last] = dice.pick(RANGES)
    return String.fromCodePoint(first + dice.below(last - first + 1))
  })
  return characters.join('')
}
