import { splitAtCommas } from '../../sql/brackets.js'
import { memoizeByText } from '../../sql/cached-by-text.js'
import { readTableElement } from '../../sql/ddl/definitions.js'
import { readEffects } from '../../sql/effects.js'
import { normalizeIdentifier } from '../../sql/identifiers.js'
import { isKeyword } from '../../sql/keywords.js'
import { isIdentifier, significantTokens, type Token, wordOf } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { SqlText } from '../../sql/sql-text.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { Name } from '../../sql/statement-target.js'
import { tokenizeWithDepth } from '../../sql/token-depth.js'
import type { Dice } from '../dice.js'
import { pickAny } from '../swarm.js'
import { getSql, isExpectedToFail, listIdlePositions, type Steps } from './steps.js'

interface DeclaredColumn {
  /** The name as SQL. */
  readonly text: string
  /** Columns of one family can usually replace each other in a statement. */
  readonly family: string
}

/** A table as its CREATE statement suggests. A wrong guess only makes a statement fail on both sides. */
export interface DeclaredTable extends Pick<Name, 'name' | 'text'> {
  readonly columns: readonly DeclaredColumn[]
  readonly session: string
  /** The first and last positions in the case at which its name is valid. */
  readonly from: number
  readonly to: number
}

export function toLowerName({ text }: Pick<Token, 'text'>): string {
  return normalizeIdentifier(text)
}

export function listDeclaredTables(steps: Steps): readonly DeclaredTable[] {
  const ended: DeclaredTable[] = []
  const live = new Map<string, DeclaredTable>()
  for (const [at, step] of steps.entries()) {
    const end = (table: DeclaredTable | undefined): void => {
      if (table && live.delete(table.name)) ended.push({ ...table, to: at })
    }
    for (const { text } of isExpectedToFail(step) ? [] : splitStatements(getSql(step))) {
      const kind = statementKind(text)
      if (/^(?:USE|DETACH|DROP SCHEMA)$/.test(kind)) live.forEach(end)
      const object = kind.endsWith(' TABLE') ? readEffects(text).writes[0] : undefined
      if (!object || (kind === 'ALTER TABLE' && !/\b(?:RENAME|DROP)\b/i.test(text))) continue
      end(live.get(object.name))
      const place = { session: step.session, from: at + 1, to: steps.length }
      if (kind === 'CREATE TABLE')
        live.set(object.name, {
          name: object.name,
          text: object.text,
          ...place,
          columns: readColumns(text),
        })
    }
  }
  return [...ended, ...live.values()]
}

export interface TablePosition {
  readonly table: DeclaredTable
  readonly at: number
  /** A session that is open there. */
  readonly session: string
}

/** Draws a table and an idle position at which it exists. Later positions are likelier, because the table has rows there. */
export function drawTablePosition(
  steps: Steps,
  dice: Dice,
  last = steps.length,
): TablePosition | undefined {
  const usable = listDeclaredTables(steps).filter(({ columns }) => columns.length > 0)
  const table = pickAny(dice, usable)
  if (!table) return undefined
  const idle = listIdlePositions(steps).filter(
    (at) => at >= table.from && at <= Math.min(last, table.to),
  )
  if (idle.length === 0) return undefined
  const at = Math.max(dice.pick(idle), dice.pick(idle))
  return { table, at, session: steps[at - 1]?.session ?? table.session }
}

const readColumns = memoizeByText((sql): readonly DeclaredColumn[] => {
  const tokens = significantTokens(sql)
  const open = tokens.findIndex((token) => token.text === '(' || wordOf(token) === 'AS')
  return tokens[open]?.text === '(' ? readColumnList(sql, open) : guessQueryColumns(sql, open)
})

function readColumnList(sql: string, open: number): readonly DeclaredColumn[] {
  const { items } = new SqlText(sql).readList(open)
  return items
    .flatMap((item) => (isIdentifier(item.tokens[0]) ? readTableElement(item).columns : []))
    .map(({ name, type }) => ({ text: name, family: classifyType(significantTokens(type)) }))
}

/** The names that end the items of the SELECT list, or else those of a final alias such as `t(i, j)`. */
function guessQueryColumns(sql: string, as: number): readonly DeclaredColumn[] {
  const tokens = significantTokens(sql)
  const from = tokenizeWithDepth(sql).findIndex(({ word, depth }) => word === 'FROM' && depth === 0)
  const named = splitAtCommas(tokens.slice(as + 1, from < 0 ? undefined : from)).flatMap((item) => {
    const last = item.at(-1)
    if (!last || !isIdentifier(last) || isKeyword(last.text) || item.at(-2)?.text === '::')
      return []
    const family = item.some(({ kind }) => kind === 'string') ? 'text' : 'number'
    return [{ text: last.text, family }]
  })
  const alias = tokens.findLastIndex(({ text }) => text === '(')
  return named.length > 0 || alias < 0 ? named : readColumnList(sql, alias)
}

function classifyType(type: readonly Token[]): string {
  const name = wordOf(type[0])
  if (type.some(({ text }) => text === '[')) return 'list'
  if (/^(?:\w*INT(?:EGER|\d*)|DECIMAL|NUMERIC|DOUBLE|FLOAT\d?|REAL|)$/.test(name)) return 'number'
  if (/^(?:\w*CHAR\w*|TEXT|STRING)$/.test(name)) return 'text'
  return /^(?:DATE|TIMESTAMP)/.test(name) ? 'date' : name
}
