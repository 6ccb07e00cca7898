import { SqlText } from '../../sql/sql-text.js'
import { isDml } from '../../sql/statement-classes.js'
import { getEffectiveKind } from './classify.js'

/**
 * Whether a statement in a transaction can be interrupted. Its partial effects must roll back,
 * which sequences do not. `without-sequences`: only if no sequence exists, because the statement
 * may use one without naming it.
 */
export type Interruption = 'always' | 'without-sequences' | 'never'

const READS = new Set(['SELECT', 'SUMMARIZE'])
const UNSEEN = new Set(['EXECUTE', 'EXPLAIN'])

/** Quick statements, and those that ROLLBACK does not undo (DETACH, SET), are `never`. */
export function classifyInterruptibility(sql: string): Interruption {
  const kind = getEffectiveKind(sql)
  const text = new SqlText(sql)
  if (text.has('NEXTVAL') || text.has('SETVAL')) return 'never'
  if (READS.has(kind)) return 'always'
  return isDml(kind) || kind === 'CREATE TABLE' || UNSEEN.has(kind) ? 'without-sequences' : 'never'
}
