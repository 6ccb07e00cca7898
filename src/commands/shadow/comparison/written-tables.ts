import { readEffects } from '../../../sql/effects.js'
import { changesSchema } from '../../../sql/statement-classes.js'
import { isRead, listStatementKinds } from '../../../sql/statement-kind.js'

/** Undefined stands for any table. That excuses much, so it is only for a write that names none. */
export function listWrittenTables(sql: string): readonly string[] | undefined {
  const { writes, writesAnything } = readEffects(sql)
  const tables = writes.filter(({ type }) => type === 'TABLE').map(({ name }) => name)
  if (tables.length > 0 || isRead(sql)) return tables
  return writesAnything || listStatementKinds(sql).some(changesSchema) ? undefined : []
}
