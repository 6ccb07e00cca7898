import type { FileNeeds } from '../cases/import/sqllogictest/convert.js'
import { statement } from '../core/statement.js'
import type { Scope, Target } from '../core/target.js'
import type { Sides } from '../execute/both-sides/trial-settings.js'

/** The lowercase names of a target's loaded extensions. Undefined if the query for them fails. */
type LoadedExtensions = ReadonlySet<string> | undefined

const QUERY_TIMEOUT_MS = 30_000
const LOADED_EXTENSIONS_QUERY = 'SELECT lower(extension_name) FROM duckdb_extensions() WHERE loaded'

/** Reads the loaded extensions of both sides, each in a separate scope. Throws TargetLost. */
async function queryExtensionsOfBothSides(
  { reference, subject }: Sides,
  nextScope: () => Scope,
): Promise<readonly LoadedExtensions[]> {
  return [
    await queryLoadedExtensions(reference, nextScope()),
    await queryLoadedExtensions(subject, nextScope()),
  ]
}

export async function queryLoadedExtensions(
  target: Target,
  scope: Scope,
): Promise<LoadedExtensions> {
  await target.reset(scope)
  try {
    const session = await target.open('any', scope)
    const { outcomes } = await session.send(statement(LOADED_EXTENSIONS_QUERY), {
      timeoutMs: QUERY_TIMEOUT_MS,
    })
    await session.close()
    const outcome = outcomes[0]
    return outcome?.kind === 'rows' ? new Set(outcome.rows.map(([name]) => name ?? '')) : undefined
  } finally {
    await target.clean(scope)
  }
}

/**
 * Returns a function that explains why a file cannot run on these sides, or returns undefined if it
 * can. The sides are queried once, and only if a file needs an extension. Throws TargetLost.
 */
export async function createNeedsChecker(
  files: readonly (FileNeeds | undefined)[],
  sides: Sides,
  nextScope: () => Scope,
): Promise<(needs: FileNeeds | undefined) => string | undefined> {
  const isAsked = files.some((needs) => needs !== undefined && needs.extensions.length > 0)
  const has = isAsked ? await queryExtensionsOfBothSides(sides, nextScope) : []
  return (needs) => needs && findUnmetNeed(needs, has, sides)
}

/**
 * Why a file cannot run on these sides, or undefined. A side that cannot be queried is assumed to have every extension.
 */
export function findUnmetNeed(
  { extensions, files, lake }: FileNeeds,
  has: readonly LoadedExtensions[],
  { profile }: Pick<Sides, 'profile'>,
): string | undefined {
  const isClient = profile.capabilities.has('ducklake-client')
  if (lake && !isClient)
    return 'needs the DuckLake client on both sides: --reference ducklake --subject ducklake:<target> --extension-dir <folder>'
  const sides = ['the reference', 'the subject']
  for (const [at, present] of has.entries()) {
    const missing = extensions.find((name) => present && !present.has(name))
    if (missing !== undefined) return `needs the extension ${missing}, which ${sides[at]} lacks`
  }
  // A DuckLake client runs on this machine, wherever its catalog is.
  if (!files || isClient || profile.capabilities.has('attach-file')) return undefined
  return 'uses files, which needs a folder that both sides can access (--subject-files)'
}
