import { parseCase, printCase } from '../../cases/case-file.js'
import { UsageError } from '../../core/errors.js'
import type { Plan } from '../../core/plan.js'
import type { Capability } from '../../core/profile.js'
import type { Workload } from '../../core/workload.js'
import { dropUselessLists } from '../../generate/combinations/sequence.js'
import type { EventBody } from '../../report/events.js'
import { buildNote } from '../../report/note.js'
import { runTrialProbe } from '../../runner/cases/trial-probe.js'
import type { Refusals } from '../../runner/refusals/refusals.js'
import { hasWorkedAt } from '../../runner/refusals/rejection.js'
import { listSkippedBasics } from '../../runner/supported.js'
import type { CheckContext } from './expectations/run-checks.js'
import type { Manifest } from './expectations/suite/manifest.js'

/** A suite keeps one short case for each of this many unsupported features. */
const SAMPLES_MAX = 20
const SAMPLE_LENGTH_MAX = 1_000

export function listSkippedSuiteBasics(
  workloads: readonly Workload[],
  skipped: Manifest['skipped'],
): readonly EventBody[] {
  return listSkippedBasics(dropUselessLists(workloads).filter(({ name }) => name in skipped))
}

/** Prints the shortest cases whose last statement the server rejected, by the name of the feature. */
export function printUnsupportedSamples(refusals: Refusals | undefined): Manifest['unsupported'] {
  const samples = (refusals?.samples ?? [])
    .map(({ feature, plan }) => [feature, printCase({ header: {}, plan })] as const)
    .filter(([, text]) => text.length <= SAMPLE_LENGTH_MAX)
    .sort(([, one], [, other]) => one.length - other.length)
    .slice(0, SAMPLES_MAX)
    .sort(([one], [other]) => (one < other ? -1 : 1))
  return samples.length > 0 ? Object.fromEntries(samples) : undefined
}

/**
 * Says which features the server has gained since the recording, because no recorded case tests them.
 * `probed` holds the capabilities that the server has now.
 */
export async function describeGainedFeatures(
  { unsupported = {}, rules }: Manifest,
  context: CheckContext,
  probed: ReadonlySet<Capability>,
): Promise<readonly EventBody[]> {
  const gained: string[] = [...probed].filter(
    (one) => isProbed(one) && !rules.capabilities.includes(one),
  )
  for (const [feature, text] of Object.entries(unsupported)) {
    const plan = parseSample(text, feature)
    const evidence = await runTrialProbe(plan, context)
    if (hasWorkedAt(evidence, evidence.plan.steps.length - 1)) gained.push(feature)
  }
  const detail = `warning: the server now accepts ${gained.join(', ')}, which the suite does not test; run check --update --regenerate`
  return gained.length > 0 ? [buildNote(context.sides.subject.facts.name, detail)] : []
}

/** The other capabilities follow from flags, or describe how the server behaves. */
function isProbed(capability: Capability): boolean {
  return !/^(?:attach-file|second-login|replicas|ducklake-client|optimistic-writes|cancel)$/.test(
    capability,
  )
}

function parseSample(text: string, feature: string): Plan {
  const { plan } = parseCase(text, `the suite's sample of ${feature}`)
  if (plan.steps.length > 0) return plan
  throw new UsageError(
    `the suite's sample of ${feature} has no statement`,
    'restore goldeneye-suite.json, or run check --update --regenerate',
  )
}
