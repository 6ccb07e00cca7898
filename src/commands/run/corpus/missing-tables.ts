import type { Step } from '../../../core/plan.js'
import { getSql, hasKind } from '../../../generate/corpus/steps.js'
import { formatNameList } from '../../../report/headline/scope.js'
import { type Token, wordOf } from '../../../sql/lexer.js'
import { getUnqualifiedName, type ObjectName } from '../../../sql/names/object-names.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { splitStatements } from '../../../sql/split.js'
import { toNamePart } from '../../../targets/containment/case-names.js'
import { FILE_AS_TABLE, SYSTEM_VIEW } from '../../../targets/containment/map-names.js'
import { getSharedStatementReader } from '../../../targets/containment/reader.js'
import type { LoadedSource } from './loaded-source.js'

interface TableNames {
  readonly created: ReadonlySet<string>
  readonly used: ReadonlySet<string>
}

/**
 * Adds a note to each script that uses tables which neither it nor its schema creates. Such
 * statements fail on both sides and test nothing. Test files use missing tables on purpose.
 */
export async function noteMissingTables(
  sources: readonly LoadedSource[],
): Promise<readonly LoadedSource[]> {
  const reader = await getSharedStatementReader()
  const schemas = [...new Set(sources.map(({ schema }) => schema))]
  const bySchema = new Map(schemas.map((one) => [one, readTableNames(one?.steps ?? [], reader)]))
  return sources.map((source) => {
    if (source.isSelfContained) return source
    const { created, used } = readTableNames(source.plan.steps, reader)
    const borrowed = bySchema.get(source.schema)?.created
    const missing = [...used].filter((name) => !created.has(name) && !borrowed?.has(name))
    if (missing.length === 0) return source
    const note = `no CREATE statement for ${formatNameList(missing)} runs before this file; add one schema with all of its tables to --corpus`
    return { ...source, notes: [...source.notes, note] }
  })
}

function readTableNames(steps: readonly Step[], reader: StatementReader): TableNames {
  const [created, used] = [new Set<string>(), new Set<string>()]
  const statements = steps
    .filter((step) => !hasKind(step, /^DROP /))
    .flatMap((step) => splitStatements(getSql(step)))
  for (const { text } of statements) {
    const { tokens, facts } = reader.read(text)
    for (const name of facts?.names.filter((one) => isUserTable(one, tokens)) ?? []) {
      const names = name.use === 'creates' ? created : used
      names.add(getUnqualifiedName(name, tokens))
    }
    if (wordOf(tokens.at(-3)) === 'RENAME')
      created.add(getUnqualifiedName({ end: tokens.length }, tokens))
  }
  return { created, used }
}

function isUserTable(name: ObjectName, tokens: readonly Token[]): boolean {
  if (name.kind !== 'table' || name.isString || name.maybeSetting) return false
  const parts = tokens.slice(name.start, name.end)
  if (parts.some((part) => part.kind === 'string' || toNamePart(part).isSystem)) return false
  const whole = parts.map((part) => toNamePart(part).name).join('')
  return !SYSTEM_VIEW.test(getUnqualifiedName(name, tokens)) && !FILE_AS_TABLE.test(whole)
}
