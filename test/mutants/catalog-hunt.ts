import { commitProtocol } from '../../oracles/commit-protocol/commit-protocol.js'
import { differential } from '../../oracles/differential/differential.js'
import { state } from '../../oracles/state/state.js'
import { probeDuckLakeFitness } from '../../src/commands/probe/ducklake/fitness.js'
import { clock, nextScope } from '../../src/config/surroundings.js'
import { parseTargetSpec, type TargetSpec } from '../../src/config/target-spec.js'
import type { History } from '../../src/core/history.js'
import type { Plan } from '../../src/core/plan.js'
import type { Oracle, Verdict } from '../../src/core/verdict.js'
import { executeOnTarget } from '../../src/execute/both-sides/one-side.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { TrialSettings } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { caseSeed } from '../../src/generate/seed.js'
import { type Lab, startLab } from '../../src/lab/lab.js'
import { type MutantName, NO_MUTATIONS } from '../../src/mutants/mutants.js'
import { type OpenedSides, openSides } from '../../src/runner/open-targets/sides.js'
import { createCapabilityChecker } from '../../src/runner/requirements.js'
import { ducklakeMetadata } from '../../workloads/ducklake-metadata/ducklake-metadata.js'

const SEED = 1n
const STEPS_MAX = 80
/** How many cases to try if no case is known to detect a mutant. */
const CASES_MAX = 40

/** Oracles that send no queries of their own. Such queries would dominate the test time. */
const WITHOUT_CHECKS: readonly Oracle[] = [commitProtocol, differential, state]

/**
 * Runs ducklake-metadata cases on one lab while switching its mutants. Caches the reference's
 * results for each case.
 */
export class CatalogHunt {
  private readonly references = new Map<string, Promise<History>>()

  private constructor(
    private readonly lab: Lab,
    private readonly opened: OpenedSides,
    private readonly settings: TrialSettings,
  ) {}

  static async open({ nodes }: { readonly nodes: number }): Promise<CatalogHunt> {
    const lab = await startLab({ nodes })
    const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`).join(',')
    const url = `postgres://goldeneye@${hosts}/lab?sslmode=disable`
    const subject = { ...parseTargetSpec(url, '--subject'), profile: 'lab' } as TargetSpec
    const specs = { reference: parseTargetSpec('duckdb', '--reference'), subject }
    const opened = await openSides({ ...specs, passwords: new Map() }, () => {})
    const settings = { timeoutMs: 30_000, nowNs: clock.nowNs, nextScope }
    return new CatalogHunt(lab, opened, settings)
  }

  /**
   * Returns the index of a case that detects the mutant. Tries `known` first, and then the other
   * cases in order.
   */
  async firstShown(
    name: MutantName,
    known: number | undefined,
    oracles: readonly Oracle[] = WITHOUT_CHECKS,
  ): Promise<number | undefined> {
    if (known !== undefined && (await this.shownBy(name, known, oracles))) return known
    for (let index = 0; index < CASES_MAX; index += 1) {
      if (index !== known && (await this.shownBy(name, index, oracles))) return index
    }
    return undefined
  }

  /** Returns the name of the first oracle that detects the mutant in a case. */
  async shownBy(
    name: MutantName,
    index: number,
    oracles: readonly Oracle[],
  ): Promise<string | undefined> {
    const verdicts = await this.judge(name, index, oracles)
    return verdicts.find(({ verdict }) => verdict.kind === 'mismatch')?.oracle
  }

  /** Returns each oracle's verdict for a case, with or without a mutant. */
  async judge(name: MutantName | undefined, index: number, oracles: readonly Oracle[]) {
    await this.lab.mutate(name === undefined ? NO_MUTATIONS : new Set([name]))
    const plan = this.planOf(index)
    const reference = await this.reference(index, plan, oracles)
    const subject = await this.run(plan, this.opened.sides.subject, oracles)
    const { profile } = this.opened.sides
    return oracles.map((oracle): { readonly oracle: string; readonly verdict: Verdict } => ({
      oracle: oracle.name,
      verdict: oracle.judge({ plan, reference, subject }, profile),
    }))
  }

  /** Runs a case the way a campaign does, with one mutant enabled. */
  async tryCase(name: MutantName, index: number): Promise<Trial> {
    await this.lab.mutate(new Set([name]))
    return tryPlan(this.planOf(index), this.opened.sides, WITHOUT_CHECKS, this.settings)
  }

  /** Lists the DuckLake commit requirements that the lab does not meet with this mutant. */
  async missing(name: MutantName | undefined): Promise<readonly string[]> {
    await this.lab.mutate(name === undefined ? NO_MUTATIONS : new Set([name]))
    const { subject } = this.opened.sides
    const scope = this.settings.nextScope()
    await subject.reset(scope)
    try {
      const fitness = await probeDuckLakeFitness(subject, scope)
      if (fitness.kind !== 'asked') return [fitness.because]
      const commits = fitness.needs.filter(({ group }) => group === 'commits')
      return commits.filter(({ state }) => state === 'missing').map(({ what }) => what)
    } finally {
      await subject.clean(scope)
    }
  }

  async close(): Promise<void> {
    await this.opened.close()
    await this.lab.close()
  }

  private planOf(index: number): Plan {
    const context = {
      supports: createCapabilityChecker(this.opened.sides.profile).has,
      maxSteps: STEPS_MAX,
    }
    return planOf(ducklakeMetadata, context, caseSeed(SEED, ducklakeMetadata.name, index))
  }

  private reference(index: number, plan: Plan, oracles: readonly Oracle[]): Promise<History> {
    const key = `${index} ${oracles.map(({ name }) => name)}`
    const known = this.references.get(key) ?? this.run(plan, this.opened.sides.reference, oracles)
    this.references.set(key, known)
    return known
  }

  private run(
    plan: Plan,
    target: OpenedSides['sides']['subject'],
    oracles: readonly Oracle[],
  ): Promise<History> {
    const { settings } = this
    const { profile } = this.opened.sides
    return executeOnTarget(plan, target, {
      scope: settings.nextScope(),
      settings,
      oracles,
      profile,
    })
  }
}
