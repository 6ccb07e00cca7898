import {
  isUnreadable,
  parseReplacement,
  parseWrongOutcome,
  printWrongOutcome,
} from '../../compat/symptoms.js'
import { isLivenessCheck } from '../../model/after-answer.js'
import type { Evidence } from '../../model/history.js'
import { aloneIn, mapStatements, type Plan } from '../../model/plan.js'
import type { Profile } from '../../model/profile.js'
import type { Statement } from '../../model/statement.js'
import { type Mismatch, mismatchesIn } from '../../model/verdict.js'
import { statementKind } from '../../sql/statement-kind.js'
import { unlessCutShort } from '../../trial/cut-short.js'
import { mismatchesOf, type Trial } from '../../trial/trial.js'
import { withUnreadAsRows } from '../identity/difference-key.js'
import { differencePattern } from '../identity/difference-pattern.js'
import { findingFacts } from '../identity/finding-facts.js'
import { fingerprint } from '../identity/fingerprint.js'
import { messageTemplate } from '../identity/message-template.js'
import type { FoundMismatch } from '../identity/signature.js'
import { isUnanswered } from '../unanswered.js'
import { FLAKY_RUNS } from './confirm.js'
import { literalQueries, ordinaryQuery } from './literal-repro.js'

/**
 * Queries that nearly every endpoint can answer, the simplest first: one row, a NULL, text beyond ASCII, characters
 * that some formats escape, three rows, two equal rows, an ORDER BY.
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
  /** How often the plan that shows it was run. */
  readonly tries?: number
}

/**
 * Looks for a finding in very simple cases: a query that only selects a wrong value, or a plain query in place of the
 * statement with the mismatch. Because the statement changes, the mismatch must show in the same way
 * (difference-pattern.ts): the same kind, and a value that is wrong in the same manner.
 */
export async function tryTemplates(
  found: FoundMismatch,
  profile: Profile,
  { run, shouldStop = () => false, isFlaky = false }: TemplateSearch,
): Promise<TemplateSearchResult> {
  const wanted = wayOf(found, profile)
  let executions = 0
  for (const plans of simplestPlans(found, profile.types, isFlaky)) {
    // The whole value in its own delivery comes last and nearly always shows it. Without it, a slow server leaves a wide row.
    const surest = found.mismatch.mismatch === 'value' && plans.at(-1)
    // Each answer that does not come costs a time limit or a restart, so a short plan is not sent twice.
    const isDear = isUnanswered(found.mismatch) && plans[0]?.steps.length === 1
    const isJoined = plans.length > 2 && !isDear && !shouldStop()
    executions += Number(isJoined)
    const right = isJoined ? await unlessCutShort(() => countRight(plans, run)) : 0
    for (const [at, plan] of plans.entries()) {
      if (at < (right ?? Infinity) || (shouldStop() && plan !== surest)) continue
      executions += 1
      const trial = await unlessCutShort(() => run(plan))
      if (!trial) return { shown: undefined, executions }
      const shown = mismatchesOf(trial)
        .map((one) => ({ trial, ...one }))
        .find((one) => wayOf(one, profile) === wanted)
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
  const sql = ordinaryQuery(evidence, found.mismatch, types)
  if (sql === undefined) return { shown: undefined, executions: 0 }
  const plan = mapStatements(
    evidence.plan,
    (one, at) => at === found.mismatch.stepIndex && { ...one, sql },
  )
  const trial = await unlessCutShort(() => run(plan))
  const idOf = (one: FoundMismatch) =>
    fingerprint(findingFacts(one.oracle, one.mismatch, { evidence: one.trial.evidence, types }))
  const all = trial ? mismatchesOf(trial).map((one) => ({ trial, ...one })) : []
  return { shown: all.find((one) => idOf(one) === idOf(found)), executions: 1 }
}

/** How many plans come before the first that is answered wrongly. One run shows that, and most of a run is its new connection. */
async function countRight(plans: readonly Plan[], run: TemplateSearch['run']): Promise<number> {
  const all = joined(plans)
  const { verdicts } = await run(all)
  const before = all.steps.length - plans.length
  const wrong = verdicts
    .flatMap(({ verdict }) => mismatchesIn(verdict))
    .map(({ stepIndex = -1 }) => stepIndex - before)
  return Math.min(plans.length, ...wrong.filter((at) => at >= 0))
}

/** One plan with the last queries of all these, which differ in nothing else. */
function joined(plans: readonly Plan[]): Plan {
  const [first = NO_NAMES] = plans
  const last = plans.flatMap(({ steps }) => steps.slice(-1))
  return { ...first, steps: [...first.steps.slice(0, -1), ...last] }
}

/** The queries that only select a wrong value or a part of it, as one plan. */
export function literalsOf(found: FoundMismatch, { types }: Profile): Plan {
  return joined(simplestPlans(found, types, false)[0] ?? [])
}

/** What must be equal for two different statements to show the same mismatch. */
export function wayOf(
  { trial: { evidence }, mismatch }: FoundMismatch,
  { types }: Profile,
): string {
  const { how } = differencePattern(evidence, mismatch, types)
  return [mismatch.mismatch, generalize(how, mismatch), ...errorsAt(evidence, mismatch)].join('\n')
}

/** Removes the parts of a symptom that change when its statement is replaced by a simpler one. */
function generalize(how: string, { mismatch }: Mismatch): string {
  // A nested value is lost or unreadable if any of its parts is.
  if (isUnreadable(how)) return 'unreadable'
  if (parseReplacement(how)?.actual === 'NULL') return 'NULL'
  const outcome = parseWrongOutcome(how)
  if (mismatch === 'hang' && outcome?.expected === 'done')
    return printWrongOutcome({ ...outcome, expected: 'rows' })
  return withUnreadAsRows(how)
}

const NO_NAMES: Plan = { sessions: [], steps: [], features: [] }

/** Error messages with the names in them, because another query may fail in the same way for another reason. */
function errorsAt({ reference, subject }: Evidence, { stepIndex = -1 }: Mismatch) {
  const outcomes = [reference, subject].flatMap(({ records }) => records[stepIndex]?.outcomes ?? [])
  return outcomes.flatMap((outcome) =>
    outcome.kind === 'error' && outcome.errorClass !== 'not-sent'
      ? [messageTemplate(outcome.message, NO_NAMES)]
      : [],
  )
}

/**
 * The simple plans in the order in which they are tried: queries for single values as simple queries, the same with the
 * original delivery, and plain queries alone. A second list has the plain queries in place of the statement.
 */
function simplestPlans(
  { trial, mismatch }: FoundMismatch,
  types: Profile['types'],
  isFlaky: boolean,
): readonly (readonly Plan[])[] {
  const { plan } = trial.evidence
  const { stepIndex = -1 } = mismatch
  const step = plan.steps[stepIndex]
  if (step?.kind !== 'statement' || isLivenessCheck(plan, stepIndex)) return []
  const alone = (statement: Statement) => aloneIn(plan, step.session, statement)
  const sent = sentAlike(step.statement)
  const queries = literalQueries(trial.evidence, mismatch, types)
  const ways = sent.delivery === 'simple' ? [sent] : [PLAINLY, sent]
  const literals = ways.flatMap((way) => queries.map((sql) => alone({ ...way, sql })))
  // A race in the server hangs any query at times, and would be blamed on some value. Runs that are answered cost little.
  const times = mismatch.mismatch === 'hang' ? FLAKY_RUNS : 0
  const often = Array<Plan>(times).fill(alone({ ...sent, sql: 'SELECT 1' }))
  if (isFlaky && isUnanswered(mismatch)) return [often]
  literals.unshift(...often)
  // What is never answered is not reduced any further. An endpoint may have no extended protocol at all, or ignore a Flush.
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

const PLAINLY: Omit<Statement, 'sql'> = { params: [], delivery: 'simple' }

/** The delivery and wire form of a statement, without what belongs to its text. */
function sentAlike({ delivery, wire }: Statement): Omit<Statement, 'sql'> {
  return { params: [], delivery, ...(wire && { wire }) }
}
