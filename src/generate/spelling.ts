import { mapStatements, type Plan, statementsOf } from '../core/plan.js'
import type { Spelling, Statement } from '../core/statement.js'
import type { WorkloadContext } from '../core/workload.js'
import { identifierName } from '../sql/identifiers.js'
import { isKeyword } from '../sql/keywords.js'
import { significantTokens } from '../sql/lexer.js'
import { respellSql } from '../sql/spelling.js'
import { splitStatements } from '../sql/split.js'
import { SqlText } from '../sql/sql-text.js'
import { changesRows } from '../sql/statement-classes.js'
import { isQuery, statementKind } from '../sql/statement-kind.js'
import { readTarget } from '../sql/statement-target.js'
import type { Dice } from './dice.js'

const STYLES: readonly Spelling[] = [
  'lower-keywords',
  'leading-comment',
  'block-comment',
  'line-comment',
]

const OTHER_KINDS =
  /^(?:SELECT|BEGIN|COMMIT|ROLLBACK|ATTACH|DETACH|USE|(?:CREATE|ALTER|DROP) (?:TABLE|INDEX))$/

/** Varies the letter case, quoting and comments of half of the statements, in 25% of plans. */
export function varySpelling(plan: Plan, supports: WorkloadContext['supports'], dice: Dice): Plan {
  if (!dice.chance(1, 4)) return plan
  const names = new Set(statementsOf(plan).flatMap(({ sql }) => listDeclaredNames(sql)))
  const styles = STYLES.filter(() => dice.chance(1, 2))
  const draw = (sql: string): readonly Spelling[] => {
    const used = new Set(significantTokens(sql).map(({ text }) => identifierName(text)))
    const nameStyles = canChangeCase(sql, supports)
      ? (['upper', 'upper', 'quote'] as const)
      : (['quote'] as const)
    const ofNames = [...used]
      .filter((name) => names.has(name))
      .map((name): Spelling => `${dice.pick(nameStyles)}:${name}`)
    return [...ofNames, ...styles].filter(
      (one) => dice.chance(1, 2) && respellSql(sql, one) !== sql,
    )
  }
  // Identical SQL gets identical spelling, so that it still shares a prepared statement.
  const bySql = new Map<string, readonly Spelling[]>()
  return mapStatements(plan, (one) => {
    if (!isEligible(one)) return undefined
    const spelling = bySql.get(one.sql) ?? (dice.chance(1, 2) ? draw(one.sql) : [])
    bySql.set(one.sql, spelling)
    return spelling.length > 0 && { ...one, spelling }
  })
}

function isEligible({ sql, same, postgres, expect }: Statement): boolean {
  if (same !== undefined || postgres !== undefined || expect === 'parser') return false
  const kind = statementKind(sql)
  return (changesRows(kind) || OTHER_KINDS.test(kind)) && splitStatements(sql).length === 1
}

/**
 * Whether identifiers can be upper-cased safely. Their case can end up in a column name, which
 * PostgreSQL folds and DuckDB does not.
 */
function canChangeCase(sql: string, supports: WorkloadContext['supports']): boolean {
  const kind = statementKind(sql)
  if (kind === 'CREATE TABLE' && /\b(?:SELECT|FROM)\b/i.test(sql)) return false
  return supports('duckdb-types') || (changesRows(kind) && !isQuery(sql))
}

/** Lists the lower-case table and column names of the CREATE TABLE statements in a text. */
function listDeclaredNames(sql: string): readonly string[] {
  const creates = splitStatements(sql).filter(({ text }) => statementKind(text) === 'CREATE TABLE')
  return creates.flatMap(({ text }) => {
    const { last = '', end = 0 } = readTarget(text) ?? {}
    const names = [last, ...new SqlText(text).readList(end).items.map((item) => item.slice(0, 1))]
    return names.map(identifierName).filter(isPlainName)
  })
}

/** Words that are keywords in some positions, or only in PostgreSQL. */
const CONTEXTUAL =
  /^(?:key|type|index|name|value|data|filter|range|user|grant|position|(?:current|session)_\w+)$/

function isPlainName(name: string): boolean {
  return /^[a-z_][a-z0-9_]*$/.test(name) && !isKeyword(name) && !CONTEXTUAL.test(name)
}
