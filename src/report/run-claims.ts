import { LAUNCHER } from '../core/launcher.js'
import { isUndo } from '../core/node-control.js'
import { isSmokeCheck } from './case-tables.js'
import { mergeClaims } from './claims.js'
import { type Claim, type EventOf, stripEventEnvelope } from './events.js'
import type { CaseFaults } from './faults.js'
import { buildGuaranteeClaims } from './guarantee-claims.js'
import { buildRobustnessClaims } from './robustness-claim.js'
import { buildTenantClaims } from './tenants.js'

interface RunEvidence {
  readonly stated: readonly EventOf<'claim'>[]
  readonly finished: readonly EventOf<'case-finished'>[]
  readonly faults: readonly CaseFaults[]
  readonly notRun: readonly EventOf<'case-not-run'>[]
  readonly checks?: { readonly isPartial?: boolean }
}

/** Lists the claims that a command has logged, and those that follow from its cases. */
export function listClaims(evidence: RunEvidence): readonly Claim[] {
  const stated = readClaims(evidence.stated).filter(({ unit }) => unit !== MUTANT)
  const idle = evidence.finished.length > 0 ? listIdleMutants(evidence) : []
  // `check` has its own claims for its cases, and records what the other oracles could judge.
  if (evidence.checks)
    return mergeClaims([...stated, ...evidence.finished.flatMap(buildFaultStepClaims), ...idle])
  const main = stated.length > 0 ? stated : buildCaseClaims(evidence)
  return mergeClaims([
    ...buildTenantClaims(evidence.finished),
    ...main,
    ...buildRobustnessClaims(evidence.finished),
    ...evidence.finished.flatMap(buildFaultStepClaims),
    ...evidence.faults.flatMap((one) => buildFaultClaims(one, evidence)),
    ...evidence.faults.flatMap((one) => buildGuaranteeClaims(one, evidence.finished)),
    ...idle,
  ])
}

function readClaims(events: RunEvidence['stated']): readonly Claim[] {
  return events.map((event) => stripEventEnvelope<'claim'>(event))
}

const MUTANT = 'mutant'

/** A mutant that never acted leaves a healthy server, whose pass says nothing about the mutant. */
export function buildMutantClaims(names: readonly string[], acted: ReadonlySet<string>): Claim[] {
  return names.map((name) => ({
    what: `"${name}" is detected`,
    unit: MUTANT,
    asked: 1,
    verified: acted.has(name) ? 1 : 0,
    because: 'the mutant never acted',
    next: `run SQL or faults that trigger it (see ${LAUNCHER} list mutants), or remove it`,
  }))
}

/** Lists the claims of the mutants that acted in no shard or part of the run. */
function listIdleMutants({ stated, checks }: RunEvidence): readonly Claim[] {
  const all = mergeClaims(readClaims(stated)).filter(({ unit }) => unit === MUTANT)
  const idle = all.filter(({ verified }) => verified === 0)
  // Single cases of a suite need to meet only one mutant of a stack.
  return checks?.isPartial && idle.length < all.length ? [] : idle
}

function buildCaseClaims({ finished, notRun }: RunEvidence): readonly Claim[] {
  const cases = finished.filter(({ workload }) => !isSmokeCheck(workload))
  if (cases.length === 0) return []
  const judged = cases.filter(isJudged)
  // An optional workload that is not configured has no cases, and neither do skipped smoke checks.
  const missed = notRun.filter(({ isOptional, workload }) => !isOptional && !isSmokeCheck(workload))
  const asked = cases.length + missed.length
  const cause = missed.length > 0 && {
    because: judged.length < cases.length ? 'inconclusive or not run' : 'not run',
  }
  return [
    { what: 'the results are correct', unit: 'case', asked, verified: judged.length, ...cause },
  ]
}

/** Oracles agree on a case whose statements were all skipped, but have checked no result. */
function isJudged(one: EventOf<'case-finished'>): boolean {
  const isUnsent =
    one.executedOnBoth + one.failedOnBoth === 0 &&
    one.skipped.length > 0 &&
    one.clients.length === 0
  return one.verdicts.some(
    ({ verdict }) => verdict === 'mismatch' || (verdict === 'agree' && !isUnsent),
  )
}

const FAULT_ADVICE = 'see "How faults are verified" in docs/reference/faults.md'

/** A run with `--faults` must not pass if it ended before a case with a fault did. One shard may get no such case. */
export function listRequestedFaultClaims(
  { faults: requested, shard }: EventOf<'run-started'>['config'],
  { finished, faults }: Pick<RunEvidence, 'finished' | 'faults'>,
): readonly Claim[] {
  if (!Array.isArray(requested) || shard !== undefined) return []
  const hasFault =
    finished.some(({ faultSteps = [] }) => faultSteps.length > 0) ||
    faults.some((one) => buildFaultClaims(one, { finished }).length > 0)
  if (hasFault) return []
  return [
    {
      what: 'the server survives the faults',
      unit: 'fault scenario',
      asked: requested.length,
      verified: 0,
      because: 'no case with a fault was finished',
      next: 'raise --duration or --cases, or name only the workload failover',
    },
  ]
}

function buildFaultStepClaims({ faultSteps = [] }: EventOf<'case-finished'>): readonly Claim[] {
  return faultSteps.map(({ action, because }) => ({
    what: `rows and objects survive "${action}"`,
    unit: 'fault',
    asked: 1,
    verified: because === undefined ? 1 : 0,
    because,
    next: FAULT_ADVICE,
  }))
}

/** Each kind of fault is a claim of its own, so that a command that works cannot hide one that does nothing. */
function buildFaultClaims(
  one: CaseFaults,
  { finished }: Pick<RunEvidence, 'finished'>,
): readonly Claim[] {
  const end = finished.findLast(
    ({ workload, index }) => workload === one.workload && index === one.index,
  )
  const ofNodes = one.faults.filter(({ node, action }) => node !== undefined && !isUndo(action))
  const injected =
    ofNodes.length > 0 ? ofNodes : one.faults.filter(({ action }) => action === 'cut')
  // The time limit may end a run in the middle of a case, which says nothing about the fault commands.
  if (!end) return []
  return injected.map(({ action, because: failure, versions }) => {
    const unknown =
      versions && versions.after === undefined
        ? 'the node did not report its new version; raise "restartWithin" if it takes longer'
        : undefined
    const because = failure ?? unknown ?? explainUncounted(one) ?? end.unjudgedFaults
    return {
      what: `acknowledged writes survive "${action}"`,
      unit: 'fault',
      asked: 1,
      verified: because === undefined ? 1 : 0,
      because,
      next: FAULT_ADVICE,
    }
  })
}

function explainUncounted({ faults, lostWrites }: CaseFaults): string | undefined {
  if (faults.every(({ acknowledged }) => acknowledged === 0))
    return 'no write was acknowledged before the fault'
  return lostWrites ? undefined : 'the data could not be read afterwards'
}
