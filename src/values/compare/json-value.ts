import { TextScanner } from '../text/text-scanner.js'

/** Deeper values are compared as text, because the recursive parser would overflow the stack. */
const DEPTH_MAX = 500

const NUMBER = /-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/y
const WORD = /true|false|null/y
const SPACE = /[ \t\r\n]*/y

/**
 * Normalizes JSON: removes whitespace, sorts keys, keeps the last duplicate key, and writes numbers
 * in one exact form. Invalid JSON is returned unchanged.
 */
export function normalizeJsonText(text: string): string {
  const reader = new JsonReader(text)
  const value = reader.value(0)
  return value !== undefined && reader.isAtEnd ? value : text
}

class JsonReader extends TextScanner {
  get isAtEnd(): boolean {
    this.takes(SPACE)
    return this.at === this.text.length
  }

  value(depth: number): string | undefined {
    if (depth > DEPTH_MAX) return undefined
    if (this.skips('[')) return this.array(depth)
    if (this.skips('{')) return this.object(depth)
    const number = this.takes(NUMBER)
    if (number !== undefined) return normalizeJsonNumber(number)
    return this.takes(WORD) ?? this.string()
  }

  private array(depth: number): string | undefined {
    const items: string[] = []
    if (this.skips(']')) return '[]'
    for (;;) {
      const item = this.value(depth + 1)
      if (item === undefined) return undefined
      items.push(item)
      if (this.skips(']')) return `[${items.join(',')}]`
      if (!this.skips(',')) return undefined
    }
  }

  private object(depth: number): string | undefined {
    const entries = new Map<string, string>()
    if (this.skips('}')) return '{}'
    for (;;) {
      this.takes(SPACE)
      const key = this.string()
      const value = key !== undefined && this.skips(':') ? this.value(depth + 1) : undefined
      if (key === undefined || value === undefined) return undefined
      entries.set(key, value)
      if (this.skips('}')) return formatSortedJsonObject(entries)
      if (!this.skips(',')) return undefined
    }
  }

  private string(): string | undefined {
    const quoted = this.quoted()
    if (quoted === undefined) return undefined
    try {
      return JSON.stringify(JSON.parse(quoted))
    } catch {
      return undefined
    }
  }

  /** Also skips spaces on both sides. */
  protected override skips(character: string): boolean {
    this.takes(SPACE)
    const isHere = super.skips(character)
    this.takes(SPACE)
    return isHere
  }
}

function formatSortedJsonObject(entries: ReadonlyMap<string, string>): string {
  const keys = [...entries.keys()].sort()
  return `{${keys.map((key) => `${key}:${entries.get(key)}`).join(',')}}`
}

/** `1.50e2` and `150` both become `15e1`. */
function normalizeJsonNumber(text: string): string {
  const [mantissa = '', power = '0'] = text.toLowerCase().split('e')
  const sign = mantissa.startsWith('-') ? '-' : ''
  const [whole = '', fraction = ''] = mantissa.slice(sign.length).split('.')
  const digits = (whole + fraction).replace(/^0+/, '')
  const significant = digits.replace(/(?<!0)0+$/, '')
  if (significant === '') return '0'
  const exponent =
    BigInt(power) - BigInt(fraction.length) + BigInt(digits.length - significant.length)
  return `${sign}${significant}e${exponent}`
}
