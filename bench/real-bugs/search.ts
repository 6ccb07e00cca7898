import { nextScope } from '../../src/config/surroundings.js'
import { type Plan, statementsOf } from '../../src/core/plan.js'
import type { Mismatch } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { planOfCase } from '../../src/generate/sample.js'
import { selectByName, WORKLOADS } from '../../src/runner/registry.js'
import { Schedule } from '../../src/runner/schedule.js'
import { probeSharedSql } from '../../src/runner/shared-sql.js'
import { respellSql } from '../../src/sql/spelling.js'
import { listCaseDifferences } from '../../src/triage/group/differences.js'
import { contextOf } from '../mutant-runs/one-campaign.js'
import { cpuSeconds } from '../parts/figures.js'
import { type OpenedRelease, SETTINGS } from './open-release.js'
import type { SearchTarget } from './releases.js'
import { type CaseShape, type Finding, type Run, writePlan } from './run-folder.js'

export interface NamedPlan {
  readonly name: string
  readonly plan: Plan
}

/** Generates the same cases as `goldeneye run --seed`: the basics, and then from each workload in turn, without end. */
export async function* generatePlans(
  target: SearchTarget,
  { sides }: OpenedRelease,
  { seed, skip }: { readonly seed: bigint; readonly skip: number },
): AsyncIterable<NamedPlan> {
  const context = { ...contextOf(sides), sql: await probeSharedSql(sides, nextScope) }
  const workloads = selectByName(WORKLOADS, target.workloads, 'workload')
  const schedule = new Schedule(workloads, seed, Infinity, { context })
  schedule.take(skip)
  for (;;)
    for (const { workload, id } of schedule.take(1)) {
      const plan = planOfCase(workload, context, { seed, index: id.index })
      yield { name: `${workload.name}-${id.index}`, plan }
    }
}

interface SearchOptions {
  readonly folder: string
  readonly budgetSeconds: number
  /** The run to continue. Its CPU time counts against the budget. */
  readonly earlier: Run
}

/** Runs plans until the CPU budget is spent, and saves every case with a mismatch in `folder`. */
export async function search(
  plans: AsyncIterable<NamedPlan> | Iterable<NamedPlan>,
  { sides, oracles }: OpenedRelease,
  { folder, budgetSeconds, earlier }: SearchOptions,
): Promise<Run> {
  const startSeconds = cpuSeconds() - earlier.cpuSeconds
  const findings = [...earlier.findings]
  const totals = { ...earlier }
  for await (const { name, plan } of plans) {
    const trial = await tryPlan(plan, sides, oracles, SETTINGS)
    const differences = listCaseDifferences(trial, sides.profile).all
    totals.cpuSeconds = cpuSeconds() - startSeconds
    totals.cases += 1
    totals.statements += statementsOf(plan).length
    if (differences.length > 0) writePlan(folder, name, plan)
    for (const { oracle, mismatch } of differences)
      findings.push({
        caseName: name,
        cpuSeconds: totals.cpuSeconds,
        oracle: oracle.name,
        kind: mismatch.mismatch,
        stepIndex: mismatch.stepIndex,
        ...describeMismatch(mismatch, plan),
      })
    if (totals.cpuSeconds >= budgetSeconds) break
  }
  return { ...totals, findings }
}

/** Returns the facts that the catalog's patterns are matched against. */
export function describeMismatch(
  { mismatch, summary, reference, subject, stepIndex = Infinity }: Mismatch,
  plan: Plan,
): CaseShape & Pick<Finding, 'symptom'> {
  return {
    ...describeCase({ ...plan, steps: plan.steps.slice(0, stepIndex + 1) }),
    symptom: `${mismatch}: ${summary}\nexpected ${reference}\ngot ${subject}`,
  }
}

/** Applies changes of identifier case, because bugs can depend on them. Comments and quotes would only hide the patterns. */
export function describeCase(plan: Plan): CaseShape {
  const lines = statementsOf(plan).map(({ sql, spelling = [] }) =>
    spelling
      .filter((one) => one.startsWith('upper:'))
      .reduce(respellSql, sql)
      .replaceAll('\n', ' '),
  )
  const sessions = new Set(plan.steps.map(({ session }) => session))
  return { sql: lines.join('\n'), sessionCount: sessions.size }
}
