import { findWrongCell } from '../../compare/rows/differing-cells.js'
import type { Evidence } from '../../core/history.js'
import type { DifferingCell } from '../../core/mismatch-location.js'
import type { Cell, Outcome } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { Mismatch } from '../../core/verdict.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { quoteString } from '../../sql/identifiers.js'
import { CANONICAL_FOLD, foldCanonical } from '../../values/canonical-tree.js'
import { duckdbTextOf } from '../../values/duckdb/canonical-to-duckdb.js'
import { pickOrdinary, rankUnusual } from '../../values/ordinary.js'
import { suggestSimplerTypes } from '../../values/simpler-types.js'
import { parseDuckType } from '../../values/types/duck-type.js'
import { isTextual } from '../../values/types/opaque-types.js'
import { getCulpritSql } from '../key/culprit.js'

/** The maximum number of values to build queries for. */
const VALUES_MAX = 8

/** Any value may have caused a hang or crash, so more are tried. The harmless ones return quickly. */
const UNANSWERED_VALUES_MAX = 150

const SCALAR_LITERAL = /'[\w .:+-]*'::[A-Z_]+(?: WITH TIME ZONE)?(?=[,)]|$)/g

/**
 * Builds queries that select just one wrong value, simplest first. Elements come before the nested
 * value that contains them, and simpler types before the value's own type. An encoding bug needs no
 * table and reproduces in the simplest affected type. Returns an empty list if the mismatch does
 * not depend on a value.
 */
export function buildLiteralQueries(
  evidence: Evidence,
  mismatch: Mismatch,
  types: Profile['types'],
): readonly string[] {
  const values = listSuspectValues(evidence, mismatch, types)
  // If the reference's result is unreadable, take the values from the statement's text.
  const written = () => getCulpritSql(mismatch, evidence.plan).match(SCALAR_LITERAL) ?? []
  const found = isUnanswered(mismatch)
    ? [...new Set(values.length > 0 ? values.map(formatCastLiteral) : written())].slice(
        0,
        UNANSWERED_VALUES_MAX,
      )
    : values.slice(0, VALUES_MAX).flatMap(listLiteralCandidates)
  return [...new Set(found)].map((text) => `SELECT ${text}`)
}

/**
 * Builds a query for an ordinary value of the wrong value's type. Returns undefined if the wrong
 * value is already ordinary.
 */
export function buildOrdinaryQuery(
  evidence: Evidence,
  mismatch: Mismatch,
  types: Profile['types'],
): string | undefined {
  if (mismatch.mismatch !== 'value') return undefined
  const wrong = listSuspectValues(evidence, mismatch, types).at(-1)
  if (!wrong || wrong.cell === null || rankUnusual(wrong.cell) === 0) return undefined
  const cell = pickOrdinary(wrong.type)
  return cell && `SELECT ${formatCastLiteral({ cell, type: wrong.type })}`
}

interface Value {
  readonly cell: Cell
  readonly type: string
}

function listSuspectValues(
  evidence: Evidence,
  found: Mismatch,
  types: Profile['types'],
): readonly Value[] {
  const ours = evidence.reference.records[found.stepIndex ?? -1]?.outcomes ?? []
  switch (found.mismatch) {
    case 'value':
      return listWrongValues(findWrongCell(evidence, found, types))
    case 'type':
      return ours.flatMap(listDistinctColumnTypes).map((type) => ({ cell: null, type }))
    case 'protocol':
      return ours.flatMap(listUnusualValues)
    case 'hang':
    case 'crash':
    case 'row-count': {
      const values = ours.flatMap(listResultValues)
      return [...values.flatMap(listNestedElements), ...values]
    }
    default:
      return []
  }
}

function listWrongValues(first: DifferingCell | undefined): readonly Value[] {
  if (first?.column.type.kind !== 'duckdb') return []
  // The subject's value may be unreadable, so search it as text. Elements missing from it are tried first.
  const isThere = ({ cell }: Value) => Number(first.subject?.includes(cell ?? 'NULL') ?? false)
  const whole = { cell: first.reference, type: first.column.type.name }
  const parts = listNestedElements(whole).toSorted((one, other) => isThere(one) - isThere(other))
  return [...parts.slice(0, VALUES_MAX - 1), whole]
}

function listDistinctColumnTypes(outcome: Outcome): readonly string[] {
  const columns = outcome.kind === 'rows' ? outcome.columns : []
  return [...new Set(columns.flatMap(({ type }) => (type.kind === 'duckdb' ? [type.name] : [])))]
}

/** Matches values without unusual characters, which are less likely to cause a protocol violation. */
const USUAL = /^[\w .:,+"-]*$/

function listUnusualValues(outcome: Outcome): readonly Value[] {
  const isStrange = ({ cell }: Value) => cell !== null && !USUAL.test(cell)
  const values = listResultValues(outcome).filter(isStrange)
  return [...values.flatMap(listNestedElements).filter(isStrange), ...values]
}

function listResultValues(outcome: Outcome): readonly Value[] {
  if (outcome.kind !== 'rows') return []
  const types = outcome.columns.map(({ type }) => (type.kind === 'duckdb' ? type.name : undefined))
  return outcome.rows.flatMap((row) =>
    row.flatMap((cell, at): Value[] => {
      const type = types[at]
      return type === undefined ? [] : [{ cell, type }]
    }),
  )
}

/** Returns the distinct elements of a nested value, innermost first, or the value itself if it has none. */
function listNestedElements({ cell, type }: Value): readonly Value[] {
  const parts = new Map<string, Value>()
  foldCanonical(cell, parseDuckType(type), {
    ...CANONICAL_FOLD,
    element: (part, of, inside) => {
      parts.set(`${of.name} ${part}`, { cell: part, type: of.name })
      return CANONICAL_FOLD.element(part, of, inside)
    },
  })
  return parts.size > 0 ? [...parts.values()] : [{ cell, type }]
}

function listLiteralCandidates({ cell, type }: Value): readonly string[] {
  const parsed = parseDuckType(type)
  // A VARIANT or UNION is sent as text.
  const text = isTextual(parsed) ? [{ cell: duckdbTextOf(cell, parsed), type: 'VARCHAR' }] : []
  return [...text, ...suggestSimplerTypes(text[0]?.cell ?? cell, type), { cell, type }].map(
    formatCastLiteral,
  )
}

function formatCastLiteral({ cell, type }: Value): string {
  if (cell === null) return `NULL::${type}`
  return `${quoteString(duckdbTextOf(cell, parseDuckType(type)) ?? '')}::${type}`
}
