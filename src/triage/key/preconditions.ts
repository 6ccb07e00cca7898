import { printDelivery } from '../../cases/wire-form.js'
import type { Evidence, History } from '../../core/history.js'
import type { Plan, Step } from '../../core/plan.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'

/**
 * Lists the protocol modes relevant to a finding: the mismatching statement's first, then those of
 * the other steps. In a reduced case, every remaining non-default mode is necessary.
 */
export function listProtocolModes(plan: Plan, culprit: number | undefined): readonly string[] {
  const step = culprit === undefined ? undefined : plan.steps[culprit]
  const others = plan.steps.flatMap((other, at) =>
    at === culprit ? [] : describeProtocolMode(other),
  )
  const sorted = [...new Set(others)].sort()
  return [...(step ? describeProtocolMode(step) : []), ...sorted.map((way) => `before by ${way}`)]
}

function describeProtocolMode(step: Step): readonly string[] {
  const way = step.kind === 'statement' ? printDelivery(step.statement) : undefined
  // The page size and the delay before a cancel request do not matter.
  return way === undefined ? [] : [way.replaceAll(/\d+/g, 'n')]
}

/** Statements that nearly every case needs, so they say nothing about a finding. */
const USUAL = new Set(['CREATE TABLE', 'CREATE SCHEMA', 'INSERT', 'SELECT', 'ATTACH', 'USE'])

/**
 * Lists what had to happen before the mismatching statement, apart from creating and filling
 * tables. The sorted list has the kinds of the earlier statements, whether one failed, and whether
 * sessions were opened, closed or canceled. For an end-state mismatch, the whole case counts.
 * `part` is the statement's index in a multi-statement text, whose earlier statements also count.
 */
export function listPreconditions(
  { plan, reference }: Evidence,
  culprit: number | undefined,
  part: number,
): readonly string[] {
  const before = plan.steps
    .slice(0, culprit)
    .flatMap((step, at) => describeStepActions(step, at, reference))
  const step = culprit === undefined ? undefined : plan.steps[culprit]
  const within = step ? describeStepActions(step, culprit ?? 0, reference).slice(0, part) : []
  const found = [...before, ...within]
  const usual = culprit === undefined ? new Set<string>() : USUAL
  return [...new Set(found.filter((what) => !usual.has(what)))].sort()
}

function describeStepActions(step: Step, at: number, { records }: History): readonly string[] {
  if (step.kind !== 'statement') return [step.kind]
  const outcomes = records[at]?.outcomes ?? []
  return splitStatements(step.statement.sql).map(({ text }, index) => {
    const outcome = outcomes[index]
    const kind = statementKind(text)
    // Both sides reject the statement, so its kind and its error do not matter.
    return outcome?.kind === 'error' ? 'a statement fails' : kind
  })
}
