import { firstLine } from '../core/clip.js'
import type { Outcome, Reply } from '../core/outcome.js'
import { type Plan, statementsOf } from '../core/plan.js'

/** The words that a catalog uses to describe a case's tables: keywords, type names, parts of generated names, and setting values. */
const CATALOG_WORDS =
  `schema table view index base create unique primary foreign key pkey fkey references
  on using btree art heap not null true false cast as nan no action update delete asc desc
  bool boolean smallint integer int int2 int4 int8 bigint hugeint real float float4 float8 double precision
  numeric decimal text varchar character varying char bpchar bytea blob uuid date time timestamp timestamptz
  timetz with without zone interval json jsonb list array unknown
  off iso utf utf8 unicode read committed uncommitted repeatable serializable snapshot`.split(/\s+/)

const WORD = /[\p{L}\p{N}]+/gu
/** Numbers, and the single letters that the catalog uses as codes. */
const CODE = /^(?:\d+|[a-z])$/

/**
 * Replaces every word in a catalog query's rows that the case did not write with `other1`, `other2`
 * and so on. A server that ignores the query's filter would otherwise put the user's names into reports.
 */
export function maskOtherNames(reply: Reply, plan: Plan): Reply {
  const written = statementsOf(plan).flatMap(({ sql }) => sql.toLowerCase().match(WORD) ?? [])
  const known = new Set([...CATALOG_WORDS, ...written])
  const masks = new Map<string, string>()
  const maskWord = (word: string): string => {
    const lower = word.toLowerCase()
    // PostgreSQL appends a number to a generated name that is already taken.
    if (CODE.test(lower) || known.has(lower) || /^[pf]key\d+$/.test(lower)) return word
    return masks.getOrInsertComputed(word, () => `other${masks.size + 1}`)
  }
  const mask = (outcome: Outcome): Outcome => {
    // DuckDB suggests similar table names after the first line.
    if (outcome.kind === 'error') return { ...outcome, message: removeSuggestions(outcome.message) }
    if (outcome.kind !== 'rows') return outcome
    const rows = outcome.rows.map((row) => row.map((cell) => cell?.replace(WORD, maskWord) ?? null))
    return { ...outcome, rows }
  }
  return { ...reply, outcomes: reply.outcomes.map(mask) }
}

function removeSuggestions(message: string): string {
  return firstLine(message).replace(/(?<!\s)\s*(?:Did you mean|Candidate \w+:).*/i, '')
}
