import {
  type Check,
  listDdl,
  type Plan,
  questionText,
  quoteString,
  type Statement,
  significantTokens,
  statement,
  statementsOf,
} from '../../src/building-blocks.js'
import { sampleEvenly } from '../contradictions/contradiction-oracle.js'
import type { Constraint } from './catalog.js'

export const ORACLE = 'index-reads'
const VALUES_MAX = 40

/** DuckDB uses an index only for constants. These patterns match the texts that a type accepts. */
const INTEGER = /^\d{1,4}$/
const VALUES: readonly (readonly [type: RegExp, value: RegExp])[] = [
  [/^(?:U?(?:SMALL|BIG|HUGE)?INT(?:EGER)?)$/i, INTEGER],
  [/^U?TINYINT$/i, /^\d{1,2}$/],
  [/^(?:DECIMAL|NUMERIC|DOUBLE|FLOAT|REAL)$/i, /^\d{1,3}(?:\.\d+)?$/],
  [/^(?:VARCHAR|TEXT)$/i, /^(?!\d)[\p{L}\d @.-]{0,60}$/u],
  [/^(?:DATE|TIMESTAMP\w*)$/i, /^[12]\d{3}-\d\d-[0-2]\d(?: [\d:.]+)?$/],
  [/^UUID$/i, /^[\da-f-]{36}$/i],
]

/** Looks up the plan's constants in each index at its end. The check is valid even if the index no longer exists. */
export function listLookups(plan: Plan): readonly Check[] {
  const statements = statementsOf(plan)
  const constants = [...new Set(statements.flatMap(listConstants))]
  const checks = plan.steps.flatMap((step) => {
    if (step.kind !== 'statement') return []
    const all = listDdl(step.statement.sql).flatMap(({ table, constraints }) =>
      constraints.map((one) => ({ ...one, table })),
    )
    return all.flatMap((declared): readonly Check[] => {
      if (declared.kind === 'check' || declared.kind === 'not-null') return []
      const pattern = findValuePattern(declared, statements)
      const values = sampleEvenly(
        constants.filter((text) => pattern.test(text)),
        VALUES_MAX,
      )
      if (values.length === 0) return []
      const place = { about: declared.table, after: plan.steps.length, session: step.session }
      return [
        { oracle: ORACLE, label: 'lookup', ...place, statement: buildQuery(declared, values) },
      ]
    })
  })
  return [...new Map(checks.map((check) => [check.statement.sql, check])).values()]
}

function listConstants({ sql, params }: Statement): readonly string[] {
  const literals = significantTokens(sql).flatMap(({ kind, text }) => {
    if (kind === 'string') return [text.slice(1, -1)]
    return kind === 'number' ? [text] : []
  })
  return [...literals, ...params.flatMap(({ text }) => text ?? [])]
}

/** Finds the type after the column's name. A column without a declared type is tried with integers. */
function findValuePattern(
  { terms: [column] }: Constraint,
  statements: readonly Statement[],
): RegExp {
  const next = statements.flatMap(({ sql }) =>
    significantTokens(sql).filter((_, at, tokens) => tokens[at - 1]?.text === column),
  )
  return VALUES.find(([type]) => next.some(({ text }) => type.test(text)))?.[1] ?? INTEGER
}

function buildQuery({ table, terms }: Constraint, values: readonly string[]): Statement {
  const condition = `${terms[0]} IN (${values.map((text) => quoteString(text)).join(', ')})`
  const lookup = `(SELECT count(*) FROM ${table} WHERE ${condition}) AS by_index`
  const scan = `(SELECT count(CASE WHEN ${condition} THEN 1 END) FROM ${table}) AS by_scan`
  const sql = `SELECT * FROM (SELECT ${lookup}, ${scan}) AS counts WHERE by_index <> by_scan`
  return statement(
    questionText(
      { oracle: ORACLE, rule: 'lookup' },
      ['Returns a row only if the two counts differ.'],
      sql,
    ),
  )
}
