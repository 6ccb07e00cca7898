import { type CheckResult, getAspect, parseStepIndex } from './check-result.js'
import type { Expectation, Expectations } from './expectation.js'

/** A symptom that is unstable at this many steps of one case can strike any statement. */
const RANDOM_STEPS_MIN = 3

/** The symptoms with which the recorded server failed intermittently in sequential cases. */
export class Instability {
  private readonly symptoms = new Set<string>()
  private readonly random = new Map<string, readonly number[]>()
  private readonly varying = new Set<string>()
  private readonly randomTables = new Set<string>()

  static of(...cases: readonly Expectations[]): Instability {
    const instability = new Instability()
    for (const expectations of cases) instability.add(expectations)
    return instability
  }

  add(expectations: Expectations): void {
    for (const one of expectations.values())
      if (one.status === 'fail' && one.digest === undefined)
        for (const symptom of listSymptoms(one)) this.varying.add(symptom)
    for (const one of expectations.values())
      if (hasVariedAtTimes(one) && getObjectKey(one).startsWith('rows:'))
        this.randomTables.add(getObjectKey(one))
    const unstable = [...expectations.values()].filter(({ status }) => status === 'unstable')
    const occurrences = unstable.flatMap((one) =>
      listSymptoms(one).map((symptom) => ({ symptom, step: parseStepIndex(one) })),
    )
    for (const [symptom, same] of Map.groupBy(occurrences, (one) => one.symptom)) {
      this.symptoms.add(symptom)
      const steps = [...new Set(same.flatMap(({ step }) => step ?? []))]
      if (steps.length >= RANDOM_STEPS_MIN) this.random.set(symptom, steps)
    }
  }

  /** Whether some check was unstable with the symptoms of this failure. */
  includes(result: CheckResult): boolean {
    return hasSymptoms(this.symptoms, result)
  }

  /** Whether some check was unstable with a symptom of this recorded failure. */
  mayRecur(recorded: Expectation | undefined): boolean {
    return recorded !== undefined && listSymptoms(recorded).some((one) => this.symptoms.has(one))
  }

  /** Whether some check always failed with these symptoms, but with different wrong results. */
  varies(result: CheckResult): boolean {
    return hasSymptoms(this.varying, result)
  }

  /** Whether a wrong result of this case was the same in every run, although others with its symptoms varied. */
  mayHaveLuckyResult(expectations: Expectations): boolean {
    return [...expectations.values()].some(
      (one) => one.digest !== undefined && listSymptoms(one).every((it) => this.varying.has(it)),
    )
  }

  /** Whether one of this case's tables varied on the reference in only some runs, here or in a case with the same table. */
  hasRandomTable(expectations: Expectations): boolean {
    return [...expectations.values()].some(
      (one) => hasVariedAtTimes(one) || this.randomTables.has(getObjectKey(one)),
    )
  }

  /** The steps that a bug with the symptoms of this failure has struck at random. Empty if there is no such bug. */
  listRandomSteps(result: CheckResult): readonly number[] {
    const symptoms = [getAspect(result), ...(result.failure?.symptoms ?? [])]
    return hasSymptoms(this.random, result)
      ? symptoms.flatMap((one) => this.random.get(one) ?? [])
      : []
  }
}

/** If a table varies on the reference, its check is left out, or replaced by one of its stable columns. */
function hasVariedAtTimes(one: Expectation): boolean {
  const isReplacement = one.status === 'unstable' && getAspect(one) === 'stable'
  return one.section === 'state' && (one.status === 'optional' || isReplacement)
}

/** `rows:t` for both `object:rows:t` and `stable:rows:t`. */
function getObjectKey({ name }: Expectation): string {
  return name.slice(name.indexOf(':') + 1)
}

/** If the symptoms are unknown, the type of the check stands in for them. */
function listSymptoms(expectation: Expectation): readonly string[] {
  return expectation.symptoms ?? [getAspect(expectation)]
}

function hasSymptoms(recorded: Pick<ReadonlySet<string>, 'has'>, result: CheckResult): boolean {
  const { failure } = result
  return (
    failure !== undefined &&
    (recorded.has(getAspect(result)) || failure.symptoms.every((one) => recorded.has(one)))
  )
}
