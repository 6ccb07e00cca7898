import { getSecretVariableName } from '../../cases/file-secrets.js'
import { needsLakeClient } from '../../cases/import/duckdb/lake-script.js'
import { loadCase } from '../../cases/import/load.js'
import type { LoadedCase, LoadOptions } from '../../cases/import/loaded-case.js'
import { loadVolatileVariant, nameVolatileVariant } from '../../cases/import/volatile-variant.js'
import { lookUpSecret } from '../../config/secret.js'
import { explainMissingConsent } from '../../core/fault-consent.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import { usesOneConnection } from '../../core/plan.js'
import { hasDatabasePerConnection } from '../../core/server-facts.js'
import { NODE_ORACLE, type Oracle } from '../../core/verdict.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { explainImpossibleFault } from '../../execute/fault-steps/choose-nodes.js'
import type { EventOf } from '../../report/events.js'
import { addTableSamples } from '../input/table-samples.js'
import { createNeedsChecker } from '../needs.js'
import { findMissingSecret } from '../required-capabilities.js'
import type { CaseContext } from './run-case.js'

export interface NamedCase {
  readonly name: string
  readonly loaded: LoadedCase
  /** Where it was read. Without a path, it gets no volatile variant. */
  readonly path?: string
}

export type NotRunReason = Pick<EventOf<'case-not-run'>, 'isLeftOut' | 'line' | 'because'>

export interface PreparedCase<File extends NamedCase = NamedCase> extends NamedCase {
  readonly file: File
  /** A second run of the file that compares only the nodes of a cluster. It does not count as input. */
  readonly isVariant?: boolean
  /** It runs through the DuckLake clients of `Preparation.openLake`. */
  readonly usesLake?: boolean
  readonly notRun?: NotRunReason
}

type Targets = Pick<CaseContext, 'sides' | 'oracles' | 'settings'>

export interface Preparation extends Targets {
  /** Called if a case attaches a DuckLake. Without it, such a case runs on the same sides as the others. */
  readonly openLake?: () => Promise<Targets | { readonly because: string }>
  readonly reading?: LoadOptions
  /** Adds no statements, because the user steps through the case. */
  readonly isInspected?: boolean
}

/**
 * Turns files into runnable cases, in the same way for every command: chooses their targets, adds
 * queries for the tables that they load, and adds their volatile variants. Throws TargetLost.
 */
export async function prepareCases<File extends NamedCase>(
  files: readonly File[],
  preparation: Preparation,
): Promise<readonly PreparedCase<File>[]> {
  const isLake = ({ loaded }: File): boolean =>
    preparation.openLake !== undefined && needsLakeClient(loaded.case.plan)
  const lake = files.some(isLake) ? await preparation.openLake?.() : undefined
  const explainDirect = await createObstacleFinder(files, preparation)
  const explainLake = lake && (await createObstacleFinder(files, lake))
  const prepared: PreparedCase<File>[] = []
  for (const given of files) {
    const file = await rereadForReference(given, preparation)
    const usesLake = isLake(file)
    const notRun = (usesLake && explainLake ? explainLake : explainDirect)(file.loaded)
    const { sides } = usesLake && lake && 'sides' in lake ? lake : preparation
    const isWhole = notRun !== undefined || preparation.isInspected
    const loaded = isWhole ? file.loaded : addTableSamples(file.loaded, sides)
    prepared.push({ file, name: file.name, loaded, usesLake, notRun })
    if (!notRun && !usesLake) prepared.push(...(await prepareVariant(file, preparation)))
  }
  return prepared
}

/**
 * A script is read before the reference is known. What was then skipped as PostgreSQL's SQL, such as
 * setval or DROP TRIGGER, may be valid in a newer DuckDB.
 */
async function rereadForReference<File extends NamedCase>(
  file: File,
  { sides, reading }: Preparation,
): Promise<File> {
  const {
    path,
    loaded: {
      isDuckDB,
      skipped,
      piped,
      case: { plan },
    },
  } = file
  if (path === undefined || isDuckDB || skipped.length === 0 || hasFaultSteps(plan)) return file
  const library = await sides.reference.findLibrary?.()
  if (library === undefined) return file
  const loaded = await loadCase(path, {
    ...reading,
    library,
    piped,
    setup: file.loaded.setup?.files,
  })
  return loaded.isDuckDB ? { ...file, loaded } : file
}

export function needsVolatileVariants({ profile }: Sides, oracles: readonly Oracle[]): boolean {
  return profile.capabilities.has('replicas') && oracles.some(({ name }) => name === NODE_ORACLE)
}

async function prepareVariant<File extends NamedCase>(
  file: File,
  { sides, oracles, reading }: Preparation,
): Promise<readonly PreparedCase<File>[]> {
  if (!needsVolatileVariants(sides, oracles) || file.path === undefined) return []
  const plan = await loadVolatileVariant(file.path, file.loaded, reading ?? {})
  if (!plan) return []
  const loaded = { case: { header: {}, plan }, found: 0, skipped: [] }
  return [{ file, name: nameVolatileVariant(file.name), loaded, isVariant: true }]
}

async function createObstacleFinder(
  files: readonly NamedCase[],
  targets: Targets | { readonly because: string },
): Promise<(loaded: LoadedCase) => NotRunReason | undefined> {
  if ('because' in targets) return () => ({ isLeftOut: false, because: targets.because })
  const { sides, settings } = targets
  const needs = files.map(({ loaded }) => loaded.needs)
  const findUnmetNeed = await createNeedsChecker(needs, sides, settings.nextScope)
  return (loaded) => {
    const because =
      findUnmetNeed(loaded.needs) ??
      explainEmptyCase(loaded) ??
      explainSecondConnection(loaded, sides)
    return because === undefined ? findUnusableStep(loaded, targets) : { isLeftOut: true, because }
  }
}

function explainEmptyCase({ case: { plan }, skipped }: LoadedCase): string | undefined {
  return plan.steps.length === 0 ? (skipped[0]?.reason ?? 'holds no statement') : undefined
}

/** Why a case cannot run on a server that gives each connection its own database, or undefined. */
export function explainSecondConnection(
  { case: { plan } }: Pick<LoadedCase, 'case'>,
  { reference, subject }: Sides,
): string | undefined {
  const isApart = [reference, subject].some(({ facts }) => hasDatabasePerConnection(facts.server))
  return isApart && !usesOneConnection(plan)
    ? 'it needs several connections, but each has its own database'
    : undefined
}

function findUnusableStep(
  { case: { plan }, lines }: LoadedCase,
  { sides }: Targets,
): NotRunReason | undefined {
  const secret = findMissingSecret(plan, (name) => lookUpSecret(name) !== undefined)
  if (secret) {
    const because = `the secret ${secret.name} is not set: export ${getSecretVariableName(secret.name)}`
    return { isLeftOut: false, line: lines?.[secret.stepIndex], because }
  }
  for (const [at, step] of plan.steps.entries()) {
    const reason = step.kind === 'fault' && explainImpossibleFault(step.fault, sides.subject)
    if (reason) return { isLeftOut: false, line: lines?.[at], because: `the fault ${reason}` }
  }
  const because = explainMissingConsent(plan, sides.subject)
  return because === undefined ? undefined : { isLeftOut: false, because }
}
