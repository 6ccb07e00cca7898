import type { Case } from '../../core/case.js'
import type { Outcome } from '../../core/outcome.js'
import { type Plan, statementsOf } from '../../core/plan.js'
import {
  bindPlaceholders,
  findPlaceholders,
  formatPlaceholder,
  type Placeholder,
} from '../../sql/placeholders.js'

export const EXPORTED_SCHEMA = 'goldeneye_case'

export function listPlanPlaceholders(
  plan: Plan,
  setup: readonly string[] = [],
): readonly Placeholder[] {
  const all = statementsOf(plan).flatMap(({ sql, postgres = '', params }) =>
    [sql, postgres, ...params.map(({ text }) => text ?? '')].flatMap(findPlaceholders),
  )
  return [
    ...new Map(
      [...all, ...setup.flatMap(findPlaceholders)].map((one) => [formatPlaceholder(one), one]),
    ).values(),
  ]
}

/** Replaces placeholders with fixed names. A result of `special` takes precedence. */
export function fillPlaceholders(
  text: string,
  special: (placeholder: Placeholder) => string | undefined,
): string {
  return bindPlaceholders(
    text,
    (placeholder) => special(placeholder) ?? getExportedName(placeholder),
  )
}

function getExportedName(placeholder: Placeholder): string {
  const { kind, name } = placeholder
  if (name === undefined) return EXPORTED_SCHEMA
  return kind === 'secret' ? formatPlaceholder(placeholder) : `${EXPORTED_SCHEMA}_${name}`
}

/** Builds a title from the case's header: `GE-7f3a9c21: type mismatch (oracle differential)`. */
export function formatCaseTitle({ header }: Case): string {
  const what = header.kind === undefined ? 'a case' : `${header.kind} mismatch`
  const oracle = header.oracle === undefined ? '' : ` (oracle ${header.oracle})`
  const flaky = header.repeat ? `; it may be flaky: run it up to ${header.repeat} times` : ''
  return `${header.finding === undefined ? '' : `${header.finding}: `}${what}${oracle}${flaky}`
}

export function describeSessionNodes({ sessions }: Plan): string | undefined {
  const bound = sessions.filter(({ node }) => node !== 'any')
  if (bound.length === 0) return undefined
  return bound.map(({ name, node }) => `session ${name} on node ${node}`).join(', ')
}

/** How much of a result is deterministic. `why` explains why no expected result can be exported. */
export type ResultDeterminacy =
  | { readonly kind: 'ordered' }
  | { readonly kind: 'bag' }
  | { readonly kind: 'unsure'; readonly why: string }

export interface ReferenceAnswer {
  readonly outcome: Outcome
  readonly sureness: ResultDeterminacy
}

/** The reference's results for each step of a case, in order. Empty for a step that is not a statement. */
export type ReferenceAnswers = readonly (readonly ReferenceAnswer[])[]

/** Whether the statement guard blocked a step. The error then comes from goldeneye, not from a database. */
export function isNotSent(answers: readonly ReferenceAnswer[]): boolean {
  return answers.some(
    ({ outcome }) => outcome.kind === 'error' && outcome.errorClass === 'not-sent',
  )
}
