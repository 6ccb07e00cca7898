import { type Diagnosed, findRootCause } from '../../core/diagnosis.js'
import type { ExpectedAndActual, OutcomeSummary, Symptom } from '../../core/symptom.js'
import type { EventMismatch, EventOf, EventStep } from '../events.js'
import { completeMismatch } from './complete-mismatch.js'

/** The input of a headline: the minimal case's mismatch and steps, and the finding's other symptoms. */
export interface HeadlineInput extends Diagnosed {
  readonly headline?: string
  readonly oracle?: string
  readonly mismatch: EventMismatch
  readonly steps?: readonly EventStep[]
  /** The statement's SQL, if the steps of the case are not known. */
  readonly statement?: string
  readonly sighting?: EventOf<'finding-closed'>['sighting']
  /** The symptoms of its further occurrences. */
  readonly symptoms?: readonly Symptom[]
  /** The kinds of statement that had the same symptom. */
  readonly seenAt?: readonly string[]
  readonly write?: EventOf<'finding-closed'>['write']
  readonly request?: EventOf<'finding-closed'>['request']
  readonly rewritten?: string
  readonly status?: string
  readonly observed?: string
  readonly isServerLost?: boolean
  readonly hasDied?: boolean
  /** The types and kinds of statement of all findings in its group. */
  readonly scope?: { readonly types: readonly string[]; readonly statements: readonly string[] }
  readonly combinations?: readonly string[]
  readonly variations?: readonly { readonly phrase: string }[]
  readonly votes?: EventOf<'finding-closed'>['votes']
  readonly reduced?: { readonly minimal: boolean }
}

/** A finding with the facts that follow from its logged ones. */
export type TypedFinding = ReturnType<typeof completeFinding>

export type TypedStep = EventStep & ExpectedAndActual<readonly OutcomeSummary[]>

const typedFindings = new WeakMap<HeadlineInput, TypedFinding>()

/** Completes a logged finding once. The result is kept apart, so that report.json has only the logged fields. */
export function readFinding(logged: HeadlineInput): TypedFinding {
  return typedFindings.getOrInsertComputed(logged, completeFinding)
}

const NONE = { expected: [], actual: [] } as const

function completeFinding(logged: HeadlineInput) {
  const { mismatch, steps = [], sighting, symptoms = [], write, votes = [] } = logged
  const complete = completeMismatch(mismatch)
  const { code, facts } = complete
  const asText = (text: string): OutcomeSummary => ({ kind: 'other', text })
  const { expected = asText(mismatch.reference), actual = asText(mismatch.subject) } =
    facts.outcomes ?? {}
  // With a write, the sides of a wrong final state hold the rows of a query.
  const hasObjects = code === 'nodes-diverge' || (code === 'wrong-final-state' && !write)
  const control = votes.find(({ isControl }) => isControl)
  return {
    ...logged,
    mismatch: { ...mismatch, ...complete, expected, actual },
    steps: steps.map((step): TypedStep => ({ ...step, ...(step.outcomes ?? NONE) })),
    /** The objects of a final state that differ. Empty for other mismatches. */
    objects: (hasObjects && facts.objects) || NONE,
    symptom: sighting && { ...sighting.symptom, format: sighting.format },
    symptoms,
    /** The diagnosis, if it names a cause rather than a symptom. */
    rootCause: findRootCause(logged),
    /** Whether the server stayed down, or had to be restarted. */
    hasDied: logged.hasDied === true || logged.isServerLost === true,
    /** Whether the reference, with its usual settings, has this very mismatch. */
    isInReference: control?.detail === mismatch.summary,
    /** The settings with which standalone DuckDB returns a different result too, if it does not without them. */
    engineSettings:
      control && control.says !== 'agrees'
        ? undefined
        : votes.find(({ says, settings }) => says === 'differs' && settings)?.settings,
  }
}

/** Whether the reference rejected a step's first statement. */
export function isRejectedStep(step: TypedStep | undefined): boolean {
  return step?.expected[0]?.kind === 'error'
}
