import type { Step } from '../../core/plan.js'
import { isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { PlanTracker } from '../storage/plan-tracker.js'
import type { AroundFault } from './insert-faults.js'

/** A transaction, or a step outside one. */
type Unit = readonly Step[]

/** Other combinations must not run under these settings, and a reconnection loses these objects. */
const SESSION_STATE = /^(?:SET|RESET|USE|PREPARE|CREATE TEMP)/
const CREATION = /^(?:ATTACH|CREATE)\b(?! OR REPLACE)/

export function readSql(step: Step | undefined): string {
  return step?.kind === 'statement' ? step.statement.sql : ''
}

/**
 * Splits a combination at a fault. Its objects are created before, changed while the node is away,
 * and probed after its return. Of a pair, the first half also comes before.
 */
export function splitScript(steps: readonly Step[], isPair: boolean): AroundFault<Step> {
  if (!canSplit(steps)) return { before: [], during: steps, after: [] }
  const units = listUnits(steps)
  const checksAt = units.findLastIndex((unit) => !isCheck(unit)) + 1
  const setupCount = Math.min(countSetup(units), Math.max(checksAt - 1, 0))
  const start = isPair && setupCount + 1 < checksAt ? setupCount + 1 : setupCount
  const end = endsWithProbe(units.slice(start, checksAt)) ? checksAt - 1 : checksAt
  return {
    before: units.slice(0, start).flat(),
    during: units.slice(start, end).flat(),
    after: units.slice(end).flat(),
  }
}

export function canSplit(steps: readonly Step[]): boolean {
  return steps.every((step) => step.session === 'a' && !SESSION_STATE.test(readSql(step)))
}

/** Whether a unit changes nothing: a query, or a statement that must fail. */
export function isCheck([step, ...more]: Unit): boolean {
  if (step?.kind !== 'statement' || more.length > 0) return false
  const { sql, expect = 'ok' } = step.statement
  return expect !== 'ok' || (sql.startsWith('SELECT') && !sql.includes(';'))
}

function listUnits(steps: readonly Step[]): readonly Unit[] {
  const tracker = new PlanTracker()
  const units: Step[][] = []
  for (const step of steps) {
    if (tracker.busy.size === 0) units.push([])
    units.at(-1)?.push(step)
    tracker.follow(step)
  }
  return units
}

/** The setup creates objects, and may end by filling a table. */
function countSetup(units: readonly Unit[]): number {
  const texts = units.map(([first]) => readSql(first))
  const created = [...texts, ''].findIndex((sql) => !CREATION.test(sql))
  return created > 0 && texts[created]?.startsWith('INSERT') ? created + 1 : created
}

/** A write that follows a schema change uses what the change made possible. */
function endsWithProbe(units: readonly Unit[]): boolean {
  const writesRows = (unit: Unit): boolean =>
    unit.every((step) => isDml(statementKind(readSql(step))))
  return writesRows(units.at(-1) ?? []) && !units.every(writesRows)
}
