import { isLivenessCheck } from '../../core/liveness-check.js'
import { aloneIn, mapStatements, type Plan } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { isProtocolTestCode } from '../../core/protocol-test.js'
import type { Statement } from '../../core/statement.js'
import { mismatchesIn } from '../../core/verdict.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { listFirstOracleMismatches, type Trial } from '../../execute/both-sides/trial.js'
import { isUnanswered } from '../../execute/both-sides/unanswered.js'
import { statementKind } from '../../sql/statement-kind.js'
import { FLAKY_RUNS } from '../confirm/confirm.js'
import type { FoundMismatch } from '../key/culprit.js'
import { collectFindingFacts } from '../key/finding-facts.js'
import { computeFindingId } from '../key/id.js'
import { buildKeyOf } from '../key/key.js'
import { getStandInNeeds, hasNeeds } from '../key/needs.js'
import { buildLiteralQueries, buildOrdinaryQuery } from './literal-repro.js'

/**
 * Queries that nearly every endpoint supports, simplest first: one row, a NULL, non-ASCII text,
 * characters that some formats escape, three rows, two equal rows, and an ORDER BY.
 */
const PLAIN_QUERIES = [
  'SELECT 1',
  'SELECT NULL',
  "SELECT 'é𝄞'",
  "SELECT '\\' || chr(9) || chr(10)",
  'SELECT * FROM range(3)',
  'SELECT 1 FROM range(2)',
  'SELECT * FROM (VALUES (NULL), (1)) AS v(k) ORDER BY k',
]

export interface TemplateSearch {
  readonly run: (plan: Plan) => Promise<Trial>
  /** Called before every run; once it returns true, at most one more plan and its ordinary variant are tried. */
  readonly shouldStop?: () => boolean
  readonly isFlaky?: boolean
}

export interface TemplateSearchResult {
  readonly shown: FoundMismatch | undefined
  readonly executions: number
  /** How many times the reproducing plan was run. */
  readonly tries?: number
}

/**
 * Tries to reproduce a finding in trivial cases: a query that only selects a wrong value, or a
 * plain query in place of the mismatching statement. Because the statement changes, the mismatch
 * must keep its kind and its symptom (see difference-pattern.ts).
 */
export async function tryTemplates(
  found: FoundMismatch,
  profile: Profile,
  { run, shouldStop = () => false, isFlaky = false }: TemplateSearch,
): Promise<TemplateSearchResult> {
  let executions = 0
  for (const plans of buildTrivialPlans(found, profile.types, isFlaky)) {
    // The last plan selects the whole value in the original protocol mode and nearly always
    // reproduces. Run it even when time is up, or a slow server would leave us with a wide row.
    const surest = found.mismatch.mismatch === 'value' && plans.at(-1)
    // Each missing response costs a timeout or a restart, so do not send a short plan twice.
    const isExpensive = isUnanswered(found.mismatch) && plans[0]?.steps.length === 1
    const isJoined = plans.length > 2 && !isExpensive && !shouldStop()
    executions += Number(isJoined)
    const right = isJoined ? await ignoreLossOrInterrupt(() => countPassingPlans(plans, run)) : 0
    for (const [at, plan] of plans.entries()) {
      if (at < (right ?? Infinity) || (shouldStop() && plan !== surest)) continue
      executions += 1
      const trial = await ignoreLossOrInterrupt(() => run(plan))
      if (!trial) return { shown: undefined, executions }
      const shown = listFirstOracleMismatches(trial)
        .map((one) => ({ trial, ...one }))
        .find((one) => standsIn(one, found, profile))
      if (!shown) continue
      const ordinary = await tryOrdinaryValue(shown, profile, run)
      return {
        shown: ordinary.shown ?? shown,
        executions: executions + ordinary.executions,
        tries: at - plans.indexOf(plan) + 1,
      }
    }
  }
  return { shown: undefined, executions }
}

/**
 * Repeats a query for one unusual value with an ordinary value, which counts only if the finding keeps its id. The reducer also
 * simplifies literals, but its time may run out first.
 */
async function tryOrdinaryValue(
  found: FoundMismatch,
  { types }: Profile,
  run: TemplateSearch['run'],
): Promise<TemplateSearchResult> {
  const { evidence } = found.trial
  const sql = buildOrdinaryQuery(evidence, found.mismatch, types)
  if (sql === undefined) return { shown: undefined, executions: 0 }
  const plan = mapStatements(
    evidence.plan,
    (one, at) => at === found.mismatch.stepIndex && { ...one, sql },
  )
  const trial = await ignoreLossOrInterrupt(() => run(plan))
  const idOf = (one: FoundMismatch) =>
    computeFindingId(
      collectFindingFacts(one.oracle, one.mismatch, { evidence: one.trial.evidence, types }),
    )
  const all = trial ? listFirstOracleMismatches(trial).map((one) => ({ trial, ...one })) : []
  return { shown: all.find((one) => idOf(one) === idOf(found)), executions: 1 }
}

/**
 * Counts the plans before the first one with a wrong result. They run as one plan, because opening
 * a connection dominates the cost of a run.
 */
async function countPassingPlans(
  plans: readonly Plan[],
  run: TemplateSearch['run'],
): Promise<number> {
  const all = mergePlans(plans)
  const { verdicts } = await run(all)
  const before = all.steps.length - plans.length
  const wrong = verdicts
    .flatMap(({ verdict }) => mismatchesIn(verdict))
    .map(({ stepIndex = -1 }) => stepIndex - before)
  return Math.min(plans.length, ...wrong.filter((at) => at >= 0))
}

/** Merges plans that differ only in their last query into one plan with all of those queries. */
function mergePlans(plans: readonly Plan[]): Plan {
  const [first = NO_NAMES] = plans
  const last = plans.flatMap(({ steps }) => steps.slice(-1))
  return { ...first, steps: [...first.steps.slice(0, -1), ...last] }
}

/** Returns one plan with all the queries that select just a wrong value or one of its elements. */
export function buildLiteralsPlan(found: FoundMismatch, { types }: Profile): Plan {
  return mergePlans(buildTrivialPlans(found, types, false)[0] ?? [])
}

/** Whether a mismatch of another statement shows the same bug. */
export function standsIn(one: FoundMismatch, sought: FoundMismatch, profile: Profile): boolean {
  return hasNeeds(getStandInNeeds(buildKeyOf(sought, profile)), buildKeyOf(one, profile))
}

const NO_NAMES: Plan = { sessions: [], steps: [], features: [] }

/**
 * Returns the trivial plans in the order to try them: single-value queries in simple mode, the same
 * in the original protocol mode, then standalone plain queries. A second list substitutes the plain
 * queries for the statement in the original plan.
 */
function buildTrivialPlans(
  { trial, mismatch }: FoundMismatch,
  types: Profile['types'],
  isFlaky: boolean,
): readonly (readonly Plan[])[] {
  const { plan } = trial.evidence
  const { stepIndex = -1 } = mismatch
  const step = plan.steps[stepIndex]
  if (step?.kind !== 'statement' || isLivenessCheck(plan, stepIndex)) return []
  const alone = (statement: Statement) => aloneIn(plan, step.session, statement)
  const { protocolTest } = step.statement
  if (isProtocolTestCode(mismatch.code))
    return [[alone({ ...SIMPLE_MODE, sql: 'SELECT 1', protocolTest })]]
  const sent = copyProtocolMode(step.statement)
  const queries = buildLiteralQueries(trial.evidence, mismatch, types)
  const ways = sent.delivery === 'simple' ? [sent] : [SIMPLE_MODE, sent]
  const literals = ways.flatMap((way) => queries.map((sql) => alone({ ...way, sql })))
  if (isUnanswered(mismatch) || mismatch.code === 'unexpected-error')
    literals.push(...buildParameterQueries(step.statement).map(alone))
  // A race in the server can hang any query, and some value would get the blame. So repeat `SELECT
  // 1` first, which is cheap if it succeeds.
  const times = mismatch.mismatch === 'hang' ? FLAKY_RUNS : 0
  const often = Array<Plan>(times).fill(alone({ ...sent, sql: 'SELECT 1' }))
  if (isFlaky && isUnanswered(mismatch)) return [often]
  literals.unshift(...often)
  // Hangs and crashes are not reduced further, so check here whether the endpoint lacks the
  // extended protocol entirely or ignores Flush.
  if (isUnanswered(mismatch) && sent.delivery !== 'simple' && sent.delivery !== 'copy') {
    const one: Statement = { sql: 'SELECT 1', params: [], delivery: 'extended' }
    const { messages } = sent.wire ?? {}
    if (mismatch.mismatch === 'hang' && messages?.includes('H'))
      literals.unshift(alone({ ...one, wire: { messages } }))
    literals.unshift(alone(one))
  }
  if (statementKind(step.statement.sql) !== 'SELECT' || mismatch.mismatch === 'value')
    return [literals]
  const plain = PLAIN_QUERIES.map((sql): Statement => ({ ...sent, sql }))
  const inPlace = plain.map((statement) => ({
    ...plan,
    steps: plan.steps.slice(0, stepIndex + 1).with(stepIndex, { ...step, statement }),
  }))
  return [[...literals, ...plain.map(alone)], stepIndex > 0 && !isFlaky ? inPlace : []]
}

/** Each is sent alone, and a long INSERT repeats its values. */
const PARAMETERS_MAX = 24

/** Builds a query for each parameter of a statement. Some servers mishandle a value only with a cast, or only without. */
function buildParameterQueries({ params, delivery, wire = {} }: Statement): readonly Statement[] {
  const { bound, declared, formats: _, ...options } = wire
  const all = params.map((one, at) => ({
    params: [one],
    delivery: delivery === 'pipeline' ? 'extended' : delivery,
    wire: {
      ...options,
      ...(bound && { bound: bound[at] }),
      ...(declared && { declared: declared[at] }),
    },
  }))
  const distinct = [...new Map(all.map((one) => [JSON.stringify(one), one])).values()]
  return [true, false].flatMap((isCast) =>
    distinct.slice(0, PARAMETERS_MAX).map((one) => ({
      ...one,
      sql: isCast ? `SELECT $1::${one.params[0]?.type}` : 'SELECT $1',
    })),
  )
}

const SIMPLE_MODE: Omit<Statement, 'sql'> = { params: [], delivery: 'simple' }

/** Returns a statement's protocol mode and wire form, without its text and parameters. */
function copyProtocolMode({ delivery, wire }: Statement): Omit<Statement, 'sql'> {
  return { params: [], delivery, ...(wire && { wire }) }
}
