import type { StepRecord } from '../../core/history.js'
import type { Plan, Step } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { formatPlaceholder, mapPlaceholders } from '../../sql/placeholders.js'
import type { PlanProgress } from '../execute.js'
import { NOT_RUN } from '../replies.js'

/** What one execution has sent to the subject. */
export type Sent = Pick<PlanProgress, 'plan' | 'records'>

interface SentStep {
  readonly step: Step
  readonly record: Omit<StepRecord, 'stepIndex' | 'session'>
}

/**
 * Joins executions that ran concurrently into one case. The first keeps its names, and each of the others gets its
 * own sessions, schemas and databases. `as-sent` interleaves their steps, and `first-last` runs one after the other.
 */
export function joinExecutions(all: readonly Sent[], order: 'as-sent' | 'first-last'): Sent {
  const parts = all.map((sent, at) =>
    at === 0 ? listSteps(sent) : moveAside(sent, `case${at + 1}`),
  )
  const lists = parts.map(({ steps }) => steps)
  const joined =
    order === 'as-sent' ? interleave(lists) : [...lists.slice(1), lists[0] ?? []].flat()
  const plan: Plan = {
    ...all[0]?.plan,
    sessions: parts.flatMap(({ sessions }) => sessions),
    steps: joined.map(({ step }) => step),
    features: [...new Set(all.flatMap(({ plan }) => plan.features))],
  }
  const records = joined.map(({ step: { session }, record }, stepIndex) => ({
    ...record,
    stepIndex,
    session,
  }))
  return { plan, records }
}

function listSteps({ plan: { sessions, steps }, records }: Sent) {
  return {
    sessions,
    steps: records.map((record, at): SentStep => ({ step: steps[at] as Step, record })),
  }
}

/** The steps of one execution keep their order. */
function interleave(lists: readonly (readonly SentStep[])[]): readonly SentStep[] {
  return lists
    .flatMap((steps) => {
      let atNs = 0n
      return steps.map((one) => {
        if (one.record.invokedNs > atNs) atNs = one.record.invokedNs
        return { ...one, atNs }
      })
    })
    .sort((one, other) => Number(one.atNs - other.atNs))
}

function moveAside(sent: Sent, prefix: string): ReturnType<typeof listSteps> {
  const schema = formatPlaceholder({ kind: 'schema', name: prefix })
  const send = (session: string, sql: string): SentStep => ({
    step: { kind: 'statement', session, statement: statement(sql) },
    record: NOT_RUN,
  })
  const enter = (session: string) => send(session, `SET search_path = '${schema}'`)
  const sessions = sent.plan.sessions.map((one) => ({ ...one, name: `${prefix}_${one.name}` }))
  const steps = [
    ...sessions.slice(0, 1).map(({ name }) => send(name, `CREATE SCHEMA ${schema}`)),
    ...sessions.map(({ name }) => enter(name)),
    ...listSteps(sent).steps.flatMap(({ step, record }) => {
      const moved = moveStep(step, prefix)
      return [{ step: moved, record }, ...(step.kind === 'open' ? [enter(moved.session)] : [])]
    }),
  ]
  return { sessions, steps }
}

function moveStep(step: Step, prefix: string): Step {
  const session = `${prefix}_${step.session}`
  if (step.kind !== 'statement') return { ...step, session }
  const move = (text: string): string =>
    mapPlaceholders(text, ({ kind, name }) => ({
      kind,
      name: kind === 'secret' ? name : [prefix, name].filter(Boolean).join('_'),
    }))
  const { sql, postgres } = step.statement
  const texts = { sql: move(sql), ...(postgres !== undefined && { postgres: move(postgres) }) }
  return { ...step, session, statement: { ...step.statement, ...texts } }
}
