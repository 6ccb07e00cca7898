import type { Case } from '../core/case.js'
import { findBlamedStatement } from '../core/liveness-check.js'
import { type Plan, statementAt, statementsOf } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import { listDdl } from '../sql/ddl/read-ddl.js'
import { skeleton } from '../sql/skeleton.js'
import { statementKind } from '../sql/statement-kind.js'

const SLUG_LENGTH_MAX = 60
const FUNCTIONS_MAX = 2

/** The mismatch of a case, as far as it is known. */
export interface CaseMismatch {
  /** The kind of mismatch: `type`, `affected-rows`. */
  readonly kind: string | undefined
  /** The step with the mismatch. Undefined for the end state, or if the step is unknown. */
  readonly stepIndex?: number
}

/**
 * A readable name for a case: the kind of mismatch, the kind of statement, and its functions or type, such as
 * `type-select-sum-decimal` or `state-after-alter-table`. It has only lower-case letters, digits and dashes.
 */
export function buildCaseSlug({ plan }: Case, { kind, stepIndex }: CaseMismatch): string {
  const last = stepIndex ?? plan.steps.length - 1
  const answered = kind === 'crash' ? findBlamedStatement(plan, last) : undefined
  const shown = statementAt(plan, answered ?? stepIndex)
  const isState = kind === 'state' || kind === 'nodes' || kind === 'invariant'
  const about = shown ?? (isState ? findLastWrite(plan) : statementsOf(plan).at(-1))
  const words = [
    kind,
    isState && !shown ? 'after' : undefined,
    about && statementKind(about.sql),
    ...(about ? listTopicWords(about, plan) : []),
  ]
  return slugify(words.filter((word) => word !== undefined).join('-')) || 'case'
}

/**
 * Reduces a text to lower-case letters, digits and single dashes. Truncates a long text at a word
 * boundary.
 */
export function slugify(text: string): string {
  const slug = text
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-+|-+$/g, '')
  if (slug.length <= SLUG_LENGTH_MAX) return slug
  const cut = slug.slice(0, SLUG_LENGTH_MAX + 1)
  return cut.slice(0, Math.max(cut.lastIndexOf('-'), 0)) || slug.slice(0, SLUG_LENGTH_MAX)
}

const READS = new Set(['SELECT', 'SHOW', 'DESCRIBE', 'EXPLAIN', 'BEGIN', 'COMMIT', 'ROLLBACK'])

function findLastWrite(plan: Plan): Statement | undefined {
  return statementsOf(plan).findLast(({ sql }) => !READS.has(statementKind(sql)))
}

/**
 * Lists the functions that a statement calls, plus the type of its parameters (or else of the
 * case's columns) if there is only one.
 */
function listTopicWords(about: Statement, plan: Plan): readonly string[] {
  const functions = [...skeleton(about.sql).matchAll(/\b([a-z]\w*)\(/g)].map(
    ([, name]) => name ?? '',
  )
  const named = [...new Set(functions)].slice(0, FUNCTIONS_MAX)
  const types =
    about.params.length > 0 ? about.params.map(({ type }) => type) : listDeclaredColumnTypes(plan)
  const bare = [...new Set(types.map((type) => type.replace(/[([].*$/s, '').trim()))]
  return bare.length === 1 ? [...named, ...bare] : named
}

/** Lists the first word of each column type in the case's tables. */
function listDeclaredColumnTypes(plan: Plan): readonly string[] {
  return statementsOf(plan)
    .flatMap(({ sql }) => listDdl(sql))
    .flatMap(({ kind, columns }) => (kind === 'CREATE TABLE' ? columns : []))
    .flatMap(({ type }) => /^[a-z]\w*/i.exec(type) ?? [])
}
