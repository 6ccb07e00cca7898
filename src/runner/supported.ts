import { describeMissingCapabilities } from '../core/missing-capabilities.js'
import type { Capability } from '../core/profile.js'
import type { Oracle } from '../core/verdict.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import type { EventBody } from '../report/events.js'
import { buildNote } from '../report/note.js'
import { isAbsent } from '../targets/absent.js'
import { type CapabilityRequirements, createCapabilityChecker } from './requirements.js'

/**
 * Skip reason for workloads that need the DuckLake client on both sides, and so cannot run with
 * other workloads.
 */
const NO_CLIENT =
  'both sides have to be the real client: run it by itself with --extension-dir, see docs/guides/ducklake-client.md'

/** Capabilities that come from the user's configuration, not from the server. */
const OPTIONAL: readonly Capability[] = [
  'attach-file',
  'ducklake-client',
  'replicas',
  'second-login',
]

interface SupportCheckOptions {
  readonly noun: 'workload' | 'oracle'
  readonly sides: Sides
  readonly withoutClient?: string
}

/**
 * Filters workloads or oracles to those that the subject supports. Emits an event for each that is
 * fully or partly skipped.
 */
export function filterSupported<T extends CapabilityRequirements>(
  all: readonly T[],
  { noun, sides, withoutClient = NO_CLIENT }: SupportCheckOptions,
  emit: (event: EventBody) => void,
): readonly T[] {
  const { has, divide } = createCapabilityChecker(sides.profile)
  const { able, unable } = divide(all)
  const tell = (name: string, what: string, missing: readonly Capability[]) => {
    const detail = `the ${noun} ${name} ${what}: ${describeMissingCapabilities(missing)}`
    const optional = missing.every((one) => OPTIONAL.includes(one)) && { isOptional: true }
    emit({ ...buildNote(sides.subject.facts.name, detail), ...optional })
  }
  // Report partial skips first, because the terminal shows only the first few notes.
  for (const { name, leavesOut = {} } of able)
    for (const [capability, what] of Object.entries(leavesOut) as [Capability, string][])
      if (!has(capability)) tell(name, `skips ${what}`, [capability])
  for (const { name, missing } of unable) {
    const where = { workload: name, index: 0, isLeftOut: true, isOptional: true }
    if (missing.includes('ducklake-client'))
      emit({ type: 'case-not-run', ...where, because: withoutClient })
    else if (missing.includes('second-login') || missing.includes('replicas'))
      emit({ type: 'case-not-run', ...where, because: describeMissingCapabilities(missing) })
    else tell(name, 'is skipped', missing)
  }
  return able
}

/**
 * The oracles that can judge these sides. If there is a reference, an oracle that substitutes for
 * one is used only if it is the only oracle selected.
 */
export function filterSupportedOracles(
  all: readonly Oracle[],
  sides: Sides,
  emit: (event: EventBody) => void,
): readonly Oracle[] {
  const logged = all.filter(({ readsLog }) => !readsLog || sides.subject.log)
  // A single server has no nodes to compare. For node-local tables, the summary says what was not tested.
  const hasReplicas = sides.profile.capabilities.has('replicas')
  const relevant = logged.filter(
    ({ requires }) => hasReplicas || all.length === 1 || !requires?.includes('replicas'),
  )
  const able = filterSupported(relevant, { noun: 'oracle', sides }, emit)
  const keep = (left: readonly Oracle[], has: (oracle: Oracle) => boolean, because: string) => {
    for (const { name } of left.filter((oracle) => !has(oracle))) {
      const detail = `the oracle ${name} is skipped: ${because}`
      emit(buildNote(sides.subject.facts.name, detail))
    }
    return left.filter(has)
  }
  const hasState = sides.profile.capabilities.has('schemas')
  const nothingMade = 'cases cannot create a schema, so they have no final state'
  const judging = keep(able, ({ readsState }) => hasState || readsState !== true, nothingMade)
  if (!isAbsent(sides.reference.facts))
    return judging.filter(({ standsForReference }) => !standsForReference || all.length === 1)
  const isAlone = ({ judgesSubjectAlone }: Oracle) => judgesSubjectAlone === true
  return keep(judging, isAlone, 'there is no reference')
}
