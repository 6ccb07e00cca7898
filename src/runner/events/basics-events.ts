import { printCase } from '../../cases/case-file.js'
import { clip } from '../../core/clip.js'
import type { CombinationLabel } from '../../core/combination.js'
import { listCombinations, mapStatements, type Plan, statementsOf } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import type { Statement } from '../../core/statement.js'
import type { CaseList } from '../../core/workload.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { removeVariations } from '../../generate/variations/remove.js'
import type { EventBody } from '../../report/events.js'
import { findCombinationMismatches } from './combination-mismatches.js'
import { judgeCombinations } from './combination-results.js'

const TEXT_LENGTH_MAX = 600
const SQL_LENGTH_MAX = 3_000
/** Matches `t_no_key`, but not a combination's own table such as `t_c1`. */
const SHARED_TABLE = /\bt_[a-z_]+\b/

/** Announces the basics of these plans with their SQL, so that a report can also show those that never ran. */
export function listPlannedBasics({
  basics: plans,
  unsupported,
}: Omit<CaseList, 'listRest'>): readonly EventBody[] {
  const basics = [
    ...plans.flatMap((plan) =>
      listBasics(plan).map((label) => ({
        ...describe(label),
        result: 'not run' as const,
        sql: printSql(plan, label),
      })),
    ),
    ...unsupported.map(({ name, family }) => ({
      name,
      family,
      steps: 0,
      result: 'unsupported' as const,
    })),
  ]
  return basics.length > 0 ? [{ type: 'basics-updated', basics }] : []
}

export interface BasicsRun {
  readonly trial: Trial
  readonly profile: Profile
  /** Whether steps may be missing for another reason than that the server lacks their features. */
  readonly isPartial?: boolean
  readonly elapsedMs?: number
}

/** Reports the results of the basics of a plan, of which the trial may have executed only a part. */
export function listBasicsResults(
  planned: Plan,
  { trial, profile, isPartial, elapsedMs }: BasicsRun,
): readonly EventBody[] {
  const labels = listBasics(planned)
  if (labels.length === 0) return []
  const results = judgeCombinations(trial, profile)
  const differences = findCombinationMismatches(trial, profile)
  const [wanted, sent] = [removeVariations(planned), removeVariations(trial.evidence.plan)]
  const basics = labels.map((label) => {
    const judged = results.get(label.name) ?? 'unsupported'
    const isSimplified = !planned.clients && listModes(wanted, label) !== listModes(sent, label)
    const result = judged !== 'failed' && isSimplified ? 'unsupported' : judged
    return {
      ...describe(label),
      result: isPartial && result === 'unsupported' ? ('inconclusive' as const) : result,
      ...(['failed', 'minor difference'].includes(result) && {
        difference: differences.get(label.name),
      }),
    }
  })
  return [{ type: 'basics-updated', basics, elapsedMs }]
}

/** Lists both events for a case of a suite. */
export function listSuiteBasics(plan: Plan, run: BasicsRun): readonly EventBody[] {
  return [
    ...listPlannedBasics({ basics: [plan], unsupported: [] }),
    ...listBasicsResults(plan, run),
  ]
}

export function listBasics(plan: Plan): readonly CombinationLabel[] {
  return [...listCombinations(plan).keys()].filter(({ isBasic }) => isBasic)
}

function describe({
  name,
  family,
  steps,
}: CombinationLabel): Pick<CombinationLabel, 'name' | 'family' | 'steps'> {
  return { name, family, steps }
}

/** A server that lacks a protocol mode gets simple queries instead, which is not what the combination tests. */
function listModes(plan: Plan, { number }: CombinationLabel): string {
  return statementsOf(plan)
    .flatMap((one) => (one.combination?.number === number ? one.delivery : []))
    .join()
}

/** Prints a combination's statements, with those that create, fill and read the table that it shares. */
function printSql(plan: Plan, label: CombinationLabel): string {
  const own = statementsOf(plan).filter(({ combination }) => combination?.number === label.number)
  const tables = own.flatMap(({ sql }) => sql.slice(0, TEXT_LENGTH_MAX).match(SHARED_TABLE) ?? [])
  const isShown = (one: Statement): boolean =>
    own.includes(one) || (!one.combination && tables.some((name) => one.sql.includes(name)))
  const steps = plan.steps.filter((step) => step.kind === 'statement' && isShown(step.statement))
  const short = mapStatements({ ...plan, steps }, (one) =>
    shorten(one.combination ? one : keepOwnRows(one, label)),
  )
  const sessions = [
    ...new Set([...steps, ...(plan.clients ?? [])].map(({ session }) => session)),
  ].map((name) => ({ name, node: 'any' as const }))
  const text = printCase({
    header: {},
    plan: { sessions, steps: short.steps, clients: plan.clients, features: [] },
  })
  return clip(text.replace(/^.*\n(?:-- @session a\n)?/, ''), SQL_LENGTH_MAX)
}

/** Removes the rows of other combinations from the INSERT that fills a shared table. */
function keepOwnRows(fill: Statement, { rows = ['', 0, 0] }: CombinationLabel): Statement {
  const [head, values = ''] = fill.sql.split(' VALUES ')
  const own = values.split(/(?<=\)), /).filter((row) => {
    const key = Number(/\d+/.exec(row)?.[0])
    return rows[1] <= key && key <= rows[2]
  })
  return own.length > 0 ? { ...fill, sql: `${head} VALUES ${own.join(', ')}` } : fill
}

function shorten({
  sql,
  postgres,
  isOriginal,
  params,
  delivery,
  wire,
  spelling,
  copyData,
  expect,
}: Statement): Statement {
  const cut = (text: string): string => clip(text, TEXT_LENGTH_MAX)
  return {
    sql: cut(sql),
    ...(isOriginal && { postgres, isOriginal }),
    params: params.slice(0, 20).map(({ type, text }) => ({ type, text: text && cut(text) })),
    delivery,
    wire,
    spelling,
    copyData: copyData && 'text' in copyData ? { text: cut(copyData.text) } : copyData,
    ...(expect !== 'ok' && { expect }),
  }
}
