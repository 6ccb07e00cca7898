import type { Dice } from '../dice.js'
import { type ScalarType, scalar } from './scalar.js'

const two = (value: number): string => String(value).padStart(2, '0')
const fraction = (dice: Dice, digits: number): string =>
  digits === 0 ? '' : `.${String(1 + dice.below(10 ** digits - 1)).padStart(digits, '0')}`
const date = (dice: Dice): string =>
  `${1900 + dice.below(200)}-${two(1 + dice.below(12))}-${two(1 + dice.below(28))}`
const time = (dice: Dice, digits: number): string =>
  `${two(dice.below(24))}:${two(dice.below(60))}:${two(dice.below(60))}${fraction(dice, digits)}`

function defineTimestampType(
  name: string,
  digits: number,
  edges: readonly string[],
  zone = '',
): ScalarType {
  const all = [...edges, 'infinity', '-infinity', `1970-01-01 00:00:00${zone}`]
  return scalar(name, all, (dice) => `${date(dice)} ${time(dice, digits)}${zone}`)
}

/** Dates, times and intervals: limits of ranges, years BC, infinities, and microseconds in most values. */
export const TIMES: readonly ScalarType[] = [
  scalar(
    'DATE',
    [
      '1970-01-01',
      '1969-12-31',
      '2000-02-29',
      '0001-01-01',
      '9999-12-31',
      '0044-03-15 (BC)',
      '5881580-07-10',
      'infinity',
      '-infinity',
    ],
    date,
  ),
  scalar('TIME', ['00:00:00', '23:59:59.999999', '24:00:00', '12:34:56.000001'], (dice) =>
    time(dice, 6),
  ),
  scalar(
    'TIME_NS',
    ['00:00:00', '23:59:59.999999999', '24:00:00', '12:34:56.000000001'],
    (dice) => time(dice, 9),
    { parameter: 'text' },
  ),
  scalar(
    'TIME WITH TIME ZONE',
    [
      '00:00:00+00',
      '23:59:59.999999-15:59:59',
      '12:00:00+15:59:59',
      '24:00:00+05:30',
      '01:02:03.000004-03',
    ],
    (dice) => `${time(dice, 6)}${dice.pick(['+00', '-05', '+05:45', '+14'])}`,
    { exact: false },
  ),
  defineTimestampType('TIMESTAMP', 6, [
    '1969-12-31 23:59:59.999999',
    '2024-02-29 12:34:56.000001',
    '0001-01-01 00:00:00',
    '0044-03-15 (BC) 01:02:03.000004',
    '9999-12-31 23:59:59.999999',
    '294247-01-10 04:00:54.775806',
  ]),
  defineTimestampType('TIMESTAMP_S', 0, ['1969-12-31 23:59:59', '2024-02-29 12:34:56']),
  defineTimestampType('TIMESTAMP_MS', 3, ['1969-12-31 23:59:59.999', '2024-02-29 12:34:56.001']),
  defineTimestampType('TIMESTAMP_NS', 9, [
    '2024-02-29 12:34:56.000000001',
    '1677-09-22 00:00:00',
    '2262-04-11 23:47:16.854775806',
  ]),
  defineTimestampType(
    'TIMESTAMP WITH TIME ZONE',
    6,
    ['2024-02-29 12:34:56.000001+05:30', '0044-03-15 (BC) 01:02:03+00', '1883-11-18 12:00:00+00'],
    '+00',
  ),
  scalar(
    'INTERVAL',
    [
      '00:00:00',
      '1 month',
      '30 days',
      '-1 month 5 days -00:00:00.000001',
      '14 months -3 days 25:00:00',
      '178956970 years',
      '2147483647 days',
      '-2147483648 months',
    ],
    (dice) => `${dice.below(20) - 10} days ${time(dice, 6)}`,
    { exact: false },
  ),
]
