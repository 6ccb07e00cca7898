import { stripOracleHeader } from '../../compare/oracle-query-header.js'
import type { Check } from '../../core/check.js'
import type { Plan, Step } from '../../core/plan.js'
import type { Oracle } from '../../core/verdict.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { FoundMismatch } from '../key/culprit.js'
import { buildMismatchSignature, findReproducedMismatch } from '../reduce/signature.js'
import type { Investigation } from './investigation.js'

/**
 * A read can trigger a bug, for example by filling a cache. Reruns use fewer oracles than the first
 * run, and so lack some of its queries. This turns those queries into steps, which are reduced and
 * saved like any others. Returns undefined unless the mismatch then occurs again.
 */
export async function embedTriggeringChecks(
  found: FoundMismatch,
  sides: Sides,
  { oracles, settings }: Investigation,
): Promise<FoundMismatch | undefined> {
  const { plan } = found.trial.evidence
  const missing = listPrecedingChecks(found).filter(
    ({ oracle }) => !oracles.some(({ name }) => name === oracle),
  )
  if (missing.length === 0) return undefined
  const byStep = Map.groupBy(missing, ({ after }) => Math.min(after, plan.steps.length - 1))
  const steps = plan.steps.flatMap((step, at) => [step, ...(byStep.get(at) ?? []).map(toStep)])
  return reproduce(found, { ...plan, steps }, sides, { oracles, settings })
}

/**
 * Reruns keep the oracles that rank before the one with the mismatch, so their queries can trigger
 * it without being part of the case. If the mismatch needs them, this turns them into steps, and
 * returns the other oracles. Reduction would otherwise remove those steps as redundant.
 */
export async function embedChecksOfEarlierOracles(
  found: FoundMismatch,
  sides: Sides,
  investigation: Investigation,
): Promise<{ readonly found: FoundMismatch; readonly oracles: readonly Oracle[] } | undefined> {
  const asking = new Set(listPrecedingChecks(found).map(({ oracle }) => oracle))
  asking.delete(found.oracle.name)
  const oracles = investigation.oracles.filter(({ name }) => !asking.has(name))
  if (oracles.length === investigation.oracles.length || investigation.signal.aborted)
    return undefined
  const without = { ...investigation, oracles }
  if (await reproduce(found, found.trial.evidence.plan, sides, without)) return undefined
  const embedded = await embedTriggeringChecks(found, sides, without)
  return embedded && { found: embedded, oracles }
}

function listPrecedingChecks({ trial, mismatch }: FoundMismatch): readonly Check[] {
  return (trial.evidence.subject.checks ?? [])
    .flatMap(({ check, outcome }) => (outcome ? check : []))
    .filter(({ after }) => after < (mismatch.stepIndex ?? Infinity))
}

async function reproduce(
  found: FoundMismatch,
  plan: Plan,
  sides: Sides,
  { oracles, settings }: Pick<Investigation, 'oracles' | 'settings'>,
): Promise<FoundMismatch | undefined> {
  const trial = await ignoreLossOrInterrupt(() => tryPlan(plan, sides, oracles, settings))
  if (!trial) return undefined
  const mismatch = findReproducedMismatch(trial, buildMismatchSignature(found, sides.profile))
  return mismatch && { trial, oracle: found.oracle, mismatch }
}

function toStep({ session, statement }: Check): Step {
  const compare = { rows: 'none', because: "it was an oracle's query" } as const
  const sql = stripOracleHeader(statement.sql)
  return { kind: 'statement', session, statement: { ...statement, sql, compare } }
}
