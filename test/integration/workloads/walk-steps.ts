import type { Plan } from '../../../src/core/plan.js'
import { listIdentifiers } from '../../../src/sql/identifiers.js'
import { significantTokens } from '../../../src/sql/lexer.js'
import { splitStatements } from '../../../src/sql/split.js'
import { readTarget } from '../../../src/sql/statement-target.js'

export interface Walked {
  readonly session: string
  /** With empty strings for its literals, so that no value looks like a keyword. */
  readonly sql: string
  /** The last part of the name of the object that it changes. */
  readonly target: string
  /** The sessions that have an open transaction before it. */
  readonly open: readonly string[]
}

/** The single statements of a plan, without EXPLAIN or PREPARE before them. */
export function listWalked({ steps }: Plan): readonly Walked[] {
  const open = new Set<string>()
  return steps.flatMap((step) => {
    if (step.kind !== 'statement') return []
    const { session } = step
    return splitStatements(step.statement.sql).map(({ text }) => {
      let sql = text
      for (const { kind, start, text: own } of significantTokens(text).toReversed())
        if (kind === 'string') sql = `${sql.slice(0, start)}''${sql.slice(start + own.length)}`
      sql = sql.replaceAll(/\$\{(\w+):?(\w*)\}/g, '$1_$2_')
      sql = sql.replace(/^(?:EXPLAIN(?: ANALYZE)?|PREPARE .*? AS) /s, '')
      const indexed = /^CREATE (?:UNIQUE )?INDEX .* ON (.*?) \(/s.exec(sql)?.[1]
      const target = indexed
        ? (listIdentifiers(indexed).at(-1) ?? '')
        : (readTarget(sql)?.name ?? '')
      const walked = { session, sql, target, open: [...open] }
      if (sql === 'BEGIN') open.add(session)
      if (sql === 'COMMIT' || sql === 'ROLLBACK') open.delete(session)
      return walked
    })
  })
}
