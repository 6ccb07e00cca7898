import type { Plan } from '../../src/core/plan.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { duckdbGrammar } from '../../src/targets/duckdb/grammar.js'
import { isolateDifference } from '../../src/triage/confirm/isolate.js'
import { KnownDifferences } from '../../src/triage/excuse/known/known-differences.js'
import { listCaseDifferences } from '../../src/triage/group/differences.js'
import type { FoundMismatch } from '../../src/triage/key/culprit.js'
import { reduceAndConfirmCase } from '../../src/triage/reduce/shrink.js'
import {
  buildMismatchSignature,
  findReproducedMismatch,
} from '../../src/triage/reduce/signature.js'
import { truncateAtMismatch } from '../../src/triage/reduce/up-to-mismatch.js'
import { listCandidates, listEarlierFindings, matchesPatterns } from './attribution.js'
import type { Bug } from './bug.js'
import { type OpenedRelease, SETTINGS } from './open-release.js'
import { listLaterReleases, type Release } from './releases.js'
import {
  type Finding,
  type ReducedFinding,
  readPlan,
  readRun,
  writePlan,
  writeRun,
} from './run-folder.js'
import { describeCase, describeMismatch } from './search.js'

/** A limit in executions gives the same result on any machine. A lake case takes much longer, and has simpler statements. */
const EXECUTIONS_MAX = { duckdb: 60, ducklake: 25 }

/** A case's later mismatches mostly follow from its first wrong write, and reduce to the same script. */
const REDUCTIONS_PER_CASE = 2

export interface Reducer {
  readonly release: Release
  readonly broken: OpenedRelease
  /** Opens another release without a reference, or returns it if it is open already. */
  readonly open: (release: Release) => Promise<OpenedRelease>
}

/** Reduces the findings in a run's folder that may be one of these bugs, and saves each result immediately. */
export async function reduceFindings(
  folder: string,
  bugs: readonly Bug[],
  reducer: Reducer,
): Promise<void> {
  const run = readRun(folder)
  const findings = [...run.findings]
  for (const [index, finding] of findings.entries()) {
    const earlier = listEarlierFindings(findings, index)
    const candidates = listCandidates(finding, earlier, bugs)
    if (finding.reduced !== undefined || candidates.length === 0) continue
    const tried = earlier.filter(
      (one) => one.reduced !== undefined && one.caseName === finding.caseName,
    )
    if (tried.length >= REDUCTIONS_PER_CASE || tried.some((one) => isSameStep(one, finding)))
      continue
    const found = await reproduce(finding, readPlan(folder, finding.caseName), reducer.broken)
    const result = found && (await reduceFinding(found, candidates, reducer))
    if (result) writePlan(folder, `${finding.caseName}.reduced-${index}`, result.plan)
    findings[index] = { ...finding, reduced: result?.reduced ?? null }
    writeRun(folder, { ...run, findings })
  }
}

/** One result can have a mismatch in each of its columns, and one reduction is enough for all of them. */
function isSameStep(one: Finding, other: Finding): boolean {
  return one.stepIndex === other.stepIndex && one.oracle === other.oracle && one.kind === other.kind
}

/** Gives up as soon as the finding cannot be any of the candidates. */
async function reduceFinding(
  found: FoundMismatch,
  candidates: readonly Bug[],
  { release, broken: { sides }, open }: Reducer,
): Promise<{ readonly plan: Plan; readonly reduced: ReducedFinding } | undefined> {
  // The other oracles would send queries of their own in every execution.
  const oracles = [found.oracle]
  const signature = buildMismatchSignature(found, sides.profile)
  const isFixedIn = async (version: string, plan: Plan) => {
    const { subject } = (await open({ ...release, version })).sides
    return !findReproducedMismatch(
      await tryPlan(plan, { ...sides, subject }, oracles, SETTINGS),
      signature,
    )
  }
  const original = { header: {}, plan: found.trial.evidence.plan }
  const possible: Bug[] = []
  for (const bug of candidates)
    if (bug.fixedIn === null || (await isFixedIn(bug.fixedIn, original.plan))) possible.push(bug)
  if (possible.length === 0) return undefined

  let current = describeCase(original.plan)
  const shouldStop = () => !possible.some((bug) => matchesPatterns(bug, current))
  const runs = { seen: 1, of: 1, instead: [], last: found }
  const grammar = await duckdbGrammar()
  const task = { original, signature, oracles, settings: SETTINGS, shouldStop, runs, grammar }
  const shrunk = await reduceAndConfirmCase(task, sides, {
    maxExecutions: EXECUTIONS_MAX[release.product],
    onProgress: (progress) => {
      current = describeCase(progress.case.plan)
    },
  })
  if (!shrunk || shouldStop()) return undefined

  const { plan } = shrunk.reduction.case
  const facts = describeMismatch(shrunk.shown.mismatch, plan)
  for (const { version } of listLaterReleases(release))
    if (await isFixedIn(version, plan)) return { plan, reduced: { ...facts, fixedIn: version } }
  return { plan, reduced: { ...facts, fixedIn: null } }
}

/** Runs the finding's case again, and separates its mismatch from the others in that case. */
async function reproduce(
  finding: Finding,
  plan: Plan,
  { sides, oracles }: OpenedRelease,
): Promise<FoundMismatch | undefined> {
  const trial = await tryPlan(plan, sides, oracles, SETTINGS)
  const others = listCaseDifferences(trial, sides.profile).all
  const difference = others.find(
    ({ oracle, mismatch }) =>
      oracle.name === finding.oracle &&
      mismatch.mismatch === finding.kind &&
      mismatch.stepIndex === finding.stepIndex,
  )
  const investigation = { oracles, settings: SETTINGS }
  const known = new KnownDifferences([])
  if (!difference) return undefined
  const found = await isolateDifference(
    { difference, others, trial },
    { sides, known, investigation },
  )
  return truncateAtMismatch(found, sides)
}
