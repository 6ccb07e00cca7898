import { mapStatements, type Plan } from '../core/plan.js'
import { SPELLINGS, type Spelling, type Statement } from '../core/statement.js'
import { identifierName } from './identifiers.js'
import { isKeyword } from './keywords.js'
import { significantTokens, type Token, wordOf } from './lexer.js'
import { addCatalogAlias, addFunction, toggleOptionalKeywords, useSynonyms } from './rewording.js'
import { splitStatements } from './split.js'

/** Has the characters that mislead a server that splits or rewrites SQL without a lexer. */
const COMMENT = "it's $1; ok?"

const SPELLING = new RegExp(`^(?:${SPELLINGS.join('|')}|(?:upper|quote):[a-z_][a-z0-9_]*)$`)

/** The spellings that do not work token by token. */
const REWRITES: Readonly<Partial<Record<Spelling, (sql: string) => string>>> = {
  'leading-comment': (sql) => `/* ${COMMENT} */ ${sql}`,
  'leading-line-comment': (sql) => `-- ${COMMENT}\n${sql}`,
  'trailing-comment': (sql) => `${sql} /* ${COMMENT} */`,
  'leading-whitespace': (sql) => `\n\t ${sql}`,
  'trailing-whitespace': (sql) => `${sql} \t\n`,
  'final-semicolon': (sql) => (splitStatements(sql).at(-1)?.end === sql.length ? `${sql};` : sql),
  synonyms: rewriteEach(useSynonyms),
  'optional-keywords': rewriteEach(toggleOptionalKeywords),
  'function-beside': rewriteEach(addFunction),
  'catalog-alias': rewriteEach(addCatalogAlias),
}

function rewriteEach(rewrite: (statement: string) => string): (sql: string) => string {
  return (sql) =>
    splitStatements(sql).reduceRight(
      (whole, { text, start, end }) => whole.slice(0, start) + rewrite(text) + whole.slice(end),
      sql,
    )
}

/** Parses `upper:c0 line-comment`. Returns undefined for any other text. */
export function parseSpelling(text: string): readonly Spelling[] | undefined {
  const words = text.split(/[ \t]+/)
  return words.every((word): word is Spelling => SPELLING.test(word)) ? words : undefined
}

/** Returns the plan as it is sent, with each statement's spelling written into its SQL. */
export function applySpellings(plan: Plan): Plan {
  return mapStatements(plan, (one) => one.spelling && applySpelling(one))
}

export function applySpelling(statement: Statement): Statement {
  if (!statement.spelling) return statement
  const { spelling, ...plain } = statement
  return { ...plain, sql: spelling.reduce(respellSql, plain.sql) }
}

/** Rewrites a text without changing its meaning. */
export function respellSql(sql: string, spelling: Spelling): string {
  const rewrite = REWRITES[spelling]
  if (rewrite) return rewrite(sql)
  const tokens = significantTokens(sql)
  let [text, end] = ['', 0]
  for (const [at, token] of tokens.entries()) {
    text += sql.slice(end, token.start) + respellToken(tokens, at, spelling)
    end = token.start + token.text.length
  }
  return text + sql.slice(end)
}

function respellToken(tokens: readonly Token[], at: number, spelling: Spelling): string {
  const { kind, text } = tokens[at] as Token
  // A comment at the very end would swallow the semicolon in a script.
  const isGap = at === 0 && tokens.length > 1
  if (spelling === 'block-comment') return isGap ? `${text} /* ${COMMENT} */` : text
  if (spelling === 'line-comment') return isGap ? `${text} -- ${COMMENT}\n` : text
  if (spelling === 'lower-keywords')
    return kind === 'word' && isKeyword(text) && text === text.toUpperCase()
      ? text.toLowerCase()
      : text
  const [style, name] = spelling.split(':')
  if (identifierName(text) !== name) return text
  if (style === 'quote') return kind === 'word' ? `"${name}"` : name
  return isDeclaration(tokens, at) || mayNameResult(tokens, at) ? text : name.toUpperCase()
}

/** DuckDB keeps the case in which a name is declared, so only references may change theirs. */
function isDeclaration(tokens: readonly Token[], at: number): boolean {
  if (['AS', 'TO'].includes(wordOf(tokens[at - 1])) || /^:=?$/.test(tokens[at + 1]?.text ?? ''))
    return true
  const before = tokens.slice(0, at)
  const words = before.map(wordOf)
  const isDefinition = words.includes('ADD') || (words[0] === 'CREATE' && words.includes('TABLE'))
  return isDefinition && !before.some(({ text }) => text === tokens[at]?.text)
}

/** Whether a token is in a select list, a list of column aliases or a struct type, where its case shows in results. */
function mayNameResult(tokens: readonly Token[], end: number): boolean {
  const levels = [false]
  for (const [at, token] of tokens.slice(0, end).entries()) {
    const [word, previous] = [wordOf(token), wordOf(tokens[at - 1])]
    if (token.text === '(') {
      const isAlias =
        !isKeyword(previous) && /^(?:as|with|recursive|\))$/i.test(tokens[at - 2]?.text ?? '')
      levels.push(isAlias || previous === 'STRUCT' || previous === 'UNION')
    } else if (token.text === ')') levels.pop()
    else if (/^(?:SELECT|RETURNING|(?:UN)?PIVOT)$/.test(word)) levels.splice(-1, 1, true)
    else if (word === 'FROM' && previous !== 'DISTINCT') levels.splice(-1, 1, false)
  }
  return levels.includes(true)
}
