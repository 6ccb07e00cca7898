import { FILTERED, type Filter } from '../../../generate/corpus/patterns/pattern.js'
import { listCandidates } from '../../../generate/corpus/rows/candidates.js'
import { classifyValues, getElementType, isList } from '../../../generate/corpus/rows/values.js'
import type { CatalogColumn } from '../../../generate/corpus/schema.js'
import { replaceVolatileCalls } from '../../../generate/corpus/source.js'
import { quoteString } from '../../../sql/identifiers.js'
import type { RunStep } from '../../../targets/duckdb/private-database.js'
import { queryRows } from './catalog.js'

/** A unique column needs many valid values. */
const CHECKED_VARIANTS = 60
const FILTERED_VARIANTS = 3
/** Bounds the time to load a corpus. Later filters on text get their first constant, untested. */
const QUERIES_MAX = 2_000

interface TestedValue {
  readonly value: string | null
  readonly results: readonly (boolean | null)[]
}

type TestedColumn = Pick<CatalogColumn, 'name' | 'type' | 'checks'>

/** Evaluates conditions on each candidate that fits the column's type and passes its checks. */
function buildTestQuery(
  { name, type, checks }: TestedColumn,
  candidates: readonly string[],
  tests: readonly string[],
): string {
  const cell = isList(type)
    ? 'CASE WHEN goldeneye_item IS NOT NULL THEN [goldeneye_item] END'
    : 'goldeneye_item'
  return `SELECT goldeneye_item::VARCHAR AS value, [${tests.map(printTest).join()}] AS results
    FROM (SELECT *, ${cell} AS ${FILTERED}, ${cell} AS ${name}
      FROM (SELECT TRY_CAST(unnest([${candidates.map(quoteString).join()}, NULL]) AS ${getElementType({ type }).type}) AS goldeneye_item))
    WHERE ${['true', ...checks].map((check) => `TRY((${check}) IS NOT FALSE)`).join(' AND ')}`
}

/** DuckDB runs ANY and ALL as subqueries, which TRY does not allow. */
function printTest(test: string): string {
  return `${/\b(?:ANY|SOME|ALL)\s*\(/i.test(test) ? '' : 'TRY'}(${test})::BOOLEAN`
}

/** Finds distinct values that fit a column's type and pass its CHECK constraints. */
export async function findValidValues(
  column: TestedColumn,
  run: RunStep,
): Promise<readonly string[] | undefined> {
  const candidates = listCandidates(column.type, column.checks, CHECKED_VARIANTS)
  const tested = await queryRows<TestedValue>(run, buildTestQuery(column, candidates, []))
  const values = [...new Set(tested.flatMap(({ value }) => value ?? []))]
  if (values.length === 0) return undefined
  return isList(column.type) ? values.map((one) => JSON.stringify([one])) : values
}

/** Lets DuckDB sort candidate values into those that pass each filter and those that fail it. */
export class FilterEvaluator {
  private readonly cache = new Map<string, readonly TestedValue[]>()

  constructor(private readonly run: RunStep) {}

  /** The filters of one column share their candidates, so that a value can pass several of them. */
  async evaluate(filters: readonly Filter[]): Promise<void> {
    for (const same of Map.groupBy(
      [...new Set(filters)],
      ({ slot }) => slot.column ?? slot,
    ).values())
      if (!(await this.evaluateTogether(same)) && same.length > 1)
        for (const one of same) await this.evaluateTogether([one])
  }

  /** Returns false, and guesses, if DuckDB cannot evaluate the filters. */
  private async evaluateTogether(filters: readonly Filter[]): Promise<boolean> {
    const { column, valueType: { type } = { type: 'VARCHAR' } } = (filters[0] as Filter).slot
    // A cast may name one of the user's enums, which this database lacks.
    const prepare = (sql: string): string =>
      replaceVolatileCalls(type.startsWith('ENUM') ? sql.replace(/'::[\w."]+/g, "'") : sql)
    const tests = filters.map(({ sql }) => prepare(sql))
    const usesClock = filters.some(({ sql }) => replaceVolatileCalls(sql) !== sql)
    const constants = [...(await this.evaluateBounds(usesClock ? [] : filters)), ...tests]
    // The two sides read the clock at different times, so no value may be near it.
    const candidates =
      usesClock && classifyValues(type) === 'date'
        ? ['1950-01-01', '1951-01-01', '2150-01-01', '2151-01-01']
        : [...listCandidates(type, constants, FILTERED_VARIANTS), ...(column?.allowed ?? [])]
    const tested = await this.query(
      buildTestQuery(column ?? { name: 'p', type, checks: [] }, candidates, tests),
    )
    const valid = tested.filter(({ value }) => value !== null || !column?.isRequired)
    for (const [at, filter] of filters.entries()) {
      const select = (passes: boolean): Filter['matches'] => [
        ...new Set(
          valid
            .filter(({ results }) => (results[at] === true) === passes)
            .map(({ value }) => value),
        ),
      ]
      filter.matches =
        tested.length > 0 ? select(true) : candidates.slice(0, Number(type === 'VARCHAR'))
      filter.misses = select(false)
    }
    return tested.length > 0
  }

  /** Turns constants such as `DATE '1998-12-01' - 90` into literals. */
  private async evaluateBounds(filters: readonly Filter[]): Promise<readonly string[]> {
    const texts = filters.flatMap(({ bounds }) => bounds).map((one) => `(${one})::VARCHAR`)
    const rows =
      texts.length > 0 ? await this.query(`SELECT unnest([${texts.join()}]) AS value`) : []
    return rows.flatMap(({ value }) => (value === null ? [] : quoteString(value)))
  }

  private async query(sql: string): Promise<readonly TestedValue[]> {
    if (!this.cache.has(sql) && this.cache.size < QUERIES_MAX)
      this.cache.set(sql, await queryRows<TestedValue>(this.run, sql))
    return this.cache.get(sql) ?? []
  }
}
