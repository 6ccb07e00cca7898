import type { Spelling, Statement } from '../../core/statement.js'
import { identifierName } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { applySpelling, respellSql } from '../../sql/spelling.js'
import { splitStatements } from '../../sql/split.js'
import { changesRows } from '../../sql/statement-classes.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'
import { classifyStatement, type Surroundings, type Variation } from './variation.js'

type Rule = Pick<Variation, 'apply' | 'remove'>

/** Other statements may keep the text of a name, as a view does. */
const KINDS_WITH_NAMES = /^(?:SELECT|(?:CREATE|ALTER|DROP) (?:TABLE|INDEX))$/

export function respell(spelling: Spelling): Rule {
  return {
    apply: (one) => (canRespell(one) ? addSpellings(one, [spelling]) : undefined),
    remove: (one) => removeSpellings(one, (other) => other === spelling),
  }
}

/** Changes the letter case or the quotes of the tables and columns that the plan creates. */
export function respellNames(style: 'upper' | 'quote'): Rule {
  return {
    apply: (one, around) => {
      const { sql } = one
      const kind = statementKind(sql)
      if (!canRespell(one) || !(changesRows(kind) || KINDS_WITH_NAMES.test(kind))) return undefined
      if (splitStatements(sql).length > 1) return undefined
      if (style === 'upper' && !canChangeCase(sql, around)) return undefined
      const used = new Set(significantTokens(sql).map(({ text }) => identifierName(text)))
      const names = [...used].filter((name) => around.names.has(name))
      return addSpellings(
        one,
        names.map((name): Spelling => `${style}:${name}`),
      )
    },
    remove: (one) => removeSpellings(one, (other) => other.startsWith(`${style}:`)),
  }
}

/** The guard accepts COPY in few spellings, because a server may pass any other on to DuckDB. */
function canRespell({ sql, same, postgres, expect, delivery }: Statement): boolean {
  if (same !== undefined || postgres !== undefined || expect === 'parser') return false
  if (statementKind(sql) === 'COPY' || delivery === 'copy') return false
  return classifyStatement(sql) !== undefined && splitStatements(sql).at(-1)?.end === sql.length
}

/** The case of a name can end up in a column name, which PostgreSQL folds and DuckDB does not. */
function canChangeCase(sql: string, { supports }: Surroundings): boolean {
  const kind = statementKind(sql)
  if (kind === 'CREATE TABLE' && /\b(?:SELECT|FROM)\b/i.test(sql)) return false
  return supports('duckdb-types') || (changesRows(kind) && !isQuery(sql))
}

/** Returns undefined if none of the spellings changes the text. */
function addSpellings(one: Statement, spellings: readonly Spelling[]): Statement | undefined {
  const { sql } = applySpelling(one)
  const added = spellings.filter(
    (spelling) => !one.spelling?.includes(spelling) && respellSql(sql, spelling) !== sql,
  )
  return added.length > 0 ? { ...one, spelling: [...(one.spelling ?? []), ...added] } : undefined
}

function removeSpellings(
  { spelling: all = [], ...one }: Statement,
  isRemoved: (spelling: Spelling) => boolean,
): Statement {
  const spelling = all.filter((other) => !isRemoved(other))
  return spelling.length > 0 ? { ...one, spelling } : one
}
