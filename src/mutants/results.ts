import { findPgTypeByOid, type PgKind } from '../values/types/sql-types.js'
import type { Cell, Row } from '../wire/server/messages.js'
import type { ProxyMutant } from './proxy/fault.js'
import {
  defineResultMutant,
  defineStatefulResultMutant,
  replaceResultRows,
  type StatementResult,
} from './proxy/results.js'
import { defineValueMutant } from './values.js'

/** Mutants that pick the wrong row among duplicates, ties or group members. */
export const CHOSEN_ROWS = {
  'duplicate-row-lost': defineResultMutant(
    'one of two equal rows of a result is lost',
    (result) => {
      const texts = result.rows.map((row) => JSON.stringify(row))
      const lost = texts.findIndex((text, at) => text === texts[at - 1])
      return lost < 0 ? result : replaceResultRows(result, result.rows.toSpliced(lost, 1))
    },
  ),
  // Simulates a sort that keeps only its key. Applies only to queries that sort by their first column alone.
  'limit-row-from-another-tie': defineResultMutant(
    'the last row of a LIMIT has the values of the first row in the columns after the sort key',
    (result) => {
      const { sql, columns, rows } = result
      const [, key] = /\border\s+by\s+"?(\w+)\b[^,]{0,200}\blimit\b[^()]{0,200}$/i.exec(sql) ?? []
      const [first, last] = [rows[0], rows.at(-1)]
      if (key === undefined || columns?.[0]?.name !== key || !first || !last) return result
      return { ...result, rows: rows.with(-1, [last[0] ?? null, ...first.slice(1)]) }
    },
  ),
  'any-value-of-another-group': defineResultMutant(
    'any_value() returns a value of the next group',
    (result) => {
      const { sql, columns = [], rows } = result
      const [, alias] = /\bany_value\s*\([^()]*\)\s+AS\s+"?(\w+)/i.exec(sql) ?? []
      const at = columns.findIndex(({ name }) => name === alias || /^any_value\b/.test(name))
      if (at < 0) return result
      const next = (index: number) => rows[(index + 1) % rows.length]?.[at] ?? null
      return { ...result, rows: rows.map((row, index) => row.with(at, next(index))) }
    },
  ),
}

export const LARGE_ANSWERS = {
  'answer-cut-at-1024-rows': defineTruncatedResultMutant(1024, '1 024'),
  'answer-cut-at-65535-rows': defineTruncatedResultMutant(65_535, '65 535'),
  'cell-cut-at-64-kib': defineTruncatedCellMutant(65_536, '65 536'),
  'cell-cut-at-1-mib': defineTruncatedCellMutant(1_048_576, '1 048 576'),
}

/** Simulates a full buffer: later rows are lost, and the tag counts only the rows sent. */
function defineTruncatedResultMutant(rowsMax: number, shown: string): ProxyMutant {
  const summary = `a result is truncated to ${shown} rows but reported as complete`
  return defineResultMutant(summary, (result) =>
    result.rows.length > rowsMax
      ? replaceResultRows(result, result.rows.slice(0, rowsMax))
      : result,
  )
}

/** Simulates a full buffer: a text cell is truncated at the last whole character that fits. */
function defineTruncatedCellMutant(bytesMax: number, shown: string): ProxyMutant {
  return defineValueMutant(`a text value is truncated to ${shown} bytes`, ['text'], {
    text: (text) => {
      const bytes = Buffer.from(text)
      let end = Math.min(bytesMax, bytes.length)
      while (((bytes[end] ?? 0) & 0xc0) === 0x80) end -= 1
      return bytes.subarray(0, end)
    },
  })
}

const WHOLE_NUMBERS: ReadonlySet<PgKind | undefined> = new Set(['int2', 'int4', 'int8', 'numeric'])

const WRONG_EVERY = 50

/** Mutants with intermittently wrong results, like those of stale caches and races. */
export const INTERMITTENT = {
  'value-wrong-at-times': defineIntermittentMutant(
    'one result in fifty has a number with a wrong last digit',
    () =>
      ({ columns = [], rows, ...rest }) => {
        const at = columns.findIndex(({ oid, format }) => {
          const type = findPgTypeByOid(oid)
          return format === 0 && type?.isArray === false && WHOLE_NUMBERS.has(type.kind)
        })
        const row = rows.findIndex((cells) => /\d$/.test(cells[at]?.toString() ?? ''))
        const text = rows[row]?.[at]?.toString()
        if (text === undefined) return undefined
        const wrong: Cell = Buffer.from(`${text.slice(0, -1)}${(Number(text.at(-1)) + 1) % 10}`)
        return { ...rest, columns, rows: rows.with(row, (rows[row] as Row).with(at, wrong)) }
      },
  ),
  'row-lost-at-times': defineIntermittentMutant(
    'one result in fifty lacks its last row',
    () => dropLastRow,
  ),
  'row-lost-often': defineIntermittentMutant(
    'one result in three lacks its last row',
    () => dropLastRow,
    3,
  ),
  'stale-at-times': defineIntermittentMutant(
    'one changed result in fifty is stale: the same query returned it earlier',
    replayStaleResults,
  ),
  'tag-wrong-at-times': defineIntermittentMutant(
    'one result in fifty has the command tag of a different kind of statement',
    () => (right) => {
      const tag = right.tag?.replace(/^(INSERT 0|UPDATE|SELECT|DELETE)(?= )/, (verb) =>
        verb === 'SELECT' || verb === 'DELETE' ? 'UPDATE' : 'DELETE',
      )
      return tag === right.tag ? undefined : { ...right, tag }
    },
  ),
}

/** Returns a wrong version of a result, or undefined if the bug does not apply to it. */
type WrongAnswer = (right: StatementResult) => StatementResult | undefined

/**
 * Catalog queries stay correct. goldeneye uses them to decide what to create and drop, and must not
 * touch anything else.
 */
const CATALOG_QUERY = /\b(?:duckdb_|pg_|information_schema|current_|pragma_|version\b)/i

/**
 * Picks the wrong results pseudo-randomly. With a counter, a reduced case would seem to need every
 * statement that advances it.
 */
function defineIntermittentMutant(
  summary: string,
  fault: () => WrongAnswer,
  wrongEvery = WRONG_EVERY,
): ProxyMutant {
  return defineStatefulResultMutant(summary, () => {
    const wrong = fault()
    let random = 1
    return () => (right) => {
      const answer = CATALOG_QUERY.test(right.sql) ? undefined : wrong(right)
      if (!answer) return right
      random = (random * 48_271) % 2_147_483_647 // Park-Miller generator, so that runs are repeatable.
      return random % wrongEvery === 0 ? answer : right
    }
  })
}

function dropLastRow(right: StatementResult): StatementResult | undefined {
  return right.rows.length === 0 ? undefined : replaceResultRows(right, right.rows.slice(0, -1))
}

const ROWS_MAX = 100
const ANSWERS_MAX = 1_000

/** Returns the previous result of the same query, if it was different. */
function replayStaleResults(): WrongAnswer {
  const answers = new Map<string, StatementResult>()
  return (right) => {
    const { sql, columns, rows, portal, tag } = right
    if (!columns || tag === undefined || rows.length > ROWS_MAX) return undefined
    const cacheKey = JSON.stringify([sql, portal?.parameters, columns])
    const before = answers.get(cacheKey)
    answers.delete(cacheKey)
    answers.set(cacheKey, right)
    const [oldest] = answers.keys()
    if (answers.size > ANSWERS_MAX) answers.delete(oldest as string)
    const isOther = before && JSON.stringify(before.rows) !== JSON.stringify(rows)
    return isOther ? { ...right, rows: before.rows, tag: before.tag } : undefined
  }
}
