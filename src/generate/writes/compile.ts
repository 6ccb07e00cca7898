import {
  createQueryId,
  type IdentifierNode,
  type OrActionNode,
  PostgresQueryCompiler,
  type RawNode,
  type RootOperationNode,
} from 'kysely'
import type { TypedText } from '../columns/scalar.js'

/** A kysely query, schema builder or `sql` template. */
export interface Query {
  toOperationNode(): RootOperationNode
}

/** Prints a query with upper-case keywords and unquoted names. `printValue` returns a literal or a parameter. */
export function printQuery(query: Query, printValue: (value: TypedText) => string): string {
  return new PlainCompiler(printValue).compileQuery(query.toOperationNode(), QUERY_ID).sql
}

const AS_WRITTEN = '#'

/** Wraps a quoted or qualified name so that it is printed unchanged. kysely would split it at dots and spaces. */
export function protectName(nameSql: string): string {
  return `${AS_WRITTEN}${Buffer.from(nameSql).toString('hex')}`
}

const QUERY_ID = createQueryId()

class PlainCompiler extends PostgresQueryCompiler {
  constructor(private readonly printValue: (value: TypedText) => string) {
    super()
  }

  protected override append(keywords: string): void {
    super.append(keywords.toUpperCase())
  }

  protected override visitIdentifier({ name }: IdentifierNode): void {
    super.append(name.startsWith(AS_WRITTEN) ? Buffer.from(name.slice(1), 'hex').toString() : name)
  }

  protected override visitOrAction({ action }: OrActionNode): void {
    this.append(`or ${action}`)
  }

  protected override appendValue(value: unknown): void {
    super.append(this.printValue(value as TypedText))
  }

  protected override visitRaw({ sqlFragments, parameters }: RawNode): void {
    for (const [index, fragment] of sqlFragments.entries()) {
      super.append(fragment)
      const node = parameters[index]
      if (node) this.visitNode(node)
    }
  }
}
