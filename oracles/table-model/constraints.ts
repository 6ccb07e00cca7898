import {
  type Cell,
  normalizeIdentifier,
  quoteIdentifier,
  type Row,
  significantTokens,
} from '../../src/building-blocks.js'
import { NotPredicted } from './command.js'
import type { ModelContext } from './model-context.js'
import { buildTableCte, buildValuesCte, Refused, ROW, runModelQuery } from './queries.js'
import {
  type ModelTable,
  type RowsByNumber,
  requireColumnIndex,
  requireKnownTable,
  UNKNOWN,
} from './tables.js'

export const IN_OTHER_ORDER = 'another transaction also changed the table'

/**
 * Returns the table with the new and changed rows applied. Throws Refused if a row violates
 * a constraint.
 */
export async function applyRowChanges(
  before: ModelTable & { readonly rows: RowsByNumber },
  changed: RowsByNumber,
  moment: ModelContext,
): Promise<ModelTable & { readonly rows: RowsByNumber }> {
  if (changed.size === 0) return before
  const computed = await computeGeneratedColumns(before, changed, moment)
  const after = { ...before, rows: new Map([...before.rows, ...computed]) }
  for (const [at, { isRequired }] of before.columns.entries()) {
    if (isRequired && [...computed.values()].some((row) => row[at] === null))
      throw new Refused('constraint')
  }
  const staleDuplicates = before.keys.map((key) => checkKey(after, key, moment))
  for (const terms of before.computedKeys?.values() ?? [])
    staleDuplicates.push(await checkComputedKey(after, terms, moment))
  checkParents(after, computed, moment)
  // Keys are checked against the committed rows, so a key in an old snapshot may be free by now.
  if (staleDuplicates.includes(true)) throw new NotPredicted(IN_OTHER_ORDER)
  return after
}

/** Computes generated columns and CHECK constraints, with one query for all rows. */
async function computeGeneratedColumns(
  table: ModelTable,
  rows: RowsByNumber,
  { evaluate }: ModelContext,
): Promise<RowsByNumber> {
  const generated = table.columns.flatMap(({ name, generated: text, type }, at) =>
    text === undefined
      ? []
      : [{ at, sql: `CAST((${text}) AS ${type}) AS ${quoteIdentifier(name)}` }],
  )
  const all = [
    ...generated.map(({ sql }) => sql),
    ...table.checks.map((check) => `coalesce((${check}), true)`),
  ]
  if (all.length === 0) return rows
  const words = new Set(
    significantTokens(all.join(' ')).map(({ text }) => normalizeIdentifier(text)),
  )
  const used = [...table.columns.keys()].filter((at) => {
    const column = table.columns[at]
    return column?.generated === undefined && words.has(column?.name.toLowerCase() ?? '')
  })
  const columns = used.flatMap((at) => table.columns[at] ?? [])
  // Deduplicate the inputs. They often repeat, and an identical query is served from the cache.
  const distinct = new Map<string, { readonly cells: Row; readonly at: number }>()
  const places = [...rows].map(([number, row]) => {
    const cells = used.map((at) => row[at] ?? null)
    const key = JSON.stringify(cells)
    const known = distinct.getOrInsert(key, { cells, at: distinct.size })
    return [number, known.at] as const
  })
  const given = buildValuesCte(
    'changed',
    [{ name: 'goldeneye row', type: 'INTEGER' }, ...columns],
    [...distinct.values()].map(({ cells, at }) => [String(at), ...cells]),
  )
  const query = `WITH ${given} SELECT ${all.join(', ')} FROM changed ORDER BY ${ROW}`
  const answer = await runModelQuery(evaluate, query)
  if (answer.rows.some((values) => values.slice(generated.length).includes('false')))
    throw new Refused('constraint')
  return new Map(
    places.map(([number, place]) => {
      const row = [...(rows.get(number) ?? [])]
      generated.forEach(({ at }, index) => {
        row[at] = answer.rows[place]?.[index] ?? null
      })
      return [number, row]
    }),
  )
}

/** Like `checkKey`, but the duplicate rows are unknown, so any stale row may be one of them. */
async function checkComputedKey(
  table: ModelTable & { readonly rows: RowsByNumber },
  terms: readonly string[],
  { evaluate, mayBeStale }: ModelContext,
): Promise<boolean> {
  const needed = new Set(
    significantTokens(terms.join()).map(({ text }) => normalizeIdentifier(text)),
  )
  const present = terms.map((term) => `(${term}) IS NOT NULL`).join(' AND ')
  const query = `WITH ${buildTableCte(table, needed)} SELECT 1 FROM ${quoteIdentifier(table.name)} WHERE ${present} GROUP BY ${terms.join()} HAVING count(*) > 1`
  const hasDuplicate = (await runModelQuery(evaluate, query)).rows.length > 0
  if (hasDuplicate && !mayBeStale?.()) throw new Refused('constraint')
  return hasDuplicate
}

/** Throws Refused if two current rows have the same key. Returns whether a stale row has a duplicate. */
function checkKey(
  table: ModelTable & { readonly rows: RowsByNumber },
  key: readonly string[],
  { mayBeStale }: ModelContext,
): boolean {
  const current = new Set<string>()
  const stale: string[] = []
  for (const [number, row] of table.rows) {
    const value = serializeRowKey(table, key, row)
    if (value === undefined) continue
    if (mayBeStale?.(number)) stale.push(value)
    else if (current.has(value)) throw new Refused('constraint')
    else current.add(value)
  }
  return new Set(stale).size < stale.length || stale.some((value) => current.has(value))
}

/** Types whose equal values have one canonical text, so that the model can compare them without DuckDB. */
const COMPARED =
  /^(?:U?(?:TINY|SMALL|BIG|HUGE)?INT(?:EGER)?|BOOLEAN|VARCHAR|UUID|DATE|BLOB|DECIMAL|TIMESTAMP\w*|TIME(?:_NS)?$|ENUM|BIT|BIGNUM)\b/

/** Serializes a row's key. Returns undefined if any part is NULL, since NULL equals nothing. */
export function serializeRowKey(
  table: ModelTable,
  key: readonly string[],
  row: Row,
): string | undefined {
  const cells: Cell[] = key.map((name) => {
    const at = requireColumnIndex(table, name)
    const type = table.columns[at]?.type ?? ''
    if (row[at] === UNKNOWN) throw new NotPredicted('the value of a key is unknown')
    const isPlainFloat = /^(?:FLOAT|DOUBLE)$/.test(type) && row[at] !== '-0'
    if (!isPlainFloat && !COMPARED.test(type))
      throw new NotPredicted('equal values of the key type can have different text forms')
    return row[at] ?? null
  })
  return cells.includes(null) ? undefined : JSON.stringify(cells)
}

function checkParents(
  table: ModelTable & { readonly rows: RowsByNumber },
  changed: RowsByNumber,
  { tables }: ModelContext,
): void {
  for (const foreign of table.foreignKeys) {
    const parent = foreign.parent === table.name ? table : requireKnownTable(tables, foreign.parent)
    const present = collectKeyValues(parent, foreign.parentColumns)
    for (const row of changed.values()) {
      const value = serializeRowKey(table, foreign.columns, row)
      if (value !== undefined && !present.has(value)) throw new Refused('constraint')
    }
  }
}

/** Throws Refused if a foreign key still references a removed row. */
export function checkChildren(
  before: ModelTable & { readonly rows: RowsByNumber },
  after: ModelTable & { readonly rows: RowsByNumber },
  { tables }: ModelContext,
): void {
  for (const name of tables.keys()) {
    for (const foreign of tables.get(name)?.foreignKeys ?? []) {
      if (foreign.parent !== before.name) continue
      const left = collectKeyValues(after, foreign.parentColumns)
      const gone = [...collectKeyValues(before, foreign.parentColumns)].filter(
        (one) => !left.has(one),
      )
      if (gone.length === 0) continue
      const used = collectKeyValues(
        name === after.name ? after : requireKnownTable(tables, name),
        foreign.columns,
      )
      if (gone.some((one) => used.has(one))) throw new Refused('constraint')
    }
  }
}

function collectKeyValues(
  table: ModelTable & { readonly rows: RowsByNumber },
  columns: readonly string[],
): ReadonlySet<string> {
  const key = columns.length === 0 ? (table.keys[0] ?? []) : columns
  return new Set([...table.rows.values()].flatMap((row) => serializeRowKey(table, key, row) ?? []))
}

/** Whether a changed row gets the key that another row had before. */
export function takesFreedKey(
  before: ModelTable & { readonly rows: RowsByNumber },
  changed: RowsByNumber,
): boolean {
  return before.keys.some((key) => {
    const owners = new Map(
      [...before.rows].map(([number, row]) => [serializeRowKey(before, key, row), number]),
    )
    owners.delete(undefined)
    return [...changed].some(
      ([number, row]) => (owners.get(serializeRowKey(before, key, row)) ?? number) !== number,
    )
  })
}
