import { firstLine } from '../../core/clip.js'
import type { Evidence } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { type Plan, type Step, statementAt } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import { parseText } from '../../sql/peg/parse.js'
import { listSimplerModePlans, splitIntoSimpleQueries } from '../../triage/reduce/plans/delivery.js'
import { applyEditsAndFormat } from '../../triage/reduce/plans/inside/edits.js'
import { listInStatementRemovals } from '../../triage/reduce/plans/inside/inside.js'
import { listReplacementSites } from '../../triage/reduce/plans/inside/replacements.js'
import { generateDependencySlices } from '../../triage/reduce/plans/slice.js'
import { replaceStepSql } from '../../triage/reduce/plans/with-text.js'
import { duckdbTextOf } from '../../values/duckdb/canonical-to-duckdb.js'
import { anyDuckType } from '../../values/types/duck-type.js'
import { findRejection, isRefusedAt } from './rejection.js'
import { needsOfResult, needsOfStep, needsOfSteps } from './statement-needs.js'

/** Variants tried per suspected feature. More than one, because an edit may make the statement invalid. */
const VARIANTS_MAX = 3
/** Longer statements are bulk data. Listing their variants takes quadratic time. */
const EDITED_LENGTH_MAX = 4_000
/** A statement this short has no room for a second cause. */
const MINIMAL_TOKENS_MAX = 12

export interface IsolationContext {
  readonly grammar: Grammar | undefined
  /** Runs a small plan on both sides. Returns undefined once the budget is spent. */
  readonly probe: (plan: Plan) => Promise<Evidence | undefined>
  /** The features that have never worked. Successful probes shrink this set. */
  readonly filterUnproven: (needs: ReadonlySet<string>) => ReadonlySet<string>
}

/** A plan whose last step the subject rejects, with that step's features and error. */
export interface IsolatedRejection {
  readonly plan: Plan
  readonly needs: ReadonlySet<string>
  readonly message: string
  /** The reference's result for that step. */
  readonly expected: Outcome | undefined
}

/**
 * Reproduces a rejection outside its case, then removes each unproven feature in turn. If the error
 * remains, the feature was a bystander. If the variant succeeds, it proves all the other features.
 * Returns undefined if the rejection does not reproduce or cannot be isolated within the budget.
 */
export async function isolateFeature(
  evidence: Evidence,
  stepIndex: number,
  context: IsolationContext,
): Promise<IsolatedRejection | undefined> {
  const alone = extractStep(evidence, stepIndex)
  const reproduced = await context.probe(alone)
  let current = reproduced && readRejection(reproduced, alone.steps.length - 1)
  const tested = new Set<string>()
  const tried = new Set<string>()
  let hasControl = false
  while (current) {
    const { plan, needs, message } = current
    const suspects = [...context.filterUnproven(needs)].filter((need) => !tested.has(need))
    const suspect = pickSuspect(suspects, message)
    if (suspect === undefined) break
    tested.add(suspect)
    const setup = plan.steps.slice(0, -1)
    for (const variant of listVariantsWithout(suspect, plan, context.grammar)) {
      const key = JSON.stringify(variant)
      if (tried.has(key)) continue
      tried.add(key)
      const result = await context.probe({ ...plan, steps: [...setup, ...variant] })
      if (!result) return undefined
      hasControl ||= result.subject.records.every(({ outcomes }) => outcomes.every(isSuccess))
      const smaller = readRejection(result, setup.length)
      if (!smaller || maskNames(smaller.message) !== maskNames(message)) continue
      current = smaller
      break
    }
  }
  if (!current) return undefined
  const byResult = await isolateResultType(current, context)
  return byResult ?? (hasControl || isSelfEvident(current, context) ? current : undefined)
}

/** Without a variant that works, a rejection only counts if the statement is tiny or the error names the feature. */
function isSelfEvident(
  { plan, needs, message }: IsolatedRejection,
  { filterUnproven }: IsolationContext,
): boolean {
  const suspects = [...filterUnproven(needs)]
  const tokens = significantTokens(statementAt(plan, plan.steps.length - 1)?.sql ?? '')
  return (
    suspects.length === 0 ||
    tokens.length <= MINIMAL_TOKENS_MAX ||
    suspects.some((need) => isNamedIn(message, need))
  )
}

/** Selects one value of each unproven result type. That either proves the type or reproduces the error. */
async function isolateResultType(
  { plan, needs, expected, message }: IsolatedRejection,
  context: IsolationContext,
): Promise<IsolatedRejection | undefined> {
  const last = plan.steps.at(-1)
  if (expected?.kind !== 'rows' || last?.kind !== 'statement') return undefined
  const results = last.statement.wire?.results
  for (const [index, column] of expected.columns.entries()) {
    if (column.type.kind !== 'duckdb') continue
    const { name } = column.type
    if (context.filterUnproven(needsOfResult(name, results !== undefined)).size === 0) continue
    const cell = expected.rows.find((row) => row[index] !== null)?.[index] ?? null
    const text = duckdbTextOf(cell, anyDuckType(name))
    const sql = `SELECT CAST(${text === null ? 'NULL' : quoteString(text)} AS ${name})`
    const select = statement(sql, results && { delivery: 'extended', wire: { results } })
    const result = await context.probe({ ...plan, steps: [{ ...last, statement: select }] })
    const rejection = result && readRejection(result, 0)
    if (!rejection || maskNames(rejection.message) !== maskNames(message)) continue
    // The probe's cast is only a way to produce the value.
    return { ...rejection, needs: new Set([...rejection.needs].filter((need) => needs.has(need))) }
  }
  return undefined
}

/**
 * Builds a plan with the step and the successful statements that it depends on, in one session and
 * without transactions.
 */
function extractStep({ plan, subject }: Evidence, stepIndex: number): Plan {
  const session = plan.steps[stepIndex]?.session ?? ''
  const steps = plan.steps
    .slice(0, stepIndex + 1)
    .filter((_, at) => at === stepIndex || subject.records[at]?.outcomes.every(isSuccess))
    .flatMap((step): readonly Step[] => {
      if (step.kind !== 'statement') return []
      const { waits, same, ...alone } = step.statement
      return [{ ...step, session, statement: alone }]
    })
  const [slice = steps] = generateDependencySlices(steps)
  return { ...plan, sessions: plan.sessions.filter(({ name }) => name === session), steps: slice }
}

function readRejection(evidence: Evidence, setupLength: number): IsolatedRejection | undefined {
  const { plan } = evidence
  const index = plan.steps.findIndex((_, at) => isRefusedAt(evidence, at))
  const error = index < setupLength ? undefined : findRejection(evidence, index)
  if (!error) return undefined
  return {
    plan: { ...plan, steps: plan.steps.slice(0, index + 1) },
    needs: needsOfStep(evidence, index),
    message: firstLine(error.message),
    expected: evidence.reference.records[index]?.outcomes.at(-1),
  }
}

/** Each probe has its own schema name, and edits move the positions that a message may quote. */
function maskNames(message: string): string {
  return message.replaceAll(/goldeneye_\w+|\d+/g, '')
}

function isNamedIn(message: string, need: string): boolean {
  const name = need.toLowerCase().split(/[: ]/).at(-1) ?? ''
  return message.toLowerCase().split(/\W+/).includes(name)
}

/** Prefers a feature that the error names, then the protocol mode. The order only affects the cost. */
function pickSuspect(suspects: readonly string[], message: string): string | undefined {
  return (
    suspects.find((need) => isNamedIn(message, need)) ??
    suspects.find((need) => /^(?:delivery|wire):/.test(need)) ??
    suspects[0]
  )
}

function listVariantsWithout(
  suspect: string,
  plan: Plan,
  grammar: Grammar | undefined,
): readonly (readonly Step[])[] {
  const last = { ...plan, steps: plan.steps.slice(-1) }
  const hasSuspect = (steps: readonly Step[]) =>
    needsOfSteps({ ...plan, steps }, []).some((needs) => needs.has(suspect))
  // The text does not show result types, so no edit is known to remove one.
  if (!hasSuspect(last.steps)) return []
  const found: (readonly Step[])[] = []
  for (const steps of listVariants(last, grammar)) {
    if (!hasSuspect(steps)) found.push(steps)
    if (found.length === VARIANTS_MAX) break
  }
  return found
}

/** Simpler protocol modes for a one-step plan, then edits of its text, the smallest edit first. */
function* listVariants(plan: Plan, grammar: Grammar | undefined): Generator<readonly Step[]> {
  yield plan.steps.flatMap(splitIntoSimpleQueries)
  for (const plainer of listSimplerModePlans(plan)) yield plainer.plan.steps
  const readSql = (one: Plan) => statementAt(one, 0)?.sql ?? ''
  const sql = readSql(plan)
  const tree = grammar && sql.length <= EDITED_LENGTH_MAX && parseText(sql, grammar)
  if (!tree) return
  const replaced = listReplacementSites(tree)
    .flat()
    .flatMap((edit) => replaceStepSql(plan, 0, applyEditsAndFormat(sql, [edit])) ?? [])
  const removed = [...listInStatementRemovals(plan, grammar)].map((removal) => removal.plan)
  const edits = [...replaced, ...removed].sort((a, b) => readSql(b).length - readSql(a).length)
  for (const { steps } of edits) yield steps
}
