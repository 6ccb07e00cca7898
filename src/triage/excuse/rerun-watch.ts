import { isDeepStrictEqual } from 'node:util'
import { LOCATION } from '../../core/mismatch-location.js'
import { statementAt, statementsOf } from '../../core/plan.js'
import { isDataMismatch, isNewInternalError } from '../../core/severity.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import { judgeWithOracles, type Trial } from '../../execute/both-sides/trial.js'
import type { Observer, Sides } from '../../execute/both-sides/trial-settings.js'

/** One of them is enough to fail the command. */
const KEPT_MAX = 8

/**
 * Logs the reruns of triage in which the server does something wrong that it did right in the original
 * case. If the mismatch under triage turns out to be known, they decide the verdict. A statement that
 * reduction has changed is left out, because a healthy server may differ there.
 */
export class RerunWatch {
  private count = 0
  private readonly texts: ReadonlySet<string>

  /** `seen` is shared by all triage of a run, so that the reruns of a collected trial do not repeat it. */
  constructor(
    private readonly original: Trial,
    private readonly observer: Observer,
    private readonly seen: Set<string>,
    private readonly sides: Sides,
  ) {
    this.texts = new Set(statementsOf(original.evidence.plan).map(({ sql }) => sql))
    for (const one of listDamage(original)) seen.add(locate(one, original))
  }

  readonly observe = (rerun: Trial): void => {
    const trial = this.addVerdicts(rerun)
    const added = listDamage(trial)
      .filter((one) => this.isComparable(one, trial))
      .map((one) => locate(one, trial))
      .filter((place) => !this.seen.has(place))
    if (added.length === 0 || this.count === KEPT_MAX) return
    for (const place of added) this.seen.add(place)
    this.count += 1
    this.observer.ledger.add(trial, this.observer.from, 'experiment')
  }

  /** Triage may ask only the oracle that found the mismatch. The others still judge the responses. */
  private addVerdicts(trial: Trial): Trial {
    const missing = this.original.verdicts
      .map(({ oracle }) => oracle)
      .filter(({ readsState, checks }) => !readsState && !checks)
      .filter(({ name }) => !trial.verdicts.some(({ oracle }) => oracle.name === name))
    if (missing.length === 0) return trial
    const { verdicts } = judgeWithOracles(trial.evidence, this.sides, missing)
    return { ...trial, verdicts: [...trial.verdicts, ...verdicts] }
  }

  private isComparable({ stepIndex }: Mismatch, { evidence }: Trial): boolean {
    const { plan, concurrent } = this.original.evidence
    if (evidence.concurrent) return concurrent !== undefined
    // Without some of the steps, a known wrong write may leave other rows behind.
    if (stepIndex === undefined) return isDeepStrictEqual(evidence.plan.steps, plan.steps)
    return evidence.plan.steps
      .slice(0, stepIndex + 1)
      .every((step) => step.kind !== 'statement' || this.texts.has(step.statement.sql))
  }
}

function listDamage({ verdicts }: Trial): readonly Mismatch[] {
  return (
    verdicts
      .flatMap(({ verdict }) => mismatchesIn(verdict))
      // Reruns give the nodes too little time to agree.
      .filter(({ mismatch }) => mismatch !== 'nodes')
      .filter((one) => isDataMismatch(one.mismatch) || isNewInternalError(one))
  )
}

function locate(one: Mismatch, { evidence }: Trial): string {
  const sql = evidence.concurrent ? undefined : statementAt(evidence.plan, one.stepIndex)?.sql
  const name = evidence.concurrent
    ? undefined
    : (one[LOCATION]?.cell?.column.name ?? one.facts?.name)
  return JSON.stringify([one.code, sql, name])
}
