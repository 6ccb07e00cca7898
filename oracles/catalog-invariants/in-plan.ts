import {
  type CheckRecord,
  type History,
  type Plan,
  type Question,
  questionIn,
  type Statement,
  type Step,
} from '../../src/building-blocks.js'

export const ORACLE = 'catalog-invariants'

/** Rules that compare a result with an earlier one, so a single result cannot show a violation. */
const CROSS_RESULT_RULES: ReadonlySet<string> = new Set(['B1', 'B2'])

/** Returns this oracle's check embedded at a step, or undefined for any other step. */
export function findEmbeddedCheckAt({ steps }: Plan, stepIndex: number): Question | undefined {
  const step = steps[stepIndex]
  return step && parseEmbeddedCheck(step)?.question
}

/** Whether a plan has a check embedded as a step. If so, no other checks are sent. */
export function hasEmbeddedCheck({ steps }: Plan): boolean {
  return steps.some((step) => parseEmbeddedCheck(step) !== undefined)
}

export function expectsNoRows({ rule }: Question): boolean {
  return !CROSS_RESULT_RULES.has(rule)
}

function parseEmbeddedCheck(
  step: Step,
): { readonly question: Question; readonly statement: Statement } | undefined {
  const statement = step.kind === 'statement' ? step.statement : undefined
  const question = statement && questionIn(statement.sql)
  return statement && question?.oracle === ORACLE ? { question, statement } : undefined
}

/** Lists one side's check results, from both embedded steps and separately sent checks. */
export function listCheckRecords(plan: Plan, history: History): readonly CheckRecord[] {
  const asked = plan.steps.flatMap((step, after): readonly CheckRecord[] => {
    const found = parseEmbeddedCheck(step)
    if (!found) return []
    const { question, statement } = found
    const label = expectsNoRows(question) ? 'catalog' : 'versions'
    const check = { oracle: ORACLE, label, about: '', after, session: step.session, statement }
    return [{ check, outcome: history.records[after]?.outcomes.at(-1) }]
  })
  return [...asked, ...(history.checks ?? []).filter(({ check }) => check.oracle === ORACLE)]
}
