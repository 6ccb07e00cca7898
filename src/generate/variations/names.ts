import { mapStatements, type Plan, statementsOf } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { identifierName } from '../../sql/identifiers.js'
import { isKeyword } from '../../sql/keywords.js'
import { getTokenEnd, significantTokens } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { SqlText } from '../../sql/sql-text.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import type { Surroundings, Variation } from './variation.js'

type Rule = Pick<Variation, 'depth' | 'applyToPlan' | 'remove'>

/** Replaces a well-known name when its variation is taken back. */
const ORDINARY_NAME = 'ordinary'

/** Words that are keywords in some positions, or only in PostgreSQL. */
const CONTEXTUAL =
  /^(?:key|type|index|name|value|data|filter|range|user|grant|position|(?:current|session)_\w+)$/

/** Syntax that selects columns by a pattern. */
const COLUMN_PATTERN = /\bCOLUMNS\b|\* (?:NOT )?(?:I?LIKE|GLOB|SIMILAR)/i

const ATTACHED_TABLE = /(?<=\$\{db:\w+\}\.main\.)\w+/g

/** Finds the tables and columns of a plan's CREATE TABLE statements. */
export function readDeclaredNames(plan: Plan): Omit<Surroundings, 'supports'> {
  const { tables, columns } = listDeclarations(plan)
  const altered = statementsOf(plan).filter(({ sql }) =>
    /^ALTER .* (?:TYPE|RENAME|ADD) /s.test(sql),
  )
  const isInteger = (name: string): boolean =>
    columns.every((one) => one.name !== name || one.type === 'INTEGER') &&
    !altered.some(({ sql }) => mentions(sql, name))
  const names = columns.map(({ name }) => name)
  return {
    names: new Set([...tables, ...names]),
    integerColumns: new Set([...new Set(names)].filter(isInteger)),
  }
}

/** Renames a column that the plan mentions only as an identifier. */
export function renameColumn(wellKnown: string): Rule {
  return {
    depth: 'effect',
    applyToPlan: (plan) => {
      const all = statementsOf(plan)
      if (all.some(({ sql }) => COLUMN_PATTERN.test(sql) || sql.includes(wellKnown))) return plan
      const { tables, columns } = listDeclarations(plan)
      // Oracles and reports know these by name.
      const keys = all.flatMap(({ combination }) => combination?.rows?.[0] ?? [])
      const kept = new Set([...tables, ...keys, ...(plan.volatileColumns ?? [])])
      const old = [...new Set(columns.map(({ name }) => name))].find(
        (name) => !kept.has(name) && all.every((one) => hasOnlyAsIdentifier(one, name)),
      )
      return old ? mapStatements(plan, (one) => renameWord(one, old, wellKnown)) : plan
    },
    remove: (one) => renameWord(one, wellKnown, ORDINARY_NAME),
  }
}

/**
 * Renames one table of each combination, if it is always qualified with an attached database. A
 * server could take an unqualified name for its own system table, and write to that.
 */
export function renameTables(wellKnown: string): Rule {
  return {
    depth: 'effect',
    applyToPlan: (plan) => {
      const groups = Map.groupBy(statementsOf(plan), ({ combination }) => combination?.number)
      if (groups.size > 1 && groups.get(undefined)?.some(({ sql }) => sql.match(ATTACHED_TABLE)))
        return plan
      const chosen = new Map([...groups].map(([number, all]) => [number, findAttachedTable(all)]))
      return mapStatements(plan, (one) => {
        const old = chosen.get(one.combination?.number)
        return old !== undefined && renameWord(one, old, wellKnown)
      })
    },
    remove: (one) => renameWord(one, wellKnown, ORDINARY_NAME),
  }
}

function findAttachedTable(all: readonly Statement[]): string | undefined {
  return all
    .flatMap(({ sql }) => sql.match(ATTACHED_TABLE) ?? [])
    .find((name) =>
      all.every(
        (one) =>
          hasOnlyAsIdentifier(one, name) && !mentions(one.sql.replaceAll(ATTACHED_TABLE, ''), name),
      ),
    )
}

/** Whether each mention of a name is an unquoted identifier, and not a function or a part of a string or of another name. */
function hasOnlyAsIdentifier(one: Statement, name: string): boolean {
  const { sql, postgres, params, copyData } = one
  const data = [...params.map(({ text }) => text), copyData && 'text' in copyData && copyData.text]
  if ([postgres, ...data].some((text) => text && mentions(text, name))) return false
  if (!mentions(sql, name)) return true
  return significantTokens(sql).every(({ kind, text }, at, tokens) =>
    text === name
      ? tokens[at + 1]?.text !== '(' || tokens[at - 1]?.text === '.'
      : (kind === 'word' && text.toLowerCase() !== name && !text.startsWith(`${name}_`)) ||
        !mentions(text, name),
  )
}

function mentions(text: string, name: string): boolean {
  return new RegExp(`(?<![a-z0-9])${name}(?![a-z0-9])`, 'i').test(text)
}

/** Returns the same object if the statement lacks the word. */
function renameWord(one: Statement, old: string, name: string): Statement {
  if (!one.sql.includes(old)) return one
  const sql = significantTokens(one.sql).reduceRight(
    (text, token) =>
      token.text === old
        ? text.slice(0, token.start) + name + text.slice(getTokenEnd(token))
        : text,
    one.sql,
  )
  if (sql === one.sql) return one
  const spelling = one.spelling?.map((word) => word.replace(new RegExp(`:${old}$`), `:${name}`))
  return { ...one, sql, ...(spelling && { spelling: spelling as Statement['spelling'] }) }
}

function listDeclarations(plan: Plan) {
  const creates = statementsOf(plan)
    .flatMap(({ sql }) => (/\bCREATE\b/i.test(sql) ? splitStatements(sql) : []))
    .filter(({ text }) => statementKind(text) === 'CREATE TABLE')
    .map(({ text }) => {
      const { last = '', end = 0 } = readTarget(text) ?? {}
      const columns = new SqlText(text).readList(end).items.map((item) => ({
        name: identifierName(item.slice(0, 1)),
        type: item.slice(2, 3) === '[' ? 'LIST' : item.slice(1, 2),
      }))
      return { table: identifierName(last), columns }
    })
  return {
    tables: creates.map(({ table }) => table).filter(isPlainName),
    columns: creates.flatMap(({ columns }) => columns).filter(({ name }) => isPlainName(name)),
  }
}

function isPlainName(name: string): boolean {
  return /^[a-z_][a-z0-9_]*$/.test(name) && !isKeyword(name) && !CONTEXTUAL.test(name)
}
