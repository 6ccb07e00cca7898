import { mapStatements, type Plan, statementAt } from '../../model/plan.js'
import type { Statement } from '../../model/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import { isSignificant, type Token, tokenize } from '../../sql/lexer.js'
import { placedTokens } from '../../sql/placed-tokens.js'
import { callAround } from '../../sql/read-paths.js'
import type { Search } from '../search.js'
import { sweep } from '../sweep.js'
import { withText } from '../with-text.js'
import { isTextual, simplestText } from './simplest.js'

interface Value {
  readonly step: number
  /** The index of the token or of the parameter. */
  readonly at: number
  readonly isParameter: boolean
  readonly simpler: readonly string[]
}

/** Becomes 0 or 1, '' or 'a', a plain date. Tries all at once, then halves, then each one. */
export async function simplifyLiterals(search: Search): Promise<void> {
  for (let choice = 0, hasMore = true; hasMore; choice += 1) {
    const base = search.plan
    hasMore = valuesOf(base).some(({ simpler }) => simpler.length > choice + 1)
    const values = valuesOf(base).filter(({ simpler }) => simpler[choice] !== undefined)
    const planWith = (kept: readonly Value[]) => {
      const isKept = new Set(kept)
      return simplified(
        base,
        values.filter((value) => !isKept.has(value)),
        choice,
      )
    }
    if (values.length === 0 || (await search.attempt(planWith([])))) continue
    if (values.length > 1) await sweep(search, values, planWith)
  }
}

function valuesOf({ steps }: Plan): readonly Value[] {
  return steps.flatMap((step, index) =>
    step.kind === 'statement' ? valuesIn(step.statement, index) : [],
  )
}

function valuesIn({ sql, postgres, params }: Statement, step: number): readonly Value[] {
  if (/\brecursive\b/i.test(sql)) return [] // With other numbers a recursive query may never end.
  // A separate PostgreSQL text would keep its literals. Parameters are shared by both texts.
  const tokens = postgres === undefined ? tokenize(sql) : []
  const literals = tokens.map((token, at) => ({
    step,
    at,
    isParameter: false,
    simpler: simplerLiterals(token, tokens, at),
  }))
  const parameters = params.map(({ type, text }, at) => ({
    step,
    at,
    isParameter: true,
    simpler: text === null ? [] : before(simplestText(type), text),
  }))
  return [...literals, ...parameters].filter(({ simpler }) => simpler.length > 0)
}

function simplerLiterals(token: Token, tokens: readonly Token[], at: number): readonly string[] {
  if (token.kind === 'number') return isOfType(tokens, at) ? [] : before(['0', '1'], token.text)
  if (token.kind !== 'string') return []
  const type = typeAround(tokens, at)
  return before(simplestText(type).map(quoteString), token.text)
}

/** So many tokens around a literal say of which type it is. */
const NEAR = 16

/** Whether a number belongs to a type, such as `DECIMAL(18, 2)`, and is not a value. */
function isOfType(tokens: readonly Token[], at: number): boolean {
  const text = tokens
    .slice(Math.max(0, at - NEAR), at)
    .map((token) => token.text)
    .join('')
  return /\b(?:decimal|numeric|dec|varchar|char|float|bit|time|timestamp)\s*\([\d\s,]*$/i.test(text)
}

/** The entries before `text` in a list that is sorted from simple to complex; all of them if it is not in the list. */
function before(list: readonly string[], text: string): readonly string[] {
  const at = list.indexOf(text)
  return at < 0 ? list : list.slice(0, at)
}

/** `DATE '...'`, `'...'::DATE`, `CAST('...' AS DATE)`; without a cast the previous word or empty. */
export function typeAround(tokens: readonly Token[], at: number): string {
  const near = tokens.slice(Math.max(0, at - NEAR), at + NEAR).filter(isSignificant)
  const here = near.findIndex(({ start }) => start === tokens[at]?.start)
  const [previous, next, afterNext] = [near[here - 1], near[here + 1], near[here + 2]]
  if (next?.text === '::') return afterNext?.text ?? ''
  if (/^cast|try_cast$/i.test(near[here - 2]?.text ?? '') && /^as$/i.test(next?.text ?? '')) {
    return near
      .slice(here + 2, near.length)
      .map(({ text }) => text)
      .join('')
  }
  return previous?.kind === 'word' ? previous.text : ''
}

function simplified(plan: Plan, values: readonly Value[], choice: number): Plan {
  return mapStatements(plan, (one, index) => {
    const ofStep = values.filter((value) => value.step === index)
    return ofStep.length > 0 && withValues(one, ofStep, choice)
  })
}

function withValues(statement: Statement, values: readonly Value[], choice: number): Statement {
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

/** Functions with an argument that says how many rows or characters there are. */
const COUNTING = new Set(
  'RANGE GENERATE_SERIES REPEAT LEFT RIGHT SUBSTR SUBSTRING LPAD RPAD'.split(' '),
)

/** Smaller numbers are not worth the executions. */
const COUNT_MIN = 16

/** Hands over each of these tokens, with a function for the plan that has another text in its place. */
async function eachToken(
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
      await shrink(token, (text) => withText(plan, index, before + text + behind))
    }
  }
}

/** Finds the smallest number of rows or characters that still fails: it says which buffer or page is to blame. */
export async function lowerCounts(search: Search): Promise<void> {
  await eachToken(search, countsIn, async (token, planWith) => {
    // The literals were tried with 0 and 1 before.
    let [enough, tooFew] = [Number(token.text), 1]
    while (enough - tooFew > 1) {
      const middle = Math.floor((enough + tooFew) / 2)
      const plan = planWith(String(middle))
      if (plan && (await search.attempt(plan))) enough = middle
      else tooFew = middle
    }
  })
}

function countsIn(sql: string): readonly Token[] {
  const tokens = placedTokens(sql)
  return tokens.flatMap(({ token }, at) => {
    const isCount = /^\d+$/.test(token.text) && Number(token.text) >= COUNT_MIN
    return isCount && COUNTING.has(callAround(tokens, at)) ? [token] : []
  })
}

/** A string with more characters than this is not shortened, because each character may cost an execution. */
const LENGTH_MAX = 64

/** Removes elements from the text of a list, and then characters from any text. */
export async function shortenStrings(search: Search): Promise<void> {
  await eachToken(search, listsIn, async ({ text }, planWith) => {
    const elements = text.slice(2, -2).match(ELEMENT) ?? []
    if (elements.length < 2 || elements.length > LENGTH_MAX) return
    await sweep(search, elements, (kept) => planWith(`'[${kept.join(',').trimStart()}]'`))
  })
  await eachToken(search, textsIn, async ({ text }, planWith) => {
    // A doubled quote and a placeholder such as `${x}` each count as one character.
    const characters = text.slice(1, -1).match(/''|\$\{[^}]*\}|[\s\S]/gu) ?? []
    if (characters.length < 2 || characters.length > LENGTH_MAX) return
    await sweep(search, characters, (kept) => planWith(`'${kept.join('')}'`))
  })
}

/** With one level of brackets. DuckDB refuses a candidate that was split in a wrong place. */
const ELEMENT = /(?:\[[^[\]]*\]|\{[^{}]*\}|[^,])+/g

function listsIn(sql: string): readonly Token[] {
  return tokenize(sql).filter(({ text }) => text.startsWith("'[") && text.endsWith("]'"))
}

/** No dates, numbers and the like: a part of these is another value, not a simpler one. */
function textsIn(sql: string): readonly Token[] {
  return tokenize(sql).filter(({ text }, at, tokens) => {
    const isText = text.startsWith("'") && !/^'[-+\d:.\s]*'$/.test(text)
    return isText && isTextual(typeAround(tokens, at))
  })
}
