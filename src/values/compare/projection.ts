import { unreachable } from '../../model/errors.js'
import type { Cell } from '../../model/outcome.js'
import type { Loss, Profile, Projection } from '../../model/profile.js'
import { type DuckType, typeKey } from '../../types/duck-type.js'
import { childrenOf } from '../../types/loss-on-wire.js'
import { withoutTags } from '../canonical.js'
import { CANONICAL_FOLD, type CanonicalValueFold, foldCanonical } from '../canonical-tree.js'
import { duckdbTextOf } from '../duckdb/canonical-to-duckdb.js'
import { misreadValue, readMarkedText } from '../postgres/column-reader.js'
import { doubleText } from '../text/number-text.js'
import { normalizeJsonText } from './json-value.js'

/** Applies a projection to a cell, so that cells that differ only in the lost information become equal. */
export function project(cell: Cell, type: DuckType, as: Projection): Cell {
  return cell === null ? null : projectCell(cell, type, { as, hits: everywhere })
}

/** A loss that applies to a column's type, or to a type nested in it. */
export interface ColumnLoss extends Loss {
  /** The affected type, by its key in a profile. */
  readonly of: string
}

/** Lists what an endpoint loses from a column's type and the types nested in it. */
export function lossesOf(type: DuckType, types: Profile['types']): readonly ColumnLoss[] {
  const found = new Map<string, ColumnLoss>()
  const visit = (inner: DuckType): void => {
    const of = typeKey(inner)
    const lossy = types.get(of)?.lossy
    if (lossy) found.set(of, { ...lossy, of })
    for (const child of childrenOf(inner)) visit(child)
  }
  visit(type)
  return [...found.values()]
}

/**
 * Like `project`, but only changes values of the loss's type. Other parts of a nested value stay as
 * they are.
 */
export function projectLoss(cell: Cell, type: DuckType, loss: ColumnLoss): Cell {
  if (cell === null) return null
  const hits = (inner: DuckType) => typeKey(inner) === loss.of
  return projectCell(cell, type, { as: loss.as, hits })
}

interface ProjectionScope {
  readonly as: Projection
  readonly hits: (type: DuckType) => boolean
}

const everywhere = () => true

/** The `presence` projection replaces every non-NULL value with this. */
const PRESENT = '*'

function projectCell(cell: string, type: DuckType, { as, hits }: ProjectionScope): Cell {
  switch (as) {
    case 'spelling':
      return misreadValue(cell, type) ?? cell
    case 'untagged':
      return withoutTags(cell)
    case 'text':
      return readMarkedText(cell, type) ?? duckdbTextOf(cell, type)
    case 'presence':
      return hits(type) ? PRESENT : onLeaves(cell, type, hits, () => PRESENT)
    case 'milliseconds':
      return onLeaves(cell, type, hits, (text, leaf) => truncateFraction(text, leaf, 3))
    case 'microseconds':
      return onLeaves(cell, type, hits, (text, leaf) => truncateFraction(text, leaf, 6))
    case 'double':
      return onLeaves(cell, type, hits, nearestDouble)
    case 'json-value':
      return onLeaves(cell, type, hits, (text, leaf) =>
        typeKey(leaf) === 'JSON' ? normalizeJsonText(text) : text,
      )
    case 'any-field-order':
      return foldCanonical(cell, type, sortingFold(hits))
    default:
      return unreachable(as)
  }
}

function onLeaves(
  cell: string,
  type: DuckType,
  hits: (type: DuckType) => boolean,
  change: (text: string, type: DuckType) => string,
): Cell {
  const leaf: CanonicalValueFold['leaf'] = (text, inner) =>
    hits(inner) ? change(text, inner) : text
  return foldCanonical(cell, type, { ...CANONICAL_FOLD, leaf })
}

const CLOCKED = /^TIME(?:STAMP)?(?:_S|_MS|_NS|TZ| WITH TIME ZONE)?$/

/** Keeps the first `digits` digits of a second's fraction. An INTERVAL is counted in microseconds. */
function truncateFraction(text: string, type: DuckType, digits: number): string {
  const key = typeKey(type)
  if (CLOCKED.test(key)) return text.replace(/(\.\d+)/, (all) => all.slice(0, digits + 1))
  if (key !== 'INTERVAL' || digits > 3) return text
  return text.replace(/(-?\d+) microseconds$/, (_, micros: string) => {
    const whole = BigInt(micros)
    return `${whole - (whole % 1000n)} microseconds`
  })
}

const NUMBER = /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/
const NUMERIC = /^(?:DECIMAL|DOUBLE|FLOAT|BIGNUM|U?(?:TINY|SMALL|HUGE|BIG)?INT(?:EGER)?)$/

function nearestDouble(text: string, type: DuckType): string {
  const isNumber = NUMERIC.test(typeKey(type)) && NUMBER.test(text)
  return isNumber ? doubleText(Number(text)) : text
}

/** Sorts the fields of a struct by name, so that their order does not matter. */
function sortingFold(hits: (type: DuckType) => boolean): CanonicalValueFold {
  return {
    ...CANONICAL_FOLD,
    struct: (entries, type) => CANONICAL_FOLD.struct(hits(type) ? sorted(entries) : entries, type),
  }
}

function sorted(entries: readonly (readonly [string, string])[]) {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
}
