import { parseCase } from '../cases/case-file.js'
import type { MismatchKind } from '../model/verdict.js'
import type { EventBody } from '../report/events.js'
import { elsewhereText } from '../report/findings.js'
import { Causes } from './causes.js'

type Body<Type> = Extract<EventBody, { readonly type: Type }>

/** Learns from events what other processes or other files have found, so that each cause is reported once. */
export class RecordedCauses {
  /** Maps the id of a finding to the id of its cause. The first finding of a cause maps to itself. */
  private readonly found = new Map<string, string>()
  /** By the provisional name of a finding, until it is closed. */
  private readonly reduced = new Map<string, Body<'finding-reduced'>>()

  constructor(
    private readonly counted = new Causes(),
    /** The causes of findings that do not count. */
    private readonly elsewhere = new Causes(),
  ) {}

  learn(event: EventBody): void {
    if (event.type === 'finding-reduced') this.reduced.set(event.finding, event)
    if (event.type !== 'finding-closed') return
    const { id, status, observed } = event
    const reduction = this.reduced.get(event.finding)
    this.reduced.delete(event.finding)
    // What proves nothing about others is no cause.
    if (this.found.has(id) || (status === 'unconfirmed' && observed === undefined)) return
    const causes = elsewhereText(event) === undefined ? this.counted : this.elsewhere
    const cause = addOne(causes, event, reduction)
    this.found.set(id, this.of(event.cause ?? cause) ?? cause)
  }

  of(id: string): string | undefined {
    return this.found.get(id)
  }

  /** The event with the cause that was learned for its finding. */
  joined<Event extends EventBody>(event: Event): Event {
    if (event.type !== 'finding-closed') return event
    const cause = this.of(event.id)
    return { ...event, cause: cause === event.id ? undefined : cause }
  }
}

function addOne(
  causes: Causes,
  event: Body<'finding-closed'>,
  reduction: Body<'finding-reduced'> | undefined,
): string {
  const { id, status, observed, sighting, mismatch, write } = event
  if (!sighting) return id
  const smallest = parseCase(event.case, id)
  const { oracle = '' } = smallest.header
  const key = { ...sighting, oracle, kind: mismatch.mismatch as MismatchKind }
  if (observed !== undefined) {
    causes.addSeen(id, key)
    return id
  }
  const attribution = { diagnosis: event.diagnosis, rewritten: event.rewritten }
  return causes.add({ id, status, case: smallest, reduction, attribution, write }, key, key)
}
