import {
  agree,
  type Check,
  changesNothing,
  defineOracle,
  describeOutcome,
  type Evidence,
  type Gap,
  type History,
  type Mismatch,
  MODELLED_READS,
  type Oracle,
  type Outcome,
  type Plan,
  questionIn,
  questionText,
  type Step,
  splitQuery,
  splitStatements,
  statement,
  statementKind,
  summarizeSides,
  type Verdict,
  verdictOf,
  volatileCall,
} from '../../src/building-blocks.js'
import type { AskedQuery, Contradiction, Rule } from './rule.js'

/** Without a reference, at most this many evenly spaced queries of a case are checked. */
const CHECKED_QUERIES_MAX = 200
/** The limit if a model already predicts every result. Checking each read of a lake again would double the cost of a case. */
const MODELLED_QUERIES_MAX = 2

export interface ContradictionOracle {
  readonly name: string
  readonly summary: string
  readonly rules: readonly Rule[]
  /** The checks to run if there is a reference, which already reveals most such bugs. None by default. */
  readonly besideReference?: (plan: Plan) => readonly Check[]
}

/**
 * Defines an oracle that reruns a plan's queries in equivalent forms and compares the results. It
 * needs no reference, so it also finds bugs in DuckDB itself.
 */
export function defineContradictionOracle(options: ContradictionOracle): Oracle {
  const { name, summary, rules, besideReference = () => [] } = options
  const wrong = (plan: Plan, history: History) => findContradictions(options, plan, history)
  return defineOracle({
    name,
    summary,
    judgesSubjectAlone: true,
    mayMissCanary: true,
    checksFollowPlan: true,
    asksSubjectFirst: true,
    checks: (plan, _, isAlone) => {
      if (hasEmbeddedCheck(name, plan)) return []
      return isAlone ? buildContradictionChecks(name, rules, plan) : besideReference(plan)
    },
    askInPlan: ({ plan, subject }) => {
      const shown = wrong(plan, subject)[0]?.check
      return shown && !hasEmbeddedCheck(name, plan) ? buildPlansWithCheck(plan, shown) : []
    },
    appliesTo: ({ plan, subject }) =>
      collectCheckResults(name, plan, subject).some(
        ({ answers }) =>
          answers.some(({ kind }) => kind === 'rows') || findCrash(answers) !== undefined,
      ),
    judge: (evidence) => judgeContradictions(evidence, wrong),
  })
}

/** Builds the checks for a plan's queries. Each runs directly after its query. */
function buildContradictionChecks(
  oracle: string,
  rules: readonly Rule[],
  { steps, features }: Plan,
): readonly Check[] {
  const most = features.includes(MODELLED_READS) ? MODELLED_QUERIES_MAX : CHECKED_QUERIES_MAX
  const asked = steps.flatMap((step, after) => {
    const asked = extractCheckableQuery(step)
    return asked ? [{ after, ...asked }] : []
  })
  return sampleEvenly(asked, most).flatMap(({ after, session, query }) =>
    rules.flatMap((rule) => {
      const question = rule.question(query)
      return question ? [checkOf({ oracle, rule, query, after, session, question })] : []
    }),
  )
}

interface Asked {
  readonly oracle: string
  readonly rule: Rule
  readonly query: AskedQuery
  readonly after: number
  readonly session: string
  readonly question: string
}

export function checkOf({ oracle, rule, query, after, session, question }: Asked): Check {
  const text = questionText({ oracle, rule: rule.name }, rule.says, question)
  const check = { oracle, label: rule.name, about: query.parts?.from ?? query.sql, after, session }
  const { afterError } = rule
  return {
    ...check,
    statement: statement(text),
    afterError: afterError === undefined ? undefined : statement(afterError),
  }
}

/** Returns a step's query, or undefined if it has parameters or calls volatile functions. */
export function extractCheckableQuery(
  step: Step,
): { readonly session: string; readonly query: AskedQuery } | undefined {
  if (step.kind !== 'statement' || step.statement.params.length > 0) return undefined
  const { session, statement: sent } = step
  const [only, ...others] = splitStatements(sent.sql)
  if (!only || others.length > 0 || statementKind(only.text) !== 'SELECT') return undefined
  if (volatileCall(only.text) !== undefined || !changesNothing(only.text)) return undefined
  const { rows, columns = [] } = sent.compare ?? {}
  const isDetermined = rows !== 'none' && columns.length === 0
  return { session, query: { sql: only.text, parts: splitQuery(only.text), isDetermined } }
}

export function sampleEvenly<T>(all: readonly T[], most: number): readonly T[] {
  const step = Math.max(1, all.length / most)
  return all.filter((_, at) => Math.floor(at / step) !== Math.floor((at - 1) / step))
}

/**
 * Returns two plans: one with the check in place of its query, and one with the check after it, in
 * case it needs the query.
 */
function buildPlansWithCheck(
  plan: Plan,
  { session, statement: asked, after }: Check,
): readonly Plan[] {
  const question: Step = { kind: 'statement', session, statement: asked }
  const before = plan.steps.slice(0, after)
  const whole = { ...plan, steps: [...plan.steps.slice(0, after + 1), question] }
  return after < plan.steps.length ? [{ ...plan, steps: [...before, question] }, whole] : [whole]
}

function judgeContradictions(
  { plan, reference, subject }: Evidence,
  wrong: (plan: Plan, history: History) => readonly Wrong[],
): Verdict {
  const shared = new Set(wrong(plan, reference).map(buildContradictionKey))
  const all = wrong(plan, subject)
  const ignored = all
    .filter((one) => shared.has(buildContradictionKey(one)))
    .map(ignoreSharedContradiction)
  const own = all.filter((one) => !shared.has(buildContradictionKey(one)))
  if (own.length === 0) return agree(ignored)
  return verdictOf(
    own.map((one) => buildContradictionMismatch(plan, one)),
    ignored,
  )
}

interface Answered {
  readonly check: Check
  readonly answers: readonly Outcome[]
}

type Wrong = Answered & Contradiction & { readonly isCrash?: true }

function findContradictions(
  { name, rules }: ContradictionOracle,
  plan: Plan,
  history: History,
): readonly Wrong[] {
  return collectCheckResults(name, plan, history).flatMap((answered) => {
    const { check, answers } = answered
    const rule = rules.find((one) => one.name === check.label)
    const found = findCrash(answers) ?? rule?.wrongIn(answers, check.statement.sql)
    return found ? [{ ...answered, ...found }] : []
  })
}

/** A check is an ordinary query, so it must not crash the process. */
function findCrash(answers: readonly Outcome[]): (Contradiction & { isCrash: true }) | undefined {
  const last = answers.at(-1)
  const hasEnded = last?.kind === 'unknown' && last.reason === 'crash'
  // If the process had already died, it never received this check.
  if (!hasEnded || last.isSent === false) return undefined
  const summary = 'an oracle query derived from this query crashes the process'
  const facts = summarizeSides(undefined, last)
  return { code: 'process-died', facts, summary, details: describeOutcome(last), isCrash: true }
}

function buildContradictionMismatch(
  { steps }: Plan,
  { check, code, facts, summary, details, isCrash }: Wrong,
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: isCrash ? 'crash' : 'invariant',
    code,
    facts,
    stepIndex: check.after < steps.length ? check.after : undefined,
    summary,
    reference: 'no rows',
    subject: details,
    ignored: [],
  }
}

/** The reference contradicts itself in the same way, so the subject is not at fault. */
function ignoreSharedContradiction({ check }: Wrong): Gap {
  return {
    reason: 'known',
    extent: 'statement',
    what: `the inconsistent row counts of ${check.about}`,
    because: 'the reference returns the same counts; use --reference none to report them',
  }
}

function buildContradictionKey({ check, details }: Wrong): string {
  return JSON.stringify([check.statement.sql, details])
}

function collectCheckResults(
  oracle: string,
  { steps }: Plan,
  history: History,
): readonly Answered[] {
  const asked = steps.flatMap((step, after): readonly Answered[] => {
    const question = step.kind === 'statement' ? questionIn(step.statement.sql) : undefined
    if (step.kind !== 'statement' || question?.oracle !== oracle) return []
    const { session, statement: sent } = step
    const check = { oracle, label: question.rule, about: '', after, session, statement: sent }
    return [{ check, answers: history.records[after]?.outcomes ?? [] }]
  })
  const checks = (history.checks ?? []).filter(({ check }) => check.oracle === oracle)
  const beside = checks.map(({ check, earlier = [], outcome }) => ({
    check,
    answers: outcome ? [...earlier, outcome] : [],
  }))
  return [...asked, ...beside]
}

/**
 * Whether a plan has one of this oracle's checks as a step. Such a plan demonstrates one bug and
 * gets no further checks.
 */
function hasEmbeddedCheck(oracle: string, { steps }: Plan): boolean {
  return steps.some(
    (step) => step.kind === 'statement' && questionIn(step.statement.sql)?.oracle === oracle,
  )
}
