import {
  asPlanned,
  type Evidence,
  type History,
  type NodeChoice,
  printDelivery,
  type Statement,
  type StepRecord,
} from '../../src/building-blocks.js'

export interface DeliveredStatement {
  readonly stepIndex: number
  readonly statement: Statement
  readonly record: StepRecord
  readonly node: NodeChoice
  /** Example: `prepared results=binary`. */
  readonly form: string
  /** Example: `prepared results=binary, step 7, session b on follower`. */
  readonly label: string
}

/** One statement sent in several protocol modes. Every result is compared with the first. */
export interface DeliveryGroup {
  readonly first: DeliveredStatement
  readonly others: readonly DeliveredStatement[]
}

export function groupEquivalentStatements(evidence: Evidence): readonly DeliveryGroup[] {
  const names = new Map<string, DeliveredStatement[]>()
  for (const [stepIndex, step] of evidence.plan.steps.entries()) {
    const name = step.kind === 'statement' ? step.statement.same : undefined
    const sent =
      name === undefined ? undefined : getDeliveredStatement(evidence, evidence.subject, stepIndex)
    if (name !== undefined && sent) names.getOrInsert(name, []).push(sent)
  }
  return [...names.values()].flatMap((all) => {
    const first = all.find(returnsFullResult) ?? all[0]
    return first ? [{ first, others: all.filter((sent) => sent !== first) }] : []
  })
}

/** Returns a step with its recorded result, or undefined if the history ends before it. */
export function getDeliveredStatement(
  { plan }: Evidence,
  history: History,
  stepIndex: number,
): DeliveredStatement | undefined {
  const step = plan.steps[stepIndex]
  const record = history.records[stepIndex]
  if (step?.kind !== 'statement' || !record) return undefined
  const { statement, session } = step
  const node = plan.sessions.find(({ name }) => name === session)?.node ?? 'any'
  const place = `session ${session} on ${typeof node === 'number' ? `node ${node}` : node}`
  const form = printDelivery(statement) ?? 'simple'
  const label = `${form}, step ${stepIndex + 1}, ${place}`
  return { stepIndex, statement, record: asPlanned(record), node, form, label }
}

function returnsFullResult({ statement: { delivery, wire } }: DeliveredStatement): boolean {
  return delivery !== 'copy' && !wire?.abandon && !wire?.describeOnly
}
