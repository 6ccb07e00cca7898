import type { Cell } from '../core/outcome.js'
import {
  formatCanonicalElement,
  formatCanonicalMap,
  formatCanonicalStruct,
  listText,
} from './canonical.js'
import { TextScanner } from './text/text-scanner.js'
import type { DuckType, Field } from './types/duck-type.js'
import { isTextual } from './types/opaque-types.js'

/**
 * The kind of value that contains an element. DuckDB writes JSON unquoted in a list and quoted
 * everywhere else.
 */
type ElementContainer = 'list' | 'other'

/** Functions that build a new text from the texts of a value's parts. */
export interface CanonicalValueFold {
  /** Handles values without accessible parts: scalars, and types that are compared as a whole. */
  readonly leaf: (cell: string, type: DuckType) => string
  readonly element: (cell: Cell, type: DuckType, inside: ElementContainer) => string
  readonly list: (elements: readonly string[]) => string
  readonly map: (entries: readonly KeyedValue[]) => string
  readonly struct: (entries: readonly KeyedValue[], type: DuckType) => string
}

/** The name of a struct field or the key of a map entry, and the text of its value. */
export type KeyedValue = readonly [key: string, value: string]

/** The identity fold, which rebuilds the canonical text. Other folds override parts of it. */
export const CANONICAL_FOLD: CanonicalValueFold = {
  leaf: (cell) => cell,
  element: formatCanonicalElement,
  list: listText,
  map: formatCanonicalMap,
  struct: formatCanonicalStruct,
}

/** Rebuilds a canonical cell with `fold`, innermost parts first. Non-canonical text is returned unchanged. */
export function foldCanonical(cell: Cell, type: DuckType, fold: CanonicalValueFold): Cell {
  if (cell === null) return null
  if (!isNested(type)) return fold.leaf(cell, type)
  return foldNested(cell, type, CANONICAL, fold) ?? cell
}

function isNested(type: DuckType): boolean {
  const holdsOthers = type.id === 'LIST' || type.id === 'ARRAY' || type.id === 'STRUCT'
  return (holdsOthers || type.id === 'MAP') && !isTextual(type)
}

/** How nested values are written. */
export interface NestedSyntax {
  /** Matches a NULL, but not a string that merely starts with it. */
  readonly null: RegExp
  /** A scalar without quotes, which ends at the next delimiter. */
  readonly bare: RegExp
  readonly quote: '"' | "'"
  readonly unquoted: (quoted: string) => string
  /** The separator between a map entry's key and value. */
  readonly arrow: string
  /** Whether a struct without names is written as `(1, x)`. */
  readonly hasTuples: boolean
  /** The optional whitespace around delimiters. If absent, spacing must match exactly. */
  readonly spaces?: RegExp
}

const CANONICAL: NestedSyntax = {
  null: /NULL(?=[,\]}]| =>|$)/y,
  bare: /[^,\]}\s]+/y,
  quote: '"',
  unquoted: JSON.parse,
  arrow: ' => ',
  hasTuples: false,
}

/** A fold whose `leaf` returns undefined for text that is not a valid value of its type. */
type NestedFold = Omit<CanonicalValueFold, 'leaf'> & {
  readonly leaf: (cell: string, type: DuckType) => string | undefined
}

/** Parses a nested value and rebuilds it with `fold`. Undefined if the text does not follow the syntax. */
export function foldNested(
  text: string,
  type: DuckType,
  syntax: NestedSyntax,
  fold: NestedFold,
): string | undefined {
  const reader = new NestedReader(text, syntax, fold)
  const folded = reader.nested(type)
  return reader.isAtEnd ? folded : undefined
}

/** Every method returns undefined if the text does not follow the syntax. */
class NestedReader extends TextScanner {
  constructor(
    text: string,
    private readonly syntax: NestedSyntax,
    private readonly fold: NestedFold,
  ) {
    super(text)
  }

  get isAtEnd(): boolean {
    return this.at === this.text.length
  }

  nested(type: DuckType): string | undefined {
    switch (type.id) {
      case 'LIST':
      case 'ARRAY': {
        const elements = this.items('[', ']', () => this.element(type.child, 'list'))
        return elements && this.fold.list(elements)
      }
      case 'MAP': {
        const entries = this.items('{', '}', () => this.mapEntry(type.key, type.value))
        return entries && this.fold.map(entries)
      }
      case 'STRUCT': {
        const remaining = [...type.fields]
        const isTuple = this.syntax.hasTuples && remaining.every(({ name }) => name === '')
        const entries = isTuple
          ? this.items('(', ')', () => this.field(remaining, 0))
          : this.items('{', '}', () => this.namedField(remaining))
        return entries && remaining.length === 0 ? this.fold.struct(entries, type) : undefined
      }
      default:
        return undefined
    }
  }

  protected override skips(delimiter: string): boolean {
    const { spaces } = this.syntax
    if (!spaces) return super.skips(delimiter)
    this.takes(spaces)
    return super.skips(delimiter.trim()) && this.takes(spaces) !== undefined
  }

  private element(type: DuckType, inside: ElementContainer): string | undefined {
    if (this.takes(this.syntax.null) !== undefined) return this.fold.element(null, type, inside)
    const text = isNested(type) ? this.nested(type) : this.leaf(type)
    return text === undefined ? undefined : this.fold.element(text, type, inside)
  }

  private leaf(type: DuckType): string | undefined {
    const cell = this.scalar()
    return cell === undefined ? undefined : this.fold.leaf(cell, type)
  }

  private scalar(): string | undefined {
    const { quote, unquoted, bare } = this.syntax
    const quoted = this.quoted(quote)
    return quoted === undefined ? this.takes(bare) : unquoted(quoted)
  }

  private mapEntry(keyType: DuckType, valueType: DuckType): KeyedValue | undefined {
    const key = this.element(keyType, 'other')
    if (key === undefined || !this.skips(this.syntax.arrow)) return undefined
    const value = this.element(valueType, 'other')
    return value === undefined ? undefined : [key, value]
  }

  /**
   * Fields may be in a different order than in the type. They keep that order, so that the
   * difference is reported.
   */
  private namedField(remaining: Field[]): KeyedValue | undefined {
    const name = this.scalar()
    if (!this.skips(': ')) return undefined
    return this.field(
      remaining,
      remaining.findIndex((field) => field.name === name),
    )
  }

  private field(remaining: Field[], at: number): KeyedValue | undefined {
    const [field] = at < 0 ? [] : remaining.splice(at, 1)
    const element = field && this.element(field.type, 'other')
    return element === undefined ? undefined : [field?.name ?? '', element]
  }

  private items<T>(open: string, close: string, item: () => T | undefined): T[] | undefined {
    if (!this.skips(open)) return undefined
    const items: T[] = []
    while (!this.skips(close)) {
      if (items.length > 0 && !this.skips(', ')) return undefined
      const next = item()
      if (next === undefined) return undefined
      items.push(next)
    }
    return items
  }
}
