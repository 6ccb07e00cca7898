import type { Case } from '../../core/case.js'
import { type Plan, type Step, statementsOf } from '../../core/plan.js'
import type { Parameter, Statement } from '../../core/statement.js'
import { identifierName, normalizeIdentifier, quoteIdentifier } from '../../sql/identifiers.js'
import { isKeyword } from '../../sql/keywords.js'
import { findPlaceholders } from '../../sql/placeholders.js'
import { transformCopyData } from './copied-rows.js'
import { anonymizeNumber } from './numbers.js'
import type { NumberReplacer } from './swap.js'
import { anonymizeDigits, anonymizeText, transformStringLiteral } from './texts.js'
import {
  explainKeptLiteral,
  isBits,
  isStructKey,
  type TokenContext,
  tokenizeWithContext,
} from './token-context.js'
import { anonymizeValue } from './value.js'

export interface AnonymizedCase {
  readonly case: Case
  readonly kept: readonly { readonly what: string; readonly count: number }[]
}

/**
 * Replaces a case's values with others of the same type and length. Equal values get equal
 * replacements, across all cases that share `swap`.
 */
export function anonymizeCase(
  whole: Case,
  swap: NumberReplacer,
  { names = false }: { readonly names?: boolean } = {},
): AnonymizedCase {
  const anonymizer = new Anonymizer(swap, collectDefinedNames(whole.plan), names)
  const { from: _, ...header } = whole.header
  const steps = whole.plan.steps.map((step) => anonymizer.step(step))
  return { case: { header, plan: { ...whole.plan, steps } }, kept: anonymizer.keptList() }
}

/** Replaces COPY data that cannot be anonymized value by value, so that none of it leaks. */
const NO_DATA = { text: '' }

/** A Boolean in COPY data. Elsewhere a Boolean is a keyword or has a known type. */
const BOOLEAN = /^[tf]$/

class Anonymizer {
  private readonly kept = new Map<string, number>()
  private readonly renamed = new Map<string, string>()

  constructor(
    private readonly swap: NumberReplacer,
    private readonly names: DefinedNames,
    private readonly isRenaming: boolean,
  ) {}

  keptList(): AnonymizedCase['kept'] {
    return [...this.kept].map(([what, count]) => ({ what, count }))
  }

  step(step: Step): Step {
    return step.kind === 'statement' ? { ...step, statement: this.statement(step.statement) } : step
  }

  private statement(statement: Statement): Statement {
    return {
      ...statement,
      sql: this.sql(statement.sql),
      ...(statement.postgres !== undefined && { postgres: this.sql(statement.postgres) }),
      params: statement.params.map((param) => this.param(param)),
      ...(statement.copyData && { copyData: this.copied(statement) ?? NO_DATA }),
    }
  }

  /** Returns undefined for unreadable data, such as the binary format. */
  private copied(statement: Statement): Statement['copyData'] {
    return transformCopyData(statement, {
      value: (text) => (BOOLEAN.test(text) ? text : this.value(text)),
      name: (text) => this.ownName(text) ?? text,
    })
  }

  private sql(text: string): string {
    return tokenizeWithContext(text)
      .map((part) =>
        'token' in part ? this.token(part) : part.kind === 'comment' ? ' ' : part.text,
      )
      .join('')
  }

  private token(around: TokenContext): string {
    const { kind, text } = around.token
    if (kind === 'unterminated') return this.broken(text)
    if (kind === 'word' || kind === 'quoted-identifier') return this.name(around)
    if (kind !== 'string' && kind !== 'number') return text
    const because = explainKeptLiteral(around)
    if (because === 'names' && this.isRenaming)
      return transformStringLiteral(text, (name) => this.ownName(name) ?? name)
    if (because !== undefined) return this.keep(text, because)
    if (kind === 'number') return anonymizeNumber(this.swap, text)
    return transformStringLiteral(text, (value) => {
      if (isBits(around) || /^b/i.test(text)) return anonymizeDigits(this.swap, value, 2)
      return /^x/i.test(text) ? anonymizeDigits(this.swap, value, 16) : this.value(value)
    })
  }

  private name(around: TokenContext): string {
    const { token } = around
    if (!this.isRenaming || !isOwnName(around, this.names)) return token.text
    const other = this.otherName(identifierName(token.text))
    return token.kind === 'word' ? other : quoteIdentifier(other)
  }

  /**
   * Tables and columns share one mapping, so a table and a column with the same name still have the
   * same name afterwards.
   */
  private otherName(name: string): string {
    const known = this.renamed.get(name.toLowerCase())
    const other = known ?? `n${this.renamed.size + 1}`
    this.renamed.set(name.toLowerCase(), other)
    return other
  }

  /**
   * Returns the replacement for a string that is a name defined by the case, or undefined for any
   * other string.
   */
  private ownName(text: string): string | undefined {
    const name = text.toLowerCase()
    if (!this.names.things.has(name) && !this.names.parts.has(name)) return undefined
    return this.isRenaming ? this.otherName(name) : this.keep(text, 'names')
  }

  private value(text: string): string {
    return this.ownName(text) ?? anonymizeValue(this.swap, text)
  }

  /** Anonymizes an unterminated quote or comment: keeps the opening delimiter and replaces the rest. */
  private broken(text: string): string {
    const opening = /^(?:\/\*|(?:[eExXbBnN]|[uU]&)?['"]|\$[^$]*\$)/.exec(text)?.[0] ?? ''
    return opening + anonymizeText(this.swap, text.slice(opening.length))
  }

  private keep(text: string, because: string): string {
    this.kept.set(because, (this.kept.get(because) ?? 0) + 1)
    return text
  }

  private param({ type, text }: Parameter): Parameter {
    return { type: this.sql(type), text: text === null ? null : this.paramText(type, text) }
  }

  private paramText(type: string, text: string): string {
    if (/^BOOL/i.test(type) || findPlaceholders(text).length > 0) return text
    return /^(?:VAR)?BIT\b/i.test(type) ? anonymizeDigits(this.swap, text, 2) : this.value(text)
  }
}

/** The names that a case's statements define, in lower case. */
interface DefinedNames {
  /** Names of tables, views, schemas, macros and the like, which may be followed by a parenthesis. */
  readonly things: Set<string>
  /** Names of columns, struct fields, aliases and CTEs. */
  readonly parts: Set<string>
}

/**
 * Collects the names that a plan defines. Keywords are excluded, because `date` may be a column in
 * one place and a type in another.
 */
function collectDefinedNames(plan: Plan): DefinedNames {
  const names = { things: new Set<string>(), parts: new Set<string>() }
  for (const { sql, params } of statementsOf(plan)) {
    for (const text of [sql, ...params.map(({ type }) => type)]) {
      const tokens = tokenizeWithContext(text).filter((part) => 'token' in part)
      for (const at of tokens.keys())
        collect(tokens.slice(Math.max(0, at - WORDS_MAX), at + 1), names)
    }
  }
  return names
}

function isOwnName({ token, after }: TokenContext, { things, parts }: DefinedNames) {
  const name = normalizeIdentifier(token.text)
  const isCall = token.kind === 'word' && after === '('
  return things.has(name) || (parts.has(name) && !isCall)
}

/** Enough tokens to cover `CREATE OR REPLACE TEMP TABLE IF NOT EXISTS a.b.`. */
const WORDS_MAX = 16
const BEFORE_THING = new RegExp(
  '\\b(?:CREATE|ALTER)(?: OR REPLACE)?(?: TEMP| TEMPORARY| PERSISTENT| UNIQUE| RECURSIVE)?' +
    ' (?:TABLE|VIEW|SCHEMA|SEQUENCE|TYPE|MACRO|FUNCTION|INDEX|DATABASE|SECRET)' +
    '(?: IF NOT EXISTS| IF EXISTS)?(?: \\S+ \\.)*$|\\b(?:CONSTRAINT|PREPARE)$',
)
const BEFORE_ALTERED = /\bALTER [^;]* (?:ADD|COLUMN|RENAME|TO|EXISTS)$/

function collect(tokens: readonly TokenContext[], { things, parts }: DefinedNames): void {
  const last = tokens.at(-1)
  if (!last) return
  const { token, before, after, afterNext, inside } = last
  if (isStructKey(last)) parts.add(token.text.slice(1, -1).toLowerCase())
  const name = normalizeIdentifier(token.text)
  if (!/^(?:word|quoted-identifier)$/.test(token.kind) || isKeyword(name)) return
  const words = tokens.slice(0, -1).map((one) => one.token.text.replaceAll(/\s/g, '').toUpperCase())
  const isColumn =
    /^(?:STRUCT|UNION)$/.test(inside.word) || things.has(normalizeIdentifier(inside.word))
  const isPart =
    token.kind === 'quoted-identifier' ||
    (/^[(,]$/.test(before) && isColumn && after !== ':=') ||
    (before === 'AS' && !inside.word.endsWith('CAST')) ||
    (/^(?:WITH|RECURSIVE|,)$/.test(before) && after === 'AS' && afterNext === '(') ||
    BEFORE_ALTERED.test(words.join(' '))
  if (BEFORE_THING.test(words.join(' ')) && after !== '.') things.add(name)
  else if (isPart) parts.add(name)
}
