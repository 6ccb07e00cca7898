import type { Capability } from '../../model/profile.js'
import type { Oracle } from '../../model/verdict.js'
import { withoutCapabilities } from '../../model/without-capability.js'
import type { EventBody } from '../../report/events.js'
import { type CapabilityRequirements, supportsOf } from '../../runner/requirements.js'
import { isAbsent } from '../../targets/absent.js'
import type { Sides } from '../../trial/trial.js'

/** Such a workload needs the DuckLake client on both sides, so it cannot run together with others. */
const NO_CLIENT =
  'both sides have to be the real client: run it by itself with --extension-dir, see docs/ducklake-client.md'

interface Fitting {
  readonly noun: 'workload' | 'oracle'
  readonly sides: Sides
  readonly withoutClient?: string
}

/** The workloads or oracles that the subject supports. An event reports each one that is left out, even in part. */
export function supportedWorkloads<T extends CapabilityRequirements>(
  all: readonly T[],
  { noun, sides, withoutClient = NO_CLIENT }: Fitting,
  emit: (event: EventBody) => void,
): readonly T[] {
  const { has, divide } = supportsOf(sides.profile)
  const { able, unable } = divide(all)
  const tell = (name: string, what: string) => {
    const detail = `the ${noun} ${name} ${what}`
    emit({ type: 'incident', kind: 'other', target: sides.subject.facts.name, detail })
  }
  // These come first, because a terminal shows only the first few.
  for (const { name, leavesOut = {} } of able)
    for (const [capability, what] of Object.entries(leavesOut) as [Capability, string][])
      if (!has(capability)) tell(name, `leaves out ${what}: ${withoutCapabilities([capability])}`)
  for (const { name, missing } of unable) {
    const where = { workload: name, index: 0, isLeftOut: true }
    if (missing.includes('ducklake-client'))
      emit({ type: 'case-not-run', ...where, because: withoutClient })
    else tell(name, `is left out: ${withoutCapabilities(missing)}`)
  }
  return able
}

/** The oracles that can judge these two sides. One that stands for a reference is used beside one only if asked for alone. */
export function supportedOracles(
  all: readonly Oracle[],
  sides: Sides,
  emit: (event: EventBody) => void,
): readonly Oracle[] {
  const logged = all.filter(({ readsLog }) => !readsLog || sides.subject.log)
  const able = supportedWorkloads(logged, { noun: 'oracle', sides }, emit)
  const keep = (left: readonly Oracle[], has: (oracle: Oracle) => boolean, because: string) => {
    for (const { name } of left.filter((oracle) => !has(oracle))) {
      const detail = `the oracle ${name} is left out: ${because}`
      emit({ type: 'incident', kind: 'other', target: sides.subject.facts.name, detail })
    }
    return left.filter(has)
  }
  const hasState = sides.profile.capabilities.has('schemas')
  const nothingMade = 'where no schema can be made, no case leaves anything behind'
  const judging = keep(able, ({ readsState }) => hasState || readsState !== true, nothingMade)
  if (!isAbsent(sides.reference.facts))
    return judging.filter(({ standsForReference }) => !standsForReference || all.length === 1)
  const isAlone = ({ judgesSubjectAlone }: Oracle) => judgesSubjectAlone === true
  return keep(judging, isAlone, 'there is no reference')
}
