import { quoteString } from '../../../sql/identifiers.js'
import { anyDuckType, type DuckType } from '../../../values/types/duck-type.js'
import { COLUMN_TYPES, isInteger } from '../../columns/types.js'
import { type Dice, diceOf } from '../../dice.js'
import { pickAny } from '../../swarm.js'
import type { Language } from '../language.js'
import { askModel } from '../model.js'
import type { Value } from '../sql.js'
import { NAME_POOL } from './names.js'

const SMALL_NUMBERS = ['0', '1', '2', '3', '4', '5', '6', '7', '-1', '0.5', '-0.25']

const POWERS_OF_TEN = [1, 2, 3, 4, 5, 6, 8, 9, 10, 12, 15, 16, 18, 19, 20, 21, 37].flatMap(
  (zeros) => {
    const power = 10n ** BigInt(zeros)
    return [power - 1n, power, power + 1n, -power, `0.${'0'.repeat(zeros - 1)}1`].map(String)
  },
)

/** None of them could do harm if a server executed it. */
const LIKE_SQL = [
  ...['now()', 'random()', 'CURRENT_TIMESTAMP', 'DEFAULT', 'null', 'COMMIT', 'BEGIN; SELECT 1'],
  ...[
    'select * from t where k = 1',
    'x RETURNING y',
    "'); SELECT ('",
    '-- note',
    '/* note */',
    '/*',
  ],
  ...[
    'a;b',
    '?',
    ':name',
    '$$',
    '%s',
    '50%_',
    '::text',
    '\\N',
    '\\.',
    'ends in \\',
    '\\u0000',
    "''",
  ],
]
const LIKE_JSON = [
  ...[
    '[]',
    '{}',
    '[1,2]',
    '{1,2}',
    '["a", null]',
    '[[1], {"a": []}]',
    '{"a": null}',
    '{"": "it\'s"}',
  ],
  ...[
    '{"a": {"b": [1.0, "\\"\\\\"]}}',
    '"text"',
    '""',
    'true',
    '1.10',
    '(1,a)',
    '<a b="c">&amp;</a>',
  ],
]
/** After a comment with a quote, DuckDB 1.5 replaces a byte order mark or a Unicode space even inside a string. */
const ODD_TEXTS = ['\r\n', '\u0001\u001f\u007f', '\ufffd', '\u2028', '007', '+1', '0x1F', '1e3']

/** Beyond the lengths from which PostgreSQL and DuckDB store a text apart from its row. */
const LONG_LENGTHS = [2100, 4200] as const
const LONG_TEXTS = LONG_LENGTHS.flatMap((length) => [
  ''.padEnd(length, 'long text '),
  `"${''.padEnd(length, 'x')}"`,
])
const LONG_LIST = 300
const isLong = ({ length }: string): boolean => length >= LONG_LENGTHS[0]

const SAMPLES_PER_TYPE = 6
const CONTAINERS: readonly string[] = ['LIST', 'ARRAY', 'STRUCT', 'MAP']

/** Texts of one kind form a group, so that a small group is drawn as often as a large one. */
export const VALUE_POOL: readonly (readonly string[])[] = [
  SMALL_NUMBERS,
  POWERS_OF_TEN,
  LIKE_SQL,
  LIKE_JSON,
  ODD_TEXTS,
  LONG_TEXTS,
  NAME_POOL.flat(),
  [...new Set(COLUMN_TYPES.flatMap(listOwnTexts))],
]

function listOwnTexts({ edges, ordinary }: Language['types'][number]): readonly string[] {
  const dice = diceOf(0)
  return [...edges, ...Array.from({ length: SAMPLES_PER_TYPE }, () => ordinary(dice))]
}

const accepted = new Map<string, readonly (readonly string[])[]>()

/** Asks DuckDB which texts of the pool a type accepts, and how it prints them. The type's own values come first. */
function listAccepted(type: string, language: Language): readonly (readonly string[])[] {
  const { library, isShared, types } = language
  return accepted.getOrInsertComputed(JSON.stringify([type, library, isShared]), () => {
    const own = types.filter(({ name }) => name === type).flatMap(listOwnTexts)
    // PostgreSQL reads other types by other rules, and has no negative zero that an UPDATE would keep.
    const isOpen = !isShared || /^(?:VARCHAR|\w*INT|INTEGER|DECIMAL)/.test(type)
    const groups = [own, ...(isOpen ? VALUE_POOL : [])].map(
      (texts) =>
        `to_json(list_transform([${texts.map(quoteString).join(', ')}]::VARCHAR[], lambda x: TRY(TRY_CAST(x AS ${type})::VARCHAR)))::VARCHAR`,
    )
    const outcome = askModel({ op: 'evaluate', library, sql: `SELECT ${groups.join(', ')}` })
    if (outcome?.kind !== 'rows') return own.length > 0 ? [own] : []
    return (outcome.rows[0] ?? [])
      .map((cell) => [...new Set<string | null>(JSON.parse(cell ?? '[]'))])
      .map((texts) => texts.filter((text): text is string => text?.includes('\0') === false))
      .filter((texts) => texts.length > 0)
  })
}

/** The values of one episode, for rows, keys, defaults, parameters, elements, labels and comments. */
export class Values {
  /** A few values of each type return again and again, so that rows collide. */
  private readonly usual = new Map<string, readonly string[]>()
  private readonly usualPercent: number
  private readonly nullPercent: number
  private readonly longPercent: number

  constructor(
    private readonly language: Language,
    private readonly dice: Dice,
  ) {
    this.usualPercent = dice.pick([30, 60, 90])
    this.nullPercent = dice.pick([5, 15, 35])
    this.longPercent = dice.pick([0, 40])
  }

  draw(type: string, mayBeNull = true): Value {
    const { dice } = this
    if (mayBeNull && dice.chance(this.nullPercent, 100)) return { type, text: null }
    const usual = this.usual.getOrInsertComputed(type, () =>
      Array.from({ length: 5 }, () => this.drawFresh(type)).filter((text) => text !== null),
    )
    const text = dice.chance(this.usualPercent, 100) ? pickAny(dice, usual) : undefined
    return { type, text: text ?? this.drawFresh(type) }
  }

  /** For the slots that take only a string literal. */
  drawText(): string {
    return this.drawFresh('VARCHAR') ?? ''
  }

  /** Null if the type accepts no text. */
  drawFresh(type: string): string | null {
    const { dice, language } = this
    const parsed = anyDuckType(type)
    if (parsed.id === 'ENUM') return dice.pick(parsed.labels)
    if (CONTAINERS.includes(parsed.id)) return this.drawNested(parsed)
    const groups = listAccepted(type, language)
    const long = dice.chance(this.longPercent, 100) && groups.find((one) => one.every(isLong))
    const group = long || (dice.chance(1, 3) ? groups[0] : pickAny(dice, groups))
    return group ? dice.pick(group) : null
  }

  private drawNested(type: DuckType): string | null {
    const { dice } = this
    const quote = (text: string): string => `'${text.replaceAll(/['\\]/g, '\\$&')}'`
    const drawPart = ({ name, id }: DuckType, mayBeNull = true): string => {
      const { text } = this.draw(name, mayBeNull)
      if (text === null) return 'NULL'
      return CONTAINERS.includes(id) ? text : quote(text)
    }
    const repeat = (drawOne: () => string, length = dice.below(4)): string =>
      Array.from({ length }, drawOne).join(', ')
    switch (type.id) {
      case 'LIST':
        // DuckDB reads a list of JSON values as JSON.
        if (type.child.name === 'JSON') return `[${repeat(() => this.draw('JSON').text ?? 'null')}]`
        if (isInteger(type.child.name) && dice.chance(this.longPercent, 100))
          return `[${repeat(() => drawPart(type.child), LONG_LIST)}]`
        return `[${repeat(() => drawPart(type.child))}]`
      case 'ARRAY':
        return `[${repeat(() => drawPart(type.child), type.size)}]`
      case 'MAP':
        return `{${repeat(() => `${drawPart(type.key, false)}=${drawPart(type.value)}`, dice.below(3))}}`
      case 'STRUCT':
        return `{${type.fields.map((one) => `${quote(one.name)}: ${drawPart(one.type)}`).join(', ')}}`
      default:
        return null
    }
  }
}
