import type { Step } from '../../core/plan.js'
import type { Dice } from '../dice.js'
import { pickSome } from '../swarm.js'
import { getSql, type Steps, toStep } from './steps.js'
import { drawTablePosition } from './tables.js'

export function mayDeleteRows(step: Step): boolean {
  return /\b(?:UPDATE|DELETE|MERGE|TRUNCATE|REPLACE\s+INTO)\b/i.test(getSql(step))
}

/** Whether a step may build an index or validate a constraint. */
export function scansRows(step: Step): boolean {
  return /\b(?:INDEX|ALTER\s+TABLE)\b/i.test(getSql(step))
}

/**
 * Indexes one or two columns. Outside a scratch database, that happens before the first delete,
 * because DuckDB can abort if it indexes rows that only another client's transaction still sees.
 */
export function addIndex(steps: Steps, dice: Dice, isScratch: boolean): Steps {
  const firstDelete = isScratch ? -1 : steps.findIndex(mayDeleteRows)
  const position = drawTablePosition(steps, dice, firstDelete < 0 ? undefined : firstDelete)
  if (!position) return steps
  const { table, at, session } = position
  const flat = table.columns.filter(({ family }) => !/^(?:list|STRUCT|MAP|UNION)$/.test(family))
  const columns = pickSome(dice, flat, 2).map(({ text }) => text)
  if (columns.length === 0) return steps
  const unique = dice.chance(1, 5) ? 'UNIQUE ' : ''
  const sql = `CREATE ${unique}INDEX added_${dice.below(1_000_000)} ON ${table.text} (${columns.join(', ')})`
  return steps.toSpliced(at, 0, toStep(session, sql))
}
