import { clock, nextScope } from '../src/config/surroundings.js'
import { parseTargetSpec, type TargetSpec } from '../src/config/target-spec.js'
import { type OpenedSides, openSides } from '../src/runner/open-targets/sides.js'
import { ORACLES } from '../src/runner/registry.js'
import { duckdbGrammar } from '../src/targets/duckdb/grammar.js'
import type { Investigation } from '../src/triage/confirm/investigation.js'

type OnIncident = Parameters<typeof openSides>[1]

/** Options for opening the sides. The defaults suit most benchmarks. */
export interface BenchSidesOptions {
  /** As on the command line; default: `duckdb`. */
  readonly reference?: string
  /** By default an incident is printed on stderr. */
  readonly onIncident?: OnIncident
}

/**
 * Opens a reference and a subject, given as a command-line string or a parsed spec. The caller must
 * close them.
 */
export function openBoth(
  subject: string | TargetSpec,
  {
    reference = 'duckdb',
    onIncident = ({ detail }) => console.error(detail),
  }: BenchSidesOptions = {},
): Promise<OpenedSides> {
  const specs = {
    reference: parseTargetSpec(reference, '--reference'),
    subject: typeof subject === 'string' ? parseTargetSpec(subject, '--subject') : subject,
    passwords: new Map(),
  }
  return openSides(specs, onIncident)
}

/** The settings with which benchmarks run cases and investigate mismatches. */
export const INVESTIGATION: Omit<Investigation, 'confirm' | 'reduceBudgetMs'> = {
  settings: { timeoutMs: 30_000, nowNs: clock.nowNs, nextScope },
  oracles: ORACLES.filter(({ standsForReference }) => !standsForReference),
  nowMs: clock.nowMs,
  signal: new AbortController().signal,
  grammar: duckdbGrammar,
  perturbed: async () => [],
}
