import { listBugsOf } from './attribution.js'
import { findExampleFolder } from './bug.js'
import { type OpenedRelease, openRelease } from './open-release.js'
import { reduceFindings } from './reduce-findings.js'
import { formatRelease, type Release, type SearchTarget } from './releases.js'
import { readPlan, readRun, writeRun } from './run-folder.js'
import { generatePlans, type NamedPlan, search } from './search.js'

export interface RunRequest {
  readonly folder: string
  /** Without a seed, the run executes the examples of the catalog. */
  readonly seed?: bigint
}

/** Searches a release, and then reduces the findings. Work that a run's folder already has is not repeated. */
export async function measureRelease(
  target: SearchTarget,
  requests: readonly RunRequest[],
  budgetSeconds: number,
): Promise<void> {
  const broken = await openRelease(target, target.reference)
  const later = new Map<string, OpenedRelease>()
  const open = async (release: Release) => {
    const opened = later.get(release.version) ?? (await openRelease(release, 'none'))
    later.set(release.version, opened)
    return opened
  }
  try {
    for (const request of requests) await continueRun(target, broken, { ...request, budgetSeconds })
    for (const { folder } of requests) {
      console.error(`${formatRelease(target)}: reducing the findings in ${folder}`)
      await reduceFindings(folder, listBugsOf(target), { release: target, broken, open })
    }
  } finally {
    for (const opened of [broken, ...later.values()]) await opened.close()
  }
}

async function continueRun(
  target: SearchTarget,
  broken: OpenedRelease,
  { folder, seed, budgetSeconds }: RunRequest & { readonly budgetSeconds: number },
): Promise<void> {
  const earlier = readRun(folder)
  if (earlier.cpuSeconds >= budgetSeconds) return
  console.error(`${formatRelease(target)}: searching, results go to ${folder}`)
  const plans =
    seed === undefined
      ? readExamples(target).slice(earlier.cases)
      : generatePlans(target, broken, { seed, skip: earlier.cases })
  writeRun(folder, await search(plans, broken, { folder, budgetSeconds, earlier }))
}

function readExamples(release: Release): readonly NamedPlan[] {
  return listBugsOf(release).map(({ set, name }) => ({
    name,
    plan: readPlan(findExampleFolder(set), name),
  }))
}
