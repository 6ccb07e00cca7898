import type { Statement } from '../../src/core/statement.js'
import { significantTokens } from '../../src/sql/lexer.js'
import { splitStatements } from '../../src/sql/split.js'
import { changesSchema, mayChangeRows } from '../../src/sql/statement-classes.js'
import { listStatementKinds } from '../../src/sql/statement-kind.js'
import type { Applied, Mistake, Replicated } from './mistake.js'
import { SKIPPED } from './tables.js'

const OTHER_WRITES = ['ATTACH', 'DETACH', 'COMMENT', 'EXECUTE', 'EXPLAIN']

export function isLosable(sql: string): boolean {
  return listStatementKinds(sql).some(
    (kind) => mayChangeRows(kind) || changesSchema(kind) || OTHER_WRITES.includes(kind),
  )
}

/** One node skips the writes of one step whenever it receives them from another node. */
export class LostWrite implements Mistake {
  readonly name = 'lost-write'
  readonly source = ''
  readonly example = []
  private readonly keys: readonly string[]
  /** Identifies the node, which is the first that receives the write. */
  private follower: Replicated['shared'] | undefined

  constructor({ sql, params }: Statement) {
    this.keys = splitStatements(sql).flatMap(({ text }) =>
      isLosable(text) ? buildKey(text, params) : [],
    )
  }

  get hasActed(): boolean {
    return this.follower !== undefined
  }

  readonly apply = async ({ sql, parameters, shared }: Replicated): Applied => {
    if (!this.keys.includes(buildKey(sql, parameters))) return undefined
    this.follower ??= shared
    return shared === this.follower ? SKIPPED : undefined
  }
}

/** Reduces a statement to what the guard and the spelling leave unchanged. The keys of rows are among the short parameters. */
function buildKey(sql: string, parameters: readonly { readonly text: string | null }[]): string {
  const bare = sql.replaceAll(/\$\{\w+:(\w+)\}/g, '$1').replaceAll(/goldeneye_\w+?_c\d+_/g, '')
  const words = significantTokens(bare).map(({ text }) => text.replaceAll('"', '').toLowerCase())
  const isQualifier = (word: string, at: number) =>
    word === '.' || (words[at + 1] === '.' && !/^(?:d|s|copy)_c\d+$/.test(word))
  const keys = parameters.flatMap(({ text }) => /^\d{3,4}\b/.exec(text ?? '') ?? [])
  return [...words.filter((word, at) => !isQualifier(word, at)), ...keys].join(' ')
}
