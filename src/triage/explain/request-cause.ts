import { readDelivery } from '../../cases/wire-form.js'
import type { Plan, Step } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import { listCaseDifferences } from '../group/differences.js'
import type { WaitingDifference } from '../group/queue.js'
import { isShape, listSimplerForms, type Shape } from '../key/request.js'
import {
  type Explanation,
  findKnownForFinding,
  retryUntilReachable,
  runPlan,
  searchCause,
  type TriageTask,
} from './explanation.js'

/** A failure that remains in every example of a shape is not about a type or a kind of statement. The last statement is the request. */
const EXAMPLES: Readonly<Record<Shape | 'none', readonly (readonly Statement[])[]>> = {
  // The second run shows that the failure was no coincidence.
  none: [[statement('SELECT 1')], [statement('SELECT 1')]],
  parameters: [
    { type: 'INTEGER', text: '0' },
    { type: 'VARCHAR', text: 'a' },
    { type: 'DATE', text: '2000-01-01' },
  ].map((value) => [statement('SELECT $1', { params: [value] })]),
  batch: [[statement('SELECT 1; SELECT 2')], [statement('SELECT 1; CREATE TABLE t (i INTEGER)')]],
  'later-write': [
    'SELECT 1; INSERT INTO t VALUES (1)',
    'INSERT INTO t VALUES (1); UPDATE t SET i = 2',
    'DELETE FROM t; DROP TABLE t',
  ].map((sql) => [statement('CREATE TABLE t (i INTEGER)'), statement(sql)]),
  RETURNING: ['INSERT INTO t VALUES (1)', 'UPDATE t SET i = 1', 'DELETE FROM t'].map((sql) => [
    statement('CREATE TABLE t (i INTEGER)'),
    statement(`${sql} RETURNING i`),
  ]),
}

/** A failure that remains when the statement is `SELECT 1` is about the form of its request. */
export const requestCause: Explanation = {
  async explain(task) {
    const { waiting, context, investigation } = task
    const { key, leavesWrongRows } = waiting.difference
    const form = key.request?.form ?? 'simple'
    if (form === 'simple' || leavesWrongRows || investigation.reduceBudgetMs === 0) return undefined
    const found = await searchCause(task, (limited) => findNeededForm(limited, form))
    if (!found) return undefined
    // A known difference for one statement matches the reduction of that statement.
    const own = context.known.mayBecomeKnown(key) && (await retryUntilReachable(task, task.reduce))
    if (own && own.kind === 'finding' && findKnownForFinding(task, own))
      return { cause: context.conclude(waiting, own) }
    const cause = context.findCause(found.difference)
    if (!cause) return { cause: await task.continueWith(found) }
    context.again(cause, waiting, false)
    return { cause }
  },
  refine: async (finding, { waiting: { difference } }) =>
    difference.request ? { ...finding, request: difference.request } : finding,
}

async function findNeededForm(
  task: TriageTask,
  given: string,
): Promise<WaitingDifference | undefined> {
  const tryFirst = async (forms: readonly string[]) => {
    for (const form of forms) {
      const waiting = await tryForm(task, form)
      if (waiting) return { form, waiting }
    }
    return undefined
  }
  const { mode, shapes } = splitForm(given)
  let needed = await tryFirst([mode, ...shapes.map((shape) => `${mode} ${shape}`)])
  while (needed) {
    // A server that fails at any query is broken for another reason.
    if (needed.form === 'simple') return undefined
    const simpler = await tryFirst(listSimplerForms(needed.form))
    if (!simpler) break
    needed = simpler
  }
  if (!needed) return undefined
  for (const example of listExamples(needed.form).slice(1))
    if (!(await tryForm(task, needed.form, example))) return undefined
  return needed.waiting
}

function splitForm(form: string) {
  const words = form.split(' ')
  return { mode: words.filter((word) => !isShape(word)).join(' '), shapes: words.filter(isShape) }
}

function listExamples(form: string): readonly (readonly Statement[])[] {
  return EXAMPLES[splitForm(form).shapes[0] ?? 'none']
}

async function tryForm(
  task: TriageTask,
  form: string,
  example = listExamples(form)[0] ?? [],
): Promise<WaitingDifference | undefined> {
  const { difference, from } = task.waiting
  const { plan } = difference.evidence
  const mode = readDelivery(splitForm(form).mode)
  if (!mode) return undefined
  const { session } = plan.steps[difference.mismatch.stepIndex ?? -1] ?? {}
  const { node = 'any' } = plan.sessions.find(({ name }) => name === session) ?? {}
  const steps = example.map(
    (one, at): Step => ({
      kind: 'statement',
      session: 'a',
      statement: at < example.length - 1 ? one : { ...one, ...mode },
    }),
  )
  const alone: Plan = { sessions: [{ name: 'a', node }], steps, features: [] }
  const trial = await runPlan(task, alone)
  const { all } = listCaseDifferences(trial, task.context.sides.profile)
  const { kind, lost, request } = difference.key
  const same = all.find(
    ({ key, leavesWrongRows }) =>
      key.kind === kind &&
      key.lost === lost &&
      !leavesWrongRows &&
      (form === 'simple' || key.request?.response === request?.response),
  )
  const needed = request && { form, response: request.response }
  return same && { difference: { ...same, request: needed }, others: all, trial, from }
}
