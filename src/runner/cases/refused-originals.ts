import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { clipLine, firstLine } from '../../core/clip.js'
import type { Evidence } from '../../core/history.js'
import { type Failure, isInternalError, isSuccess, type Outcome } from '../../core/outcome.js'
import { statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import { significantTokens } from '../../sql/lexer.js'
import { isOriginalCursor } from '../../sql/original.js'
import { splitStorageClause } from '../../sql/storage-clause.js'
import { saysUnsupported } from '../../sql/unsupported.js'
import { SERVER_REJECTED } from '../input/step-results.js'
import type { CaseContext } from './run-case.js'
import { runTrialProbe } from './trial-probe.js'

const ERROR_LENGTH_MAX = 120

/** The errors of PostgreSQL and DuckDB for a table method or option that they lack. */
const UNKNOWN_STORAGE =
  /access method .{0,1000} does not exist|unrecognized parameter|WITH clause is not supported/i

interface Refusal {
  /** The guard did not send the original. Otherwise the server said that it does not support it. */
  readonly isWithheld: boolean
  readonly because: string
}

/**
 * Finds the originals that a translation should replace, and says why, by step. The server must reject one
 * twice as unsupported, so the plan is sent again up to that step. Any other error of an original is a mismatch.
 */
export async function findRefusedOriginals(
  evidence: Evidence,
  context: CaseContext,
): Promise<ReadonlyMap<number, string>> {
  const { plan } = evidence
  const { profile } = context.sides
  const first = [...listRefusals(evidence, profile)]
  const last = first.findLast(([, { isWithheld }]) => !isWithheld)?.[0]
  const again =
    last !== undefined &&
    (await runTrialProbe({ ...plan, steps: plan.steps.slice(0, last + 1) }, context))
  const second = again ? listRefusals(again, profile) : undefined
  return new Map(
    first
      .filter(([at, { isWithheld }]) => isWithheld || second?.has(at))
      .map(([at, { because }]) => [at, because]),
  )
}

function listRefusals(evidence: Evidence, profile: Profile): ReadonlyMap<number, Refusal> {
  const refusals = new Map<number, Refusal>()
  const worked = new Set<string>()
  let ofCursors: Refusal | undefined
  for (const { stepIndex, outcomes } of evidence.subject.records) {
    const one = statementAt(evidence.plan, stepIndex)
    if (!one?.isOriginal) continue
    const actual = outcomes.at(-1)
    const form = describeForm(one)
    if (isSuccess(actual)) worked.add(form)
    if (actual?.kind !== 'error' || isInternalError(actual)) continue
    const expected = evidence.reference.records[stepIndex]?.outcomes.at(-1)
    const own = worked.has(form) ? undefined : readRefusal(one, { expected, actual }, profile)
    // A cursor's other statements fail once one of them is missing.
    const refusal = own ?? (isOriginalCursor(one) ? ofCursors : undefined)
    if (refusal) refusals.set(stepIndex, refusal)
    if (isOriginalCursor(one)) ofCursors ??= own
  }
  return refusals
}

function readRefusal(
  { postgres = '' }: Statement,
  { expected, actual }: { readonly expected: Outcome | undefined; readonly actual: Failure },
  profile: Profile,
): Refusal | undefined {
  const message = firstLine(actual.message)
  if (actual.errorClass === 'not-sent')
    return { isWithheld: true, because: `goldeneye withheld the original: ${message}` }
  const rules = { comparison: { rows: 'none', because: '' }, profile } as const
  // Both sides may lack a name that the statement uses, which says nothing about its form.
  const isShared =
    compareOutcomes(expected, actual, rules).kind === 'same' &&
    !/^(?:parser|not-implemented)$/.test(actual.errorClass)
  const because = `${SERVER_REJECTED}: ${clipLine(message, ERROR_LENGTH_MAX)}`
  const lacksStorage = UNKNOWN_STORAGE.test(message) && splitStorageClause(postgres) !== undefined
  return (saysUnsupported(actual) || lacksStorage) && !isShared
    ? { isWithheld: false, because }
    : undefined
}

/** Two statements have the same form if they differ only in their constants. */
function describeForm({ postgres = '', delivery, params }: Statement): string {
  const tokens = significantTokens(postgres).map(({ kind, text }) =>
    kind === 'number' || kind === 'string' ? kind : text.toLowerCase(),
  )
  return JSON.stringify([delivery, tokens, params.map(({ type }) => type)])
}
