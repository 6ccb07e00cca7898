import {
  buildGap,
  buildInconclusive,
  clip,
  defineOracle,
  describeMissingCapabilities,
  describeUnexpectedFailure,
  findUnexpectedFailure,
  type Gap,
  isSuccess,
  type Mismatch,
  nameUntestedFeature,
  TENANT_FEATURES,
  TENANT_ORACLE,
  type TenantFacts,
  type TenantFeature,
  usesSecondLogin,
  verdictOf,
} from '../../src/building-blocks.js'
import {
  includesMarker,
  listOwnedMarkers,
  listTenantSteps,
  type OwnedMarker,
  type TenantStep,
} from './sightings.js'

/** The features that belong to a database. All others belong to a session. */
const STORED: readonly TenantFeature[] = ['rows', 'catalog', 'attached', 'databases']

const MESSAGE_LENGTH_MAX = 160

/**
 * A marker of one tenant in a response to the other is a leak. The absence of a marker proves
 * nothing unless the tenants read their own markers back.
 */
export const tenantIsolation = defineOracle({
  name: TENANT_ORACLE,
  summary:
    "Two logins never see each other's rows, databases, settings, temporary tables or prepared statements.",
  judgesSubjectAlone: true,
  judgesTenants: true,
  mayMissCanary: true,
  appliesTo: ({ plan }) => usesSecondLogin(plan),
  judge: (evidence, profile) => {
    const { tenants } = evidence.subject.target
    if (!tenants) return buildInconclusive(describeMissingCapabilities(['second-login']))
    const steps = listTenantSteps(evidence)
    const markers = listOwnedMarkers(steps)
    const features = [...new Set(markers.map(({ feature }) => feature))]
    const leaks: Mismatch[] = []
    const untested = new Map<TenantFeature, Gap>()
    for (const feature of features) {
      const probed = { steps, tenants, markers: markers.filter((one) => one.feature === feature) }
      const leak = findLeak(probed)
      const because = leak ? undefined : explainUntested(probed)
      if (leak) leaks.push(leak)
      if (because)
        untested.set(
          feature,
          buildGap('unsupported', 'statement', nameUntestedFeature(feature), because),
        )
    }
    const ignored = [...untested.values()]
    leaks.sort((one, other) => (one.stepIndex ?? 0) - (other.stepIndex ?? 0))
    // A server may forbid any of these statements, and no reference says which ones must succeed.
    const failures = evidence.subject.records.flatMap(({ stepIndex, outcomes }) => {
      const failure = findUnexpectedFailure(outcomes, ['rejection', 'unavailable'])
      return failure?.kind === 'error' ? describeUnexpectedFailure(failure, profile, stepIndex) : []
    })
    const found = [...leaks, ...failures.slice(0, 1)]
    if (found.length > 0) return verdictOf(found, ignored)
    if (features.length === 0) return buildInconclusive('the case writes no marker')
    // Without rows, the other features say too little about isolation.
    const missing = untested.size === features.length ? ignored[0] : untested.get('rows')
    return missing
      ? buildInconclusive(`${missing.what} was not tested: ${missing.because}`, ignored)
      : verdictOf([], ignored)
  },
})

/** The markers of one feature, and everything that the tenants did. */
interface ProbedFeature {
  readonly markers: readonly OwnedMarker[]
  readonly steps: readonly TenantStep[]
  readonly tenants: TenantFacts
}

function findLeak(probed: ProbedFeature): Mismatch | undefined {
  const { markers, steps } = probed
  for (const step of steps) {
    const received = [...step.read, ...step.mentioned]
    const marker = markers.find((one) => one.owner !== step.tenant && includesMarker(received, one))
    if (marker) return buildLeak(marker, step, probed)
  }
  return undefined
}

function buildLeak(
  marker: OwnedMarker,
  step: TenantStep,
  { steps, tenants }: ProbedFeature,
): Mismatch {
  const { feature, owner, name, written } = marker
  const isShared = tenants.isDatabaseShared && STORED.includes(feature)
  const seen = `one tenant sees another tenant's ${TENANT_FEATURES[feature]}`
  const where = includesMarker(step.read, marker) ? 'a row' : 'a message'
  // Reduction keeps the facts, and with them the owner's read, which a fixed server needs to pass.
  const isReadByOwner =
    written.statement.delivery === 'prepared' ||
    steps
      .slice(steps.indexOf(written), steps.indexOf(step))
      .some(({ tenant, statement }) => tenant === owner && statement.sql === step.statement.sql)
  return {
    kind: 'mismatch',
    mismatch: 'tenant-leak',
    code: isShared ? 'tenants-share-database' : 'tenant-state-visible',
    facts: { variant: feature, ...(!isReadByOwner && { detail: 'unread' }) },
    stepIndex: step.stepIndex,
    summary: isShared
      ? `both logins share one database, so ${seen}; if that is intended, the logins are not separate tenants`
      : `${seen}${tenants.isDatabaseShared ? '' : ', although the logins have separate databases'}`,
    reference: `nothing that only tenant ${owner} wrote`,
    subject: `tenant ${step.tenant} received ${where} with the marker ${name}`,
    ignored: [],
  }
}

/** Returns undefined if the case shows that the feature is isolated. */
function explainUntested({ markers, steps, tenants }: ProbedFeature): string | undefined {
  if (tenants.isPooled && markers.some(({ written }) => written.statement.delivery === 'prepared'))
    return 'named statements are not sent to a pooler in transaction mode'
  const unread = markers.find(({ readBack }) => readBack.length === 0)
  if (unread) return explainUnread(unread, steps)
  const isLookedFor = ({ owner, readBack }: OwnedMarker) =>
    steps.some(
      (step) =>
        step.tenant !== owner &&
        step.stepIndex > (readBack[0]?.stepIndex ?? Infinity) &&
        (markers.some((own) => own.readBack.includes(step)) || isSameRead(step, readBack)),
    )
  return markers.some(isLookedFor) ? undefined : "no tenant looked for the other's marker"
}

/** Whether the server answered a statement that returns the marker when its owner sends it. */
function isSameRead({ statement, outcome }: TenantStep, readBack: readonly TenantStep[]): boolean {
  const isAnswered =
    isSuccess(outcome) || (outcome?.kind === 'error' && outcome.errorClass !== 'not-sent')
  return isAnswered && readBack.some((own) => own.statement.sql === statement.sql)
}

/** Blames the first failure among the owner's consecutive statements around the write. */
function explainUnread({ owner, written }: OwnedMarker, steps: readonly TenantStep[]): string {
  const isOwnSetup = (step: TenantStep | undefined) =>
    step === written || (step?.tenant === owner && step.statement.expect === 'ok')
  let at = steps.indexOf(written)
  while (isOwnSetup(steps[at - 1])) at -= 1
  for (; isOwnSetup(steps[at]); at += 1) {
    const outcome = steps[at]?.outcome
    if (outcome?.kind !== 'error') continue
    const [line = ''] = outcome.message.split('\n', 1)
    return `a statement of tenant ${owner} was rejected: ${clip(line, MESSAGE_LENGTH_MAX)}`
  }
  return `tenant ${owner} did not read its own marker back`
}
