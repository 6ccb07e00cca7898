import type { Dice } from '../dice.js'
import { type ScalarType, scalar, type TypedText } from './scalar.js'

const LONG_TEXT_LENGTH = 5_000
const WORDS = ['duck', 'Duck', 'mallard', 'é', 'ß', '日本', 'a b', 'x,y', '42', 'true']

const word = (dice: Dice): string => dice.pick(WORDS)
const hexByte = (dice: Dice): string => `\\x${dice.below(256).toString(16).padStart(2, '0')}`
const bytes = (dice: Dice): string =>
  Array.from({ length: dice.below(6) }, () => hexByte(dice)).join('')
const bits = (dice: Dice): string =>
  Array.from({ length: 1 + dice.below(20) }, () => dice.below(2)).join('')

function drawUuid(dice: Dice): string {
  const hex = Array.from({ length: 32 }, () => dice.below(16).toString(16)).join('')
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
}

export const TEXTS: readonly ScalarType[] = [
  scalar(
    'VARCHAR',
    [
      '',
      'NULL',
      "it's",
      '"quoted"',
      'back\\slash',
      '\\x41',
      '{}',
      '𝄞🦆',
      'e\u0301',
      ' lead and trail ',
      '  ',
      '\tend\n',
      'line\nbreak\ttab',
      '$1',
      'x'.repeat(LONG_TEXT_LENGTH),
    ],
    word,
  ),
  scalar(
    'BLOB',
    ['', '\\x00\\xFF\\x80', 'abc', '\\x5C', '\\xC3\\x28', "quote'", '\\xDE\\xAD\\xBE\\xEF'],
    bytes,
    { parameter: 'text' },
  ),
  scalar('BIT', ['0', '1', '00000000', '111111111', '1010101010101010'], bits, {
    parameter: 'text',
  }),
  scalar(
    'UUID',
    [
      '00000000-0000-0000-0000-000000000000',
      'ffffffff-ffff-ffff-ffff-ffffffffffff',
      '80000000-0000-0000-0000-000000000000',
      '7fffffff-ffff-ffff-ffff-ffffffffffff',
    ],
    drawUuid,
  ),
  scalar(
    "ENUM('sad','ok','NULL','it''s','')",
    ['NULL', '', "it's"],
    (dice) => dice.pick(['sad', 'ok']),
    { parameter: 'text' },
  ),
  scalar(
    'JSON',
    [
      '{"a":1,"a":2}',
      '[1, 2.50, null]',
      '"NULL"',
      'null',
      '1e400',
      '{ "z" : 9007199254740993, "b" : "\\u00e9" }',
    ],
    (dice) => `{"${word(dice)}": ${dice.below(100)}}`,
    { parameter: 'text', exact: false },
  ),
]

/** A text that contains a NUL byte. It can only be sent as a parameter, because a simple query ends at that byte. */
export const NUL_TEXT: TypedText = { type: 'VARCHAR', text: 'a\u0000b' }
