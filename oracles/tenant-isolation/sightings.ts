import {
  type Evidence,
  findMarkers,
  type Marker,
  type Outcome,
  type Statement,
  type Tenant,
} from '../../src/building-blocks.js'

/** One statement of a tenant, with the markers that it sent and received. */
export interface TenantStep {
  readonly stepIndex: number
  readonly tenant: Tenant
  readonly statement: Statement
  readonly outcome: Outcome | undefined
  readonly sent: readonly Marker[]
  /** The markers in its rows. */
  readonly read: readonly Marker[]
  /** The markers in its error message and notices. */
  readonly mentioned: readonly Marker[]
}

export function listTenantSteps({ plan, subject }: Evidence): readonly TenantStep[] {
  const tenants = new Map(plan.sessions.map(({ name, tenant }) => [name, tenant]))
  return plan.steps.flatMap((step, stepIndex) => {
    if (step.kind !== 'statement') return []
    const { statement } = step
    const { outcomes = [], notices = [] } = subject.records[stepIndex] ?? {}
    const cells = outcomes.flatMap((one) => (one.kind === 'rows' ? one.rows.flat() : []))
    const errors = outcomes.filter((one) => one.kind === 'error')
    const texts = [statement.sql, statement.postgres, ...statement.params.map(({ text }) => text)]
    return {
      stepIndex,
      tenant: tenants.get(step.session) ?? 1,
      statement,
      outcome: outcomes.at(-1),
      sent: findInAll(texts),
      read: findInAll(cells),
      mentioned: findInAll([...errors, ...notices].map(({ message }) => message)),
    }
  })
}

function findInAll(texts: readonly (string | null | undefined)[]): readonly Marker[] {
  return texts.flatMap((text) => findMarkers(text ?? ''))
}

/** A marker that only one tenant sends, and that the other therefore must never receive. */
export interface OwnedMarker extends Marker {
  readonly owner: Tenant
  /** The first step that sends it. */
  readonly written: TenantStep
  /** The steps in which the owner reads it back. */
  readonly readBack: readonly TenantStep[]
}

export function listOwnedMarkers(steps: readonly TenantStep[]): readonly OwnedMarker[] {
  const markers = new Map(steps.flatMap(({ sent }) => sent).map((one) => [one.name, one]))
  return [...markers.values()].flatMap((marker) => {
    const [written, ...others] = steps.filter(({ sent }) => includesMarker(sent, marker))
    if (!written || others.some(({ tenant }) => tenant !== written.tenant)) return []
    const owner = written.tenant
    const readBack = steps.filter((one) => one.tenant === owner && includesMarker(one.read, marker))
    return { ...marker, owner, written, readBack }
  })
}

export function includesMarker(markers: readonly Marker[], { name }: Marker): boolean {
  return markers.some((one) => one.name === name)
}
