import {
  type Check,
  defineOracle,
  distinctBy,
  type Evidence,
  type Mismatch,
  type MismatchCode,
  type Oracle,
  type Outcome,
  type Plan,
  questionIn,
  type Step,
  verdictOf,
} from '../../src/building-blocks.js'
import { sampleEvenly } from '../contradictions/contradiction-oracle.js'
import { failOnAnyRow } from '../contradictions/rule.js'

/** With a reference, only plans that have this feature get the extra queries. */
const FEATURE = 'integrity-checks'
const CHECKS_MAX = 24

interface Definition {
  readonly name: string
  readonly summary: string
  readonly code: MismatchCode
  readonly describe: (label: string) => string
  /** Queries that return a row only if something is wrong. */
  readonly listChecks: (plan: Plan) => readonly Check[]
  /** Whether the check's premise holds in this history. */
  readonly isValid?: (check: Check, evidence: Evidence) => boolean
}

interface Result {
  readonly check: Check
  readonly outcome: Outcome
}

export function defineIntegrityOracle(definition: Definition): Oracle {
  const { name, summary, code, describe, listChecks, isValid = () => true } = definition
  const findFailures = (evidence: Evidence) =>
    listResults(name, evidence).flatMap(({ check, outcome }) => {
      const found = failOnAnyRow(code, describe(check.label))([outcome], check.statement.sql)
      return found && isValid(check, evidence) ? [{ check, ...found }] : []
    })
  return defineOracle({
    name,
    summary,
    judgesSubjectAlone: true,
    reportsUpstream: true,
    mayMissCanary: true,
    checksFollowPlan: true,
    checks: (plan, _, isAlone) => {
      const isWanted = !plan.clients && (isAlone || plan.features.includes(FEATURE))
      return isWanted && listInPlan(name, plan).length === 0
        ? sampleEvenly(listChecks(plan), CHECKS_MAX)
        : []
    },
    askInPlan: (evidence) => {
      const { plan } = evidence
      const check = findFailures(evidence)[0]?.check
      if (!check || listInPlan(name, plan).length > 0) return []
      const step: Step = { kind: 'statement', session: check.session, statement: check.statement }
      return [{ ...plan, steps: [...plan.steps.slice(0, check.after + 1), step] }]
    },
    appliesTo: (evidence) =>
      listResults(name, evidence).some(({ check }) => isValid(check, evidence)),
    judge: (evidence) =>
      verdictOf(
        distinctBy(findFailures(evidence), ({ check }) => `${check.label} ${check.about}`).map(
          ({ check, summary, details }): Mismatch => ({
            kind: 'mismatch',
            mismatch: 'invariant',
            code,
            facts: { variant: check.label },
            // The step before a check is not the one at fault.
            stepIndex: listInPlan(name, evidence.plan).length > 0 ? check.after : undefined,
            summary,
            reference: 'no rows',
            subject: details,
            ignored: [],
          }),
        ),
      ),
  })
}

/** The checks that a reduced case contains as statements. */
function listInPlan(oracle: string, { steps }: Plan): readonly Check[] {
  return steps.flatMap((step, after) => {
    if (step.kind !== 'statement') return []
    const { session, statement } = step
    const header = questionIn(statement.sql)
    return header?.oracle === oracle
      ? [{ oracle, label: header.rule, about: '', after, session, statement }]
      : []
  })
}

function listResults(oracle: string, { plan, subject }: Evidence): readonly Result[] {
  const inPlan = listInPlan(oracle, plan).map((check) => ({
    check,
    outcome: subject.records[check.after]?.outcomes.at(-1),
  }))
  return [...inPlan, ...(subject.checks ?? [])].flatMap(({ check, outcome }) =>
    check.oracle === oracle && outcome?.kind === 'rows' ? [{ check, outcome }] : [],
  )
}
