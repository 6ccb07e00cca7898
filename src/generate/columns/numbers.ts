import type { Dice } from '../dice.js'
import { type ScalarType, scalar } from './scalar.js'

const small = (dice: Dice): string => String(dice.below(10))

function defineIntegerType(name: string, edges: readonly string[], summable: boolean): ScalarType {
  return scalar(name, [...edges, '0', '1'], small, { bare: true, summable })
}

export function defineDecimalType(width: number, scale: number): ScalarType {
  const digits = '9'.repeat(width)
  const largest = scale === 0 ? digits : `${digits.slice(0, width - scale)}.${digits.slice(-scale)}`
  const smallest = scale === 0 ? '1' : `0.${'0'.repeat(scale - 1)}1`
  return scalar(
    `DECIMAL(${width},${scale})`,
    [largest, `-${largest}`, smallest, `-${smallest}`, '0'],
    (dice) => `${dice.below(20) - 10}${scale === 0 ? '' : `.${dice.below(10)}`}`,
    { bare: true, summable: width <= 18 },
  )
}

function defineFloatType(name: string, edges: readonly string[]): ScalarType {
  const all = [...edges, '-0.0', '0.0', 'nan', 'inf', '-inf', '0.1', '1e15']
  const ordinary = (dice: Dice) => `${dice.below(20) - 10}.${dice.below(100)}`
  return scalar(name, all, ordinary, { exact: false })
}

export const NUMBERS: readonly ScalarType[] = [
  scalar('BOOLEAN', ['true', 'false'], (dice) => dice.pick(['true', 'false']), { bare: true }),
  defineIntegerType('TINYINT', ['-128', '127'], true),
  defineIntegerType('SMALLINT', ['-32768', '32767'], true),
  defineIntegerType('INTEGER', ['-2147483648', '2147483647'], true),
  defineIntegerType(
    'BIGINT',
    ['-9223372036854775808', '9223372036854775807', '9007199254740993'],
    true,
  ),
  defineIntegerType(
    'HUGEINT',
    ['-170141183460469231731687303715884105728', '170141183460469231731687303715884105727'],
    false,
  ),
  defineIntegerType('UTINYINT', ['255'], true),
  defineIntegerType('USMALLINT', ['65535'], true),
  defineIntegerType('UINTEGER', ['4294967295'], true),
  defineIntegerType('UBIGINT', ['18446744073709551615', '9223372036854775808'], true),
  defineIntegerType('UHUGEINT', ['340282366920938463463374607431768211455'], false),
  scalar('BIGNUM', ['0', '-1', `1${'0'.repeat(60)}`, `-${'9'.repeat(45)}`, '128', '-256'], small, {
    parameter: 'text',
  }),
  defineDecimalType(4, 1),
  defineDecimalType(9, 4),
  defineDecimalType(18, 2),
  defineDecimalType(38, 0),
  defineDecimalType(38, 10),
  defineFloatType('FLOAT', ['1e-45', '1.1754944e-38', '3.4028235e38', '-3.4028235e38', '16777216']),
  defineFloatType('DOUBLE', [
    '5e-324',
    '2.2250738585072014e-308',
    '1.7976931348623157e308',
    '9007199254740993',
    '1e22',
    '0.30000000000000004',
  ]),
]
