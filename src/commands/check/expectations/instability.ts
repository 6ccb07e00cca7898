import { groupBy } from '../../../core/group-by.js'
import { type CheckResult, getAspect, parseStepIndex } from './check-result.js'
import type { Expectation, Expectations } from './expectation.js'

/** A symptom that is unstable at this many steps of one case can strike any statement. */
const RANDOM_STEPS_MIN = 3

/** The symptoms with which the recorded server failed intermittently in sequential cases. */
export class Instability {
  private readonly symptoms = new Set<string>()
  private readonly random = new Set<string>()
  private readonly varying = new Set<string>()

  static of(...cases: readonly Expectations[]): Instability {
    const instability = new Instability()
    for (const expectations of cases) instability.add(expectations)
    return instability
  }

  add(expectations: Expectations): void {
    for (const one of expectations.values())
      if (one.status === 'fail' && one.digest === undefined)
        for (const symptom of listSymptoms(one)) this.varying.add(symptom)
    const unstable = [...expectations.values()].filter(({ status }) => status === 'unstable')
    const occurrences = unstable.flatMap((one) =>
      listSymptoms(one).map((symptom) => ({ symptom, step: parseStepIndex(one) })),
    )
    for (const [symptom, same] of groupBy(occurrences, (one) => one.symptom)) {
      this.symptoms.add(symptom)
      if (new Set(same.map(({ step }) => step)).size >= RANDOM_STEPS_MIN) this.random.add(symptom)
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

  strikesAtRandom(result: CheckResult): boolean {
    return hasSymptoms(this.random, result)
  }
}

/** Format 1 has no symptoms, so the type of the check stands in for them. */
function listSymptoms(expectation: Expectation): readonly string[] {
  return expectation.symptoms ?? [getAspect(expectation)]
}

function hasSymptoms(recorded: ReadonlySet<string>, result: CheckResult): boolean {
  const { failure } = result
  return (
    failure !== undefined &&
    (recorded.has(getAspect(result)) || failure.symptoms.every((one) => recorded.has(one)))
  )
}
