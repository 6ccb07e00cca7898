import { mapStatements, type Plan, statementAt } from '../../../../core/plan.js'
import type { Statement } from '../../../../core/statement.js'
import { quoteString } from '../../../../sql/identifiers.js'
import { isSignificant, type Token, tokenize } from '../../../../sql/lexer.js'
import { findEnclosingCall } from '../../../../sql/read-paths.js'
import { tokenizeWithDepth } from '../../../../sql/token-depth.js'
import type { Search } from '../search.js'
import { minimizeByChunks } from '../sweep.js'
import { replaceStepSql } from '../with-text.js'
import { isTextual, listSimplestValues } from './simplest.js'

interface Value {
  readonly step: number
  /** The index of the token or of the parameter. */
  readonly at: number
  readonly isParameter: boolean
  readonly simpler: readonly string[]
}

/**
 * Replaces literals with simple ones: 0 or 1, '' or 'a', or a plain date. Tries all together, then
 * halves, then each one.
 */
export async function simplifyLiterals(search: Search): Promise<void> {
  for (let choice = 0, hasMore = true; hasMore; choice += 1) {
    const base = search.plan
    hasMore = listPlanValues(base).some(({ simpler }) => simpler.length > choice + 1)
    const values = listPlanValues(base).filter(({ simpler }) => simpler[choice] !== undefined)
    const planWith = (kept: readonly Value[]) => {
      const isKept = new Set(kept)
      return applySimplifications(
        base,
        values.filter((value) => !isKept.has(value)),
        choice,
      )
    }
    if (values.length === 0 || (await search.attempt(planWith([])))) continue
    if (values.length > 1) await minimizeByChunks(search, values, planWith)
  }
}

function listPlanValues({ steps }: Plan): readonly Value[] {
  return steps.flatMap((step, index) =>
    step.kind === 'statement' ? listStatementValues(step.statement, index) : [],
  )
}

function listStatementValues({ sql, postgres, params }: Statement, step: number): readonly Value[] {
  if (/\brecursive\b/i.test(sql)) return [] // Different numbers could make the recursion endless.
  // A PostgreSQL variant would keep its old literals, so only the shared parameters can change.
  const tokens = postgres === undefined ? tokenize(sql) : []
  const literals = tokens.map((token, at) => ({
    step,
    at,
    isParameter: false,
    simpler: listSimplerLiterals(token, tokens, at),
  }))
  const parameters = params.map(({ type, text }, at) => ({
    step,
    at,
    isParameter: true,
    simpler: text === null ? [] : takeEntriesBefore(listSimplestValues(type), text),
  }))
  return [...literals, ...parameters].filter(({ simpler }) => simpler.length > 0)
}

function listSimplerLiterals(
  token: Token,
  tokens: readonly Token[],
  at: number,
): readonly string[] {
  if (token.kind === 'number')
    return isTypeParameter(tokens, at) ? [] : takeEntriesBefore(['0', '1'], token.text)
  if (token.kind !== 'string') return []
  const type = inferLiteralType(tokens, at)
  return takeEntriesBefore(listSimplestValues(type).map(quoteString), token.text)
}

/** How many tokens around a literal are searched for its type. */
const NEAR = 16

/** Whether a number is a type parameter, as in `DECIMAL(18, 2)`, rather than a value. */
function isTypeParameter(tokens: readonly Token[], at: number): boolean {
  const text = tokens
    .slice(Math.max(0, at - NEAR), at)
    .map((token) => token.text)
    .join('')
  return /\b(?:decimal|numeric|dec|varchar|char|float|bit|time|timestamp)\s*\([\d\s,]*$/i.test(text)
}

/**
 * Returns the entries before `text` in a list sorted from simple to complex, or all entries if
 * `text` is not in the list.
 */
function takeEntriesBefore(list: readonly string[], text: string): readonly string[] {
  const at = list.indexOf(text)
  return at < 0 ? list : list.slice(0, at)
}

/**
 * Returns a literal's type from `DATE '...'`, `'...'::DATE` or `CAST('...' AS DATE)`. Without a
 * cast, returns the previous word or an empty string.
 */
function inferLiteralType(tokens: readonly Token[], at: number): string {
  const near = tokens.slice(Math.max(0, at - NEAR), at + NEAR).filter(isSignificant)
  const here = near.findIndex(({ start }) => start === tokens[at]?.start)
  const [previous, next, afterNext] = [near[here - 1], near[here + 1], near[here + 2]]
  if (next?.text === '::') return afterNext?.text ?? ''
  if (/^(?:try_)?cast$/i.test(near[here - 2]?.text ?? '') && /^as$/i.test(next?.text ?? '')) {
    return near
      .slice(here + 2, near.length)
      .map(({ text }) => text)
      .join('')
  }
  return previous?.kind === 'word' ? previous.text : ''
}

function applySimplifications(plan: Plan, values: readonly Value[], choice: number): Plan {
  return mapStatements(plan, (one, index) => {
    const ofStep = values.filter((value) => value.step === index)
    return ofStep.length > 0 && substituteSimplerValues(one, ofStep, choice)
  })
}

function substituteSimplerValues(
  statement: Statement,
  values: readonly Value[],
  choice: number,
): Statement {
  const texts = tokenize(statement.sql).map(({ text }) => text)
  const params = [...statement.params]
  for (const { at, isParameter, simpler } of values) {
    const simplest = simpler[choice] ?? ''
    const param = params[at]
    if (!isParameter) texts[at] = simplest
    else if (param) params[at] = { ...param, text: simplest }
  }
  return { ...statement, sql: texts.join(''), params }
}

/** Functions with an argument that sets a number of rows or characters. */
const COUNTING = new Set(
  'RANGE GENERATE_SERIES REPEAT LEFT RIGHT SUBSTR SUBSTRING LPAD RPAD'.split(' '),
)

/** Bisecting smaller numbers is not worth the executions. */
const COUNT_MIN = 16

/**
 * Calls `shrink` for each token that `find` returns, passing a function that builds the plan with
 * that token replaced.
 */
async function shrinkEachToken(
  search: Search,
  find: (sql: string) => readonly Token[],
  shrink: (token: Token, planWith: (text: string) => Plan | undefined) => Promise<void>,
): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const tokens = () => find(statementAt(search.plan, index)?.sql ?? '')
    for (let at = 0; at < tokens().length; at += 1) {
      const { plan } = search
      const sql = statementAt(plan, index)?.sql ?? ''
      const token = tokens()[at] as Token
      const [before, behind] = [
        sql.slice(0, token.start),
        sql.slice(token.start + token.text.length),
      ]
      await shrink(token, (text) => replaceStepSql(plan, index, before + text + behind))
    }
  }
}

/**
 * Finds the smallest row or character count that still fails, which hints at the buffer or page
 * size involved.
 */
export async function minimizeCounts(search: Search): Promise<void> {
  await shrinkEachToken(search, findCountLiterals, async (token, planWith) => {
    // `simplifyLiterals` has already tried 0 and 1.
    let [enough, tooFew] = [Number(token.text), 1]
    while (enough - tooFew > 1) {
      const middle = Math.floor((enough + tooFew) / 2)
      if (await search.attempt(planWith(String(middle)))) enough = middle
      else tooFew = middle
    }
  })
}

function findCountLiterals(sql: string): readonly Token[] {
  const tokens = tokenizeWithDepth(sql)
  return tokens.flatMap(({ token }, at) => {
    const isCount = /^\d+$/.test(token.text) && Number(token.text) >= COUNT_MIN
    return isCount && COUNTING.has(findEnclosingCall(tokens, at)) ? [token] : []
  })
}

/** Longer strings are not shortened, because each character may cost an execution. */
const LENGTH_MAX = 64

/** Removes elements from list literals, then characters from strings. */
export async function shortenStrings(search: Search): Promise<void> {
  await shrinkEachToken(search, findListLiterals, async ({ text }, planWith) => {
    const elements = text.slice(2, -2).match(ELEMENT) ?? []
    if (elements.length < 2 || elements.length > LENGTH_MAX) return
    await minimizeByChunks(search, elements, (kept) =>
      planWith(`'[${kept.join(',').trimStart()}]'`),
    )
  })
  await shrinkEachToken(search, findTextLiterals, async ({ text }, planWith) => {
    // A doubled quote and a placeholder such as `${x}` each count as one character.
    const characters = text.slice(1, -1).match(/''|\$\{[^{}]*\}|[\s\S]/gu) ?? []
    if (characters.length < 2 || characters.length > LENGTH_MAX) return
    await minimizeByChunks(search, characters, (kept) => planWith(`'${kept.join('')}'`))
  })
}

/**
 * Matches a list element with at most one level of brackets. If it splits wrongly, DuckDB just
 * rejects the candidate.
 */
const ELEMENT = /(?:\[[^[\]]*\]|\{[^{}]*\}|[^,[{]+|[[{])+/g

function findListLiterals(sql: string): readonly Token[] {
  return tokenize(sql).filter(({ text }) => text.startsWith("'[") && text.endsWith("]'"))
}

/** Excludes dates, numbers and the like, whose substrings are different values rather than simpler ones. */
function findTextLiterals(sql: string): readonly Token[] {
  return tokenize(sql).filter(({ text }, at, tokens) => {
    const isText = text.startsWith("'") && !/^'[-+\d:.\s]*'$/.test(text)
    return isText && isTextual(inferLiteralType(tokens, at))
  })
}
