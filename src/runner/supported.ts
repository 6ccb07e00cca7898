import { describeMissingCapabilities } from '../core/missing-capabilities.js'
import type { Capability } from '../core/profile.js'
import type { Oracle } from '../core/verdict.js'
import type { Workload } from '../core/workload.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'
import { getCaseList } from '../generate/combinations/sequence.js'
import type { EventBody } from '../report/events.js'
import { buildSkipNote } from '../report/note.js'
import { isAbsent } from '../targets/absent.js'
import { listBasics, listPlannedBasics } from './events/basics-events.js'
import { listNamedOracles } from './registry.js'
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
    emit({ ...buildSkipNote(sides.subject.facts.name, detail), ...optional })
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

/** Keeps the basics of workloads that the server cannot run in the total. One that needs a flag or a cluster does not count. */
export function listSkippedBasics(skipped: readonly Workload[]): readonly EventBody[] {
  const context = { supports: () => true, maxSteps: Infinity }
  const lists = skipped
    .filter(({ requires }) => !requires.some((one) => OPTIONAL.includes(one)))
    .map((workload) => getCaseList(workload, context))
  const unsupported = lists.flatMap(({ basics }) => basics.flatMap(listBasics))
  return listPlannedBasics({ basics: [], unsupported })
}

/** A command that skips a workload which the user named would pass without testing it. */
export function describeMissingWorkload(
  what: string,
  because: string | undefined,
  next: string,
): EventBody {
  return { type: 'claim', what, unit: 'workload', asked: 1, verified: 0, because, next }
}

/**
 * The oracles that can judge these sides. One that the user named is either returned, and must then
 * judge a case, or is reported as skipped.
 */
export function filterSupportedOracles(
  all: readonly Oracle[],
  sides: Sides,
  emit: (event: EventBody) => void,
): readonly Oracle[] {
  const named = listNamedOracles(all)
  const { capabilities } = sides.profile
  const hasReference = !isAbsent(sides.reference.facts)
  // A default run leaves out silently what does not concern this kind of target.
  const isRelevant = ({ readsLog, requires, standsForReference }: Oracle): boolean =>
    !(readsLog && !sides.subject.log) &&
    !(requires?.includes('replicas') && !capabilities.has('replicas')) &&
    !(standsForReference && hasReference)
  const explainSkip = ({
    readsLog,
    readsState,
    judgesSubjectAlone,
  }: Oracle): string | undefined => {
    if (readsLog && !sides.subject.log) return 'it needs --server-log'
    if (readsState && !capabilities.has('schemas'))
      return 'cases cannot create a schema, so they have no final state'
    return hasReference || judgesSubjectAlone ? undefined : 'there is no reference'
  }
  const wanted = all.filter((one) => named.includes(one) || isRelevant(one))
  const able = filterSupported(wanted, { noun: 'oracle', sides }, emit).filter((one) => {
    const because = explainSkip(one)
    const detail = `the oracle ${one.name} is skipped: ${because}`
    if (because !== undefined) emit(buildSkipNote(sides.subject.facts.name, detail))
    return because === undefined
  })
  const names = able.filter((one) => named.includes(one)).map(({ name }) => name)
  if (names.length > 0) emit({ type: 'oracles-required', names })
  return able
}
