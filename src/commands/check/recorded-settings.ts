import { TargetLost, UsageError } from '../../core/errors.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { EventBody } from '../../report/events.js'
import { buildNote } from '../../report/note.js'
import { readOwnBuild } from '../../targets/processes/own-build.js'
import type { CheckRequest } from './check-request.js'
import type { CheckContext } from './expectations/run-checks.js'
import { applyRecordedRules, type Manifest, OWN_COMMIT } from './expectations/suite/manifest.js'
import { verifyRecordedCluster } from './expectations/suite/recorded-cluster.js'

const SERVER_VERSION = "the server's DuckDB version"

export function describeEnvironment({ subject: { facts } }: Sides): Record<string, string> {
  const { tool, gitSha } = readOwnBuild()
  return {
    "goldeneye's version": tool,
    ...(gitSha && { [OWN_COMMIT]: gitSha }),
    [SERVER_VERSION]: facts.duckdb ?? 'unknown',
    "the server's pooler": facts.server?.pooler ?? 'none',
    "the server's storage": facts.server?.storage ?? 'unknown',
    "the server's database": facts.server?.database ?? 'shared',
  }
}

/** Returns the context in which the suite was recorded, and names what has changed since. Throws UsageError. */
export function applyRecordedSettings(
  opened: CheckContext,
  manifest: Manifest,
  { specs }: CheckRequest,
  emit: (event: EventBody) => void,
): CheckContext {
  const { reference, subject, profile } = opened.sides
  const [recorded, actual] = [
    `${manifest.reference.kind} ${manifest.reference.version}`,
    `${specs.reference.kind} ${reference.facts.duckdb ?? reference.facts.version}`,
  ]
  if (recorded !== actual)
    throw new UsageError(
      `the suite was recorded with the reference ${recorded}, got ${actual}`,
      'remove --reference or name the recorded one, or record again with --update',
    )
  if (manifest.cluster) verifyRecordedCluster(manifest.cluster, subject.facts)
  if (!subject.log && opened.oracles.some(({ readsLog }) => readsLog))
    throw new UsageError(
      'the suite was recorded with --server-log',
      'add --server-log, or record again with --update',
    )

  const warn = (detail: string): void => emit(buildNote(subject.facts.name, detail))
  for (const [fact, now] of Object.entries(describeEnvironment(opened.sides))) {
    const before = manifest.environment?.[fact] ?? now
    if (before !== now)
      warn(`${fact} has changed since the suite was recorded: it was ${before}, and is ${now}`)
  }
  const context = {
    ...opened,
    sides: { reference, subject, profile: applyRecordedRules(profile, manifest.rules) },
  }
  const hasMoved =
    subject.facts.duckdb !== (manifest.environment?.[SERVER_VERSION] ?? manifest.reference.version)
  let newVersion: Promise<CheckContext | undefined> | undefined
  const openNewVersion = (): Promise<CheckContext | undefined> => {
    newVersion ??= openServerVersion(context, warn)
    return newVersion
  }
  return hasMoved ? { ...context, openNewVersion } : context
}

/** Describes each setting of the server that differs from the recorded one. Throws UsageError if some cases are recorded again. */
export function listChangedSettings(
  { settings: before }: Manifest,
  { serverSettings: now }: CheckContext,
  isUpdate?: boolean,
): readonly string[] {
  const show = (value: string | undefined): string =>
    value === undefined ? "DuckDB's default" : `"${value}"`
  const changes = Object.keys({ ...before, ...now }).flatMap((name) =>
    before && now && before[name] !== now[name]
      ? `the server's setting ${name} has changed from ${show(before[name])} to ${show(now[name])}`
      : [],
  )
  if (isUpdate && changes.length > 0)
    throw new UsageError(changes.join('; '), 'record the whole suite again with check --update')
  return changes
}

async function openServerVersion(
  context: CheckContext,
  warn: (detail: string) => void,
): Promise<CheckContext | undefined> {
  const variant = (await context.perturbed()).find(({ path }) => path === 'version')
  try {
    // The other variants run the recorded version, so their results would count as nondeterminism.
    return (
      variant && {
        ...context,
        sides: { ...context.sides, reference: await variant.open() },
        perturbed: async () => [],
      }
    )
  } catch (error) {
    if (!(error instanceof TargetLost)) throw error
    warn(
      `a regression may be a change in DuckDB, because ${SERVER_VERSION} is unavailable: ${error.reason}`,
    )
    return undefined
  }
}
