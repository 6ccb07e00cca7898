import { quoteIdentifier } from '../../../sql/identifiers.js'
import type { Dice } from '../../dice.js'
import { pickAny } from '../../swarm.js'
import type { Language } from '../language.js'

const PLAIN = ['t', 'u', 'id', 'k', 'n', 'v', 'items', 'amount', 'note', 'created_at', '_hidden']
const PLACEHOLDER_COUNT = 4

/** Names that need quoting, and that servers and clients must preserve exactly. */
export const UNUSUAL_NAMES = [
  'Capital',
  'Two Words',
  'space ',
  'größe',
  'имя',
  '名前',
  'a"b',
  'a.b',
  'select',
  '1st',
] as const

const KEYWORDS = ['select', 'order', 'table', 'default', 'end', 'user', 'key', 'values', 'index']
const WITH_SIGNS = [
  "it's",
  'a-b',
  'a,b',
  'a;b',
  'a:b',
  '(a)',
  '[a]',
  'a\\b',
  'a`b',
  '100%',
  '$1',
  'a?',
  'a/*b',
  'a--b',
]
/** A server, a replicator or a statement may already have something of this name. */
const SHADOWING = [
  'rowid',
  'oid',
  'excluded',
  'old',
  'new',
  'count',
  'now',
  'main',
  'public',
  'temp',
  'memory',
  'pg_a',
  'sqlite_a',
  'information_schema',
  'constructor',
  '__proto__',
]
/** PostgreSQL keeps 63 bytes of a name. */
const LONG = [55, 63, 64, 300].map((length) => 'long_'.padEnd(length, 'name_'))

export const NAME_POOL: readonly (readonly string[])[] = [
  UNUSUAL_NAMES,
  KEYWORDS,
  WITH_SIGNS,
  SHADOWING,
  LONG,
]

/** A name of the catalog, as SQL. */
export function printName(name: string): string {
  if (name.startsWith('${')) return name
  const isSpecial = KEYWORDS.includes(name) || SHADOWING.includes(name)
  return /^[a-z_][a-z\d_]*$/.test(name) && !isSpecial ? name : quoteIdentifier(name)
}

/** The names of one episode, for tables, columns, fields and all other objects. */
export class Names {
  private readonly groups: readonly (readonly string[])[]
  private readonly unusualPercent: number
  private readonly used: string[] = []
  private released: string | undefined

  constructor(
    { isShared, isLake }: Language,
    private readonly dice: Dice,
    /** Whether a name may return after its object is gone. */
    private readonly reuses: boolean,
    groups = NAME_POOL,
  ) {
    this.groups = isShared
      ? groups.flatMap((one) => (one === SHADOWING ? [] : [one === LONG ? one.slice(0, 1) : one]))
      : groups
    this.unusualPercent = isLake ? 0 : dice.pick([5, 25, 50, 75])
  }

  /** A name for a new object or column. Outside a private database, the episode has never had it. */
  drawNew(): string {
    const { released } = this
    this.released = undefined
    if (released && this.dice.chance(5, 6)) return printName(released)
    const earlier = this.reuses && this.dice.chance(1, 2) && pickAny(this.dice, this.used)
    return printName(earlier || this.remember(this.drawOutside(this.used)))
  }

  /** Offers the name of something that was just dropped or renamed to the next object. */
  release(name: string): void {
    if (this.reuses) this.released = name
  }

  get hasReleased(): boolean {
    return this.released !== undefined
  }

  /** Distinct names for the parts of one definition, such as its columns or fields. */
  drawParts(count: number): readonly string[] {
    const names: string[] = []
    while (names.length < count) names.push(this.remember(this.drawOutside(names)))
    return names.map(printName)
  }

  /** The guard replaces these names, so they are few and plain. It could not tell where USE leads if a schema had the name of a database. */
  drawPlaceholder(kind: 'db' | 'schema'): string {
    const start = kind === 'db' ? 0 : PLACEHOLDER_COUNT
    return `\${${kind}:${this.dice.pick(PLAIN.slice(start, start + PLACEHOLDER_COUNT))}}`
  }

  private drawOutside(taken: readonly string[]): string {
    const { dice } = this
    const stem = dice.pick(dice.chance(this.unusualPercent, 100) ? dice.pick(this.groups) : PLAIN)
    let name = stem
    for (let number = 2; taken.includes(name); number += 1) name = `${stem}${number}`
    return name
  }

  private remember(name: string): string {
    if (!this.used.includes(name)) this.used.push(name)
    return name
  }
}
