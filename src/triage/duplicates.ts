import { parseCase } from '../cases/case-file.js'
import type { Plan } from '../model/plan.js'
import type { MismatchKind } from '../model/verdict.js'
import type { EventBody } from '../report/events.js'
import { describeExternalBlame } from '../report/findings.js'
import { collectCaseFeatures, listDistinctiveFeatures } from './identity/case-features.js'
import {
  buildBaseSymptomKey,
  type DifferenceKey,
  isSystematicMismatch,
} from './identity/difference-key.js'

/** The facts by which a finding is grouped. */
export interface GroupMember {
  readonly id: string
  readonly key: DifferenceKey
  readonly plan: Plan
  readonly isMinimal: boolean
  /** Set if the finding does not fail the run. It never shares a group with one that does. */
  readonly elsewhere?: string
}

/**
 * Groups findings for display. A minimal case needs all of its features, so a later minimal case with the same kind of mismatch and
 * all of those features is probably its duplicate. Every member keeps its id and its case.
 */
export class Duplicates {
  /** Maps each finding id to the id of the first finding in its group. */
  private readonly groups = new Map<string, string>()
  private readonly minimal: (GroupMember & { readonly needs: readonly string[] })[] = []
  /** The provisional names of logged findings whose case is minimal. */
  private readonly reduced = new Set<string>()

  /** Adds a finding and returns the id of the first finding in its group. */
  add(member: GroupMember): string {
    const { id, plan, isMinimal } = member
    const known = this.groups.get(id)
    if (known !== undefined) return known
    const group = (isMinimal && this.findGroup(member)) || id
    this.groups.set(id, group)
    if (isMinimal) this.minimal.push({ ...member, needs: listNeededFeatures(plan) })
    return group
  }

  private findGroup({ key, plan, elsewhere }: GroupMember): string | undefined {
    const features = collectCaseFeatures(plan)
    const original = this.minimal.find((one) => {
      if (one.key.kind !== key.kind || one.elsewhere !== elsewhere) return false
      // Every case has all features of `SELECT 1`, so those alone say nothing.
      const isGeneric =
        isSystematicMismatch(key) || listDistinctiveFeatures(new Set(one.needs)).length === 0
      if (isGeneric && buildBaseSymptomKey(one.key) !== buildBaseSymptomKey(key)) return false
      return one.needs.every((feature) => features.has(feature))
    })
    return original && this.groups.get(original.id)
  }

  /** Reads an event of another process or file. Returns the finding that the event closes, if it was reproduced. */
  learn(event: EventBody): GroupMember | undefined {
    if (event.type === 'finding-reduced' && event.minimal) this.reduced.add(event.finding)
    if (event.type !== 'finding-closed') return undefined
    const { id, sighting, mismatch, status, cause } = event
    const isMinimal = this.reduced.delete(event.finding)
    if (cause !== undefined && !this.groups.has(id))
      this.groups.set(id, this.groups.get(cause) ?? cause)
    if (!sighting || status === 'unconfirmed') return undefined
    const { header, plan } = parseCase(event.case, id)
    const kind = mismatch.mismatch as MismatchKind
    const key = { ...sighting, oracle: header.oracle ?? '', kind }
    const member = { id, key, plan, isMinimal, elsewhere: describeExternalBlame(event) }
    this.add(member)
    return member
  }

  /** Returns the event with the group of its finding, which the event log calls `cause`. */
  assignGroup<Event extends EventBody>(event: Event): Event {
    if (event.type !== 'finding-closed') return event
    const group = this.groups.get(event.id)
    return { ...event, cause: group === event.id ? undefined : group }
  }
}

/** Lists the features of a minimal case. Features that only produce rows count if there are no others. */
export function listNeededFeatures(plan: Plan): readonly string[] {
  const all = collectCaseFeatures(plan)
  const distinctive = listDistinctiveFeatures(all)
  return distinctive.length > 0 ? distinctive : [...all]
}
