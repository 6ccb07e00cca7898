import type { CombinationResult } from '../core/combination.js'
import { type Plan, ROUTED, statementsOf } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { LISTED } from '../generate/combinations/listed-plan.js'
import { findPlainKind, listVariations, removeVariations } from '../generate/variations/remove.js'
import { setRole } from '../generate/variations/route.js'
import { listImplied } from '../generate/variations/table.js'
import type { EventBody } from '../report/events.js'
import { listBasics, listBasicsResults } from './events/basics-events.js'
import type { SupportedTrial } from './refusals/supported-trials.js'

/** Once variations have cost this many cases some of their basics, the remaining basics are sent without. */
const COSTLY_CASES_MAX = 2

const UNTESTED: readonly CombinationResult[] = ['not run', 'inconclusive', 'unsupported']

export interface VariedCase {
  readonly plan: Plan
  /** For basics: the case without variations. */
  readonly plain?: Plan
}

/** Adapts the variations of a run to what it has learned about the server. */
export class RunVariations {
  /** Each is the name of a variation and a kind of statement. */
  private readonly avoided = new Set<string>()
  private costlyCases = 0

  /** `before` is the log of a run that is resumed. */
  constructor(
    private readonly sides: { readonly profile: Profile },
    before: readonly EventBody[] = [],
  ) {
    for (const event of before) this.observe(event)
  }

  /** Wraps `emit`, to learn from the findings that pass through it. */
  listenTo(emit: (event: EventBody) => void): (event: EventBody) => void {
    return (event) => {
      this.observe(event)
      emit(event)
    }
  }

  private observe(event: EventBody): void {
    if (event.type !== 'finding-closed') return
    // Without its last variation, a bug that needs several no longer shows.
    for (const { name, kinds } of event.variations?.slice(-1) ?? [])
      for (const kind of kinds) this.avoided.add(`${name} ${kind}`)
  }

  /** Removes the variations that would only repeat a finding. The basics keep their route, which decides what they test. */
  adapt({ plan, plain }: VariedCase): VariedCase {
    if (plain && this.costlyCases >= COSTLY_CASES_MAX) return { plan: plain }
    if (this.avoided.size === 0) return { plan, plain }
    const rest = removeVariations(plan, (value, one) =>
      [value.name, ...listImplied(value)].some((name) =>
        this.avoided.has(`${name} ${findPlainKind(one)}`),
      ),
    )
    return { plan: plain ? rest : this.reroute(rest), plain }
  }

  private reroute(plan: Plan): Plan {
    const kinds = statementsOf(plan).map(findPlainKind)
    const [leader, follower] = ['leader', 'follower'].map((role) =>
      kinds.some((kind) => this.avoided.has(`${role} ${kind}`)),
    )
    if (leader === follower || !plan.features.includes(ROUTED)) return plan
    return setRole(plan, leader ? 'follower' : 'leader')
  }

  /** Whether `findUntested` may return something for this run. */
  mayMaskBasics(part: SupportedTrial): boolean {
    const { plan } = part.trial.evidence
    if (listBasics(plan).length === 0) return false
    if (part.refused.length + part.simplified.length > 0) return true
    return listVariations(plan).length > 0 && this.listUntested(plan, part).length > 0
  }

  /** Returns the basics that a varied case has left untested, without variations. */
  findUntested({ plan, plain }: VariedCase, part: SupportedTrial): Plan | undefined {
    if (!plain || listVariations(plan).length === 0) return undefined
    const names = this.listUntested(plain, part)
    if (names.length === 0) return undefined
    // In other cases, each combination needs the earlier ones.
    if (!plain.features.includes(LISTED)) return plain
    const steps = plain.steps.filter((step) => {
      const name = step.kind === 'statement' ? step.statement.combination?.name : undefined
      return name === undefined || names.includes(name)
    })
    return { ...plain, steps }
  }

  /** Call it with the runs of a case with and without variations. */
  compare(plain: Plan, runs: Readonly<Record<'varied' | 'plain', SupportedTrial>>): void {
    const [before, after] = [runs.varied, runs.plain].map((one) => this.listUntested(plain, one))
    if (before?.some((name) => !after?.includes(name))) this.costlyCases += 1
  }

  private listUntested(plain: Plan, { trial }: SupportedTrial): readonly string[] {
    return listBasicsResults(plain, { trial, profile: this.sides.profile })
      .flatMap((event) => (event.type === 'basics-updated' ? event.basics : []))
      .flatMap(({ name, result }) => (UNTESTED.includes(result) ? name : []))
  }
}
