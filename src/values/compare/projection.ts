import { unreachable } from '../../core/errors.js'
import type { Cell } from '../../core/outcome.js'
import type { Loss, Profile, Projection } from '../../core/profile.js'
import { stripRawTextTags } from '../canonical.js'
import { CANONICAL_FOLD, type CanonicalValueFold, foldCanonical } from '../canonical-tree.js'
import { duckdbTextOf } from '../duckdb/canonical-to-duckdb.js'
import { readMarkedText, recoverIntendedValue } from '../postgres/column-reader.js'
import { formatDouble } from '../text/number-text.js'
import { type DuckType, getBaseTypeName } from '../types/duck-type.js'
import { listChildTypes } from '../types/loss-on-wire.js'
import { normalizeJsonText } from './json-value.js'

/** Applies a projection to a cell, so that cells that differ only in the lost information become equal. */
export function applyProjection(cell: Cell, type: DuckType, as: Projection): Cell {
  return cell === null ? null : projectCell(cell, type, { as, hits: everywhere })
}

/** A loss that applies to a column's type, or to a type nested in it. */
export interface ColumnLoss extends Loss {
  /** The affected type, by its key in a profile. */
  readonly of: string
}

/** Lists what an endpoint loses from a column's type and the types nested in it. */
export function listColumnLosses(type: DuckType, types: Profile['types']): readonly ColumnLoss[] {
  const found = new Map<string, ColumnLoss>()
  const visit = (inner: DuckType): void => {
    const of = getBaseTypeName(inner)
    const lossy = types.get(of)?.lossy
    if (lossy) found.set(of, { ...lossy, of })
    for (const child of listChildTypes(inner)) visit(child)
  }
  visit(type)
  return [...found.values()]
}

/**
 * Like `project`, but only changes values of the loss's type. Other parts of a nested value stay as
 * they are.
 */
export function applyLossProjection(cell: Cell, type: DuckType, loss: ColumnLoss): Cell {
  if (cell === null) return null
  const hits = (inner: DuckType) => getBaseTypeName(inner) === loss.of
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
      return recoverIntendedValue(cell, type) ?? cell
    case 'untagged':
      return stripRawTextTags(cell)
    case 'text':
      return readMarkedText(cell, type) ?? duckdbTextOf(cell, type)
    case 'presence':
      return hits(type) ? PRESENT : mapMatchingLeaves(cell, type, hits, () => PRESENT)
    case 'milliseconds':
      return mapMatchingLeaves(cell, type, hits, (text, leaf) => truncateFraction(text, leaf, 3))
    case 'microseconds':
      return mapMatchingLeaves(cell, type, hits, (text, leaf) => truncateFraction(text, leaf, 6))
    case 'double':
      return mapMatchingLeaves(cell, type, hits, roundToNearestDouble)
    case 'json-value':
      return mapMatchingLeaves(cell, type, hits, (text, leaf) =>
        getBaseTypeName(leaf) === 'JSON' ? normalizeJsonText(text) : text,
      )
    case 'any-field-order':
      return foldCanonical(cell, type, createFieldSortingFold(hits))
    default:
      return unreachable(as)
  }
}

function mapMatchingLeaves(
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
  const key = getBaseTypeName(type)
  if (CLOCKED.test(key)) return text.replace(/(\.\d+)/, (all) => all.slice(0, digits + 1))
  if (key !== 'INTERVAL' || digits > 3) return text
  return text.replace(/(-?(?<!\d)\d+) microseconds$/, (_, micros: string) => {
    const whole = BigInt(micros)
    return `${whole - (whole % 1000n)} microseconds`
  })
}

const NUMBER = /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?$/
const NUMERIC = /^(?:DECIMAL|DOUBLE|FLOAT|BIGNUM|U?(?:TINY|SMALL|HUGE|BIG)?INT(?:EGER)?)$/

function roundToNearestDouble(text: string, type: DuckType): string {
  const isNumber = NUMERIC.test(getBaseTypeName(type)) && NUMBER.test(text)
  return isNumber ? formatDouble(Number(text)) : text
}

/** Sorts the fields of a struct by name, so that their order does not matter. */
function createFieldSortingFold(hits: (type: DuckType) => boolean): CanonicalValueFold {
  return {
    ...CANONICAL_FOLD,
    struct: (entries, type) =>
      CANONICAL_FOLD.struct(hits(type) ? sortEntriesByName(entries) : entries, type),
  }
}

function sortEntriesByName(entries: readonly (readonly [string, string])[]) {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
}
