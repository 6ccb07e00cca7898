import type { Step } from '../../../core/plan.js'
import { getSql } from '../../../generate/corpus/steps.js'
import { readEffects } from '../../../sql/effects.js'
import { type Token, wordOf } from '../../../sql/lexer.js'
import { getUnqualifiedName, type ObjectName } from '../../../sql/names/object-names.js'
import type { StatementReader } from '../../../sql/names/statement-facts.js'
import { splitStatements } from '../../../sql/split.js'
import { toNamePart } from '../../../targets/containment/case-names.js'
import { FILE_AS_TABLE, SYSTEM_VIEW } from '../../../targets/containment/map-names.js'

/** The tables and views of a script, unqualified and in lower case. */
export interface TableNames {
  readonly created: ReadonlySet<string>
  /** The used names that the script must get from a CREATE statement, unlike those of files and system views. */
  readonly required: ReadonlySet<string>
}

export function readTableNames(steps: readonly Step[], reader: StatementReader): TableNames {
  const [created, used, required] = [new Set<string>(), new Set<string>(), new Set<string>()]
  for (const { text } of steps.flatMap((step) => splitStatements(getSql(step)))) {
    const { tokens, facts } = reader.read(text)
    const tables = facts?.names.filter(({ kind, isString }) => kind === 'table' && !isString) ?? []
    for (const table of tables) {
      const name = getUnqualifiedName(table, tokens)
      const names = table.use === 'creates' ? created : used
      names.add(name)
      if (isRequired(table, tokens)) required.add(name)
    }
    // A migration that drops a table and gives its name to a copy still needs the original.
    const newName = readEffects(text).writes[0]?.renamed?.name
    if (newName !== undefined && !used.has(newName)) created.add(newName)
  }
  return { created, required }
}

function isRequired(name: ObjectName, tokens: readonly Token[]): boolean {
  if (name.use === 'creates' || name.maybeSetting || wordOf(tokens[0]) === 'DROP') return false
  const parts = tokens.slice(name.start, name.end)
  if (parts.some((part) => part.kind === 'string' || toNamePart(part).isSystem)) return false
  const whole = parts.map((part) => toNamePart(part).name).join('')
  return !SYSTEM_VIEW.test(getUnqualifiedName(name, tokens)) && !FILE_AS_TABLE.test(whole)
}
