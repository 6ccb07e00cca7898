import type { Step } from '../../core/plan.js'
import { readEffects } from '../../sql/effects.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { isCommitOrRollback } from '../../sql/statement-kind.js'
import type { Dice } from '../dice.js'
import {
  getSql,
  hasKind,
  isExpectedToFail,
  listIdlePositions,
  listKinds,
  type Steps,
} from './steps.js'

const WINDOW_STEPS = 60
const EARLIER_WRITES_MAX = 40
const SETUP = /^(?:CREATE|ALTER|DROP|ATTACH|DETACH|USE|SET|RESET|PREPARE|DEALLOCATE|LOAD)\b/

/** Cuts a long case down to a random window, preceded by the earlier definitions and the first writes. */
export function drawExcerpt(steps: Steps, dice: Dice): Steps {
  if (steps.length <= WINDOW_STEPS) return steps
  const drawn = Math.min(dice.below(steps.length) - WINDOW_STEPS / 2, steps.length - WINDOW_STEPS)
  const near = listIdlePositions(steps.slice(0, Math.max(0, drawn))).at(-1) ?? 0
  const start = drawn - near < WINDOW_STEPS ? near : drawn
  const earlier = dropSuperseded(steps.slice(0, start).filter((step) => !isExpectedToFail(step)))
  const writes = new Set(
    earlier.filter((step) => hasKind(step, mayChangeRows)).slice(0, EARLIER_WRITES_MAX),
  )
  return [
    ...keepWithTransactions(earlier, (step) => writes.has(step) || hasKind(step, SETUP)),
    ...steps.slice(start, Math.max(0, drawn) + WINDOW_STEPS),
  ]
}

/** Loops and logs repeat their settings, and build the same table many times. Only the last time matters. */
function dropSuperseded(steps: Steps): Steps {
  const superseded = new Set<string>()
  const kept = steps.toReversed().filter((step) => {
    const sql = getSql(step)
    if (listKinds(step).length !== 1) return true
    const key = hasKind(step, /^SET$/) ? `${step.session} ${sql}` : readEffects(sql).writes[0]?.text
    if (key === undefined) return true
    if (superseded.has(key)) return false
    if (hasKind(step, /^(?:SET|CREATE TABLE)$/) && !/\bIF\s+NOT\s+EXISTS\b/i.test(sql))
      superseded.add(key)
    return true
  })
  return kept.toReversed()
}

/** Keeps the selected steps and the transactions around them, so that a change that was rolled back stays so. */
function keepWithTransactions(steps: Steps, isSelected: (step: Step) => boolean): Steps {
  const kept = new Set<Step>()
  const begins = new Map<string, Step>()
  for (const step of steps) {
    if (hasKind(step, /^BEGIN$/)) begins.set(step.session, step)
    const begin = begins.get(step.session)
    if (isSelected(step)) kept.add(step).add(begin ?? step)
    if (step.kind !== 'statement') kept.add(step)
    if (step.kind !== 'close' && !hasKind(step, isCommitOrRollback)) continue
    if (begin && kept.has(begin)) kept.add(step)
    begins.delete(step.session)
  }
  return steps.filter((step) => kept.has(step))
}
