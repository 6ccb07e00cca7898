import { findMismatchOwners } from '../../compare/combination-owners.js'
import { MINOR_MISMATCHES } from '../../core/combination.js'
import { mapStatements, type Plan, ROUTED, statementAt, statementsOf } from '../../core/plan.js'
import type { NeededVariation, Statement } from '../../core/statement.js'
import { listRealNodes, rotatesCases } from '../../core/topology.js'
import { mismatchesIn } from '../../core/verdict.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { LISTED } from '../../generate/combinations/listed-plan.js'
import {
  findPlainKind,
  listVariations,
  removeVariations,
} from '../../generate/variations/remove.js'
import { setRole } from '../../generate/variations/route.js'
import { VARIATIONS } from '../../generate/variations/table.js'
import { listMarks, type Variation } from '../../generate/variations/variation.js'
import { FindingBudget, spendBudget } from '../confirm/budget.js'
import type { Investigation } from '../confirm/investigation.js'
import type { Finding } from '../group/finding.js'
import type { FoundMismatch } from '../key/culprit.js'
import { normalizePlan } from '../reduce/plans/tidy.js'

/** The experiments get this share of the reduction's time, even if that has used all of its own. */
const BUDGET_SHARE = 0.5

interface Experiment {
  /** `other`: the run neither has the mismatch nor proves its absence. */
  readonly result: 'fails' | 'passes' | 'other'
  readonly trial: Trial
}

type Run = (plan: Plan) => Promise<Experiment>

interface VariationSearch {
  readonly found: FoundMismatch
  readonly sides: Sides
  readonly investigation: Investigation
}

/** Names the variations without which a generated case passes. Each has failed, passed without it, and failed again. */
export async function attachVariations(
  finding: Finding,
  search: VariationSearch,
): Promise<Finding> {
  const { found, sides, investigation } = search
  const { reduceBudgetMs, nowMs, skipsReduction } = investigation
  const { plan } = found.trial.evidence
  if (finding.status !== 'confirmed' || plan.clients || skipsReduction || reduceBudgetMs === 0)
    return finding
  const rerunBudget = new FindingBudget(BUDGET_SHARE * reduceBudgetMs, nowMs)
  const variations: NeededVariation[] = []
  await spendBudget({ ...investigation, rerunBudget }, async (settings) => {
    const runFor =
      ({ oracle, mismatch }: Omit<FoundMismatch, 'trial'>): Run =>
      async (one) => {
        const trial = await tryPlan(one, sides, [oracle], settings)
        return { trial, result: judgeExperiment(trial, mismatch.mismatch) }
      }
    const own = finding.trial.verdicts.find(({ oracle }) => oracle.name === finding.oracle)
    const runReduced = runFor({ oracle: own?.oracle ?? found.oracle, mismatch: finding.mismatch })
    variations.push(...(await findUnusualValues(finding, found, runFor(found))))
    if (variations.length === 0)
      variations.push(...(await findUsualValue(finding, listVariations(plan), runReduced)))
    if (plan.features.includes(ROUTED) && listRealNodes(sides.subject.facts).length > 1)
      variations.push(...(await findRoute(finding, sides, runReduced)))
  })
  return variations.length > 0 ? { ...finding, variations } : finding
}

function judgeExperiment({ verdicts }: Trial, kind: string): Experiment['result'] {
  const kinds = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map((one) => one.mismatch)
  if (kinds.some((one) => one === kind)) return 'fails'
  const isJudged = verdicts.some(({ verdict }) => verdict.kind !== 'inconclusive')
  return isJudged && kinds.every((one) => MINOR_MISMATCHES.includes(one)) ? 'passes' : 'other'
}

/** Reduction writes variations into the SQL, so they can only be taken back in the original case. */
async function findUnusualValues(
  { case: { plan: reduced } }: Finding,
  found: FoundMismatch,
  run: Run,
): Promise<readonly NeededVariation[]> {
  const plan = cutToMismatch(found)
  const culprit = statementAt(found.trial.evidence.plan, found.mismatch.stepIndex)
  const suspects = [culprit ? [culprit] : [], statementsOf(reduced), statementsOf(plan)]
  let left = listVariations(plan).filter(({ isUsual }) => !isUsual)
  const runWith = async (kept: readonly Variation[]) =>
    (await run(removeVariations(plan, (one) => !one.isUsual && !kept.includes(one)))).result
  if (left.length === 0 || (await runWith([])) !== 'passes') return []
  const needed: Variation[] = []
  while (left.length > 0) {
    // The table has the more general values first, and a binary search finds the first that is enough.
    let [passing, failing] = [0, left.length]
    while (failing - passing > 1) {
      const middle = Math.floor((passing + failing) / 2)
      if ((await runWith([...needed, ...left.slice(0, middle)])) === 'fails') failing = middle
      else passing = middle
    }
    needed.unshift(left[passing] as Variation)
    left = left.slice(0, passing)
    if ((await runWith(needed)) === 'fails') return needed.map((one) => describe(one, suspects))
  }
  return []
}

/** Other bugs of the case would keep it from passing, so only the mismatch's own steps remain. */
function cutToMismatch({ trial: { evidence }, mismatch }: FoundMismatch): Plan {
  const [owner] = findMismatchOwners(evidence, mismatch)
  const steps = evidence.plan.steps.filter((_, at) => {
    const { number = owner?.number } = statementAt(evidence.plan, at)?.combination ?? {}
    const isOwn = !evidence.plan.features.includes(LISTED) || number === owner?.number || !owner
    return isOwn && at <= (mismatch.stepIndex ?? at)
  })
  return normalizePlan({ ...evidence.plan, steps }) ?? evidence.plan
}

/** A bug may also need what most statements have, such as literals. */
async function findUsualValue(
  finding: Finding,
  candidates: readonly Variation[],
  run: Run,
): Promise<readonly NeededVariation[]> {
  const { plan } = finding.case
  let other = plan
  for (const value of candidates.length > 0 ? VARIATIONS.filter(({ isUsual }) => isUsual) : []) {
    const before = other
    other = mapStatements(before, (one) => !one.same && value.remove?.(one))
    if (statementsOf(other).every((one, at) => one === statementsOf(before)[at])) continue
    if ((await run(other)).result !== 'passes') continue
    const isNeeded = (await run(before)).result === 'fails'
    return isNeeded
      ? [{ name: value.name, phrase: value.phrase, kinds: listCulpritKinds(finding) }]
      : []
  }
  return []
}

async function findRoute(
  finding: Finding,
  sides: Sides,
  run: Run,
): Promise<readonly NeededVariation[]> {
  const { plan } = finding.case
  const { facts, control } = sides.subject
  const kinds = listCulpritKinds(finding)
  const describeRole = (isLeader: boolean, doubt = ''): NeededVariation => {
    const name = isLeader ? 'leader' : 'follower'
    return { name, phrase: VARIATIONS.find((one) => one.name === name)?.phrase + doubt, kinds }
  }
  if (rotatesCases(facts.topology)) {
    const routes = facts.nodes.map((_, at) => ({ ...plan, via: (plan.via ?? 0) + at }))
    const [failing, passing] = (await findContrast(routes, run, 1)) ?? []
    if (!failing || !passing) return []
    const leader = await control?.leader()
    const [wrong, right] = [failing, passing].map(findNode)
    const role = leader && [wrong, right].indexOf(control?.addressOf(leader) ?? leader)
    const phrase = `through some nodes: it fails through ${wrong}, and passes through ${right}`
    return [role === 0 || role === 1 ? describeRole(role === 0) : { name: 'node', phrase, kinds }]
  }
  if (facts.topology && facts.topology.writes !== 'all') return []
  const routes = [setRole(plan, 'follower'), setRole(plan, 'leader')]
  const [failing, passing] = (await findContrast(routes, run, 0)) ?? []
  if (!failing || !passing) return []
  const isLeader = !failing.evidence.plan.sessions.some(({ node }) => node === 'follower')
  const isKnown = control !== undefined || sides.profile.leaderQuery !== undefined
  const doubt = isKnown ? '' : ` (if ${findNode(isLeader ? failing : passing)} is the leader)`
  return [describeRole(isLeader, doubt)]
}

/** Returns a run that fails, and an earlier one that passes on another route. The first routes are known to fail. */
async function findContrast(
  routes: readonly Plan[],
  run: Run,
  failingCount: number,
): Promise<readonly [failing: Trial, passing: Trial] | undefined> {
  for (const route of routes.slice(failingCount).toReversed()) {
    const passing = await run(route)
    if (passing.result !== 'passes') continue
    const failing = await run(routes.find((one) => one !== route) as Plan)
    return failing.result === 'fails' ? [failing.trial, passing.trial] : undefined
  }
  return undefined
}

function findNode({ evidence }: Trial): string {
  return [...(evidence.subject.sessionNodes?.values() ?? [])][0] ?? 'the first node'
}

/** The kinds of statement come from the first list of suspects that has the variation. */
function describe(
  { name, phrase }: Variation,
  suspects: readonly (readonly Statement[])[],
): NeededVariation {
  const marked = suspects
    .map((all) => all.filter((one) => listMarks(one).includes(name)))
    .find(({ length }) => length > 0)
  return { name, phrase, kinds: [...new Set(marked?.map(findPlainKind))] }
}

function listCulpritKinds({ write, mismatch, case: { plan } }: Finding): readonly string[] {
  const culprit = statementAt(plan, write?.stepIndex ?? mismatch.stepIndex)
  return culprit ? [findPlainKind(culprit)] : []
}
