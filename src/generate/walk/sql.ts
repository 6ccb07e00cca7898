import { createQueryId, PostgresQueryCompiler, type RawBuilder, sql } from 'kysely'
import type { TypedText } from '../columns/scalar.js'

/** SQL whose values can still become literals or parameters. */
export type Sql = RawBuilder<unknown>

/** A value that needs its cast wherever it stands has `isTyped`. */
export interface Value extends TypedText {
  readonly isTyped?: true
}

/** A string is SQL text, an array is a list with commas, and a falsy part is left out. */
export type Part = Sql | Value | string | false | undefined | readonly Part[]

function toSql(part: Part): Sql {
  if (!part || typeof part === 'string') return sql.raw(part || '')
  if (Array.isArray(part)) return sql.join(part.filter(Boolean).map(toSql))
  return 'toOperationNode' in part ? part : sql.val(part)
}

export function q(texts: TemplateStringsArray, ...parts: readonly Part[]): Sql {
  return sql(texts, ...parts.map(toSql))
}

/** Joins the clauses that are present with spaces. */
export function words(...clauses: readonly Part[]): Sql {
  return sql.join(clauses.filter(Boolean).map(toSql), sql` `)
}

/** Replaces each `?` with an operand. */
export function fill(template: string, drawOperand: () => Part): Sql {
  const [first, ...rest] = template.split('?')
  return rest.reduce((before, text) => q`${before}${drawOperand()}${text}`, toSql(first))
}

const QUERY_ID = createQueryId()

export function printSql(part: Part, printValue: (value: Value) => string): string {
  return new Printer(printValue).compileQuery(toSql(part).toOperationNode(), QUERY_ID).sql
}

class Printer extends PostgresQueryCompiler {
  constructor(private readonly printValue: (value: Value) => string) {
    super()
  }

  protected override appendValue(value: unknown): void {
    this.append(this.printValue(value as Value))
  }
}
