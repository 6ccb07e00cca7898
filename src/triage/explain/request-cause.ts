import { readDelivery } from '../../cases/wire-form.js'
import type { RequestFailure } from '../../core/known.js'
import type { Plan } from '../../core/plan.js'
import type { Parameter } from '../../core/statement.js'
import { listCaseDifferences } from '../group/differences.js'
import { listSimplerForms, PARAMETERS } from '../group/identity/request-failure.js'
import type { WaitingDifference } from '../group/queue.js'
import { type Explanation, runPlan, searchCause, type TriageTask } from './explanation.js'

/** A failure that remains for each of these is not about a type. */
const VALUES: readonly Parameter[] = [
  { type: 'INTEGER', text: '0' },
  { type: 'VARCHAR', text: 'a' },
  { type: 'DATE', text: '2000-01-01' },
]

/** A failure that remains when the statement is `SELECT 1` is about the messages of its request. */
export const requestCause: Explanation = {
  async explain(task) {
    const { waiting, context, investigation } = task
    const { request } = waiting.difference.key
    if (!request || investigation.reduceBudgetMs === 0) return undefined
    const found = await searchCause(task, (limited) => findNeededForm(limited, request))
    if (!found) return undefined
    const cause = context.findCause(found.difference)
    if (!cause) return { cause: await task.continueWith(found) }
    context.again(cause, waiting, false)
    return { cause }
  },
  refine: async (finding, { waiting: { difference } }) =>
    difference.isAboutRequest ? { ...finding, request: difference.key.request } : finding,
}

async function findNeededForm(
  task: TriageTask,
  { form: given }: RequestFailure,
): Promise<WaitingDifference | undefined> {
  const tryFirst = async (forms: readonly string[]) => {
    for (const form of new Set(forms)) {
      const waiting = await tryForm(task, form)
      if (waiting) return { form, waiting }
    }
    return undefined
  }
  let needed = await tryFirst([given.replace(` ${PARAMETERS}`, ''), given])
  while (needed) {
    // A server that fails at any query is broken for another reason.
    if (needed.form === 'simple') return undefined
    const simpler = await tryFirst(listSimplerForms(needed.form))
    if (!simpler) break
    needed = simpler
  }
  if (!needed) return undefined
  // This also shows that the failure was no coincidence.
  for (const value of needed.form.endsWith(PARAMETERS) ? VALUES.slice(1) : VALUES.slice(0, 1))
    if (!(await tryForm(task, needed.form, value))) return undefined
  return needed.waiting
}

async function tryForm(
  task: TriageTask,
  form: string,
  value = VALUES[0],
): Promise<WaitingDifference | undefined> {
  const { difference, from } = task.waiting
  const { plan } = difference.evidence
  const mode = readDelivery(form.replace(` ${PARAMETERS}`, ''))
  if (!mode) return undefined
  const params = value && form.endsWith(PARAMETERS) ? [value] : []
  const { session = 'a' } = plan.steps[difference.mismatch.stepIndex ?? -1] ?? {}
  const { node = 'any' } = plan.sessions.find(({ name }) => name === session) ?? {}
  const alone: Plan = {
    sessions: [{ name: 'a', node }],
    steps: [
      {
        kind: 'statement',
        session: 'a',
        statement: { sql: params.length > 0 ? 'SELECT $1' : 'SELECT 1', params, ...mode },
      },
    ],
    features: [],
  }
  const trial = await runPlan(task, alone)
  const { all } = listCaseDifferences(trial, task.context.sides.profile)
  const { kind, lost, request } = difference.key
  const same = all.find(
    ({ key }) =>
      key.kind === kind &&
      key.lost === lost &&
      (form === 'simple' || key.request?.response === request?.response),
  )
  return same && { difference: { ...same, isAboutRequest: true }, others: all, trial, from }
}
