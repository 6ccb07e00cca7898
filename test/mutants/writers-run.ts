import { INVESTIGATION } from '../../bench/sides.js'
import { clock } from '../../src/config/surroundings.js'
import type { Mismatch, Oracle } from '../../src/core/verdict.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { planOf } from '../../src/generate/sample.js'
import { countClientActivity } from '../../src/runner/events/client-counts.js'
import { ORACLES } from '../../src/runner/registry.js'
import { createCapabilityChecker } from '../../src/runner/requirements.js'
import { ducklakeWriters } from '../../workloads/ducklake-writers/ducklake-writers.js'
import { PROGRAMS } from './programs.js'
import { retryUntilDetected } from './shown-by.js'

const STATEMENT_TIMEOUT_MS = 60_000
const STEPS_MAX = 80

export interface WritersRequest {
  readonly seed: bigint
  readonly writers: number
  readonly commits: number
  /** Aborting stops the run, which then throws Interrupted. */
  readonly signal?: AbortSignal
  /** Defaults to all oracles. */
  readonly oracles?: readonly Oracle[]
}

/** A mismatch and the oracle that reported it. */
interface FoundBy extends Pick<Mismatch, 'summary'> {
  readonly oracle: string
  readonly kind: Mismatch['mismatch']
}

/** The result of `runWriters`. */
export interface WritersRun {
  /** In oracle order, as in a campaign, where the first mismatch names the finding. */
  readonly found: readonly FoundBy[]
  /** The reasons for inconclusive verdicts. */
  readonly inconclusive: readonly string[]
  /** Counted as in a report: `commits acknowledged`, `client-ended ...`. */
  readonly counts: ReadonlyMap<string, number>
  readonly seconds: number
}

/**
 * Runs one `ducklake-writers` case the way a campaign does, with every applicable oracle but
 * without confirmation.
 */
export async function runWriters(sides: Sides, request: WritersRequest): Promise<WritersRun> {
  const { seed, writers, commits, signal, oracles: asked = ORACLES } = request
  const supports = createCapabilityChecker(sides.profile)
  const context = { supports: supports.has, maxSteps: STEPS_MAX, clients: { writers, commits } }
  const { able: oracles } = supports.divide(asked)
  const settings = {
    ...INVESTIGATION.settings,
    timeoutMs: STATEMENT_TIMEOUT_MS,
    programs: PROGRAMS,
    signal,
  }
  const startedNs = clock.nowNs()
  const plan = planOf(ducklakeWriters, context, seed)
  const trial = await tryPlan(plan, sides, oracles, settings)
  return { ...summarizeTrial(trial), seconds: Number(clock.nowNs() - startedNs) / 1e9 }
}

/** Repeats the run until it finds something, and returns labels such as `commit-order: lost-commit`. */
export function foundByWriters(sides: Sides, request: WritersRequest) {
  return retryUntilDetected(async () => {
    const { found } = await runWriters(sides, request)
    return found.length > 0 ? found.map(({ oracle, kind }) => `${oracle}: ${kind}`) : undefined
  })
}

function summarizeTrial({ verdicts, evidence }: Trial): Omit<WritersRun, 'seconds'> {
  const counted = evidence.concurrent ? countClientActivity(evidence.concurrent) : []
  return {
    found: verdicts.flatMap(({ oracle, verdict }) =>
      verdict.kind === 'mismatch'
        ? [{ oracle: oracle.name, kind: verdict.mismatch, summary: verdict.summary }]
        : [],
    ),
    inconclusive: verdicts.flatMap(({ oracle, verdict }) =>
      verdict.kind === 'inconclusive' ? [`${oracle.name}: ${verdict.because}`] : [],
    ),
    counts: new Map(counted.map(({ what, because, count }) => [`${what} ${because}`, count])),
  }
}
