import { LOCATION } from '../../../core/mismatch-location.js'
import type { Step } from '../../../core/plan.js'
import type { Mismatch } from '../../../core/verdict.js'
import {
  linkObjects,
  listStepEffects,
  listWrittenNames,
  Sources,
  type StatementEffects,
} from '../../../sql/dependence.js'
import { sliceToRow } from './row-slice.js'
import { dropEmptyTransactions } from './transactions.js'

/**
 * Yields guesses at the steps that produce an object's wrong final state, smallest first: those for
 * one differing row, then all that the object depends on.
 */
export function* generateStateSlices(
  steps: readonly Step[],
  mismatch: Pick<Mismatch, 'facts' | typeof LOCATION>,
): Generator<readonly Step[]> {
  // The name is qualified without quotes, and may itself contain a dot.
  const path = `.${mismatch.facts?.name?.toLowerCase() ?? ''}.`
  const objects = steps
    .flatMap(listStepEffects)
    .flatMap(listWrittenNames)
    .filter((name) => path.includes(`.${name}.`))
  if (objects.length === 0) return
  const slice = sliceBackward(steps, objects)
  yield sliceToRow(slice, mismatch[LOCATION]?.row ?? [])
  yield dropEmptyTransactions(slice)
}

/** Keeps the steps that change the objects, or that change what a later kept step uses. */
function sliceBackward(steps: readonly Step[], objects: readonly string[]): readonly Step[] {
  // A definition applies to every later write: a foreign key needs the rows of its parent, for example.
  const links = linkObjects(steps.flatMap(listStepEffects), (one) =>
    /^(?:CREATE|ALTER) /.test(one.kind) ? listWrittenNames(one) : [],
  )
  const needed = new Sources(links).add(objects)
  const matters = (one: StatementEffects): boolean =>
    one.writesAnything ||
    one.changesSession ||
    one.writesFiles ||
    listWrittenNames(one).some((name) => needed.names.has(name))
  const kept = steps.toReversed().filter((step) => {
    const statements = listStepEffects(step)
    if (step.kind === 'statement' && !statements.some(matters)) return false
    for (const { names } of statements) needed.add(names)
    return true
  })
  return kept.reverse()
}
