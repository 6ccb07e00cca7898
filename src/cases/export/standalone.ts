import { mapStatements, type Plan, statementsOf } from '../../core/plan.js'
import { significantTokens } from '../../sql/lexer.js'
import { applyTextEdits } from '../../sql/text-edits.js'
import { buildCreateSecrets } from '../../targets/ducklake/lake-catalog.js'
import { CopyRewriter } from './copy-as-insert.js'

/** Replaces what only goldeneye's targets provide: COPY data and the schema `public`. Every step keeps its index. */
export function makeStandalone(plan: Plan): Plan {
  const copies = new CopyRewriter()
  return mapStatements(plan, (original) => {
    const { sql, postgres, ...rest } = copies.rewrite(original)
    return {
      ...rest,
      sql: mapPublicSchema(sql),
      ...(postgres !== undefined && { postgres: mapPublicSchema(postgres) }),
    }
  })
}

/** The statements that a plan for a DuckLake client needs first; none for other plans. The catalog is a local file. */
export function findLakeSetup(plan: Plan): readonly string[] {
  const attaches = statementsOf(plan).some(({ sql }) => sql.includes("'ducklake:${db:lake}'"))
  return attaches ? buildCreateSecrets({ kind: 'file' }) : []
}

/** DuckDB has no schema `public`, and on an endpoint it holds the user's tables. */
function mapPublicSchema(sql: string): string {
  if (!/public/i.test(sql)) return sql
  const tokens = significantTokens(sql)
  const setsPath = /^\s*set\s+(?:\w+\s+)?search_path\b/i.test(sql)
  const edits = tokens.flatMap(({ kind, text, start }, at) => {
    const isName =
      kind === 'string'
        ? /^(?:next|curr)val$/i.test(tokens[at - 2]?.text ?? '')
        : tokens[at + 1]?.text === '.'
    if (!isName && !setsPath) return []
    return {
      start,
      end: start + text.length,
      text: text.replace(/(?<=^|[', ])"?public"?(?=$|[.,'])/i, () => '${schema}'),
    }
  })
  return applyTextEdits(sql, edits)
}
