import { Excuse, type ExcuseOrigin } from '../../../compare/excuse.js'
import { findNondeterministicResults, mergeNondeterministic } from '../../../compare/unrepeated.js'
import { buildStepGap } from '../../../core/gap.js'
import type { Evidence, Unrepeated, UnrepeatedAnswer } from '../../../core/history.js'
import { type Plan, type Step, statementAt } from '../../../core/plan.js'
import { isDataMismatch, isFatalMismatch } from '../../../core/severity.js'
import { shortHash } from '../../../core/short-hash.js'
import type { Mismatch, Oracle, Verdict } from '../../../core/verdict.js'
import { mismatchesIn, STATE_ORACLE, verdictOf } from '../../../core/verdict.js'
import { followChoices } from '../../../execute/both-sides/follow-choices.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import { isExcusable } from '../../../execute/both-sides/shared-mismatches.js'
import { judgeWithOracles, type Trial } from '../../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { isAbsent } from '../../../targets/absent.js'

/** Each costs two executions of up to a few thousand steps on the reference. */
const REFERENCE_RERUNS_MAX = 48
const SHAPES_MAX = 10_000
const ONE_SIDED = 'it may follow from a statement that only one side executed'

/**
 * Judges the windows of a streamed file. A whole file runs again to exclude nondeterministic results and
 * unsupported statements. A streamed one cannot, so this remembers what they affect.
 */
export class WindowJudge {
  /** The varying parts of each form of statement that was examined. */
  private readonly answers = new Map<string, readonly UnrepeatedAnswer[]>()
  private objects: Unrepeated = { answers: [], objects: [] }
  private diverged: ExcuseOrigin | undefined
  private readonly oneSided = new WeakSet<Step>()
  private reruns = 0

  constructor(
    private readonly sides: Sides,
    private readonly settings: TrialSettings,
  ) {}

  get hasDiverged(): boolean {
    return this.diverged !== undefined
  }

  /** Adds a write that took effect on only one side. */
  addOneSided(step: Step): void {
    this.oneSided.add(step)
    this.diverged ??= {}
  }

  judge(window: Evidence, oracles: readonly Oracle[]): Trial {
    const evidence = { ...window, unrepeated: this.recall(window.plan), isWindow: true }
    const trial = judgeWithOracles(evidence, this.sides, oracles)
    if (!this.diverged) return trial
    const steps = window.plan.steps.flatMap((step, at) => (this.oneSided.has(step) ? at : []))
    const excuse = new Excuse(evidence, this.sides.profile, { ...this.diverged, steps })
    this.diverged = { objects: excuse.names, isEverything: excuse.isEverything }
    const verdicts = trial.verdicts.map(({ oracle, verdict }) => {
      // A whole file runs again without the step, so the step is a gap, and decides nothing.
      if (verdict.kind === 'inconclusive' && steps.includes(verdict.stepIndex ?? -1))
        return { oracle, verdict: verdictOf([], verdict.ignored) }
      if (oracle.name !== STATE_ORACLE) return { oracle, verdict: dropExcused(verdict, excuse) }
      const rest = oracle.judge(excuse.hideObjects(evidence), this.sides.profile)
      const ignored = [...rest.ignored, ...excuse.listGaps(evidence, 'masked', ONE_SIDED)]
      return { oracle, verdict: { ...rest, ignored } }
    })
    return { ...trial, verdicts }
  }

  /** Judges a trial again without the results that vary on the reference. Its plan must create its tables. */
  async excludeVarying(trial: Trial, oracles: readonly Oracle[]): Promise<Trial> {
    const {
      settings,
      sides: { reference, profile },
    } = this
    const { plan } = trial.evidence
    const wrong = trial.verdicts
      .flatMap(({ verdict }) => mismatchesIn(verdict))
      .filter(({ mismatch }) => isDataMismatch(mismatch) && mismatch !== 'nodes')
    const isNew = ({ stepIndex }: Mismatch): boolean =>
      stepIndex === undefined || !this.answers.has(getShape(plan, stepIndex))
    if (!wrong.some(isNew) || this.reruns++ >= REFERENCE_RERUNS_MAX || isAbsent(reference.facts))
      return trial
    const run = (one: Plan, some = oracles) =>
      executeOnTarget(one, reference, { settings, oracles: some, profile, readsOnlyAtEnd: true })
    const first = await run(plan)
    // The live reference cannot follow the subject's choice of rows, so what that changes is left out.
    const rerun = { plan, reference: first, subject: trial.evidence.subject }
    const followed = await followChoices(rerun, { profile, oracles, run })
    const again = followed.reference === first ? await run(plan) : followed.reference
    const varied = findNondeterministicResults(plan, { first, again }, profile)
    const found = mergeNondeterministic([followed.unrepeated ?? varied, varied])
    this.objects = mergeNondeterministic([this.objects, { ...found, answers: [] }])
    const varying = Map.groupBy(found.answers, ({ stepIndex }) => stepIndex)
    for (const { stepIndex } of wrong) {
      if (stepIndex === undefined || this.answers.size >= SHAPES_MAX) continue
      const shape = getShape(plan, stepIndex)
      this.answers.set(shape, varying.get(stepIndex) ?? this.answers.get(shape) ?? [])
    }
    return this.judge(trial.evidence, oracles)
  }

  private recall(plan: Plan): Unrepeated | undefined {
    if (this.answers.size + this.objects.objects.length === 0) return undefined
    const answers = [...plan.steps.keys()].flatMap(
      (stepIndex) =>
        this.answers.get(getShape(plan, stepIndex))?.map((one) => ({ ...one, stepIndex })) ?? [],
    )
    return { ...this.objects, answers }
  }
}

/** Identifies a statement whatever its literals are. */
function getShape(plan: Plan, stepIndex: number): string {
  return shortHash(
    (statementAt(plan, stepIndex)?.sql ?? '').replaceAll(/'[^']*'|\b\d+\b/g, '?'),
    16,
  )
}

function dropExcused(verdict: Verdict, excuse: Excuse): Verdict {
  const isExcused = (one: Mismatch): boolean =>
    excuse.coversStep(one.stepIndex ?? -1) && isExcusable(one) && !isFatalMismatch(one)
  const all = mismatchesIn(verdict)
  const gaps = all
    .filter(isExcused)
    .map(({ stepIndex = 0 }) => buildStepGap('masked', stepIndex, ONE_SIDED))
  if (gaps.length === 0) return verdict
  return verdictOf(
    all.filter((one) => !isExcused(one)),
    [...verdict.ignored, ...gaps],
  )
}
