/** Function properties that neither DuckDB's catalog nor table.ts records. */

/**
 * DuckDB 1.5.6 may crash if an argument is not a column or constant, or if the result is compared.
 * The result is therefore only selected.
 */
export const DELICATE = /^struct_update$/

/** DuckDB 1.5.6 crashes intermittently if an argument is the result of CASE or of another function. */
export const FRAGILE = /^(?:struct_keys|(?:list|array)_select)$/

/** Macros that call an aggregate, and functions that take an aggregate state. */
export const AGGREGATING =
  /^(?:finalize|combine|wavg|weighted_avg|geomean|geometric_mean|json_group_.*)$/

/** The order of the elements in their result is unspecified, so queries sort it. */
export const UNORDERED = /^(?:list|array)_(?:distinct|intersect)$/

/** Inside TRY, DuckDB 1.5.6 intermittently returns wrong values or crashes on these, so the reference cannot warn about it. */
export const UNSAFE_IN_TRY = /\b(?:coalesce|ifnull)\(/i
