import { LOCATION } from '../../../core/mismatch-location.js'
import type { Step } from '../../../core/plan.js'
import type { Mismatch } from '../../../core/verdict.js'
import { listIdentifiers } from '../../../sql/identifiers.js'
import { isKeyword } from '../../../sql/keywords.js'
import { hasSideEffects } from '../../../sql/side-effects.js'
import { splitStatements } from '../../../sql/split.js'
import { isRead, statementKind } from '../../../sql/statement-kind.js'
import { findWrittenObject } from '../../../sql/written-object.js'
import { tablesChanged } from '../../../sql/written-tables.js'
import { sliceToRow } from './row-slice.js'
import { dropEmptyTransactions, getStepSql } from './transactions.js'

interface Access {
  readonly step: Step
  readonly uses: readonly string[]
  /** Undefined if the step may matter to any object, as a setting, a fault or a COMMIT does. */
  readonly changes: readonly string[] | undefined
}

/**
 * Yields guesses at the steps that produce an object's wrong final state, smallest first: those for
 * one differing row, then all that the object depends on.
 */
export function* generateStateSlices(
  steps: readonly Step[],
  mismatch: Pick<Mismatch, 'facts' | typeof LOCATION>,
): Generator<readonly Step[]> {
  const accesses = steps.map(readAccess)
  // The name is qualified without quotes, and may itself contain a dot.
  const path = `.${mismatch.facts?.name?.toLowerCase() ?? ''}.`
  const objects = accesses
    .flatMap(({ changes = [] }) => changes)
    .filter((name) => path.includes(`.${name}.`))
  if (objects.length === 0) return
  const slice = sliceBackward(accesses, objects)
  yield sliceToRow(slice, mismatch[LOCATION]?.row ?? [])
  yield dropEmptyTransactions(slice)
}

/** Keeps the steps that change the objects, or that change what a later kept step uses. */
function sliceBackward(accesses: readonly Access[], objects: readonly string[]): readonly Step[] {
  // A definition applies to every later write: a foreign key needs the rows of its parent, for example.
  const definitions = accesses.filter(({ step }) =>
    /^(?:CREATE|ALTER) /.test(statementKind(getStepSql(step))),
  )
  const needed = new Set<string>()
  const need = (name: string): void => {
    if (needed.has(name)) return
    needed.add(name)
    for (const { changes, uses } of definitions) if (changes?.includes(name)) uses.forEach(need)
  }
  objects.forEach(need)
  const kept: Step[] = []
  for (const { step, changes, uses } of accesses.toReversed()) {
    if (changes && !changes.some((name) => needed.has(name))) continue
    kept.push(step)
    uses.forEach(need)
  }
  return kept.reverse()
}

function readAccess(step: Step): Access {
  const sql = getStepSql(step)
  const changed = splitStatements(sql).map(({ text }) => listChangedObjects(text))
  const isKnown = step.kind === 'statement' && !changed.includes(undefined)
  return {
    step,
    uses: [...listIdentifiers(sql), ...listSequences(sql)],
    changes: isKnown ? changed.flatMap((names) => names ?? []) : undefined,
  }
}

function listChangedObjects(sql: string): readonly string[] | undefined {
  if (isRead(sql) && !hasSideEffects(sql)) return []
  if (/^(?:CREATE INDEX|COMMENT)/.test(statementKind(sql))) return listNamesAroundOn(sql)
  const written = findWrittenObject(sql)
  const names = [
    written?.name,
    written?.renamed?.name,
    ...(tablesChanged(sql) ?? []),
    ...listSequences(sql),
  ].filter((name) => name !== undefined)
  return names.length > 0 ? names : undefined
}

/** The names in `CREATE INDEX i ON t` or `COMMENT ON TABLE t`. */
function listNamesAroundOn(sql: string): readonly string[] {
  return listIdentifiers(sql.split('(', 1)[0] ?? '').filter(
    (name) => !isKeyword(name) && name !== 'index' && name !== 'comment',
  )
}

function listSequences(sql: string): readonly string[] {
  return [...sql.matchAll(/\b(?:next|curr|set)val\s*\(\s*'([^']*)'/gi)].flatMap(([, name = '']) =>
    listIdentifiers(name).slice(-1),
  )
}
